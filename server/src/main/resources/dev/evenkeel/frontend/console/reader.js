// Reads pages as people think of them: full ones.
//
// The service ends a page after 1 MB, before its filter, so that a page of a filtered search may be
// empty though much is left. Here reading goes on until the page is full, or all is read.

import { call } from './api.js';
import { pick, positionKeys, sourceOf } from './schema.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/**
 * @typedef {object} Page
 * @property {Item[]} items
 * @property {Item | undefined} next where the next page begins; undefined behind the last
 * @property {number} scanned items that were read for it
 * @property {number} capacity units that it consumed
 */

/** A page ends before it holds more than about so many characters, for items may have 400 KB. */
const CHARS_MAX = 8_000_000;

/**
 * @param {Schema} schema
 * @param {{ operation: string, body: Record<string, any> }} request
 * @param {object} options
 * @param {number} options.size items of a full page
 * @param {Item} [options.after] where it begins
 * @param {AbortSignal} [options.signal]
 * @param {(page: Page) => void} [options.progress] told after each answer
 * @returns {Promise<Page>}
 */
export async function readPage(schema, request, { size, after, signal, progress }) {
  /** @type {Page} */
  const page = { items: [], next: after, scanned: 0, capacity: 0 };
  const position = positionKeys(schema, sourceOf(schema, request.body.IndexName ?? ''));
  let chars = 0;
  do {
    /** @type {Record<string, any>} */
    const body = { ...request.body, ReturnConsumedCapacity: 'TOTAL' };
    if (page.next) {
      body.ExclusiveStartKey = page.next;
    }
    if (!body.FilterExpression) {
      body.Limit = size - page.items.length;
    }
    const answer = await call(request.operation, body, signal);
    page.scanned += answer.ScannedCount;
    page.capacity += answer.ConsumedCapacity?.CapacityUnits ?? 0;
    page.next = answer.LastEvaluatedKey;
    for (const [at, item] of answer.Items.entries()) {
      page.items.push(item);
      chars += charsOf(item);
      const full = page.items.length === size || chars > CHARS_MAX;
      if (full && (page.next || at < answer.Items.length - 1)) {
        page.next = pick(item, position);
        return page;
      }
    }
    progress?.({ ...page });
  } while (page.next);
  return page;
}

/** About how many characters a value has. @param {any} value @returns {number} */
function charsOf(value) {
  if (typeof value === 'string') {
    return value.length;
  }
  let chars = 0;
  if (value && typeof value === 'object') {
    for (const each of Object.values(value)) {
      chars += charsOf(each);
    }
  }
  return chars;
}
