// The results grid: one row per item and one column per attribute, with key attributes first.

import { html, useMemo } from './vendor/preact.js';
import { columnsOf, sortedBy, visibleColumns } from './columns.js';
import { TYPES, summary, typeOf } from './values.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./columns.js').Layout} Layout */

/**
 * @param {object} props
 * @param {Item[]} props.items
 * @param {string[]} props.keys
 * @param {Layout} props.layout
 * @param {(layout: Layout) => void} props.onLayout
 * @param {Set<Item>} [props.chosen]
 * @param {(chosen: Set<Item>) => void} [props.onChoose]
 * @param {(item: Item) => void} [props.onOpen]
 */
export function Grid({ items, keys, layout, onLayout, chosen, onChoose, onOpen }) {
  const all = useMemo(() => columnsOf(keys, items), [items, items.length]);
  const rows = useMemo(() => sortedBy(items, layout), [items, items.length, layout.sort, layout.descending]);
  const columns = visibleColumns(all, keys, layout);
  const sort = (/** @type {string} */ name) => onLayout(layout.sort === name && layout.descending
    ? { columns: layout.columns } : { ...layout, sort: name, descending: layout.sort === name });
  const order = (/** @type {string} */ name) =>
    (layout.sort === name ? layout.descending ? 'descending' : 'ascending' : undefined);
  if (items.length === 0) {
    return html`<p class="empty muted">No items found.</p>`;
  }
  const toggle = (/** @type {Item} */ item) => {
    const next = new Set(chosen);
    if (!next.delete(item)) {
      next.add(item);
    }
    onChoose?.(next);
  };
  const everything = chosen?.size === items.length;
  return html`<div class="scroll grid" onKeyDown=${move}><table>
    <thead><tr>
      ${chosen && html`<th class="tick"><input type="checkbox" aria-label="Select all" checked=${everything}
        onChange=${() => onChoose?.(new Set(everything ? [] : items))} /></th>`}
      ${columns.map((name) => html`<th key=${name} scope="col" class=${headClass(name, keys, items)}
        aria-sort=${order(name)}><button type="button" class="sort" title="Sort this page"
        onClick=${() => sort(name)}>${name}</button></th>`)}
      ${all.length > columns.length && html`<th scope="col" class="muted">${all.length - columns.length} hidden</th>`}
    </tr></thead>
    <tbody>${rows.map((item, at) => html`<${Row} key=${at} item=${item} columns=${columns} at=${at}
      chosen=${chosen && chosen.has(item)} onToggle=${toggle} onOpen=${onOpen} />`)}</tbody>
  </table></div>`;
}

/** Aligns a heading with its values. @param {string} name @param {string[]} keys @param {Item[]} items */
function headClass(name, keys, items) {
  const first = items.find((item) => item[name])?.[name];
  return `${keys.includes(name) ? 'key' : ''} ${first?.N === undefined ? '' : 'number'}`;
}

/** @param {any} props */
function Row({ item, columns, at, chosen, onToggle, onOpen }) {
  const open = (/** @type {MouseEvent} */ event) => {
    const target = /** @type {Element} */ (event.target);
    if (onOpen && !target.closest('input') && !getSelection()?.toString()) {
      onOpen(item);
    }
  };
  return html`<tr class=${chosen ? 'chosen' : ''} onClick=${open}>
    ${chosen !== undefined && html`<td class="tick"><input type="checkbox" aria-label=${`Select row ${at + 1}`}
      checked=${chosen} onChange=${() => onToggle(item)} /></td>`}
    ${columns.map((/** @type {string} */ name, /** @type {number} */ column) =>
      html`<${Cell} key=${name} value=${item[name]} opens=${onOpen && column === 0} />`)}
  </tr>`;
}

/** @param {{ value: import('./values.js').Value | undefined, opens: boolean }} props */
function Cell({ value, opens }) {
  if (!value) {
    return html`<td></td>`;
  }
  const type = typeOf(value);
  const text = summary(value);
  return html`<td class=${`type-${type}`} title=${TYPES[type]}>${
    opens ? html`<button type="button" class="open">${text === '' ? '""' : text}</button>` : text}</td>`;
}

/** Moves the focus between rows with the arrow keys. @param {KeyboardEvent} event */
function move(event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const grid = /** @type {HTMLElement} */ (event.currentTarget);
  const rows = [...grid.querySelectorAll('.open')];
  const from = rows.indexOf(/** @type {Element} */ (document.activeElement));
  if (step && from >= 0) {
    event.preventDefault();
    /** @type {HTMLElement | undefined} */ (rows[from + step])?.focus();
  }
}
