// The changes that the form makes to a value.

import { contentOf, dictionary, isSet, lineText, typeOf } from './values.js';

/** @typedef {import('./values.js').Value} Value */

/** The initial value for each type. @type {Record<string, Value>} */
export const EMPTY = {
  S: { S: '' }, N: { N: '0' }, B: { B: '' }, BOOL: { BOOL: false }, NULL: { NULL: true },
  M: { M: dictionary([]) }, L: { L: [] }, SS: { SS: [] }, NS: { NS: [] }, BS: { BS: [] },
};

/** Converts a value to another type, keeping its content where possible. @param {Value} value @param {string} type */
export function converted(value, type) {
  const content = contentOf(value);
  if (typeof content === 'string' && ['S', 'N', 'B'].includes(type)) {
    return { [type]: content };
  }
  if (type === 'BOOL' && /^(true|false)$/i.test(value.S?.trim() ?? '')) {
    return { BOOL: value.S.trim().toLowerCase() === 'true' };
  }
  if (typeof content === 'string' && content !== '' && (type === 'L' || isSet(EMPTY[type]))) {
    return collection(type, [value]);
  }
  const elements = value.L || isSet(value) ? elementsOf(value) : undefined;
  if (elements && (type === 'L' || (isSet(EMPTY[type]) && elements.every((each) => typeOf(each) === type[0])))) {
    return collection(type, elements);
  }
  return type === 'S' ? { S: lineText(value) } : EMPTY[type];
}

/** @param {Value} value a list or a set @returns {Value[]} */
export const elementsOf = (value) =>
  value.L ?? contentOf(value).map((/** @type {string} */ each) => ({ [typeOf(value)[0]]: each }));

/** The inverse of [elementsOf]. @param {string} type @param {Value[]} elements @returns {Value} */
export const collection = (type, elements) => ({ [type]: type === 'L' ? elements : elements.map(contentOf) });

/** A string as a text area holds it: browsers turn every line ending into a line feed. @param {string} text */
export const asShown = (text) => text.replaceAll(/\r\n?/g, '\n');

/**
 * Applies an edit in a text area to the stored string, so that the line endings outside the edit stay as they were.
 *
 * @param {string} stored @param {string} edited
 */
export function withEdit(stored, edited) {
  if (!stored.includes('\r')) {
    return edited;
  }
  const shown = asShown(stored);
  const shorter = Math.min(shown.length, edited.length);
  let before = 0;
  while (before < shorter && shown[before] === edited[before]) {
    before++;
  }
  let after = 0;
  while (before + after < shorter && shown.at(-1 - after) === edited.at(-1 - after)) {
    after++;
  }
  const characters = stored.match(/\r\n|[^]/g) ?? [];
  return characters.slice(0, before).join('') + edited.slice(before, edited.length - after)
    + characters.slice(characters.length - after).join('');
}
