// The form that creates a table with its indexes.

import { html, useState } from './vendor/preact.js';
import { call } from './api.js';
import { ModeChoice, UnitsInput, provisioned } from './capacity.js';
import { Choice, Input, Problem, useWork } from './parts.js';
import { go } from './route.js';

/** @type {Record<string, string>} */
export const KEY_TYPES = { S: 'String', N: 'Number', B: 'Binary' };

/** @typedef {import('./capacity.js').Units} Units */
/** @typedef {{ name: string, type: string, ownType?: string }} Key `ownType` applies unless another key has the name */

/** A space around a name is a typing error that cannot be corrected later. @param {Key} key @returns {Key} */
const trimmed = (key) => ({ ...key, name: key.name.trim() });

/** Builds the key schema and attribute definitions of a table or index. @param {Key} hash @param {Key} range */
export function keyMembers(hash, range) {
  const keys = [hash, range].map(trimmed).filter((key) => key.name !== '');
  return {
    KeySchema: keys.map((key, at) => ({ AttributeName: key.name, KeyType: at === 0 ? 'HASH' : 'RANGE' })),
    AttributeDefinitions: keys.map((key) => ({ AttributeName: key.name, AttributeType: key.type })),
  };
}

/** @param {{ label: string, value: Key, required?: boolean, onChange: (value: Key) => void }} props */
export function KeyInput({ label, value, required, onChange }) {
  return html`<div class="line">
    <label>${label}<input value=${value.name} required=${required} spellcheck=${false} autocomplete="off"
      onInput=${(/** @type {any} */ event) => onChange({ ...value, name: event.target.value })} /></label>
    <${Choice} label="Type" options=${KEY_TYPES} value=${value.type}
      onChange=${(/** @type {string} */ type) => onChange({ ...value, type })} />
  </div>`;
}

/**
 * @typedef {object} Index
 * @property {boolean} isLocal a local index has the table's partition key and capacity
 * @property {string} name
 * @property {Key} hash
 * @property {Key} range
 * @property {string} projection
 * @property {string} included the projected attributes; see [namesIn]
 * @property {Units} units
 */

/**
 * @typedef {{ name: string, hash: Key, range: Key, mode: string, units: Units, stream: boolean,
 *   indexes: Index[] }} Draft
 */

const NO_KEY = { name: '', type: 'S' };
const BLANK = { name: '', hash: NO_KEY, range: NO_KEY, units: { reads: '', writes: '' } };
const PROJECTIONS = { ALL: 'All attributes', KEYS_ONLY: 'Keys only', INCLUDE: 'Keys and some attributes' };

/** @param {Draft} draft @returns {Key[]} of the table and all its indexes */
const keysOf = ({ hash, range, indexes }) =>
  [hash, range, ...indexes.flatMap((index) => [index.hash, index.range])].map(trimmed).filter((key) => key.name !== '');

