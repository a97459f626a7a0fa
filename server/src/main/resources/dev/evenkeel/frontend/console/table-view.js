// The page for one table, and its tabs.

import { html, useCallback, useEffect, useLayoutEffect } from './vendor/preact.js';
import { ServiceError, call, guardTable } from './api.js';
import { count, size } from './format.js';
import { Items } from './items.js';
import { Problem, useWork } from './parts.js';
import { usePermissions } from './permissions.js';
import { linkTo } from './route.js';
import { schemaOf, withKnownSizes } from './schema.js';
import { Settings } from './settings.js';
import { Stream } from './stream.js';
import { Backups } from './table/backups.js';
import { Partitions } from './table/partitions.js';
import { Replicas } from './table/replicas.js';
import { Tags } from './table/tags.js';
import { Throughput } from './table/throughput.js';
import { Traffic } from './table/traffic.js';
import { Triggers } from './table/triggers.js';
import { Vectors } from './table/vectors.js';

/**
 * @typedef {object} TabProps
 * @property {import('./schema.js').Schema} schema
 * @property {Record<string, any>} query
 * @property {import('./permissions.js').May} may
 * @property {import('./poll.js').Polled} status
 * @property {() => void} onChanged reloads the table's description
 * @property {() => void} onTables reloads the list of tables
 */

/** The polling interval while a table is being created or updated. */
const AGAIN_MILLIS = 1000;

/** @type {Record<string, (props: TabProps) => any>} */
const TABS = {
  Items, Vectors, Traffic, Partitions, Capacity: Throughput, Stream, Triggers, Backups, Replicas, Tags, Settings,
};

/** @param {any} description */
const isSettled = (description) => description.TableStatus === 'ACTIVE'
  && [...description.GlobalSecondaryIndexes ?? [], ...description.VectorIndexes ?? []]
    .every((/** @type {any} */ each) => each.IndexStatus === 'ACTIVE');

/** @param {{ name: string, tab: string } & Pick<TabProps, 'query' | 'status' | 'onTables'>} props */
export function TableView({ name, tab, ...rest }) {
  const table = useWork();
  const may = usePermissions(name);
  const load = useCallback(() => table.run(async (signal) =>
    schemaOf((await call('DescribeTable', { TableName: name }, signal)).Table)), [name]);
  useEffect(() => {
    load();
  }, [name, tab, rest.status.result?.state]);
  const schema = /** @type {import('./schema.js').Schema | undefined} */ (table.result);
  useEffect(() => {
    if (schema && !isSettled(schema.description) && !table.error) {
      const again = setTimeout(load, AGAIN_MILLIS);
      return () => clearTimeout(again);
    }
    return undefined;
  }, [schema, table.error]);
  useLayoutEffect(() => schema && guardTable(name, schema.description.TableId), [schema?.description.TableId]);
  const isMissing = table.error instanceof ServiceError && table.error.type === 'ResourceNotFoundException';
  const problem = html`<${Problem} error=${table.error} />${isMissing && html`<p>If the table was deleted, you may be able to ${
    html`<a href=${linkTo(['backups'], { find: name })}>restore it from a backup</a>`}.</p>`}`;
  if (!schema) {
    return html`<h1>${name}</h1>${table.busy && html`<p class="muted loading">Loading…</p>`}${problem}`;
  }
  const description = withKnownSizes(schema.description, rest.status);
  const labels = Object.keys(TABS).filter((label) => label !== 'Vectors' || description.VectorIndexes);
  const shown = labels.find((label) => label.toLowerCase() === tab) ?? 'Items';
  return html`
    <div class="title">
      <h1>${name}</h1>
      <p class="muted">${Number.isNaN(description.ItemCount) ? 'Size unknown'
        : `${count(description.ItemCount, 'item')} · ${size(description.TableSizeBytes)}`}${
        isSettled(description) ? '' : ` · ${description.TableStatus.toLowerCase()}`}</p>
    </div>
    <nav class="tabs" aria-label="Table views">${labels.map((label) =>
      html`<a key=${label} href=${linkTo(['table', name, label.toLowerCase()])}
        aria-current=${label === shown ? 'page' : undefined}>${label}</a>`)}</nav>
    ${problem}
    ${description.TableStatus === 'CREATING' ? html`<p class="muted" role="status">The table is being created.</p>`
      : html`<${TABS[shown]} key=${description.TableId} schema=${{ ...schema, description }} may=${may} onChanged=${load} ...${rest} />`}`;
}
