// Builds a Query or Scan request from the state of the search form.

import { sourceOf } from './schema.js';
import { parseValue } from './json.js';
import { complaint } from './values.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Value} Value */

/**
 * @typedef {object} Term one condition
 * @property {string} name of the attribute, or a path such as `address.city` or `tags[0]`. A name in backticks can
 *   contain any character; a backtick is doubled.
 * @property {string} operator one of `KEY_OPERATORS` or `OPERATORS`
 * @property {string} type of the value: S, N, B or JSON. It is empty in a draft whose user has not chosen one.
 * @property {string} value
 * @property {string} [upper] upper bound of BETWEEN
 */

/**
 * @typedef {object} Search
 * @property {string} index empty for the table
 * @property {boolean} scan true for Scan, false for Query
 * @property {Term[]} keys
 * @property {Term[]} filters
 * @property {boolean} backwards
 * @property {boolean} consistent
 */

/** Operators for sort key conditions. @type {Record<string, string>} */
export const KEY_OPERATORS = {
  '=': 'equal to',
  '<': 'less than',
  '<=': 'at most',
  '>': 'greater than',
  '>=': 'at least',
  between: 'between',
  begins_with: 'begins with',
};

/** Operators for filters. @type {Record<string, string>} */
export const OPERATORS = {
  ...KEY_OPERATORS,
  '<>': 'not equal to',
  contains: 'contains',
  'not contains': 'does not contain',
  exists: 'exists',
  'not exists': 'does not exist',
};

/** @param {string} operator */
export const needsValue = (operator) => !operator.endsWith('exists');

/** A validation error in the search form. Its message is shown to the user. */
export class Incomplete extends Error {}

/** @type {Search} */
export const EVERYTHING = Object.freeze({
  index: '',
  scan: false,
  keys: [],
  filters: [],
  backwards: false,
  consistent: false,
});

/** The expression attribute names and values of one request. */
class Placeholders {
  constructor() {
    /** @type {Record<string, string>} */
    this.names = {};
    /** @type {Record<string, Value>} */
    this.values = {};
  }

  /** Replaces each name in a path, such as `a.b[0]`, with a placeholder. @param {string} path */
  path(path) {
    const steps = `.${path}`.matchAll(/\.(?:`((?:[^`]|``)+)`|([^.]*?))((?:\[\d+\])*)(?=\.|$)/g);
    return [...steps].map(([, quoted, plain, indexes]) => this.name(quoted?.replaceAll('``', '`') ?? plain) + indexes)
      .join('.');
  }

  /** @param {string} name */
  name(name) {
    const known = Object.keys(this.names).find((each) => this.names[each] === name);
    const placeholder = known ?? `#n${Object.keys(this.names).length}`;
    this.names[placeholder] = name;
    return placeholder;
  }

  /** @param {string} type @param {string} text @param {string} of */
  value(type, text, of) {
    const placeholder = `:v${Object.keys(this.values).length}`;
    this.values[placeholder] = read(type, text, of);
    return placeholder;
  }
}

/** @param {string} type @param {string} text @param {string} of @returns {Value} */
function read(type, text, of) {
  const value = type === 'JSON' ? parseValue(text) : { [type]: type === 'S' ? text : text.trim() };
  const problem = complaint(value);
  if (problem) {
    throw new Incomplete(`${of}: ${problem}.`);
  }
  return value;
}

/** @param {Term} term @param {string} path @param {Placeholders} placeholders */
function condition(term, path, placeholders) {
  const value = (/** @type {string | undefined} */ text) =>
    placeholders.value(term.type, text ?? '', term.name);
  switch (term.operator) {
    case 'between':
      return `${path} BETWEEN ${value(term.value)} AND ${value(term.upper)}`;
    case 'begins_with':
    case 'contains':
      return `${term.operator}(${path}, ${value(term.value)})`;
    case 'not contains':
      return `NOT contains(${path}, ${value(term.value)})`;
    case 'exists':
      return `attribute_exists(${path})`;
    case 'not exists':
      return `attribute_not_exists(${path})`;
    default:
      return `${path} ${term.operator} ${value(term.value)}`;
  }
}

/**
 * Builds the request for a search, without ExclusiveStartKey and Limit.
 *
 * @param {Schema} schema @param {Search} search
 * @returns {{ operation: 'Query' | 'Scan', body: Record<string, any> }}
 * @throws {Incomplete}
 */
export function requestOf(schema, search) {
  const source = sourceOf(schema, search.index);
  if (source.name !== search.index) {
    throw new Incomplete(`The table has no index ${search.index}. It may have been deleted.`);
  }
  const placeholders = new Placeholders();
  /** @type {Record<string, any>} */
  const body = { TableName: schema.table };
  if (source.name) {
    body.IndexName = source.name;
  }
  if (!search.scan) {
    body.KeyConditionExpression = keyCondition(schema, search, placeholders);
    if (search.backwards) {
      body.ScanIndexForward = false;
    }
  }
  const filters = search.filters.filter((term) => term.name !== '');
  if (filters.length > 0) {
    body.FilterExpression = filters
      .map((term) => condition(term, placeholders.path(term.name), placeholders))
      .join(' AND ');
  }
  if (search.consistent && source.kind !== 'global') {
    body.ConsistentRead = true;
  }
  if (Object.keys(placeholders.names).length > 0) {
    body.ExpressionAttributeNames = placeholders.names;
  }
  if (Object.keys(placeholders.values).length > 0) {
    body.ExpressionAttributeValues = placeholders.values;
  }
  return { operation: search.scan ? 'Scan' : 'Query', body };
}

/** @param {Schema} schema @param {Search} search @param {Placeholders} placeholders */
function keyCondition(schema, search, placeholders) {
  const source = sourceOf(schema, search.index);
  const conditions = [];
  let gap = '';
  for (const name of [...source.hash, ...source.range]) {
    const term = search.keys.find((each) => each.name === name);
    const empty = !term || (term.value === '' && term.operator !== 'between');
    if (empty && source.hash.includes(name)) {
      throw new Incomplete(`A query requires a value for the partition key ${name}.`);
    }
    if (!empty && gap) {
      throw new Incomplete(`A condition on ${name} also requires a condition on ${gap}.`);
    }
    if (empty) {
      gap ||= name;
    } else {
      const typed = { ...term, type: schema.types[name] };
      conditions.push(condition(typed, placeholders.name(name), placeholders));
    }
  }
  return conditions.join(' AND ');
}
