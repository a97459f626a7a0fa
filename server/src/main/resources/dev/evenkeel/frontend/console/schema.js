// The key schemas of a table and its indexes.

import { dictionary } from './values.js';

/** @typedef {import('./values.js').Item} Item */

/**
 * @typedef {object} Source a table or one of its indexes
 * @property {string} name of the index; empty for the table itself
 * @property {'table' | 'global' | 'local'} kind
 * @property {string[]} hash attributes of the partition key
 * @property {string[]} range attributes of the sort key
 * @property {boolean} ready whether it can be read
 * @property {string} projection
 */

/**
 * @typedef {object} Schema
 * @property {string} table
 * @property {Source[]} sources the table, followed by its indexes
 * @property {Record<string, string>} types of key attributes: S, N or B
 * @property {string[]} keys attributes of the table's primary key
 * @property {any} description as returned by DescribeTable
 */

/** @param {any} description from DescribeTable @returns {Schema} */
export function schemaOf(description) {
  const types = dictionary((description.AttributeDefinitions ?? []).map(
    (/** @type {any} */ each) => [each.AttributeName, each.AttributeType]));
  const table = source('', 'table', description);
  const sources = [
    table,
    ...(description.GlobalSecondaryIndexes ?? []).map(
      (/** @type {any} */ index) => source(index.IndexName, 'global', index)),
    ...(description.LocalSecondaryIndexes ?? []).map(
      (/** @type {any} */ index) => source(index.IndexName, 'local', index)),
  ];
  const keys = [...table.hash, ...table.range];
  return { table: description.TableName, sources, types, keys, description };
}

/** @param {string} name @param {Source['kind']} kind @param {any} described @returns {Source} */
function source(name, kind, described) {
  const attributes = (/** @type {string} */ type) => (described.KeySchema ?? [])
    .filter((/** @type {any} */ each) => each.KeyType === type)
    .map((/** @type {any} */ each) => each.AttributeName);
  return {
    name,
    kind,
    hash: attributes('HASH'),
    range: attributes('RANGE'),
    ready: kind === 'local' || [undefined, 'ACTIVE', 'UPDATING'].includes(described.IndexStatus),
    projection: described.Projection?.ProjectionType ?? 'ALL',
  };
}

/** @param {Schema} schema @param {string} index @returns {Source} */
export const sourceOf = (schema, index) =>
  schema.sources.find((each) => each.name === index) ?? schema.sources[0];

/** The attributes of ExclusiveStartKey for a table or index. @param {Schema} schema @param {Source} from */
export const positionKeys = (schema, from) =>
  [...new Set([...from.hash, ...from.range, ...schema.keys])];

/** @param {Item} item @param {string[]} names @returns {Item} */
export const pick = (item, names) => dictionary(
  names.filter((name) => item[name]).map((name) => [name, item[name]]));

/** Returns the primary key of an item. @param {Schema} schema @param {Item} item */
export const keyOf = (schema, item) => pick(item, schema.keys);

/**
 * DescribeTable counts an unavailable partition as empty, so its sizes are unknown (NaN) while there may be one.
 *
 * @param {any} description @param {import('./poll.js').Polled} status
 */
export const withKnownSizes = (description, status) => (['failing', 'unknown'].includes(status.result?.state)
  ? { ...description, ItemCount: NaN, TableSizeBytes: NaN } : description);
