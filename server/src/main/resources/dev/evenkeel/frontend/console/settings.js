// The Settings tab: shows and updates the configuration of a table.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { Capacity, capacityOf } from './capacity.js';
import { Problem, Question, count, size, useWork } from './parts.js';
import { go } from './route.js';
import { KeyInput, keyMembers } from './table-form.js';

/** @typedef {import('./schema.js').Schema} Schema */

/** @param {{ schema: Schema, onChanged: () => void, onTables: () => void }} props */
export function Settings({ schema, onChanged, onTables }) {
  const [removing, setRemoving] = useState(false);
  const { description, table } = schema;
  const remove = async () => {
    await call('DeleteTable', { TableName: table });
    go([]);
    onTables();
  };
  return html`<div class="settings">
    <${Indexes} schema=${schema} onChanged=${onChanged} />
    <${CapacityCard} schema=${schema} onChanged=${onChanged} />
    <${Expiry} table=${table} />
    <${Switch} title="Stream" onChanged=${onChanged} on=${description.StreamSpecification?.StreamEnabled ?? false}
      text="Captures every item change as a stream record and retains it for 24 hours."
      body=${(/** @type {boolean} */ on) => ({ TableName: table,
        StreamSpecification: { StreamEnabled: on, ...(on && { StreamViewType: 'NEW_AND_OLD_IMAGES' }) } })} />
    <${Switch} title="Deletion protection" onChanged=${onChanged} on=${description.DeletionProtectionEnabled ?? false}
      text="Prevents the table from being deleted."
      body=${(/** @type {boolean} */ on) => ({ TableName: table, DeletionProtectionEnabled: on })} />
    <section class="card">
      <h2>Details</h2>
      <dl><dt>ARN</dt><dd><code>${description.TableArn}</code></dd>
        <dt>Created</dt><dd>${new Date(description.CreationDateTime * 1000).toLocaleString()}</dd>
        <dt>Primary key</dt><dd>${schema.keys.map((key) => `${key} (${schema.types[key]})`).join(', ')}</dd></dl>
      <button type="button" class="danger" onClick=${() => setRemoving(true)}>Delete table…</button>
    </section>
    ${removing && html`<${Question} title="Delete table?" action="Delete" confirm=${table}
      onClose=${() => setRemoving(false)} onConfirm=${remove}>
      <p>This deletes the table, its indexes and ${count(description.ItemCount, 'item')}. This cannot be undone.</p>
    </${Question}>`}
  </div>`;
}

/** @param {{ title: string, text: string, on: boolean, body: (on: boolean) => object, onChanged: () => void }} props */
function Switch({ title, text, on, body, onChanged }) {
  const work = useWork();
  const turn = () => work.run(async () => {
    await call('UpdateTable', body(!on));
    onChanged();
  });
  return html`<section class="card">
    <h2>${title}</h2>
    <p class="muted">${text}</p>
    <label class="check"><input type="checkbox" role="switch" checked=${on} disabled=${work.busy} onChange=${turn} />
      ${on ? 'On' : 'Off'}</label>
    <${Problem} error=${work.error} />
  </section>`;
}

/** @param {{ schema: Schema, onChanged: () => void }} props */
function CapacityCard({ schema, onChanged }) {
  const { description, table } = schema;
  const provisioned = description.ProvisionedThroughput ?? {};
  const [draft, setDraft] = useState({
    mode: description.BillingModeSummary?.BillingMode ?? 'PROVISIONED',
    reads: String(provisioned.ReadCapacityUnits || 5),
    writes: String(provisioned.WriteCapacityUnits || 5),
  });
  const work = useWork();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.run(async () => {
      await call('UpdateTable', { TableName: table, ...capacityOf(draft) });
      onChanged();
    });
  };
  return html`<section class="card"><h2>Capacity</h2><form onSubmit=${submit}>
    <${Capacity} value=${draft} onChange=${setDraft} />
    <${Problem} error=${work.error} />
    <div class="actions"><button disabled=${work.busy}>Update</button></div>
  </form></section>`;
}

