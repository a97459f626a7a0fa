// Exports and imports items as plain JSON, DynamoDB JSON or CSV.

import * as csv from './csv.js';
import { call } from './api.js';
import { meant, meantItem, parseMany, parseValue, plainMembers, plainValue, typed, typedItem } from './json.js';
import { complaint, isNumber, lineText, typeOf } from './values.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./values.js').Value} Value */

/** The number of items per BatchWriteItem request. */
const BATCH = 25;

/** @type {Record<string, { label: string, ending: string, write: (schema: Schema, items: Item[]) => string }>} */
export const FORMATS = {
  json: {
    label: 'JSON',
    ending: 'json',
    write: (_, items) => `[\n${items.map((item) => lineText({ M: plainMembers(item) })).join(',\n')}\n]\n`,
  },
  typed: {
    label: 'DynamoDB JSON (one item per line)',
    ending: 'jsonl',
    write: (_, items) => items.map((item) => `${JSON.stringify({ Item: item })}\n`).join(''),
  },
  csv: { label: 'CSV', ending: 'csv', write: (schema, items) => csv.format(rowsOf(schema, items)) },
};

/** All attribute names: keys first, then in order of appearance. @param {string[]} keys @param {Item[]} items */
export const columnsOf = (keys, items) =>
  [...new Set([...keys, ...items.flatMap((item) => Object.keys(item))])];

/** @param {Schema} schema @param {Item[]} items */
function rowsOf(schema, items) {
  const columns = columnsOf(schema.keys, items);
  const cells = items.map((item) => columns.map((name) =>
    item[name]?.B !== undefined && schema.types[name] ? item[name].B : cellOf(item[name])));
  return [columns, ...cells];
}

/** @param {Value | undefined} value @returns {string} */
function cellOf(value) {
  if (!value) {
    return '';
  }
  return value.S ?? value.N ?? (value.NULL ? JSON.stringify(value) : lineText(plainValue(value)));
}

