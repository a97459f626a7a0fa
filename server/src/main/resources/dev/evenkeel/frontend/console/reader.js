// Reads full pages of results.
//
// The service ends a page after 1 MB, before it applies the filter, so a filtered page can be empty even though
// more items match. This module keeps reading until the page is full or no items remain.

import { call, patiently } from './api.js';
import { pick, positionKeys, sourceOf } from './schema.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/**
 * @typedef {object} Page
 * @property {Item[]} items
 * @property {Item | undefined} next start key of the next page; undefined on the last page
 * @property {number} scanned number of items read before filtering
 * @property {number} capacity consumed read capacity units
 * @property {boolean} [isThrottled] whether the next request is waiting for capacity
 */

/** The approximate size limit of a page, in characters, because a single item can be 400 KB. */
const CHARS_MAX = 8_000_000;

/**
 * @param {Schema} schema
 * @param {{ operation: string, body: Record<string, any> }} request
 * @param {object} options
 * @param {number} options.size number of items in a full page
 * @param {Item} [options.after] exclusive start key
 * @param {AbortSignal} [options.signal]
 * @param {(page: Page) => void} [options.progress] called after each response, and after each throttle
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
    const answer = await patiently(() => call(request.operation, body, signal),
      () => signal?.aborted || progress?.({ ...page, isThrottled: true }));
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

/** Estimates the size of a value in characters. @param {any} value @returns {number} */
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
