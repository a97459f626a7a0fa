// The Items tab: the query or scan form, one page of results, and the actions on items.

import { html, useEffect, useMemo, useRef, useState } from './vendor/preact.js';
import { Code } from './code-dialog.js';
import { columnsOf, visibleColumns } from './columns.js';
import { Empty } from './empty-dialog.js';
import { Export } from './export-dialog.js';
import { count } from './format.js';
import { Grid } from './grid.js';
import { Import } from './import-dialog.js';
import { ItemDialog } from './item-dialog.js';
import { Dialog, Problem, Question, usePage, useWork } from './parts.js';
import { go } from './route.js';
import { keyOf } from './schema.js';
import { readPage } from './reader.js';
import { EVERYTHING, requestOf } from './search.js';
import { SearchForm } from './search-form.js';
import { summary } from './values.js';
import { writeAll } from './writing.js';

/** @typedef {import('./columns.js').Layout} Layout */
/** @typedef {import('./permissions.js').May} May */
/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./reader.js').Page} Page */
/** @typedef {import('./search.js').Search} Search */

const PAGE_SIZE = 50;

/** @type {Item[]} */
const NO_ITEMS = [];

/**
 * The URL holds the submitted search, the start key of the current page and the layout. Without a search, the tab
 * scans one page.
 *
 * @param {{ schema: Schema, may: May, query: { search?: Search, after?: Item, size?: number, layout?: Layout },
 *   onChanged: () => void }} props
 */
export function Items({ schema, may, query, onChanged }) {
  const search = useMemo(() => ({ ...EVERYTHING, ...(query.search ?? { scan: true }) }), [query.search]);
  const layout = query.layout ?? {};
  const setLayout = (/** @type {Layout} */ next) => go(['table', schema.table, 'items'], { ...query, layout: next });
  const pageSize = query.size ?? PAGE_SIZE;
  const reading = useWork();
  const [sofar, setSofar] = useState(/** @type {Page | undefined} */ (undefined));
  const [chosen, setChosen] = useState(/** @type {Set<Item>} */ (new Set()));
  const [dialog, setDialog] = useState(/** @type {Subject | undefined} */ (undefined));
  // Start keys of the previous pages. A page that was opened from a link has none.
  const before = useRef(/** @type {(Item | undefined)[]} */ ([]));

  const read = () => {
    setChosen(new Set());
    setSofar(undefined);
    reading.run((signal) => readPage(schema, requestOf(schema, search),
      { size: pageSize, after: query.after, signal, progress: setSofar }));
  };
  useEffect(() => {
    reading.show(undefined);
    read();
  }, [schema.table, JSON.stringify([search, query.after, pageSize])]);

  const page = /** @type {Page | undefined} */ (reading.busy ? sofar ?? reading.result : reading.result ?? sofar);
  const show = (/** @type {Item | undefined} */ after) =>
    go(['table', schema.table, 'items'], { ...query, after });
  const submit = (/** @type {Search} */ wanted, /** @type {number} */ size) => {
    before.current = [];
    const same = JSON.stringify(wanted) === JSON.stringify(search) && size === pageSize && !query.after;
    if (same) {
      read();
    } else {
      go(['table', schema.table, 'items'],
        { search: wanted, size: size === PAGE_SIZE ? undefined : size, layout: query.layout });
    }
  };
  const forward = () => {
    before.current.push(query.after);
    show(page?.next);
  };
  const done = () => {
    setDialog(undefined);
    onChanged();
    read();
  };
  const items = page?.items ?? NO_ITEMS;
  const selected = items.filter((item) => chosen.has(item));

  return html`
    <${SearchForm} schema=${schema} search=${search} size=${pageSize} shown=${items} onSubmit=${submit} />
    <${Toolbar} may=${may} page=${page} selected=${selected} onDialog=${setDialog} />
    <${Problem} error=${reading.error} />
    ${page && html`
      <${Grid} items=${page.items} keys=${schema.keys} layout=${layout} onLayout=${setLayout} chosen=${chosen}
        onChoose=${setChosen} onOpen=${(/** @type {Item} */ item) => setDialog({ item, old: true })} />
      <div class="pager">
        <button type="button" disabled=${before.current.length === 0 || reading.busy}
          onClick=${() => show(before.current.pop())}>← Previous</button>
        <button type="button" disabled=${!page.next || reading.busy} onClick=${forward}>Next →</button>
        <${Reading} page=${page} busy=${reading.busy} />
        ${reading.busy && html`<button type="button" onClick=${reading.stop}>Stop</button>`}
      </div>`}
    ${!page && reading.busy && html`<p class="muted" role="status">Reading…</p>`}
    ${dialog?.columns && html`<${Columns} all=${columnsOf(schema.keys, items)} keys=${schema.keys}
      layout=${layout} onLayout=${setLayout} onClose=${() => setDialog(undefined)} />`}
    ${dialog && !dialog.columns && html`<${Opened} schema=${schema} may=${may} search=${search} dialog=${dialog} onDialog=${setDialog}
      onDone=${done} />`}`;
}

/**
 * Selects a dialog and its content.
 *
 * @typedef {object} Subject
 * @property {Item} [item] the item to edit; `old` is set if it already exists in the table
 * @property {boolean} [old]
 * @property {Item[]} [export] the selected items, if any
 * @property {Item[]} [remove]
 * @property {boolean} [empty]
 * @property {boolean} [import]
 * @property {boolean} [code]
 * @property {boolean} [columns]
 */

