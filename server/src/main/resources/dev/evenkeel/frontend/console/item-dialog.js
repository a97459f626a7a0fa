// Shows and edits one item as a form, as plain JSON or as DynamoDB JSON.

import { html, useMemo, useState } from './vendor/preact.js';
import { Fields } from './fields.js';
import { parseItem, typedItem } from './json.js';
import { Dialog, Problem, useWork } from './parts.js';
import { plainItem, withTypesOf } from './values.js';
import { Changed, create, update } from './writing.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/** @type {Record<string, string>} */
const FORMS = { fields: 'Form', plain: 'JSON', typed: 'DynamoDB JSON' };

/** Formats an item for the JSON editor. @param {string} form @param {Item} item */
const textOf = (form, item) => (form === 'typed' ? JSON.stringify(item, undefined, 2) : plainItem(item));

/**
 * @param {object} props
 * @param {Schema} props.schema
 * @param {Item} props.item
 * @param {boolean} [props.old] whether the item already exists in the table
 * @param {() => void} props.onClose
 * @param {() => void} props.onSaved
 * @param {(item: Item) => void} props.onDuplicate
 */
export function ItemDialog({ schema, item, old, onClose, onSaved, onDuplicate }) {
  const begun = useMemo(() => (old || Object.keys(item).length > 0 ? item
    : Object.fromEntries(schema.keys.map((key) => [key, { [schema.types[key]]: '' }]))), [item]);
  const [form, setForm] = useState('fields');
  const [draft, setDraft] = useState(begun);
  const [text, setText] = useState('');
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const work = useWork();

  /** Parses the editor's content into an item. @returns {Item} */
  const read = () => {
    if (form === 'fields') {
      return draft;
    }
    const value = parseItem(text);
    if (form === 'plain') {
      return withTypesOf({ M: value }, { M: draft }).M;
    }
    const typed = typedItem({ M: value });
    if (!typed) {
      throw new Error('Invalid DynamoDB JSON: each value needs a type descriptor, such as { "S": "text" } or { "N": "1" }.');
    }
    return typed;
  };
  const turnTo = (/** @type {string} */ next) => {
    try {
      const now = read();
      setDraft(now);
      setText(textOf(next, now));
      setForm(next);
      setError(undefined);
    } catch (problem) {
      setError(/** @type {Error} */ (problem));
    }
  };
  const save = (/** @type {Event} */ event) => {
    event.preventDefault();
    setError(undefined);
    work.run(async () => {
      const now = read();
      await (old ? update(schema, item, now) : create(schema, now));
      onSaved();
    });
  };
  return html`<${Dialog} wide title=${old ? 'Edit item' : 'Create item'} onClose=${onClose}>
    <form onSubmit=${save} class="item">
      <div class="tabs" role="group" aria-label="View">${Object.entries(FORMS).map(([each, label]) =>
        html`<button key=${each} type="button" aria-pressed=${each === form}
          onClick=${() => turnTo(each)}>${label}</button>`)}</div>
      ${form === 'fields'
        ? html`<${Fields} item=${draft} fixed=${old ? schema.keys : []} keys=${schema.keys} onChange=${setDraft} />`
        : html`<textarea class="code" rows="18" spellcheck=${false} aria-label=${FORMS[form]}
          value=${text} onInput=${(/** @type {any} */ event) => setText(event.target.value)}></textarea>`}
      <${Problem} error=${error ?? work.error} />
      ${work.error instanceof Changed && html`<p>Nothing was saved. <button type="button"
        onClick=${onSaved}>Reload items</button></p>`}
      <div class="actions">
        ${old && html`<button type="button" onClick=${() => onDuplicate(draft)}>Duplicate</button>`}
        <span class="space"></span>
        <button type="button" onClick=${onClose}>Cancel</button>
        <button class="primary" disabled=${work.busy}>${work.busy ? 'Saving…' : 'Save'}</button>
      </div>
    </form>
  </${Dialog}>`;
}
