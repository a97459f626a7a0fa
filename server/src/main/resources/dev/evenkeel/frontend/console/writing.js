// Saves items with conditional writes, so that concurrent updates are not lost.

import { ServiceError, call, patiently } from './api.js';
import { keyOf } from './schema.js';
import { complaint, isSame } from './values.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/** More would not fit into one condition expression. */
const CHANGES_MAX = 100;

/** The stored item differs from the item that was displayed. */
export class Changed extends Error {}

/** @param {Item} item */
function check(item) {
  for (const [name, value] of Object.entries(item)) {
    const problem = complaint(value);
    if (problem) {
      throw new Error(`${name}: ${problem}.`);
    }
  }
}

/** Creates an item, unless its key already exists. @param {Schema} schema @param {Item} item */
export async function create(schema, item) {
  check(item);
  const request = {
    TableName: schema.table,
    Item: item,
    ConditionExpression: 'attribute_not_exists(#k)',
    ExpressionAttributeNames: { '#k': schema.keys[0] },
  };
  await onCondition('PutItem', request, 'An item with this key already exists.',
    () => isStored(schema, item, Object.keys(item)));
}

/**
 * Writes only the edited attributes, and only if they still have the displayed values. Concurrent updates to
 * other attributes are preserved.
 *
 * @param {Schema} schema @param {Item} before the item as it was displayed @param {Item} after
 */
export async function update(schema, before, after) {
  check(after);
  const key = keyOf(schema, before);
  if (schema.keys.some((name) => !isSame(before[name], after[name]))) {
    throw new Error('The primary key cannot be changed. Duplicate the item instead.');
  }
  const changed = [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((name) => !isSame(before[name], after[name]));
  if (changed.length === 0) {
    return;
  }
  if (changed.length > CHANGES_MAX) {
    throw new Error(`You changed ${changed.length} attributes. Save at most ${CHANGES_MAX} at a time.`);
  }
  /** @type {Record<string, string>} */
  const names = { '#k': schema.keys[0] };
  /** @type {Item} */
  const values = {};
  const conditions = ['attribute_exists(#k)'];
  /** @type {string[]} */
  const set = [];
  /** @type {string[]} */
  const remove = [];
  changed.forEach((name, at) => {
    names[`#n${at}`] = name;
    if (before[name]) {
      values[`:b${at}`] = before[name];
      conditions.push(`#n${at} = :b${at}`);
    } else {
      conditions.push(`attribute_not_exists(#n${at})`);
    }
    if (after[name]) {
      values[`:a${at}`] = after[name];
      set.push(`#n${at} = :a${at}`);
    } else {
      remove.push(`#n${at}`);
    }
  });
  const request = {
    TableName: schema.table,
    Key: key,
    UpdateExpression: [set.length > 0 && `SET ${set.join(', ')}`, remove.length > 0 && `REMOVE ${remove.join(', ')}`]
      .filter(Boolean).join(' '),
    ConditionExpression: conditions.join(' AND '),
    ExpressionAttributeNames: names,
    ...(Object.keys(values).length > 0 && { ExpressionAttributeValues: values }),
  };
  await onCondition('UpdateItem', request, 'This item was modified or deleted after you loaded it.',
    () => isStored(schema, after, changed));
}

/**
 * Whether the table has an item's values for some attributes.
 *
 * @param {Schema} schema @param {Item} item @param {string[]} names
 */
async function isStored(schema, item, names) {
  const { Item: stored } = await call('GetItem', { TableName: schema.table, Key: keyOf(schema, item), ConsistentRead: true });
  return stored !== undefined && names.every((name) => isSame(stored[name], item[name]));
}

/**
 * @param {string} operation @param {object} request @param {string} otherwise
 * @param {() => Promise<boolean>} isApplied decides an unknown outcome
 */
async function onCondition(operation, request, otherwise, isApplied) {
  try {
    await call(operation, request);
  } catch (error) {
    if (error instanceof ServiceError && error.type === 'ConditionalCheckFailedException') {
      throw new Changed(otherwise);
    }
    if (!(error instanceof ServiceError && error.mayHaveApplied && await isApplied().catch(() => false))) {
      throw error;
    }
  }
}

/** The number of items per BatchWriteItem request. */
const BATCH = 25;

/** The errors that a single item can cause. */
const ITEM_ERRORS = ['ValidationException', 'ItemCollectionSizeLimitExceededException', 'SerializationException',
  'HTTP 413'];

/**
 * Puts or deletes items with distinct keys in batches, and waits while the table throttles them.
 *
 * @param {string} table
 * @param {object[]} requests
 * @param {object} [options]
 * @param {(done: number) => void} [options.onProgress]
 * @param {(at: number, reason: string) => void} [options.onRejected] if absent, an invalid item is an error
 * @param {string} [options.tableId] prevents writes to a later table with the same name
 * @param {AbortSignal} [options.signal]
 */
export async function writeAll(table, requests, { onProgress, onRejected, tableId, signal } = {}) {
  /** @param {number} from @param {number} to @returns {Promise<void>} */
  const write = async (from, to) => {
    try {
      await writeBatch(table, requests.slice(from, to), tableId, signal);
    } catch (error) {
      if (!onRejected || !(error instanceof ServiceError) || !ITEM_ERRORS.includes(error.type)) {
        throw error;
      }
      if (to - from === 1) {
        onRejected(from, error.message);
      } else {
        await write(from, (from + to) >> 1);
        await write((from + to) >> 1, to);
      }
    }
    onProgress?.(to);
  };
  for (let from = 0; from < requests.length; from += BATCH) {
    await write(from, Math.min(requests.length, from + BATCH));
  }
}

/**
 * @param {string} table @param {object[]} batch @param {string | undefined} EvenkeelTableId
 * @param {AbortSignal} [signal]
 */
async function writeBatch(table, batch, EvenkeelTableId, signal) {
  for (let left = batch, delayMillis = 10; ; delayMillis = Math.min(2 * delayMillis, 1000)) {
    const request = { RequestItems: { [table]: left }, EvenkeelTableId };
    left = (await patiently(() => call('BatchWriteItem', request, signal))).UnprocessedItems?.[table] ?? [];
    if (left.length === 0) {
      return;
    }
    await new Promise((resume) => setTimeout(resume, delayMillis));
  }
}