/** Splits at commas and line ends. Backticks enclose a name that is taken as it is. @param {string} text */
const namesIn = (text) => [...text.matchAll(/`([^`\n]+)`|[^\s,][^\n,]*/g)]
  .map(([name, quoted]) => quoted ?? name.trim());

/** Builds the CreateTable request. @param {Draft} draft */
function requestOf(draft) {
  /** @type {Map<string, string>} */
  const types = new Map();
  for (const { name, type } of keysOf(draft)) {
    const other = types.get(name) ?? type;
    if (other !== type) {
      throw new Error(`The key attribute ${name} cannot be both ${KEY_TYPES[other]} and ${KEY_TYPES[type]}.`);
    }
    types.set(name, type);
  }
  const capacity = (/** @type {Units} */ units) => draft.mode === 'PROVISIONED' && provisioned(units);
  const indexes = (/** @type {boolean} */ isLocal) => {
    const all = draft.indexes.filter((index) => index.isLocal === isLocal).map((index) => ({
      IndexName: index.name,
      KeySchema: keyMembers(isLocal ? draft.hash : index.hash, index.range).KeySchema,
      Projection: { ProjectionType: index.projection,
        NonKeyAttributes: index.projection === 'INCLUDE' ? namesIn(index.included) : undefined },
      ...(!isLocal && capacity(index.units)),
    }));
    return all.length > 0 ? all : undefined;
  };
  return {
    TableName: draft.name,
    KeySchema: keyMembers(draft.hash, draft.range).KeySchema,
    AttributeDefinitions: [...types].map(([AttributeName, AttributeType]) => ({ AttributeName, AttributeType })),
    BillingMode: draft.mode,
    ...capacity(draft.units),
    GlobalSecondaryIndexes: indexes(false),
    LocalSecondaryIndexes: indexes(true),
    ...(draft.stream && { StreamSpecification: { StreamEnabled: true, StreamViewType: 'NEW_AND_OLD_IMAGES' } }),
  };
}

/** @param {{ onTables: () => void }} props */
export function TableForm({ onTables }) {
  const [draft, setDraft] = useState(
    /** @type {Draft} */ ({ ...BLANK, mode: 'PAY_PER_REQUEST', stream: false, indexes: [] }));
  const edit = (/** @type {Partial<Draft>} */ changed) => setDraft({ ...draft, ...changed });
  const work = useWork();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.write(async () => {
      await call('CreateTable', requestOf(draft));
      onTables();
      go(['table', draft.name]);
    });
  };
  const add = (/** @type {boolean} */ isLocal) =>
    edit({ indexes: [...draft.indexes, { ...BLANK, isLocal, projection: 'ALL', included: '', units: draft.units }] });
  return html`
    <h1>Create table</h1>
    <form class="card narrow" onSubmit=${submit}>
      <${Input} label="Name" value=${draft.name} onChange=${(/** @type {string} */ name) => edit({ name })} />
      <${KeyInput} label="Partition key" value=${draft.hash} required onChange=${(/** @type {Key} */ hash) => edit({ hash })} />
      <${KeyInput} label="Sort key (optional)" value=${draft.range} onChange=${(/** @type {Key} */ range) => edit({ range })} />
      <${ModeChoice} value=${draft.mode} onChange=${(/** @type {string} */ mode) => edit({ mode })} />
      ${draft.mode === 'PROVISIONED' && html`<${UnitsInput} value=${draft.units}
        onChange=${(/** @type {object} */ changed) => edit({ units: { ...draft.units, ...changed } })} />`}
      <label class="check"><input type="checkbox" checked=${draft.stream} onChange=${() => edit({ stream: !draft.stream })} />
        Turn on DynamoDB Streams</label>
      ${draft.indexes.map((index, at) => html`<${IndexInputs} key=${at} at=${at} draft=${draft}
        onChange=${(/** @type {Partial<Index>} */ changed) => edit({ indexes: draft.indexes.with(at, { ...index, ...changed }) })}
        onRemove=${() => edit({ indexes: draft.indexes.toSpliced(at, 1) })} />`)}
      <div class="toolbar">
        <button type="button" onClick=${() => add(false)}>Add global index</button>
        <button type="button" disabled=${draft.range.name === ''} onClick=${() => add(true)}>Add local index</button>
      </div>
      <p class="muted">A local index needs a table with a sort key, and cannot be added later. Global indexes, Time to
        Live (TTL) and deletion protection are also in the table's settings.</p>
      <${Problem} error=${work.error} />
      <div class="actions"><button class="primary" disabled=${work.busy}>Create table</button></div>
    </form>`;
}

/** @param {{ draft: Draft, at: number, onChange: (changed: Partial<Index>) => void, onRemove: () => void }} props */
function IndexInputs({ draft, at, onChange, onRemove }) {
  const index = draft.indexes[at];
  /** An attribute that is already a key keeps its type. @param {Key} before @param {Key} typed @returns {Key} */
  const withType = (before, typed) => {
    if (typed.name === before.name) {
      return { ...typed, ownType: typed.type };
    }
    const ownType = before.ownType ?? NO_KEY.type;
    const namesake = keysOf(draft).find(({ name }) => name === typed.name.trim());
    return { name: typed.name, ownType, type: namesake?.type ?? ownType };
  };
  /** @param {'hash' | 'range'} member @param {string} label */
  const key = (member, label) => html`<${KeyInput} label=${label} value=${index[member]}
    required=${member === 'hash' || index.isLocal}
    onChange=${(/** @type {Key} */ typed) => onChange({ [member]: withType(index[member], typed) })} />`;
  return html`<fieldset class="index"><legend>Index ${at + 1} (${index.isLocal ? 'local' : 'global'})</legend>
    <div class="line">
      <${Input} label="Index name" value=${index.name} onChange=${(/** @type {string} */ name) => onChange({ name })} />
      <button type="button" onClick=${onRemove}>Remove</button>
    </div>
    ${!index.isLocal && key('hash', 'Partition key')}
    ${key('range', index.isLocal ? 'Sort key' : 'Sort key (optional)')}
    <${Choice} label="Projection" options=${PROJECTIONS} value=${index.projection}
      onChange=${(/** @type {string} */ projection) => onChange({ projection })} />
    ${index.projection === 'INCLUDE' && html`<label>Projected attributes, separated by commas or lines. Put a name
      that contains a comma in backticks.<textarea rows="3" required spellcheck=${false} value=${index.included}
      onInput=${(/** @type {any} */ event) => onChange({ included: event.target.value })}></textarea></label>`}
    ${!index.isLocal && draft.mode === 'PROVISIONED' && html`<${UnitsInput} value=${index.units}
      onChange=${(/** @type {object} */ changed) => onChange({ units: { ...index.units, ...changed } })} />`}
  </fieldset>`;
}
