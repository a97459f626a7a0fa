// The list of all tables.

import { html, useState } from './vendor/preact.js';
import { call } from './api.js';
import { amount, count, size, words } from './format.js';
import { Table, usePage } from './parts.js';
import { usePoll, whenKnown } from './poll.js';
import { linkTo } from './route.js';
import { schemaOf, withKnownSizes } from './schema.js';

/** @typedef {import('./poll.js').Polled} Polled */

/** @param {string[]} names @param {string} wanted */
export const matching = (names, wanted) => names.filter((name) => name.toLowerCase().includes(wanted.toLowerCase()));

/** @param {{ names: string[], value: string, onChange: (value: string) => void }} props */
export const Finder = ({ names, value, onChange }) => names.length > 7 && html`<input type="search" class="finder"
  placeholder="Find a table" aria-label="Find a table" value=${value}
  onInput=${(/** @type {any} */ event) => onChange(event.target.value)} />`;

/** @param {{ tables: Polled, status: Polled }} props */
export function Tables({ tables, status }) {
  if (tables.result?.length === 0) {
    return html`<section class="empty">
      <h1>No tables yet</h1>
      <p>Create a table here, or point an AWS SDK or the AWS CLI at <code>${location.origin}</code>.</p>
      <p><a class="button primary" href="#/new">Create table</a></p>
    </section>`;
  }
  return html`<div class="title"><h1>Tables</h1><span class="space"></span>
    <a class="button primary" href="#/new">Create table</a></div>
    ${whenKnown(tables, (names) => html`<${Described} names=${names} status=${status} />`)}`;
}

/** Describes only the tables of one page. @param {{ names: string[], status: Polled }} props */
function Described({ names, status }) {
  const [wanted, setWanted] = useState('');
  const [shown, pager] = usePage(matching(names, wanted), 25);
  const schemas = usePoll((signal) => Promise.all(shown.map((TableName) =>
    call('DescribeTable', { TableName }, signal)
      .then(({ Table: table }) => schemaOf(withKnownSizes(table, status)), () => null))),
  0, [shown, status.result?.state]);
  const cells = (/** @type {import('./schema.js').Schema} */ { description, keys, sources }) => {
    const indexes = sources.length - 1 + (description.VectorIndexes?.length ?? 0);
    return [keys.join(' + '), amount(description.ItemCount), size(description.TableSizeBytes),
      indexes > 0 ? count(indexes, 'index', 'indexes') : '', words(description.TableStatus)];
  };
  return html`<${Finder} names=${names} value=${wanted} onChange=${setWanted} />
    <${Table} label="Tables" empty="No matching tables." headings=${['Name', 'Primary key', '#Items', '#Size', 'Indexes', 'Status']}
      rows=${shown.map((name, at) => [html`<a href=${linkTo(['table', name])}>${name}</a>`,
        ...(schemas.result?.[at] ? cells(schemas.result[at]) : ['', '', '', '', schemas.result ? 'Unknown' : ''])])} />${pager}`;
}
