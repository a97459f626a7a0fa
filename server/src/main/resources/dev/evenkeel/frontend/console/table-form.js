// The form that creates a table.

import { html, useState } from './vendor/preact.js';
import { call } from './api.js';
import { ModeChoice, UnitsInput, provisioned } from './capacity.js';
import { Choice, Problem, useWork } from './parts.js';
import { go } from './route.js';

/** @type {Record<string, string>} */
export const KEY_TYPES = { S: 'String', N: 'Number', B: 'Binary' };

/** @typedef {{ name: string, type: string }} Key */

/** Builds the key schema and attribute definitions of a table or index. @param {Key} hash @param {Key} range */
export function keyMembers(hash, range) {
  const keys = [hash, range].filter((key) => key.name !== '');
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

/** @param {{ onTables: () => void }} props */
export function TableForm({ onTables }) {
  const [name, setName] = useState('');
  const [hash, setHash] = useState({ name: '', type: 'S' });
  const [range, setRange] = useState({ name: '', type: 'S' });
  const [mode, setMode] = useState('PAY_PER_REQUEST');
  const [units, setUnits] = useState({ reads: '', writes: '' });
  const [stream, setStream] = useState(false);
  const work = useWork();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.run(async () => {
      await call('CreateTable', {
        TableName: name,
        ...keyMembers(hash, range),
        BillingMode: mode,
        ...(mode === 'PROVISIONED' && provisioned(units)),
        ...(stream && { StreamSpecification: { StreamEnabled: true, StreamViewType: 'NEW_AND_OLD_IMAGES' } }),
      });
      onTables();
      go(['table', name]);
    });
  };
  return html`
    <h1>Create table</h1>
    <form class="card narrow" onSubmit=${submit}>
      <label>Name<input value=${name} required spellcheck=${false} autocomplete="off"
        onInput=${(/** @type {any} */ event) => setName(event.target.value)} /></label>
      <${KeyInput} label="Partition key" value=${hash} required onChange=${setHash} />
      <${KeyInput} label="Sort key (optional)" value=${range} onChange=${setRange} />
      <${ModeChoice} value=${mode} onChange=${setMode} />
      ${mode === 'PROVISIONED' && html`<${UnitsInput} value=${units}
        onChange=${(/** @type {object} */ changed) => setUnits({ ...units, ...changed })} />`}
      <label class="check"><input type="checkbox" checked=${stream} onChange=${() => setStream(!stream)} />
        Turn on DynamoDB Streams</label>
      <p class="muted">You can add indexes, Time to Live (TTL) and deletion protection later in the table's settings.</p>
      <${Problem} error=${work.error} />
      <div class="actions"><button class="primary" disabled=${work.busy}>Create table</button></div>
    </form>`;
}
