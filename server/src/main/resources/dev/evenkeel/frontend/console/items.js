// The Items tab: the query or scan form, one page of results, and the actions on items.

import { html, useLayoutEffect, useMemo, useState } from './vendor/preact.js';
import { Code } from './code-dialog.js';
import { columnsOf, visibleColumns } from './columns.js';
import { Empty } from './empty-dialog.js';
import { Export } from './export-dialog.js';
import { count } from './format.js';
import { Grid } from './grid.js';
import { Import } from './import-dialog.js';
import { ItemDialog } from './item-dialog.js';
import { Dialog, Problem, Question, useDraft, usePage, useWork } from './parts.js';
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

/** The number of earlier pages whose start keys the URL keeps. */
const BEFORE_MAX = 20;

/** @type {Item[]} */
const NO_ITEMS = [];

/**
 * The URL holds the submitted search, the start keys of the current and the previous pages, and the layout. Without a
 * search, the tab scans one page.
 *
 * @param {{ schema: Schema, may: May, onChanged: () => void,
 *   query: { search?: Search, after?: Item, before?: (Item | null)[], size?: number, layout?: Layout } }} props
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
  const [draft, setDraft] = useDraft(search);
  // The rows do not match an edited form, so nothing may act on them in bulk.
  const isEdited = JSON.stringify(draft) !== JSON.stringify(search);
  const before = query.before ?? [];

  const read = () => {
    setChosen(new Set());
    setSofar(undefined);
    reading.run((signal) => readPage(schema, requestOf(schema, search),
      { size: pageSize, after: query.after, signal, progress: setSofar }));
  };
  useLayoutEffect(() => {
    setDialog(undefined);
    reading.show(undefined);
    read();
  }, [schema.table, JSON.stringify([search, query.after, pageSize])]);

  const page = /** @type {Page | undefined} */ (reading.busy ? sofar ?? reading.result : reading.result ?? sofar);
  const show = (/** @type {Item | undefined} */ after, /** @type {(Item | null)[]} */ earlier) =>
    go(['table', schema.table, 'items'], { ...query, after, before: earlier.length > 0 ? earlier : undefined });
  const submit = (/** @type {Search} */ wanted, /** @type {number} */ size) => {
    const same = JSON.stringify(wanted) === JSON.stringify(search) && size === pageSize && !query.after;
    if (same) {
      read();
    } else {
      go(['table', schema.table, 'items'],
        { search: wanted, size: size === PAGE_SIZE ? undefined : size, layout: query.layout });
    }
  };
  const forward = () => show(page?.next, [...before, query.after ?? null].slice(-BEFORE_MAX));
  const done = () => {
    setDialog(undefined);
    onChanged();
    read();
  };
  const items = page?.items ?? NO_ITEMS;
  const selected = items.filter((item) => chosen.has(item));

  return html`
    <${SearchForm} schema=${schema} draft=${draft} size=${pageSize} shown=${items} onDraft=${setDraft} onSubmit=${submit} />
    <${Toolbar} may=${may} page=${page} selected=${selected} isEdited=${isEdited} onDialog=${setDialog} />
    <${Problem} error=${reading.error} />
    ${page && html`
      <${Grid} items=${page.items} keys=${schema.keys} layout=${layout} onLayout=${setLayout} chosen=${chosen}
        onChoose=${setChosen} onOpen=${(/** @type {Item} */ item) => setDialog({ item, old: true })} />
      <div class="pager">
        <button type="button" disabled=${before.length === 0 || reading.busy}
          onClick=${() => show(before.at(-1) ?? undefined, before.slice(0, -1))}>← Previous</button>
        <button type="button" disabled=${!page.next || reading.busy} onClick=${forward}>Next →</button>
        <${Reading} page=${page} busy=${reading.busy} />
        ${reading.busy && html`<button type="button" onClick=${reading.stop}>Stop</button>`}
      </div>`}
    <${NoMatch} page=${page} busy=${reading.busy} index=${search.index} />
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
 * @property {boolean} [isEdited] whether `item` has unsaved edits
 * @property {Item[]} [export] the selected items, if any
 * @property {Item[]} [remove]
 * @property {boolean} [empty]
 * @property {boolean} [import]
 * @property {boolean} [code]
 * @property {boolean} [columns]
 */

/**
 * @param {{ may: May, page: Page | undefined, selected: Item[], isEdited: boolean,
 *   onDialog: (dialog: Subject) => void }} props
 */
function Toolbar({ may, page, selected, isEdited, onDialog }) {
  const some = selected.length > 0;
  const button = (/** @type {string} */ label, /** @type {Subject} */ dialog, disabled = false, danger = false) =>
    html`<button type="button" class=${danger ? 'danger' : ''} disabled=${disabled}
      onClick=${() => onDialog(dialog)}>${label}</button>`;
  return html`<div class="toolbar" role="toolbar" aria-label="Items">
    ${may('PutItem') && button('Create item', { item: {} })}
    ${may('BatchWriteItem') && button('Import…', { import: true })}
    ${button(some ? `Export ${selected.length}…` : 'Export…', { export: selected }, isEdited || !page?.items.length)}
    ${button('Columns…', { columns: true }, !page?.items.length)}
    ${button('Code sample', { code: true }, isEdited || !page)}
    ${some && may('BatchWriteItem') && button(`Delete ${selected.length}…`, { remove: selected }, isEdited, true)}
    <span class="space"></span>
    ${may('BatchWriteItem') && button('Empty table…', { empty: true }, false, true)}
  </div>
  ${isEdited && page && html`<p class="not-known" role="status">These rows are from before you changed the form.
    Run the query or scan to apply it.</p>`}`;
}

/**
 * @param {{ schema: Schema, may: May, search: Search, dialog: Subject,
 *   onDialog: (dialog: Subject | undefined) => void, onDone: () => void }} props
 */
function Opened({ schema, may, search, dialog, onDialog, onDone }) {
  const onClose = () => onDialog(undefined);
  if (dialog.item) {
    return html`<${ItemDialog} key=${dialog.old} schema=${schema} may=${may} item=${dialog.item} old=${dialog.old}
      isEdited=${dialog.isEdited} onClose=${onClose} onSaved=${onDone}
      onDuplicate=${(/** @type {Item} */ item, /** @type {boolean} */ isEdited) => onDialog({ item, isEdited })} />`;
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
  return html`<span class="muted" role="status">${busy && (page.isThrottled ? 'Throttled, and retrying… ' : 'Reading… ')}${
    count(page.items.length, 'item')}${read} · ${count(page.capacity, 'RCU')}${
    page.next || busy ? '' : ' · end of results'}</span>`;
}

/** @param {{ page: Page | undefined, busy: boolean, index: string }} props */
function NoMatch({ page, busy, index }) {
  return page && !busy && page.items.length === 0 && page.scanned > 0 && html`<p class="muted">The filters match none
    of these items. Check the spelling, case and spaces of each name, and the type of each value.${
      index && ' An index has only the attributes that it projects.'}</p>`;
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
