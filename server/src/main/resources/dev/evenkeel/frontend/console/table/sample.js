// Predicts the effect of a table setting from a sample of the items.

import { call } from '../api.js';
import { amount, count } from '../format.js';

/** @typedef {import('../action.js').Effect} Effect */

/**
 * @typedef {object} Sample
 * @property {import('../values.js').Item[]} items
 * @property {(part: number) => string} share describes a part of the sample, such as `3 of 1,000 sampled items`
 */

/** With several segments, one large item collection cannot fill the sample. */
const SEGMENTS = 4;
const ITEMS_MAX = 1000;

/**
 * A user may change a table without permission to read it, so a failed scan is a warning and not an error.
 *
 * @param {string} TableName @param {string[]} attributes @param {AbortSignal} signal
 * @param {(sample: Sample) => Effect} predict @returns {Promise<Effect>}
 */
export function fromSample(TableName, attributes, signal, predict) {
  const names = Object.fromEntries([...new Set(attributes)].map((name, at) => [`#n${at}`, name]));
  const scans = Array.from({ length: SEGMENTS }, (_, Segment) => call('Scan', { TableName, Segment, TotalSegments: SEGMENTS,
    Limit: ITEMS_MAX / SEGMENTS, ProjectionExpression: Object.keys(names).join(), ExpressionAttributeNames: names,
  }, signal));
  return Promise.all(scans).then((pages) => {
    const items = pages.flatMap((page) => page.Items);
    const noun = pages.some((page) => page.LastEvaluatedKey) ? 'sampled item' : 'item';
    return items.length === 0 ? { facts: ['The table is empty.'], warnings: [] }
      : predict({ items, share: (part) => `${amount(part)} of ${count(items.length, noun)}` });
  }, (error) => ({ facts: [], warnings: [`The effect on existing items is unknown, because the scan failed: ${error.message}`] }));
}
