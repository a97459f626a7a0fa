// Converts attribute values between DynamoDB JSON, plain JSON and the short summary in a grid cell.
//
// Numbers are always kept as strings: they have up to 38 digits, more than a JavaScript number can hold.

/**
 * @typedef {{ [type: string]: any }} Value one member: S, N, B, SS, NS, BS, M, L, BOOL or NULL
 * @typedef {Record<string, Value>} Item
 */

/** The display names of the types. @type {Record<string, string>} */
export const TYPES = {
  S: 'String',
  N: 'Number',
  B: 'Binary',
  BOOL: 'Boolean',
  NULL: 'Null',
  M: 'Map',
  L: 'List',
  SS: 'String set',
  NS: 'Number set',
  BS: 'Binary set',
};

/**
 * Creates an object for names that users choose. It has no prototype, so `constructor` and `__proto__` are names like
 * any other.
 *
 * @template T @param {Iterable<readonly [string, T]>} entries @returns {Record<string, T>}
 */
export function dictionary(entries) {
  const members = Object.create(null);
  for (const [name, value] of entries) {
    members[name] = value;
  }
  return members;
}

/** Parses JSON into objects that have no prototype. @param {string} text @returns {any} */
export const parseJson = (text) => JSON.parse(text, (_, value) =>
  (value && typeof value === 'object' && !Array.isArray(value) ? Object.setPrototypeOf(value, null) : value));

/** Returns a copy with a member set, or removed. @param {Item} item @param {string} name @param {Value} [value] */
export const withMember = (item, name, value) => dictionary(value
  ? [...Object.entries(item), [name, value]]
  : Object.entries(item).filter(([each]) => each !== name));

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
 * Summarises a value in one line, truncated if necessary. It stops early, so a 400 KB value costs no more.
 *
 * @param {Value} value @param {number} [charsMax] @returns {string}
 */
export function summary(value, charsMax = 160) {
  if (value.B !== undefined) {
    return value.B.length > 0 && value.B.length <= 44 ? value.B : `${bytesOf(value.B)} bytes`;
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

/** Returns the decoded length of a Base64 string. @param {string} base64 */
export function bytesOf(base64) {
  const padding = base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0;
  return (base64.length / 4) * 3 - padding;
}

/**
 * The members of a map, list or set, each with its name prefix (empty except in a map).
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

/** Generates one line of plain JSON incrementally. @param {Value} value @returns {Generator<string>} */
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
 * Formats plain JSON with one member per line. Numbers keep their full precision.
 *
 * @param {Value} value @param {string} [margin] indents every line after the first @returns {string}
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

/** @param {string} text */
export const isBase64 = (text) =>
  text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

/** Returns the reason why a value is invalid, or an empty string. @param {Value} value @returns {string} */
export function complaint(value) {
  const type = typeOf(value);
  const content = value[type];
  if (type === 'N' && !isNumber(content)) {
    return `${JSON.stringify(content)} is not a number`;
  }
  if (type === 'B' && !isBase64(content)) {
    return 'binary values must be Base64-encoded, such as SGVsbG8=';
  }
  if (isSet(value)) {
    if (content.length === 0) {
      return 'a set must have at least one element';
    }
    return content.map((/** @type {string} */ each) => complaint({ [type[0]]: each }))
      .find((/** @type {string} */ text) => text) ?? '';
  }
  return isNested(value) ? Object.values(content).map(complaint).find((text) => text) ?? '' : '';
}
