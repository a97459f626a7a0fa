// The Settings tab: shows and updates the configuration of a table.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { amount, moment, size, words } from './format.js';
import { Badge, Card, Problem, Question, Table, useWork } from './parts.js';
import { go } from './route.js';
import { KeyInput, keyMembers } from './table-form.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./permissions.js').May} May */

/** @param {{ schema: Schema, may: May, onChanged: () => void, onTables: () => void }} props */
export function Settings({ schema, may, onChanged, onTables }) {
  const [removing, setRemoving] = useState(false);
  const { description, table } = schema;
  const update = (/** @type {object} */ change) => call('UpdateTable', { TableName: table, ...change }).then(onChanged);
  const remove = async () => {
    await call('DeleteTable', { TableName: table });
    go([]);
    onTables();
  };
  return html`<div class="settings">
    <${Indexes} schema=${schema} mayChange=${may('UpdateTable')} onChanged=${onChanged} />
    <${Expiry} table=${table} mayChange=${may('UpdateTimeToLive')} />
    <${Switch} title="Stream" mayChange=${may('UpdateTable')} on=${description.StreamSpecification?.StreamEnabled ?? false}
      text="Captures every item change as a stream record and retains it for 24 hours."
      warning="Consumers receive no further changes. Turning the stream on again creates a new one, with another ARN."
      onSwitch=${(/** @type {boolean} */ on) =>
        update({ StreamSpecification: { StreamEnabled: on, ...(on && { StreamViewType: 'NEW_AND_OLD_IMAGES' }) } })} />
    <${Switch} title="Deletion protection" mayChange=${may('UpdateTable')} on=${description.DeletionProtectionEnabled ?? false}
      text="Prevents the table from being deleted." warning="The table can then be deleted."
      onSwitch=${(/** @type {boolean} */ on) => update({ DeletionProtectionEnabled: on })} />
    <section class="card span">
      <h2>Details</h2>
      <dl><dt>ARN</dt><dd><code>${description.TableArn}</code></dd>
        <dt>Created</dt><dd>${moment(description.CreationDateTime * 1000)}</dd>
        <dt>Primary key</dt><dd>${schema.keys.map((key) => `${key} (${schema.types[key]})`).join(', ')}</dd></dl>
      ${may('DeleteTable') && html`<button type="button" class="danger" onClick=${() => setRemoving(true)}>Delete table…</button>`}
    </section>
    ${removing && html`<${Question} title="Delete table?" action="Delete" confirm=${table}
      onClose=${() => setRemoving(false)} onConfirm=${remove}>
      <p>This deletes the table, its indexes and all its items. This cannot be undone.</p>
    </${Question}>`}
  </div>`;
}

/**
 * A setting that is on or off. Turning it off needs a confirmation.
 *
 * @param {{ title: string, text: any, warning: string, on: boolean, mayChange: boolean,
 *   onSwitch: (on: boolean) => Promise<void>, children?: any }} props
 */
export function Switch({ title, text, warning, on, mayChange, onSwitch, children }) {
  const work = useWork();
  const [isAsking, setAsking] = useState(false);
  const close = () => setAsking(false);
  return html`<${Card} title=${title} note=${html`<${Badge} tone=${on ? 'good' : 'unknown'}>${on ? 'On' : 'Off'}</${Badge}>`}>
    <p class="muted">${text}</p>
    <${Problem} error=${work.error} />
    <div class="toolbar">${children}${mayChange && html`<button type="button" class="small" disabled=${work.busy}
      onClick=${() => (on ? setAsking(true) : work.run(() => onSwitch(true)))}>${on ? 'Turn off…' : 'Turn on'}</button>`}</div>
    ${isAsking && html`<${Question} title=${`Turn off ${title.toLowerCase()}?`} action="Turn off" onClose=${close}
      onConfirm=${() => onSwitch(false).then(close)}><p>${warning}</p></${Question}>`}
  </${Card}>`;
}

/** @param {{ table: string, mayChange: boolean }} props */
function Expiry({ table, mayChange }) {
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
    ${!isOn && mayChange && html`<label>TTL attribute<input value=${name} required spellcheck=${false}
      onInput=${(/** @type {any} */ event) => setName(event.target.value)} /></label>`}
    <${Problem} error=${work.error} />
    ${mayChange && html`<div class="toolbar"><button class="small" disabled=${work.busy || !now}>${isOn ? 'Turn off' : 'Turn on'}</button></div>`}
  </form></section>`;
}

/** @param {{ schema: Schema, mayChange: boolean, onChanged: () => void }} props */
function Indexes({ schema, mayChange, onChanged }) {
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
    <${Table} label="Indexes" empty="No indexes." headings=${['Name', 'Key', 'Projection', '#Items', '#Size', 'Status', '']}
      rows=${described.map((index) => [index.IndexName,
        index.KeySchema.map((/** @type {any} */ key) => key.AttributeName).join(' + '),
        words(index.Projection.ProjectionType), amount(index.ItemCount ?? 0), size(index.IndexSizeBytes ?? 0),
        words(index.IndexStatus ?? 'local'),
        index.IndexStatus === 'ACTIVE' && mayChange && html`<button type="button" class="small"
          onClick=${() => setRemoving(index.IndexName)}>Delete…</button>`])} />
    ${mayChange && html`<${NewIndex} schema=${schema} onChanged=${onChanged} />`}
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
