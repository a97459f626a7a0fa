// Reads CSV as spreadsheets save it, and writes CSV in which spreadsheets do not mistake strings for formulas.

/**
 * @typedef {object} Row
 * @property {number} line number in the file, starting at 1
 * @property {string[]} cells
 */

/**
 * Detects the encoding of a file and decodes it.
 *
 * @param {Uint8Array} bytes @returns {{ text: string, encoding: string }}
 */
export function decode(bytes) {
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes).replace(/^\uFEFF/, '');
  return { text, encoding };
}

/** @param {Uint8Array} bytes */
function encodingOf(bytes) {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) {
    return 'utf-16le';
  }
  if (first === 0xfe && second === 0xff) {
    return 'utf-16be';
  }
  // Without a byte order mark, every other byte of Latin text in UTF-16 is 0.
  const head = bytes.subarray(0, 1000);
  const zeros = [0, 1].map((odd) => head.filter((byte, at) => byte === 0 && at % 2 === odd).length);
  if (Math.max(...zeros) > head.length / 4) {
    return zeros[1] > zeros[0] ? 'utf-16le' : 'utf-16be';
  }
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/** Detects the delimiter: the candidate that splits the first lines most consistently. @param {string} text */
export function delimiterOf(text) {
  const lines = text.split(/\r\n?|\n/, 20).filter((line) => line.trim() !== '');
  const counted = [',', ';', '\t', '|'].map((delimiter) => {
    const counts = lines.map((line) => line.replace(/"[^"]*"/g, '').split(delimiter).length - 1);
    return { delimiter, lines: counts.filter((count) => count > 0).length, most: Math.max(0, ...counts) };
  });
  counted.sort((a, b) => b.lines - a.lines || b.most - a.most);
  return counted[0].delimiter;
}

/** Parses CSV and skips blank rows. @param {string} text @param {string} delimiter @returns {Row[]} */
export function parse(text, delimiter) {
  /** @type {Row[]} */
  const rows = [];
  let line = 1;
  let at = 0;
  while (at < text.length) {
    /** @type {Row} */
    const row = { line, cells: [] };
    for (let ended = false; !ended;) {
      let cell = '';
      if (text[at] === '"') {
        const end = closing(text, at, line);
        cell = text.slice(at + 1, end).replaceAll('""', '"');
        line += cell.split('\n').length - 1;
        at = end + 1;
      }
      const from = at;
      while (at < text.length && text[at] !== delimiter && text[at] !== '\n' && text[at] !== '\r') {
        at++;
      }
      row.cells.push(cell + text.slice(from, at));
      ended = text[at] !== delimiter;
      at += ended && text[at] === '\r' && text[at + 1] === '\n' ? 2 : 1;
    }
    line++;
    if (row.cells.some((cell) => cell.trim() !== '')) {
      rows.push(row);
    }
  }
  return rows;
}

/** Finds the closing quote of a cell. @param {string} text @param {number} from @param {number} line */
function closing(text, from, line) {
  let at = text.indexOf('"', from + 1);
  while (text[at + 1] === '"') {
    at = text.indexOf('"', at + 2);
  }
  if (at < 0) {
    throw new Error(`Line ${line}: a quoted cell has no closing quote.`);
  }
  return at;
}

/** Strings that a spreadsheet treats as formulas. */
const FORMULA = /^[=+\-@\t\r]/;

/** A number may start with a sign, but is not a formula. */
const NUMBER = /^[-+]?\d+(\.\d+)?([eE][-+]?\d+)?$/;

/** @param {string} text @returns {string} one cell; formula-like strings get a leading apostrophe */
function cellOf(text) {
  const safe = FORMULA.test(text) && !NUMBER.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** An apostrophe before a string that would otherwise be read as a formula, number, Boolean or JSON. */
const MARKED = /^'+([=+\-@\t\r]|(\d+(\.\d+)?|true|false|\[.*\]|\{.*\})$)/is;

/** Removes the apostrophe that [cellOf] added. @param {string} cell */
export const contentOf = (cell) => (MARKED.test(cell) ? cell.slice(1) : cell);

/** Adds a byte order mark, so that spreadsheets detect UTF-8. @param {string[][]} rows */
export const format = (rows) =>
  `\uFEFF${rows.map((row) => `${row.map(cellOf).join(',')}\r\n`).join('')}`;
