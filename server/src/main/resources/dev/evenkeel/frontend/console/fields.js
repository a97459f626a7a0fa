// The form view of an item: a list of attributes with their types.

import { html, useState } from './vendor/preact.js';
import { parseValue } from './json.js';
import { Choice } from './parts.js';
import { TYPES, contentOf, isSet, lineText, plainText, typeOf, withTypesOf } from './values.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./values.js').Value} Value */

/** The initial value for each type. @type {Record<string, Value>} */
const EMPTY = {
  S: { S: '' }, N: { N: '0' }, B: { B: '' }, BOOL: { BOOL: false }, NULL: { NULL: true },
  M: { M: {} }, L: { L: [] }, SS: { SS: [] }, NS: { NS: [] }, BS: { BS: [] },
};

/**
 * Converts a value to another type, keeping its content where possible.
 *
 * @param {Value} value @param {string} type @returns {Value}
 */
function turned(value, type) {
  const content = contentOf(value);
  if (typeof content === 'string' && ['S', 'N', 'B'].includes(type)) {
    return { [type]: content };
  }
  return type === 'S' ? { S: lineText(value) } : EMPTY[type];
}

/**
 * The attributes in `fixed` are read-only.
 *
 * @param {{ item: Item, keys: string[], fixed: string[], onChange: (item: Item) => void }} props
 */
export function Fields({ item, keys, fixed, onChange }) {
  const [name, setName] = useState('');
  const names = [...keys.filter((key) => item[key]), ...Object.keys(item).filter((each) => !keys.includes(each))];
  const add = () => {
    if (name !== '' && !item[name]) {
      onChange({ ...item, [name]: EMPTY.S });
      setName('');
    }
  };
  const remove = (/** @type {string} */ gone) =>
    onChange(Object.fromEntries(Object.entries(item).filter(([each]) => each !== gone)));
  return html`<div class="fields">
    ${names.map((each) => html`<div class="field" key=${each}>
      <span class="name ${keys.includes(each) ? 'key' : ''}">${each}</span>
      ${keys.includes(each) ? html`<span class="muted">${TYPES[typeOf(item[each])]}</span>`
        : html`<${Choice} hidden label=${`Type of ${each}`} options=${TYPES} value=${typeOf(item[each])}
          onChange=${(/** @type {string} */ type) => onChange({ ...item, [each]: turned(item[each], type) })} />`}
      <${Content} name=${each} value=${item[each]} fixed=${fixed.includes(each)}
        onChange=${(/** @type {Value} */ value) => onChange({ ...item, [each]: value })} />
      ${keys.includes(each) ? html`<span></span>` : html`<button type="button" class="quiet"
        aria-label=${`Remove ${each}`} onClick=${() => remove(each)}>✕</button>`}
    </div>`)}
    <div class="field new">
      <input class="name" placeholder="Attribute name" aria-label="New attribute name" value=${name}
        onInput=${(/** @type {any} */ event) => setName(event.target.value)}
        onKeyDown=${(/** @type {KeyboardEvent} */ event) => {
          if (event.key === 'Enter') {
            event.preventDefault();
            add();
          }
        }} />
      <button type="button" disabled=${name === '' || name in item} onClick=${add}>Add</button>
    </div>
  </div>`;
}

/** @param {{ name: string, value: Value, fixed: boolean, onChange: (value: Value) => void }} props */
function Content({ name, value, fixed, onChange }) {
  const type = typeOf(value);
  if (type === 'NULL') {
    return html`<span class="muted">null</span>`;
  }
  if (type === 'BOOL') {
    return html`<label class="check"><input type="checkbox" checked=${value.BOOL} aria-label=${name}
      onChange=${() => onChange({ BOOL: !value.BOOL })} /> ${String(value.BOOL)}</label>`;
  }
  if (type === 'M' || type === 'L' || isSet(value)) {
    return html`<${Nested} key=${type} name=${name} value=${value} onChange=${onChange} />`;
  }
  const text = value[type];
  const input = (/** @type {any} */ event) => onChange({ [type]: event.target.value });
  return type === 'S' && (text.length > 60 || text.includes('\n'))
    ? html`<textarea rows=${Math.min(10, 1 + Math.ceil(text.length / 60))} aria-label=${name} readonly=${fixed}
      value=${text} onInput=${input}></textarea>`
    : html`<input aria-label=${name} readonly=${fixed} value=${text} spellcheck=${false} onInput=${input} />`;
}

/**
 * Edits a map, list or set as plain JSON. Invalid input stays on the screen, with an error message.
 *
 * @param {{ name: string, value: Value, onChange: (value: Value) => void }} props
 */
function Nested({ name, value, onChange }) {
  const [before] = useState(value);
  const [text, setText] = useState(() => plainText(value));
  const [problem, setProblem] = useState('');
  const input = (/** @type {any} */ event) => {
    setText(event.target.value);
    try {
      onChange(withTypesOf(parseValue(event.target.value), before));
      setProblem('');
      event.target.setCustomValidity('');
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
      event.target.setCustomValidity('Invalid JSON.');
    }
  };
  return html`<div><textarea class="code" rows=${Math.min(12, text.split('\n').length)} aria-label=${name}
    spellcheck=${false} value=${text} onInput=${input}></textarea>
    ${problem && html`<small class="problem">${problem}</small>`}</div>`;
}
