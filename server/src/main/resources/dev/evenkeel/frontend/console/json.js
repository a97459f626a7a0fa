// Parses JSON into attribute values. Numbers keep their full precision, and errors include the line number.

import { dictionary, isSet, plainText } from './values.js';

/** @typedef {import('./values.js').Value} Value */
/** @typedef {import('./values.js').Item} Item */

/** A syntax error, with its position. */
export class JsonError extends Error {
  /** @param {string} message @param {string} text @param {number} at */
  constructor(message, text, at) {
    const before = text.slice(0, at);
    const line = before.split('\n').length;
    const column = at - before.lastIndexOf('\n');
    super(`Line ${line}, column ${column}: ${message}`);
    this.line = line;
  }
}

const SPACE = /[ \t\r\n]*/y;
const STRING = /"(?:[^"\\]|\\.)*"/ys;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;
const WORD = /true|false|null/y;

/** A recursive descent parser for one input string. */
class Reader {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
    this.at = 0;
  }

  /** @param {RegExp} pattern sticky @returns {string | undefined} */
  take(pattern) {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  /** Consumes the character if it comes next, and returns whether it did. @param {string} character */
  takes(character) {
    this.take(SPACE);
    const next = this.text[this.at] === character;
    this.at += next ? 1 : 0;
    return next;
  }

  /** @param {string} message @param {number} [at] @returns {never} */
  fail(message, at = this.at) {
    throw new JsonError(message, this.text, at);
  }

  /** @returns {Value} */
  value() {
    this.take(SPACE);
    if (this.takes('{')) {
      return { M: this.members() };
    }
    if (this.takes('[')) {
      return { L: this.elements() };
    }
    if (this.text[this.at] === '"') {
      return { S: this.string() };
    }
    const word = this.take(WORD);
    if (word) {
      return word === 'null' ? { NULL: true } : { BOOL: word === 'true' };
    }
    const number = this.take(NUMBER);
    return number ? { N: number } : this.fail(this.text[this.at] === undefined
      ? 'unexpected end of input'
      : `expected a value but found ${this.text[this.at]}`);
  }

  string() {
    const from = this.at;
    const literal = this.take(STRING) ?? this.fail('expected a string in double quotes');
    try {
      return JSON.parse(literal);
    } catch {
      return this.fail('string contains a line break or an invalid escape sequence', from);
    }
  }

  members() {
    /** @type {Map<string, Value>} */
    const members = new Map();
    if (this.takes('}')) {
      return dictionary([]);
    }
    do {
      this.take(SPACE);
      const from = this.at;
      const name = this.string();
      if (members.has(name)) {
        this.fail(`duplicate name ${JSON.stringify(name)}`, from);
      }
      if (!this.takes(':')) {
        this.fail('expected a colon');
      }
      members.set(name, this.value());
    } while (this.takes(','));
    if (!this.takes('}')) {
      this.fail('expected a comma or }');
    }
    return dictionary(members);
  }

  elements() {
    /** @type {Value[]} */
    const elements = [];
    if (this.takes(']')) {
      return elements;
    }
    do {
      elements.push(this.value());
    } while (this.takes(','));
    if (!this.takes(']')) {
      this.fail('expected a comma or ]');
    }
    return elements;
  }

  end() {
    this.take(SPACE);
    if (this.at < this.text.length) {
      this.fail('unexpected characters after the value');
    }
  }
}

/** @param {string} text plain JSON @returns {Value} */
export function parseValue(text) {
  const reader = new Reader(text);
  const value = reader.value();
  reader.end();
  return value;
}

/** @param {string} text plain JSON of an object @returns {Item} */
function parseItem(text) {
  return parseValue(text).M ?? new Reader(text).fail('an item must be a JSON object: { … }');
}

const TYPED = /^(S|N|B|SS|NS|BS|M|L|BOOL|NULL)$/;

/**
 * Reinterprets a value that was parsed as plain JSON as DynamoDB JSON. Returns undefined if it is
 * not valid DynamoDB JSON.
 *
 * @param {Value} value @returns {Value | undefined}
 */
function typed(value) {
  const [name, ...more] = Object.keys(value.M ?? {});
  if (name === undefined || more.length > 0 || !TYPED.test(name)) {
    return undefined;
  }
  const content = value.M[name];
  if (name === 'M') {
    const members = typedItem(content);
    return members && { M: members };
  }
  if (name === 'L') {
    const elements = content.L?.map(typed);
    return elements?.every(Boolean) ? { L: elements } : undefined;
  }
  if (name.length === 2) {
    const members = content.L?.map((/** @type {Value} */ each) => each.S);
    return members?.every((/** @type {any} */ each) => each !== undefined)
      ? { [name]: members }
      : undefined;
  }
  const plain = name === 'BOOL' || name === 'NULL' ? content.BOOL : content.S;
  return plain === undefined ? undefined : { [name]: plain };
}

/** @param {Value} value @returns {Item | undefined} */
function typedItem(value) {
  if (!value.M) {
    return undefined;
  }
  const members = Object.entries(value.M).map(([name, each]) => [name, typed(each)]);
  return members.every(([, each]) => each) ? dictionary(/** @type {[string, Value][]} */ (members)) : undefined;
}

/**
 * Interprets plain JSON in which the types that JSON does not have, such as sets, appear as DynamoDB JSON.
 *
 * @param {Value} value @returns {Value}
 */
function meant(value) {
  const own = typed(value);
  if (own || !(value.M || value.L)) {
    return own ?? value;
  }
  return value.L ? { L: value.L.map(meant) } : { M: meantItem(value) };
}

/** @param {Value} value @returns {Item} */
const meantItem = (value) =>
  dictionary(Object.entries(value.M).map(([name, each]) => [name, meant(each)]));

/**
 * Converts a value to plain JSON. This is the inverse of [meant].
 *
 * @param {Value} value @returns {Value}
 */
function plainValue(value) {
  const [name, ...more] = Object.keys(value.M ?? {});
  const looksTyped = name !== undefined && more.length === 0 && TYPED.test(name);
  if (looksTyped || value.B !== undefined || isSet(value)) {
    return parseValue(JSON.stringify(value));
  }
  return value.L ? { L: value.L.map(plainValue) } : value.M ? { M: plainMembers(value.M) } : value;
}

/** @param {Item} item @returns {Item} */
const plainMembers = (item) =>
  dictionary(Object.entries(item).map(([name, each]) => [name, plainValue(each)]));

/**
 * Formats an item for an editor. Plain JSON shows sets and binary values in DynamoDB JSON, so that the text alone
 * determines every type.
 *
 * @param {Item} item @param {'plain' | 'typed'} form
 */
export const itemText = (item, form) =>
  (form === 'typed' ? JSON.stringify(item, undefined, 2) : plainText({ M: plainMembers(item) }));

/** The inverse of [itemText]. @param {string} text @param {'plain' | 'typed'} form @returns {Item} */
export function itemOf(text, form) {
  const value = { M: parseItem(text) };
  const item = form === 'plain' ? meantItem(value) : typedItem(value);
  if (!item) {
    throw new Error('Invalid DynamoDB JSON: each value needs a type descriptor, such as { "S": "text" } or { "N": "1" }.');
  }
  return item;
}