/** @param {{ may: May, page: Page | undefined, selected: Item[], onDialog: (dialog: Subject) => void }} props */
function Toolbar({ may, page, selected, onDialog }) {
  const some = selected.length > 0;
  const button = (/** @type {string} */ label, /** @type {Subject} */ dialog, disabled = false, danger = false) =>
    html`<button type="button" class=${danger ? 'danger' : ''} disabled=${disabled}
      onClick=${() => onDialog(dialog)}>${label}</button>`;
  return html`<div class="toolbar" role="toolbar" aria-label="Items">
    ${may('PutItem') && button('Create item', { item: {} })}
    ${may('BatchWriteItem') && button('Import…', { import: true })}
    ${button(some ? `Export ${selected.length}…` : 'Export…', { export: selected }, !page?.items.length)}
    ${button('Columns…', { columns: true }, !page?.items.length)}
    ${button('Code sample', { code: true })}
    ${some && may('BatchWriteItem') && button(`Delete ${selected.length}…`, { remove: selected }, false, true)}
    <span class="space"></span>
    ${may('BatchWriteItem') && button('Empty table…', { empty: true }, false, true)}
  </div>`;
}

/**
 * @param {{ schema: Schema, may: May, search: Search, dialog: Subject,
 *   onDialog: (dialog: Subject | undefined) => void, onDone: () => void }} props
 */
function Opened({ schema, may, search, dialog, onDialog, onDone }) {
  const onClose = () => onDialog(undefined);
  if (dialog.item) {
    return html`<${ItemDialog} key=${dialog.old} schema=${schema} may=${may} item=${dialog.item} old=${dialog.old} onClose=${onClose}
      onSaved=${onDone} onDuplicate=${(/** @type {Item} */ item) => onDialog({ item })} />`;
  }
  if (dialog.import) {
    return html`<${Import} schema=${schema} onClose=${onClose} onDone=${onDone} />`;
  }
  if (dialog.empty) {
    return html`<${Empty} schema=${schema} onClose=${onClose} onDone=${onDone} />`;
  }
  if (dialog.export) {
    return html`<${Export} schema=${schema} request=${requestOf(schema, search)} selected=${dialog.export} onClose=${onClose} />`;
  }
  return dialog.remove
    ? html`<${Removal} schema=${schema} items=${dialog.remove} onClose=${onClose} onDone=${onDone} />`
    : html`<${Code} request=${requestOf(schema, search)} onClose=${onClose} />`;
}

/**
 * @param {{ all: string[], keys: string[], layout: Layout, onLayout: (layout: Layout) => void,
 *   onClose: () => void }} props
 */
function Columns({ all, keys, layout, onLayout, onClose }) {
  const visible = visibleColumns(all, keys, layout);
  const [names, pager] = usePage(all, 100);
  const toggle = (/** @type {string} */ name) => onLayout({ ...layout,
    columns: visible.includes(name) ? visible.filter((each) => each !== name) : [...visible, name] });
  return html`<${Dialog} title="Columns" onClose=${onClose}>
    <div class="columns">${names.map((name) => html`<label key=${name} class="check"><input type="checkbox"
      checked=${visible.includes(name)} disabled=${keys.includes(name)} onChange=${() => toggle(name)} />${name}</label>`)}</div>
    ${pager}
    <div class="actions">
      <button type="button" onClick=${() => onLayout({ ...layout, columns: [] })}>Keys only</button>
      <button type="button" onClick=${() => onLayout({})}>Reset</button>
      <button type="button" class="primary" onClick=${onClose}>Done</button>
    </div>
  </${Dialog}>`;
}

/** @param {{ page: Page, busy: boolean }} props */
function Reading({ page, busy }) {
  const read = page.scanned > page.items.length ? ` of ${page.scanned.toLocaleString('en')} scanned` : '';
  return html`<span class="muted" role="status">${busy ? 'Reading… ' : ''}${
    count(page.items.length, 'item')}${read} · ${count(page.capacity, 'RCU')}${
    page.next || busy ? '' : ' · end of results'}</span>`;
}

/** The maximum number of items that the delete confirmation lists. */
const NAMED_MAX = 8;

/** @param {{ schema: Schema, items: Item[], onClose: () => void, onDone: () => void }} props */
function Removal({ schema, items, onClose, onDone }) {
  const remove = async () => {
    const requests = items.map((item) => ({ DeleteRequest: { Key: keyOf(schema, item) } }));
    await writeAll(schema.table, requests);
    onDone();
  };
  const name = (/** @type {Item} */ item) =>
    schema.keys.map((key) => summary(item[key], 60)).join(' · ');
  return html`<${Question} title=${`Delete ${count(items.length, 'item')}?`} action="Delete"
    onClose=${onClose} onConfirm=${remove}>
    <ul class="names">${items.slice(0, NAMED_MAX).map((item) => html`<li>${name(item)}</li>`)}</ul>
    ${items.length > NAMED_MAX && html`<p>and ${items.length - NAMED_MAX} more.</p>`}
    <p>This cannot be undone.</p>
  </${Question}>`;
}
