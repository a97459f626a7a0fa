// All tables at a glance.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { count, size } from './parts.js';
import { linkTo } from './route.js';
import { schemaOf } from './schema.js';

/** Tables that are described; their names are all in the list. */
const DESCRIBED_MAX = 200;

/** Descriptions that are asked for at a time. */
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
          // One that was deleted meanwhile is not shown.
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
      <p>Make one here, or with any AWS SDK or the AWS CLI at <code>${location.origin}</code>.</p>
      <p><a class="button primary" href="#/new">New table</a></p>
    </section>`;
  }
  return html`
    <h1>Tables</h1>
    <div class="scroll"><table class="plain">
      <thead><tr><th scope="col">Name</th><th scope="col">Key</th><th scope="col" class="number">Items</th>
        <th scope="col" class="number">Size</th><th scope="col">Indexes</th><th scope="col">State</th></tr></thead>
      <tbody>${schemas.map((schema) => html`<${Row} key=${schema.table} schema=${schema} />`)}</tbody>
    </table></div>
    ${(names?.length ?? 0) > DESCRIBED_MAX && html`<p class="muted">The first ${DESCRIBED_MAX} of ${
      names?.length} tables. The list beside has them all.</p>`}`;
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