/** Parses a cell that contains DynamoDB JSON. @param {string} cell @returns {Value | undefined} */
function typedCell(cell) {
  try {
    return cell.startsWith('{"') ? typed(parseValue(cell)) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * @typedef {object} Column a column of the file to import
 * @property {string} name
 * @property {string} type S, N, B, BOOL or JSON; empty to skip the column
 */

/**
 * @typedef {object} Draft the parsed content of a file
 * @property {string} note describes the detected format to the user
 * @property {Column[]} columns of CSV; none for JSON
 * @property {(columns: Column[]) => { items: Item[], problems: string[] }} items
 */

/** @param {Schema} schema @param {string} name @param {Uint8Array} bytes @returns {Draft} */
export function open(schema, name, bytes) {
  const { text, encoding } = csv.decode(bytes);
  const isJson = /\.(jsonl?|ndjson)$/i.test(name) || /^\s*[[{]/.test(text);
  return isJson ? openJson(schema, text) : openCsv(schema, text, encoding);
}

/** @param {Schema} schema @param {string} text @returns {Draft} */
function openJson(schema, text) {
  const found = parseMany(text).flatMap((value) => value.L ?? [value]);
  const items = found.map((value) => {
    const inner = value.M?.Item && Object.keys(value.M).length === 1 ? value.M.Item : value;
    return inner.M && meantItem(inner);
  });
  const isTyped = found.length > 0 && typedItem(found[0].M?.Item ?? found[0]) !== undefined;
  return {
    note: isTyped ? 'DynamoDB JSON' : 'JSON',
    columns: [],
    items: () => judged(schema, items.map((item, at) => ({ item, place: `Item ${at + 1}` }))),
  };
}

/** @param {Schema} schema @param {string} text @param {string} encoding @returns {Draft} */
function openCsv(schema, text, encoding) {
  const delimiter = csv.delimiterOf(text);
  const rows = csv.parse(text, delimiter);
  const head = rows.findIndex((row) => {
    const cells = row.cells.map((cell) => cell.trim());
    return schema.keys.every((key) => cells.includes(key));
  });
  if (head < 0) {
    const first = rows[0] ? ` Line ${rows[0].line} is: ${rows[0].cells.join(delimiter).slice(0, 80)}` : '';
    throw new Error(`No header row contains the primary key (${schema.keys.join(' and ')}).${first}`);
  }
  const names = rows[head].cells.map((cell) => csv.contentOf(cell).trim());
  const body = rows.slice(head + 1);
  const columns = names.map((name, at) => ({
    name,
    type: name === '' ? '' : schema.types[name] ?? guess(body.map((row) => row.cells[at] ?? '')),
  }));
  const skipped = head > 0 ? `, ${head} row${head > 1 ? 's' : ''} above the header skipped` : '';
  const between = { '\t': 'tabs', ',': 'commas', ';': 'semicolons', '|': 'pipes' }[delimiter];
  return {
    note: `CSV in ${encoding.toUpperCase()} with ${between}${skipped}`,
    columns,
    items: (chosen) => judged(schema, body.map((row) => itemOf(row, chosen))),
  };
}

/** Infers a type that fits every cell of a column. @param {string[]} cells */
function guess(cells) {
  const filled = cells.map((cell) => cell.trim()).filter((cell) => cell !== '' && !typedCell(cell));
  const all = (/** @type {(cell: string) => boolean} */ test) => filled.length > 0 && filled.every(test);
  if (all((cell) => isNumber(cell) && !/^[-+]?0\d/.test(cell))) {
    return 'N';
  }
  if (all((cell) => /^(true|false)$/i.test(cell))) {
    return 'BOOL';
  }
  return all((cell) => /^[[{]/.test(cell)) ? 'JSON' : 'S';
}

/** @param {csv.Row} row @param {Column[]} columns */
function itemOf(row, columns) {
  /** @type {Record<string, Value>} */
  const item = {};
  let problem = '';
  columns.forEach(({ name, type }, at) => {
    const cell = csv.contentOf(row.cells[at] ?? '');
    if (type !== '' && cell !== '') {
      try {
        item[name] = typedCell(row.cells[at]) ?? (type === 'JSON' ? meant(parseValue(cell))
          : type === 'BOOL' ? { BOOL: /^true$/i.test(cell.trim()) }
            : { [type]: type === 'S' ? cell : cell.trim() });
      } catch {
        problem = `invalid JSON in ${name}: ${cell.slice(0, 40)}`;
      }
    }
  });
  return { item, place: `Line ${row.line}`, problem };
}

/** @param {Schema} schema @param {{ item: Item | undefined, place: string, problem?: string }[]} found */
function judged(schema, found) {
  /** @type {Item[]} */
  const items = [];
  /** @type {string[]} */
  const problems = [];
  for (const { item, place, problem } of found) {
    const what = problem || problemOf(schema, item);
    if (what || !item) {
      problems.push(`${place}: ${what}`);
    } else {
      items.push(item);
    }
  }
  return { items, problems };
}

/** @param {Schema} schema @param {Item | undefined} item */
function problemOf(schema, item) {
  if (!item) {
    return 'not a JSON object';
  }
  for (const key of schema.keys) {
    if (!item[key]) {
      return `missing key attribute ${key}`;
    }
    if (typeOf(item[key]) !== schema.types[key]) {
      return `key attribute ${key} must have type ${schema.types[key]}`;
    }
  }
  return Object.entries(item)
    .map(([name, value]) => complaint(value) && `${name}: ${complaint(value)}`)
    .find((text) => text) ?? '';
}

/**
 * Puts or deletes items in batches, and retries unprocessed items.
 *
 * @param {string} table
 * @param {{ PutRequest?: any, DeleteRequest?: any }[]} requests
 * @param {(done: number) => void} progress
 * @param {AbortSignal} [signal]
 */
export async function writeAll(table, requests, progress, signal) {
  let waitMillis = 50;
  let left = requests;
  while (left.length > 0) {
    const batch = left.slice(0, BATCH);
    const answer = await call('BatchWriteItem', { RequestItems: { [table]: batch } }, signal);
    const back = answer.UnprocessedItems?.[table] ?? [];
    left = [...back, ...left.slice(BATCH)];
    progress(requests.length - left.length);
    if (back.length === 0) {
      waitMillis = 50;
    } else {
      await new Promise((resume) => setTimeout(resume, waitMillis));
      waitMillis = Math.min(2 * waitMillis, 2000);
    }
  }
}

/** Downloads a string as a file. @param {string} name @param {string} text */
export function save(name, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