/** @param {{ table: string }} props */
function Expiry({ table }) {
  const known = useWork();
  const work = useWork();
  const [name, setName] = useState('');
  const load = () => known.run(async () =>
    (await call('DescribeTimeToLive', { TableName: table })).TimeToLiveDescription);
  useEffect(() => {
    load();
  }, [table]);
  const now = /** @type {any} */ (known.result);
  const isOn = ['ENABLED', 'ENABLING'].includes(now?.TimeToLiveStatus);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.run(async () => {
      await call('UpdateTimeToLive', { TableName: table,
        TimeToLiveSpecification: { Enabled: !isOn, AttributeName: isOn ? now.AttributeName : name } });
      await load();
    });
  };
  return html`<section class="card"><h2>Time to Live (TTL)</h2><form onSubmit=${submit}>
    <p class="muted">${isOn ? `Items expire at the time in the attribute ${now.AttributeName}.`
      : 'Deletes items after they expire. The TTL attribute must be a number in Unix epoch seconds.'}</p>
    ${!isOn && html`<label>TTL attribute<input value=${name} required spellcheck=${false}
      onInput=${(/** @type {any} */ event) => setName(event.target.value)} /></label>`}
    <${Problem} error=${work.error} />
    <div class="actions"><button disabled=${work.busy || !now}>${isOn ? 'Turn off' : 'Turn on'}</button></div>
  </form></section>`;
}

/** @param {{ schema: Schema, onChanged: () => void }} props */
function Indexes({ schema, onChanged }) {
  const [removing, setRemoving] = useState('');
  const { description, table } = schema;
  const described = [...(description.GlobalSecondaryIndexes ?? []), ...(description.LocalSecondaryIndexes ?? [])];
  const remove = async () => {
    await call('UpdateTable', { TableName: table,
      GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: removing } }] });
    setRemoving('');
    onChanged();
  };
  return html`<section class="card span"><h2>Indexes</h2>
    ${described.length === 0 ? html`<p class="muted">No indexes.</p>` : html`<div class="scroll"><table class="plain">
      <thead><tr><th scope="col">Name</th><th scope="col">Key</th><th scope="col">Projection</th>
        <th scope="col" class="number">Items</th><th scope="col" class="number">Size</th><th scope="col">Status</th><th></th></tr></thead>
      <tbody>${described.map((index) => html`<tr key=${index.IndexName}>
        <th scope="row">${index.IndexName}</th>
        <td>${index.KeySchema.map((/** @type {any} */ key) => key.AttributeName).join(' + ')}</td>
        <td>${index.Projection.ProjectionType.toLowerCase().replace('_', ' ')}</td>
        <td class="number">${(index.ItemCount ?? 0).toLocaleString('en')}</td>
        <td class="number">${size(index.IndexSizeBytes ?? 0)}</td>
        <td>${index.IndexStatus?.toLowerCase() ?? 'local'}</td>
        <td>${index.IndexStatus === 'ACTIVE' && html`<button type="button" class="quiet"
          onClick=${() => setRemoving(index.IndexName)}>Delete…</button>`}</td>
      </tr>`)}</tbody></table></div>`}
    <${NewIndex} schema=${schema} onChanged=${onChanged} />
    ${removing && html`<${Question} title=${`Delete index ${removing}?`} action="Delete"
      onClose=${() => setRemoving('')} onConfirm=${remove}>
      <p>Queries that use this index will fail. The items in the table are not affected.</p></${Question}>`}
  </section>`;
}

/** @param {{ schema: Schema, onChanged: () => void }} props */
function NewIndex({ schema, onChanged }) {
  const none = { name: '', type: 'S' };
  const [name, setName] = useState('');
  const [hash, setHash] = useState(none);
  const [range, setRange] = useState(none);
  const work = useWork();
  const isProvisioned = schema.description.BillingModeSummary?.BillingMode !== 'PAY_PER_REQUEST';
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const { KeySchema, AttributeDefinitions } = keyMembers(hash, range);
    const index = { IndexName: name, KeySchema, Projection: { ProjectionType: 'ALL' },
      ...(isProvisioned && { ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 } }) };
    work.run(async () => {
      await call('UpdateTable', { TableName: schema.table, AttributeDefinitions,
        GlobalSecondaryIndexUpdates: [{ Create: index }] });
      setName('');
      setHash(none);
      setRange(none);
      onChanged();
    });
  };
  return html`<details><summary>New global secondary index</summary><form onSubmit=${submit}>
    <label>Name<input value=${name} required spellcheck=${false}
      onInput=${(/** @type {any} */ event) => setName(event.target.value)} /></label>
    <${KeyInput} label="Partition key" value=${hash} required onChange=${setHash} />
    <${KeyInput} label="Sort key (optional)" value=${range} onChange=${setRange} />
    <${Problem} error=${work.error} />
    <div class="actions"><button disabled=${work.busy}>Create index</button></div>
  </form></details>`;
}
