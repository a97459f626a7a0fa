// Exports the selected items or a whole result. The server formats them, with the code of `evenkeel export`.

import { html, useState } from './vendor/preact.js';
import { consoleCall } from './api.js';
import { count } from './format.js';
import { Choice, Dialog, Problem, useWork } from './parts.js';
import { readPage } from './reader.js';
import { sourceOf } from './schema.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */
/** @typedef {{ operation: string, body: Record<string, any> }} Request */

const FORMS = { ARRAY: 'JSON', LINES: 'JSON Lines', TYPED: 'DynamoDB JSON (one item per line)', CSV: 'CSV' };

/** @type {Record<string, string>} */
const EXTENSIONS = { ARRAY: 'json', LINES: 'jsonl', TYPED: 'jsonl', CSV: 'csv' };

/** The browser holds the whole result in memory. */
const CHARS_MAX = 100_000_000;

/** The size of a request for formatting. */
const CHUNK_CHARS = 1_000_000;
const CHUNK_ITEMS = 1000;

/** @param {{ schema: Schema, request: Request, selected: Item[], onClose: () => void }} props */
export function Export({ schema, request, selected, onClose }) {
  const [form, setForm] = useState('ARRAY');
  const [read, setRead] = useState(0);
  const work = useWork();
  const index = sourceOf(schema, request.body.IndexName ?? '');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.run(async (signal) => {
      const chunks = await chunksOf(selected.length > 0 ? selected : itemsOf(schema, request, setRead, signal));
      download(`${schema.table}.${EXTENSIONS[form]}`, await formatted(schema, form, chunks, signal));
      onClose();
    });
  };
  return html`<${Dialog} title=${selected.length > 0 ? `Export ${count(selected.length, 'item')}` : 'Export all results'}
    onClose=${onClose}><form onSubmit=${submit}>
      ${selected.length === 0 && html`<p>This reads every page of the ${request.operation.toLowerCase()}, and consumes
        read capacity. Items that change meanwhile may appear in either state.</p>`}
      ${index.projection !== 'ALL' && html`<p class="not-known">The file has only the attributes that ${index.name}${' '}
        projects. Importing it into this table would remove the others.</p>`}
      <${Choice} label="Format" options=${FORMS} value=${form} onChange=${setForm} />
      ${form === 'CSV' && html`<p class="muted">A string such as 04000 is written as <code>="04000"</code>, so that a
        spreadsheet keeps its digits. Strings that look like formulas, and string columns that look numeric, get a visible
        apostrophe. An import removes both marks. A spreadsheet may still reformat dates and long numbers.</p>`}
      <${Problem} error=${work.error} />
      ${work.busy && html`<p class="muted" role="status">Exporting… ${count(read || selected.length, 'item')} read</p>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>Cancel</button>
        <button class="primary" disabled=${work.busy}>Download</button>
      </div>
  </form></${Dialog}>`;
}

/**
 * @param {Schema} schema @param {Request} request @param {(read: number) => void} onRead @param {AbortSignal} signal
 */
async function* itemsOf(schema, request, onRead, signal) {
  /** @type {Item | undefined} */
  let after;
  let read = 0;
  do {
    const page = await readPage(schema, request, { size: 10 * CHUNK_ITEMS, after, signal });
    after = page.next;
    onRead(read += page.items.length);
    yield* page.items;
  } while (after);
}

/** @param {Iterable<Item> | AsyncIterable<Item>} items @returns {Promise<Item[][]>} at least one chunk */
async function chunksOf(items) {
  /** @type {Item[][]} */
  const chunks = [[]];
  let chars = 0;
  let chunkStart = 0;
  for await (const item of items) {
    if (chars - chunkStart > CHUNK_CHARS || chunks[chunks.length - 1].length === CHUNK_ITEMS) {
      chunks.push([]);
      chunkStart = chars;
    }
    chunks[chunks.length - 1].push(item);
    chars += JSON.stringify(item).length;
    if (chars > CHARS_MAX) {
      throw new Error("The result has more than 100 MB. Use 'evenkeel export', or export the table to a bucket.");
    }
  }
  return chunks;
}

/** @param {Schema} schema @param {string} Form @param {Item[][]} chunks @param {AbortSignal} signal */
async function formatted(schema, Form, chunks, signal) {
  /** @type {object[]} */
  let Columns = [];
  const format = (/** @type {object} */ page) =>
    consoleCall('format', { Table: schema.description, Form, Columns, ...page }, signal);
  for (const Items of Form === 'CSV' ? chunks : []) {
    Columns = (await format({ Items, Observe: true })).columns;
  }
  const parts = [];
  for (const [at, Items] of chunks.entries()) {
    parts.push((await format({ Items, First: at === 0, Last: at === chunks.length - 1 })).text);
  }
  return new Blob(parts, { type: 'application/octet-stream' });
}

/** @param {string} name @param {Blob} content */
function download(name, content) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
