// Shows and edits one item as a form, as plain JSON or as DynamoDB JSON.

import { html, useMemo, useState } from './vendor/preact.js';
import { ServiceError, call } from './api.js';
import { Fields } from './fields.js';
import { itemOf, itemText } from './json.js';
import { Dialog, Problem, Question, useWork } from './parts.js';
import { usePoll } from './poll.js';
import { useUnsaved } from './route.js';
import { keyOf } from './schema.js';
import { dictionary, isSame } from './values.js';
import { Changed, create, update } from './writing.js';

/** @typedef {import('./values.js').Item} Item */
/** @typedef {'fields' | 'plain' | 'typed'} Form */

/**
 * @typedef {object} Props
 * @property {import('./schema.js').Schema} schema
 * @property {import('./permissions.js').May} may
 * @property {Item} item
 * @property {boolean} [old] whether the item already exists in the table
 * @property {boolean} [isEdited] whether the item is a duplicate that has unsaved edits of its original
 * @property {() => void} onClose
 * @property {() => void} onSaved
 * @property {(item: Item, isEdited: boolean) => void} onDuplicate
 */

/** @type {[Form, string][]} */
const FORMS = [['fields', 'Form'], ['plain', 'JSON'], ['typed', 'DynamoDB JSON']];

/** Reads an existing item again, because a row can be outdated or come from an index. @param {Props} props */
export function ItemDialog(props) {
  const { schema, item, old, onClose } = props;
  const { result, error } = usePoll(async (signal) => {
    if (!old) {
      return dictionary([...schema.keys.map((key) => /** @type {const} */ ([key, { [schema.types[key]]: '' }])),
        ...Object.entries(item)]);
    }
    const request = { TableName: schema.table, Key: keyOf(schema, item), ConsistentRead: true };
    return (await call('GetItem', request, signal)).Item ?? Promise.reject(new Error('This item has been deleted.'));
  }, 0, []);
  return result ? html`<${Editor} ...${props} item=${result} />`
    : html`<${Dialog} wide title="Item" onClose=${onClose}>
      ${error ? html`<${Problem} error=${error} />` : html`<p class="muted">Loading…</p>`}</${Dialog}>`;
}

/** @param {Props} props */
function Editor({ schema, may, item, old, isEdited = false, onClose, onSaved, onDuplicate }) {
  const [form, setForm] = useState(/** @type {Form} */ ('fields'));
  const [draft, setDraft] = useState(item);
  const [text, setText] = useState('');
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const [isClosing, setClosing] = useState(false);
  const work = useWork();
  const hasChanges = useMemo(() => isEdited || !isSame(draft, item) || (form !== 'fields' && text !== itemText(draft, form)),
    [draft, form, text]);
  useUnsaved(hasChanges);
  const maySave = !old || may('UpdateItem');

  /** Passes the editor's content on, or shows why it is invalid. @param {(item: Item) => void} next */
  const read = (next) => {
    try {
      const now = form === 'fields' ? draft : itemOf(text, form);
      setError(undefined);
      next(now);
    } catch (problem) {
      setError(/** @type {Error} */ (problem));
    }
  };
  const switchTo = (/** @type {Form} */ next) => read((now) => {
    setDraft(now);
    setText(next === 'fields' ? '' : itemText(now, next));
    setForm(next);
  });
  const save = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (maySave) {
      read((now) => work.write(() => (old ? update(schema, item, now) : create(schema, now)).then(onSaved)));
    }
  };
  const saveOnShortcut = (/** @type {KeyboardEvent} */ event) =>
    event.key === 'Enter' && (event.ctrlKey || event.metaKey) && save(event);
  // After an unknown outcome, the list of items must be read again.
  const isInDoubt = work.error instanceof ServiceError && work.error.mayHaveApplied;
  const leave = isInDoubt ? onSaved : onClose;
  const close = () => (hasChanges ? setClosing(true) : leave());
  return html`<${Dialog} wide title=${old ? maySave ? 'Edit item' : 'Item' : 'Create item'} onClose=${close}>
    <form onSubmit=${save} class="item" onKeyDown=${saveOnShortcut}>
      <div class="tabs" role="group" aria-label="View">${FORMS.map(([each, label]) =>
        html`<button key=${each} type="button" aria-pressed=${each === form}
          onClick=${() => switchTo(each)}>${label}</button>`)}</div>
      ${form === 'fields'
        ? html`<${Fields} item=${draft} fixed=${old ? schema.keys : []} keys=${schema.keys} onChange=${setDraft} />`
        : html`<textarea class="code" rows="18" spellcheck=${false} aria-label="Item as JSON"
          value=${text} onInput=${(/** @type {any} */ event) => setText(event.target.value)}></textarea>`}
      <${Problem} error=${error ?? work.error} />
      ${work.error instanceof Changed && old && html`<p>Nothing was saved. <button type="button"
        onClick=${onSaved}>Discard changes and reload</button></p>`}
      <div class="actions">
        ${old && may('PutItem') && html`<button type="button" disabled=${work.busy}
          onClick=${() => read((now) => onDuplicate(now, hasChanges))}>Duplicate</button>`}
        <span class="space"></span>
        <button type="button" onClick=${close}>${maySave ? 'Cancel' : 'Close'}</button>
        ${maySave && html`<button class="primary" aria-disabled=${work.busy}>${work.busy ? 'Saving…' : 'Save'}</button>`}
      </div>
    </form>
  </${Dialog}>
  ${isClosing && html`<${Question} title="Discard your changes?" action="Discard" onClose=${() => setClosing(false)}
    onConfirm=${leave}><p>${isInDoubt ? 'It is unknown whether the item was saved.' : 'The item has not been saved.'}</p></${Question}>`}`;
}
