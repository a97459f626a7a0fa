// The export and import dialogs.

import { html, useState } from './vendor/preact.js';
import { Choice, Dialog, Problem, count, useWork } from './parts.js';
import { FORMATS, open, save, writeAll } from './transfer.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/** @param {{ schema: Schema, items: Item[], onClose: () => void }} props */
export function Export({ schema, items, onClose }) {
  const [format, setFormat] = useState('json');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const { ending, write } = FORMATS[format];
    save(`${schema.table}.${ending}`, write(schema, items));
    onClose();
  };
  const labels = Object.fromEntries(Object.entries(FORMATS).map(([name, { label }]) => [name, label]));
  return html`<${Dialog} title=${`Export ${count(items.length, 'item')}`} onClose=${onClose}>
    <form onSubmit=${submit}>
      <${Choice} label="Format" options=${labels} value=${format} onChange=${setFormat} />
      ${format === 'csv' && html`<p class="muted">Maps, lists and sets are written as JSON. Strings that a spreadsheet
        would treat as formulas are prefixed with an apostrophe. Importing the file removes the apostrophe.</p>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>Cancel</button>
        <button class="primary">Download</button>
      </div>
    </form>
  </${Dialog}>`;
}

const COLUMN_TYPES = { S: 'String', N: 'Number', BOOL: 'Boolean', JSON: 'JSON', B: 'Binary', '': 'Skip column' };

/** The maximum number of errors to list. */
const PROBLEMS_MAX = 10;

/** @param {{ schema: Schema, onClose: () => void, onDone: () => void }} props */
export function Import({ schema, onClose, onDone }) {
  const reading = useWork();
  const writing = useWork();
  const [columns, setColumns] = useState(/** @type {import('./transfer.js').Column[]} */ ([]));
  const [done, setDone] = useState(0);
  const choose = (/** @type {any} */ event) => {
    const [file] = event.target.files;
    if (file) {
      reading.show(undefined);
      reading.run(async () => {
        const draft = open(schema, file.name, new Uint8Array(await file.arrayBuffer()));
        setColumns(draft.columns);
        return draft;
      });
    }
  };
  const draft = /** @type {import('./transfer.js').Draft | undefined} */ (reading.result);
  const found = draft?.items(columns);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (found) {
      const requests = found.items.map((item) => ({ PutRequest: { Item: item } }));
      writing.run(async (signal) => {
        await writeAll(schema.table, requests, setDone, signal);
        onDone();
      });
    }
  };
  return html`<${Dialog} wide title=${`Import into ${schema.table}`} onClose=${onClose}>
    <form onSubmit=${submit}>
      <label>File (JSON, JSON Lines, DynamoDB JSON or CSV)
        <input type="file" accept=".json,.jsonl,.ndjson,.csv,.tsv,.txt" onChange=${choose} /></label>
      <${Problem} error=${reading.error} />
      ${draft && found && html`
        <p>${draft.note}: <strong>${count(found.items.length, 'item')}</strong>. Existing items with the same key are overwritten.</p>
        ${columns.length > 0 && html`<div class="columns">${columns.map((column, at) =>
          html`<${Choice} key=${at} label=${column.name || `Column ${at + 1}`} options=${COLUMN_TYPES} value=${column.type}
            onChange=${(/** @type {string} */ type) =>
              setColumns(columns.map((each, other) => (other === at ? { ...each, type } : each)))} />`)}</div>`}
        ${found.problems.length > 0 && html`<div class="problem" role="alert">
          <p>${count(found.problems.length, 'item')} cannot be imported:</p>
          <ul>${found.problems.slice(0, PROBLEMS_MAX).map((text) => html`<li>${text}</li>`)}</ul></div>`}`}
      <${Problem} error=${writing.error} />
      ${writing.busy && html`<progress max=${found?.items.length} value=${done} aria-label="Import progress"></progress>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>Cancel</button>
        <button class="primary" disabled=${!found?.items.length || writing.busy}>Import</button>
      </div>
    </form>
  </${Dialog}>`;
}
