// The form view of an item: a tree of values with their types.

import { html, useRef, useState } from './vendor/preact.js';
import { EMPTY, asShown, collection, converted, elementsOf, withEdit } from './editing.js';
import { count } from './format.js';
import { Choice } from './parts.js';
import { TYPES, contentOf, isSet, typeOf, withMember } from './values.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./values.js').Value} Value */

/** The number of members that are added to the view at a time. */
const SHOWN = 100;

/** A nested value starts collapsed if it has more members than this, or is inside another one. */
const OPEN_MAX = 10;

/**
 * The members of an item or a map. The attributes in `fixed` are read-only.
 *
 * @param {{ item: Item, path?: string, keys?: string[], fixed?: string[], onChange: (item: Item) => void }} props
 */
export function Fields({ item, path = '', keys = [], fixed = [], onChange }) {
  const [name, setName] = useState('');
  const names = [...keys.filter((key) => item[key]), ...Object.keys(item).filter((each) => !keys.includes(each))];
  const [shown, more] = useSome(names);
  const add = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (name !== '' && !item[name]) {
      onChange(withMember(item, name, EMPTY.S));
      setName('');
    }
  };
  return html`<div class="fields">
    ${shown.map((each) => html`<${Field} key=${each} name=${each} path=${path ? `${path}.${each}` : each}
      value=${item[each]} isTop=${!path} isKey=${keys.includes(each)} isFixed=${fixed.includes(each)}
      onChange=${(/** @type {Value | undefined} */ value) => onChange(withMember(item, each, value))} />`)}
    ${more || html`<div class="add">
      <input placeholder="Attribute name" aria-label=${path ? `New name in ${path}` : 'New attribute name'} value=${name}
        onInput=${(/** @type {any} */ event) => setName(event.target.value)}
        onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && add(event)} />
      <button type="button" aria-label=${path ? `Add to ${path}` : undefined} disabled=${name === '' || name in item}
        onClick=${add}>Add</button>
    </div>`}
  </div>`;
}

/** The elements of a list or a set. @param {{ value: Value, path: string, onChange: (value: Value) => void }} props */
function Elements({ value, path, onChange }) {
  const type = typeOf(value);
  const elements = elementsOf(value);
  const [shown, more] = useSome(elements);
  const replace = (/** @type {number} */ at, /** @type {Value | undefined} */ element) =>
    onChange(collection(type, elements.toSpliced(at, 1, ...(element ? [element] : []))));
  return html`<div class="fields">
    ${shown.map((element, at) => html`<${Field} name=${`[${at}]`} path=${`${path}[${at}]`} value=${element}
      hasFixedType=${type !== 'L'} onChange=${(/** @type {Value | undefined} */ changed) => replace(at, changed)} />`)}
    ${more || html`<div class="add"><button type="button" class="small" aria-label=${`Add element to ${path}`}
      onClick=${() => replace(elements.length, EMPTY[type === 'L' ? 'S' : type[0]])}>Add element</button></div>`}
  </div>`;
}

/** @template T @param {T[]} all @returns {[T[], any]} the first members, and a button if there are more */
function useSome(all) {
  const [limit, setLimit] = useState(SHOWN);
  return [all.slice(0, limit), all.length > limit && html`<div class="add"><button type="button" class="small"
    onClick=${() => setLimit(limit + SHOWN)}>Show more (${all.length - limit} left)</button></div>`];
}

/**
 * @param {{ name: string, path: string, value: Value, isTop?: boolean, isKey?: boolean, isFixed?: boolean,
 *   hasFixedType?: boolean, onChange: (value?: Value) => void }} props `onChange` without a value removes it
 */
function Field({ name, path, value, isTop, isKey, isFixed, hasFixedType, onChange }) {
  const type = typeOf(value);
  const isNested = type === 'M' || type === 'L' || isSet(value);
  const members = isNested ? Object.keys(contentOf(value)).length : 0;
  const [isOpen, setOpen] = useState(members === 0 || (Boolean(isTop) && members <= OPEN_MAX));
  // Arrow keys select every type on the way, so each conversion starts from the value before the first one.
  const conversion = useRef({ from: value, to: value });
  const convert = (/** @type {string} */ next) => {
    const from = conversion.current.to === value ? conversion.current.from : value;
    conversion.current = { from, to: next === typeOf(from) ? from : converted(from, next) };
    onChange(conversion.current.to);
  };
  const remove = (/** @type {any} */ event) => {
    event.target.closest('.fields').querySelector(':scope > .add > *').focus({ preventScroll: true });
    onChange();
  };
  return html`<div class="field">
      <span class="name ${isKey ? 'key' : ''}">${name}</span>
      ${isKey || hasFixedType ? html`<span class="muted">${TYPES[type]}</span>`
        : html`<${Choice} hidden label=${`Type of ${path}`} options=${TYPES} value=${type} onChange=${convert} />`}
      ${isNested ? html`<button type="button" class="quiet toggle" aria-expanded=${isOpen}
        aria-label=${`Contents of ${path}`} onClick=${() => setOpen(!isOpen)}>${isOpen ? '▾' : '▸'} ${
        count(members, type === 'M' ? 'attribute' : 'element')}</button>`
        : html`<${Scalar} path=${path} value=${value} isFixed=${isFixed} onChange=${onChange} />`}
      ${isKey ? html`<span></span>` : html`<button type="button" class="quiet" aria-label=${`Remove ${path}`}
        onClick=${remove}>✕</button>`}
    </div>
    ${isNested && isOpen && (type === 'M'
      ? html`<${Fields} item=${value.M} path=${path} onChange=${(/** @type {Item} */ M) => onChange({ M })} />`
      : html`<${Elements} value=${value} path=${path} onChange=${onChange} />`)}`;
}

/** @param {{ path: string, value: Value, isFixed?: boolean, onChange: (value: Value) => void }} props */
function Scalar({ path, value, isFixed, onChange }) {
  const type = typeOf(value);
  if (type === 'NULL') {
    return html`<span class="muted">null</span>`;
  }
  if (type === 'BOOL') {
    return html`<label class="check"><input type="checkbox" checked=${value.BOOL} aria-label=${path}
      onChange=${() => onChange({ BOOL: !value.BOOL })} /> ${String(value.BOOL)}</label>`;
  }
  const text = asShown(value[type]);
  // In a single line, Enter is more likely to be a slip than a wanted line break.
  const ignoreEnter = (/** @type {KeyboardEvent} */ event) =>
    event.key === 'Enter' && !event.shiftKey && !text.includes('\n') && event.preventDefault();
  return html`<textarea rows=${Math.min(8, Math.max(text.split('\n', 8).length, Math.ceil(text.length / 32)))}
    aria-label=${path} readonly=${isFixed} spellcheck=${false} value=${text} onKeyDown=${ignoreEnter}
    onInput=${(/** @type {any} */ event) => onChange({ [type]: withEdit(value[type], event.target.value) })}></textarea>`;
}
