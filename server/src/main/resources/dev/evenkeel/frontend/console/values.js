// Attribute values: DynamoDB's typed form, plain JSON, and the short text of a cell.
//
// Numbers are text everywhere: they have up to 38 digits, more than JavaScript's own.

/**
 * @typedef {{ [type: string]: any }} Value one member: S, N, B, SS, NS, BS, M, L, BOOL or NULL
 * @typedef {Record<string, Value>} Item
 */

/** What people call the types. @type {Record<string, string>} */
export const TYPES = {
  S: 'Text',
  N: 'Number',
  B: 'Binary',
  BOOL: 'Yes or no',
  NULL: 'Null',
  M: 'Map',
  L: 'List',
  SS: 'Set of texts',
  NS: 'Set of numbers',
  BS: 'Set of binaries',
};

const NUMBER = /^[-+]?(\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?$/;

/** @param {string} text */
export const isNumber = (text) => NUMBER.test(text);

/** @param {Value} value @returns {string} */
export const typeOf = (value) => Object.keys(value)[0];

/** @param {Value} value */
export const contentOf = (value) => value[typeOf(value)];

/** @param {Value} value */
export const isSet = (value) => /^[SNB]S$/.test(typeOf(value));

/** @param {Value | undefined} a @param {Value | undefined} b */
export const isSame = (a, b) => JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));

/** Maps and sets have no order. @param {any} value @returns {any} */
function sorted(value) {
  if (Array.isArray(value)) {
    return value.map(sorted);
  }
  if (value === null || typeof value !== 'object') {
    return value;
  }
  return Object.keys(value)
    .sort()
    .map((name) => [name, /^[SNB]S$/.test(name) && Array.isArray(value[name])
      ? [...value[name]].sort()
      : sorted(value[name])]);
}

/**
 * The text of a value in one line, cut where it is long. Costs no more for a value of 400 KB.
 *
 * @param {Value} value @param {number} [charsMax] @returns {string}
 */
export function summary(value, charsMax = 160) {
  if (value.B !== undefined) {
    const bytes = bytesOf(value.B);
    return bytes === 1 ? '1 byte' : `${bytes} bytes`;
  }
  if (value.S !== undefined) {
    return cut(value.S, charsMax);
  }
  let text = '';
  for (const piece of pieces(value)) {
    text += cut(piece, charsMax);
    if (text.length > charsMax) {
      break;
    }
  }
  return cut(text, charsMax);
}

/** @param {string} text @param {number} charsMax */
const cut = (text, charsMax) => (text.length > charsMax ? `${text.slice(0, charsMax)}…` : text);

/** How many bytes that Base64 stands for. @param {string} base64 */
export function bytesOf(base64) {
  const padding = base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0;
  return (base64.length / 4) * 3 - padding;
}

/**
 * The members of a map, list or set, with their names where they have some.
 *
 * @param {Value} value @returns {[string, Value][]}
 */
function membersOf(value) {
  const type = typeOf(value);
  return type === 'M'
    ? Object.entries(value.M).map(([name, each]) => [`${JSON.stringify(name)}: `, each])
    : value[type].map((/** @type {any} */ each) => ['', type === 'L' ? each : { [type[0]]: each }]);
}

/** @param {Value} value */
const isNested = (value) => value.M !== undefined || value.L !== undefined || isSet(value);

/** @param {Value} value neither a map nor a list nor a set */
function scalarText(value) {
  const content = contentOf(value);
  return value.N !== undefined ? content : value.NULL ? 'null' : JSON.stringify(content);
}

/** Plain JSON in one line, piece by piece. @param {Value} value @returns {Generator<string>} */
function* pieces(value) {
  if (!isNested(value)) {
    yield scalarText(value);
    return;
  }
  const [open, close] = value.M ? '{}' : '[]';
  yield open;
  for (const [at, [name, member]] of membersOf(value).entries()) {
    yield (at > 0 ? ', ' : '') + name;
    yield* pieces(member);
  }
  yield close;
}

/** Plain JSON in one line. @param {Value} value */
export const lineText = (value) => [...pieces(value)].join('');

/**
 * Plain JSON, a member a line: numbers as they are, to the last digit; sets as lists, binaries as
 * Base64.
 *
 * @param {Value} value @param {string} [margin] before each line behind the first @returns {string}
 */
export function plainText(value, margin = '') {
  if (!isNested(value)) {
    return scalarText(value);
  }
  const [open, close] = value.M ? '{}' : '[]';
  const lines = membersOf(value).map(([name, member]) =>
    `${margin}  ${name}${plainText(member, `${margin}  `)}`);
  return lines.length === 0 ? open + close : `${open}\n${lines.join(',\n')}\n${margin}${close}`;
}

/** An item as plain JSON. @param {Item} item */
export const plainItem = (item) => plainText({ M: item });

/**
 * Gives a value that was read from plain JSON the type that it had: a list that was a set is one
 * again, a text that was binary too, wherever the new content allows.
 *
 * @param {Value} value @param {Value | undefined} before @returns {Value}
 */
export function withTypesOf(value, before) {
  if (!before) {
    return value;
  }
  const was = typeOf(before);
  if (value.M && before.M) {
    const members = Object.entries(value.M).map(([name, each]) =>
      [name, withTypesOf(each, before.M[name])]);
    return { M: Object.fromEntries(members) };
  }
  if (value.L && before.L) {
    return { L: value.L.map((/** @type {Value} */ each, /** @type {number} */ at) =>
      withTypesOf(each, before.L[at])) };
  }
  if (value.L && isSet(before)) {
    const of = was[0] === 'B' ? 'S' : was[0];
    if (value.L.every((/** @type {Value} */ each) => typeOf(each) === of)) {
      return { [was]: value.L.map(contentOf) };
    }
  }
  return value.S !== undefined && was === 'B' && isBase64(value.S) ? { B: value.S } : value;
}

/** @param {string} text */
export const isBase64 = (text) =>
  text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

/** Why a value cannot be, or an empty text. @param {Value} value @returns {string} */
export function complaint(value) {
  const type = typeOf(value);
  const content = value[type];
  if (type === 'N' && !isNumber(content)) {
    return `${JSON.stringify(content)} is no number`;
  }
  if (type === 'B' && !isBase64(content)) {
    return 'Binary is written in Base64, such as SGVsbG8=';
  }
  if (isSet(value)) {
    if (content.length === 0) {
      return 'A set has at least one member';
    }
    return content.map((/** @type {string} */ each) => complaint({ [type[0]]: each }))
      .find((/** @type {string} */ text) => text) ?? '';
  }
  return '';
}
