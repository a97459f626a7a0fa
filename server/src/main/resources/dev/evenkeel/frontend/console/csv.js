// Tables as text: what spreadsheets save, and what they may open without taking text for formulas.

/**
 * @typedef {object} Row
 * @property {number} line of the file, from 1
 * @property {string[]} cells
 */

/**
 * The text of a file, in whatever encoding people's programs save it.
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
  // Without a mark, every other byte of Latin text in UTF-16 is 0.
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

/** What stands between cells: whatever of these divides the first lines most evenly. @param {string} text */
export function delimiterOf(text) {
  const lines = text.split(/\r\n?|\n/, 20).filter((line) => line.trim() !== '');
  const counted = [',', ';', '\t', '|'].map((delimiter) => {
    const counts = lines.map((line) => line.replace(/"[^"]*"/g, '').split(delimiter).length - 1);
    return { delimiter, lines: counts.filter((count) => count > 0).length, most: Math.max(0, ...counts) };
  });
  counted.sort((a, b) => b.lines - a.lines || b.most - a.most);
  return counted[0].delimiter;
}

/** Rows with at least one cell that is not empty. @param {string} text @param {string} delimiter @returns {Row[]} */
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

/** Where a quoted cell ends. @param {string} text @param {number} from @param {number} line */
function closing(text, from, line) {
  let at = text.indexOf('"', from + 1);
  while (text[at + 1] === '"') {
    at = text.indexOf('"', at + 2);
  }
  if (at < 0) {
    throw new Error(`Line ${line}: a cell begins with " and never ends.`);
  }
  return at;
}

/** What a spreadsheet takes for a formula. */
const FORMULA = /^[=+\-@\t\r]/;

/** Numbers may begin with a sign and are no formulas. */
const NUMBER = /^[-+]?\d+(\.\d+)?([eE][-+]?\d+)?$/;

/** @param {string} text @returns {string} one cell; text that looks like a formula gets an apostrophe in front */
function cellOf(text) {
  const safe = FORMULA.test(text) && !NUMBER.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Text behind an apostrophe that would else be a formula, a number, a truth value or JSON. */
const MARKED = /^'+([=+\-@\t\r]|(\d+(\.\d+)?|true|false|\[.*\]|\{.*\})$)/is;

/** The text of a cell as it was before [cellOf]. @param {string} cell */
export const contentOf = (cell) => (MARKED.test(cell) ? cell.slice(1) : cell);

/** With a mark in front, by which spreadsheets know UTF-8. @param {string[][]} rows */
export const format = (rows) =>
  `\uFEFF${rows.map((row) => `${row.map(cellOf).join(',')}\r\n`).join('')}`;
