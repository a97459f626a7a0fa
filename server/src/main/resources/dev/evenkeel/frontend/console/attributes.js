// Suggests the names and types of a filter's attributes from some of the table's items.

import { isNumber, typeOf } from './values.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./search.js').Term} Term */

/** The types that each attribute has in the items, by path. @typedef {Map<string, Set<string>>} Attributes */

/** Maps whose keys are data can have any number of paths. */
const PATHS_MAX = 500;
const DEPTH_MAX = 3;

/** Writes a name as one step of a path. @param {string} name */
const stepOf = (name) => (/[.[\]`]/.test(name) ? `\`${name.replaceAll('`', '``')}\`` : name);

/** @param {Record<string, string>} keyTypes @param {Item[]} items @returns {Attributes} outer attributes first */
export function attributesOf(keyTypes, items) {
  /** @type {Attributes} */
  const found = new Map(Object.entries(keyTypes).map(([name, type]) => [stepOf(name), new Set([type])]));
  /** @type {[string, Item][]} */
  let maps = items.map((item) => ['', item]);
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    /** @type {[string, Item][]} */
    const inner = [];
    for (const [prefix, map] of maps) {
      for (const [name, value] of Object.entries(map)) {
        const path = prefix + stepOf(name);
        if (found.has(path) || found.size < PATHS_MAX) {
          found.set(path, (found.get(path) ?? new Set()).add(typeOf(value)));
          if (value.M) {
            inner.push([`${path}.`, value.M]);
          }
        }
      }
    }
    maps = inner;
  }
  return found;
}

/**
 * Text such as `a.b` is a path, unless the items have no such path but an attribute with that name.
 *
 * @param {string} typed @param {Attributes} attributes
 */
export const pathOf = (typed, attributes) =>
  !attributes.has(typed) && attributes.has(stepOf(typed)) ? stepOf(typed) : typed;

/**
 * Returns the value types with which a condition can match the known values of its attribute.
 *
 * @param {Term} term @param {Attributes} attributes @returns {string[]} empty if any type could match
 */
export function fittingTypes({ name, operator }, attributes) {
  const types = [...(attributes.get(pathOf(name, attributes)) ?? [])];
  const isElement = operator.endsWith('contains');
  if ((isElement && types.includes('L')) || types.every((type) => type === 'NULL')) {
    return [];
  }
  const scalar = isElement ? /^[SNB]S?$/ : /^[SNB]$/;
  return [...new Set(types.map((type) => (scalar.test(type) ? type[0] : 'JSON')))];
}

/**
 * Chooses a value's type by its attribute, and otherwise by its text.
 *
 * @param {Term} term @param {Attributes} attributes
 */
export function suggestedType(term, attributes) {
  const text = term.value.trim();
  // A plus sign or a leading zero suggests a telephone number or a postal code.
  const isAmount = isNumber(text) && !/^(\+|0\d)/.test(text) && !/begins_with|contains/.test(term.operator);
  const apparent = isAmount ? 'N' : /^(true|false|null)$/.test(text) ? 'JSON' : 'S';
  const fitting = fittingTypes(term, attributes);
  return fitting.length === 0 || fitting.includes(apparent)
    ? apparent
    : (['S', 'N', 'B'].find((type) => fitting.includes(type)) ?? 'JSON');
}
