// The choice and the sort order of the grid's columns.

import { contentOf, summary, typeOf } from './values.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./values.js').Value} Value */

/**
 * @typedef {object} Layout
 * @property {string[]} [columns] the columns to show besides the keys; by default the first ones
 * @property {string} [sort] the column that orders the page; by default the server's order is kept
 * @property {boolean} [descending]
 */

const COLUMNS_DEFAULT = 24;

/** All attribute names: keys first, then in order of appearance. @param {string[]} keys @param {Item[]} items */
export const columnsOf = (keys, items) =>
  [...new Set([...keys.filter((key) => items.some((item) => item[key])), ...items.flatMap(Object.keys)])];

/** @param {string[]} all @param {string[]} keys @param {Layout} layout */
export const visibleColumns = (all, keys, { columns }) =>
  (columns ? all.filter((name) => keys.includes(name) || columns.includes(name)) : all.slice(0, COLUMNS_DEFAULT));

/** Items without the attribute come last. @param {Item[]} items @param {Layout} layout */
export function sortedBy(items, { sort, descending }) {
  return sort === undefined ? items : [
    ...items.filter((item) => item[sort]).sort((a, b) => (descending ? -1 : 1) * compare(a[sort], b[sort])),
    ...items.filter((item) => !item[sort]),
  ];
}

/** @param {Value} a @param {Value} b */
function compare(a, b) {
  if (typeOf(a) !== typeOf(b)) {
    return typeOf(a).localeCompare(typeOf(b));
  }
  const [one, other] = [a, b].map((value) =>
    (value.N === undefined ? value.S ?? summary(value) : exact(contentOf(value))));
  return one < other ? -1 : one > other ? 1 : 0;
}

/** Scales a number to an integer, because it can have more digits than a double. @param {string} number */
function exact(number) {
  const [digits, exponent = '0'] = number.split(/e/i);
  const [whole, fraction = ''] = digits.split('.');
  return BigInt(whole + fraction) * 10n ** BigInt(170 + Number(exponent) - fraction.length);
}
