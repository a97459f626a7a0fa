// The overview of all tables.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { count, size } from './parts.js';
import { linkTo } from './route.js';
import { schemaOf } from './schema.js';

/** The maximum number of tables to describe. The sidebar lists all table names. */
const DESCRIBED_MAX = 200;

/** The number of concurrent DescribeTable requests. */
const AT_ONCE = 6;

/** @typedef {import('./schema.js').Schema} Schema */

/** @param {{ names: string[] | undefined }} props */
export function Overview({ names }) {
  const [schemas, setSchemas] = useState(/** @type {Schema[]} */ ([]));
  useEffect(() => {
    const end = new AbortController();
    const left = (names ?? []).slice(0, DESCRIBED_MAX);
    /** @type {Schema[]} */
    const found = [];
    const describe = async () => {
      for (let name = left.shift(); name; name = left.shift()) {
        try {
          const answer = await call('DescribeTable', { TableName: name }, end.signal);
          found.push(schemaOf(answer.Table));
        } catch {
          // Skip a table that was deleted after it was listed.
        }
      }
    };
    Promise.all(Array.from({ length: AT_ONCE }, describe)).then(() => {
      if (!end.signal.aborted) {
        setSchemas(found.sort((a, b) => (a.table < b.table ? -1 : 1)));
      }
    });
    return () => end.abort();
  }, [names]);
  if (names?.length === 0) {
    return html`<section class="empty">
      <h1>No tables yet</h1>
      <p>Create a table here, or point an AWS SDK or the AWS CLI at <code>${location.origin}</code>.</p>
      <p><a class="button primary" href="#/new">Create table</a></p>
    </section>`;
  }
  return html`
    <h1>Tables</h1>
    <div class="scroll"><table class="plain">
      <thead><tr><th scope="col">Name</th><th scope="col">Primary key</th><th scope="col" class="number">Items</th>
        <th scope="col" class="number">Size</th><th scope="col">Indexes</th><th scope="col">Status</th></tr></thead>
      <tbody>${schemas.map((schema) => html`<${Row} key=${schema.table} schema=${schema} />`)}</tbody>
    </table></div>
    ${(names?.length ?? 0) > DESCRIBED_MAX && html`<p class="muted">Showing the first ${DESCRIBED_MAX} of ${
      names?.length} tables. The sidebar lists all tables.</p>`}`;
}

/** @param {{ schema: Schema }} props */
function Row({ schema }) {
  const { description, table, keys, sources } = schema;
  return html`<tr>
    <th scope="row"><a href=${linkTo(['table', table])}>${table}</a></th>
    <td>${keys.join(' + ')}</td>
    <td class="number">${description.ItemCount.toLocaleString('en')}</td>
    <td class="number">${size(description.TableSizeBytes)}</td>
    <td>${sources.length > 1 ? count(sources.length - 1, 'index', 'indexes') : ''}</td>
    <td>${description.TableStatus.toLowerCase()}</td>
  </tr>`;
}
