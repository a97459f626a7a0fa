// The page for one table, with tabs for its items, stream and settings.

import { html, useCallback, useEffect } from './vendor/preact.js';
import { call } from './api.js';
import { Items } from './items.js';
import { Problem, count, size, useWork } from './parts.js';
import { linkTo } from './route.js';
import { schemaOf } from './schema.js';
import { Settings } from './settings.js';
import { Stream } from './stream.js';

/** The polling interval while a table is being created or updated. */
const AGAIN_MILLIS = 1000;

const TABS = { items: 'Items', stream: 'Stream', settings: 'Settings' };

/** @param {any} description */
const isSettled = (description) => description.TableStatus === 'ACTIVE'
  && (description.GlobalSecondaryIndexes ?? []).every((/** @type {any} */ each) => each.IndexStatus === 'ACTIVE');

/** @param {{ name: string, tab: string, query: Record<string, any>, onTables: () => void }} props */
export function TableView({ name, tab, query, onTables }) {
  const table = useWork();
  const load = useCallback(() => table.run(async (signal) =>
    schemaOf((await call('DescribeTable', { TableName: name }, signal)).Table)), [name]);
  useEffect(() => {
    load();
  }, [name]);
  const schema = /** @type {import('./schema.js').Schema | undefined} */ (table.result);
  useEffect(() => {
    if (schema && !isSettled(schema.description) && !table.error) {
      const again = setTimeout(load, AGAIN_MILLIS);
      return () => clearTimeout(again);
    }
    return undefined;
  }, [schema, table.error]);
  if (!schema) {
    return html`<h1>${name}</h1><${Problem} error=${table.error} />`;
  }
  const { description } = schema;
  return html`
    <div class="title">
      <h1>${name}</h1>
      <p class="muted">${count(description.ItemCount, 'item')} · ${size(description.TableSizeBytes)}${
        isSettled(description) ? '' : ` · ${description.TableStatus.toLowerCase()}`}</p>
    </div>
    <nav class="tabs" aria-label="Table views">${Object.entries(TABS).map(([each, label]) =>
      html`<a key=${each} href=${linkTo(['table', name, each])}
        aria-current=${each === tab ? 'page' : undefined}>${label}</a>`)}</nav>
    ${tab === 'stream' ? html`<${Stream} schema=${schema} />`
      : tab === 'settings' ? html`<${Settings} schema=${schema} onChanged=${load} onTables=${onTables} />`
        : html`<${Items} schema=${schema} query=${query} onChanged=${load} />`}`;
}
