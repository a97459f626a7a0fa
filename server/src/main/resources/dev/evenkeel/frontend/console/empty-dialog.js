// Empties a table by deleting its items. Recreating the table would replace its stream and lose its settings.

import { html, useState } from './vendor/preact.js';
import { call, patiently } from './api.js';
import { count } from './format.js';
import { Dialog, Problem, Question, useWork } from './parts.js';
import { linkTo, useUnsaved } from './route.js';
import { writeAll } from './writing.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/** The number of keys that are in memory at a time. */
const PAGE_KEYS = 1000;

/** The number of concurrent requests. A browser opens only six connections to a server. */
const WRITERS = 4;

/**
 * Resolves only after every item that existed at the start has been deleted. The scan is strongly consistent, because
 * any other could miss recent items.
 *
 * @param {Schema} schema @param {(deleted: number) => void} onProgress @param {AbortSignal} signal
 * @returns {Promise<true>}
 */
async function deleteAll({ table, keys, description }, onProgress, signal) {
  const names = Object.fromEntries(keys.map((name, at) => [`#k${at}`, name]));
  const scan = {
    TableName: table,
    ConsistentRead: true,
    Limit: PAGE_KEYS,
    ProjectionExpression: Object.keys(names).join(),
    ExpressionAttributeNames: names,
  };
  let deleted = 0;
  /** @type {{ Items: Item[], LastEvaluatedKey?: Item } | undefined} */
  let page;
  do {
    const request = { ...scan, ExclusiveStartKey: page?.LastEvaluatedKey };
    page = await patiently(() => call('Scan', request, signal));
    // This check follows the scan, and thereby proves that the page came from the right table.
    await requireAllowed(description, signal);
    const requests = (page?.Items ?? []).map((Key) => ({ DeleteRequest: { Key } }));
    const share = Math.ceil(requests.length / WRITERS);
    await Promise.all(
      Array.from({ length: WRITERS }, (_, at) => {
        let before = 0;
        const add = (/** @type {number} */ done) => {
          deleted += done - before;
          before = done;
          onProgress(deleted);
        };
        return writeAll(table, requests.slice(at * share, (at + 1) * share), {
          tableId: description.TableId,
          signal,
          onProgress: add,
        });
      }),
    );
  } while (page?.LastEvaluatedKey);
  return true;
}

/**
 * The server applies deletion protection only to DeleteTable, and someone may have turned it on since the page loaded.
 *
 * @param {any} description @param {AbortSignal} signal
 */
async function requireAllowed({ TableName, TableId }, signal) {
  const { Table } = await patiently(() => call('DescribeTable', { TableName }, signal));
  if (Table.TableId !== TableId) {
    throw new Error(`The table ${TableName} was deleted and created again after you opened it. Reload the page.`);
  }
  if (Table.DeletionProtectionEnabled) {
    throw new Error(`The table ${TableName} has deletion protection.`);
  }
}

/** @param {{ schema: Schema, onClose: () => void, onDone: () => void }} props */
export function Empty({ schema, onClose, onDone }) {
  const { table, description } = schema;
  const work = useWork();
  useUnsaved(work.busy, 'Stop emptying the table? Items may remain in it.');
  const [deleted, setDeleted] = useState(/** @type {number | undefined} */ (undefined));
  if (description.DeletionProtectionEnabled) {
    return html`<${Dialog} title="This table is protected" onClose=${onClose}>
      <p>To empty ${table}, first turn off deletion protection in its ${html`<a href=${linkTo(['table', table, 'settings'])}>settings</a>`}.</p>
      <div class="actions"><button type="button" onClick=${onClose}>Cancel</button></div>
    </${Dialog}>`;
  }
  const start = async () => {
    setDeleted(0);
    work.write((signal) => {
      // When one request fails, the concurrent ones must stop too.
      const end = new AbortController();
      return deleteAll(schema, setDeleted, AbortSignal.any([signal, end.signal])).finally(() => end.abort());
    });
  };
  if (deleted === undefined) {
    const regions = (description.Replicas ?? []).map((/** @type {any} */ each) => each.RegionName);
    return html`<${Question} title="Empty table?" action="Empty table" confirm=${table} onClose=${onClose} onConfirm=${start}>
      <p>This deletes <strong>all items</strong> of ${table}, regardless of any filter. This cannot be undone.</p>
      ${regions.length > 0 && html`<p class="warning">The items are also deleted in ${regions.join(', ')}.</p>`}
      <p class="muted">The table keeps its indexes, stream and settings. Each deletion consumes write capacity, and
        reaches the stream and triggers. Keep this page open until it finishes.</p>
    </${Question}>`;
  }
  const items = count(deleted, 'item');
  const close = work.busy ? work.stop : onDone;
  return html`<${Dialog} title=${`Empty ${table}`} onClose=${close}>
    ${work.busy && html`<progress max=${Math.max(deleted, description.ItemCount || 1)} value=${deleted} aria-label="Progress"></progress>`}
    <p role="status">${
      work.busy
        ? `Deleting… ${items} so far.`
        : work.result
          ? `Deleted ${items}.`
          : `Stopped${deleted > 0 ? ` after ${items}` : ''}. Items may remain in the table.`
    }</p>
    <${Problem} error=${work.error} />
    <div class="actions"><button type="button" class="primary" onClick=${close}>${work.busy ? 'Stop' : 'Done'}</button></div>
  </${Dialog}>`;
}
