// The Settings tab: shows and updates the configuration of a table.

import { html, useState } from './vendor/preact.js';
import { call } from './api.js';
import { moment } from './format.js';
import { Card, OnOff, Problem, Question, useWork } from './parts.js';
import { go } from './route.js';
import { Indexes } from './table/indexes.js';
import { TimeToLive } from './table/ttl.js';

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
    <${TimeToLive} table=${table} mayChange=${may('UpdateTimeToLive')} />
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
      <p class="muted">If the table has backups, they remain on the Backups page.</p>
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
  return html`<${Card} title=${title} note=${html`<${OnOff} on=${on} />`}>
    <p class="muted">${text}</p>
    <${Problem} error=${work.error} />
    <div class="toolbar">${children}${mayChange && html`<button type="button" class="small" disabled=${work.busy}
      onClick=${() => (on ? setAsking(true) : work.write(() => onSwitch(true)))}>${on ? 'Turn off…' : 'Turn on'}</button>`}</div>
    ${isAsking && html`<${Question} title=${`Turn off ${title.toLowerCase()}?`} action="Turn off" onClose=${close}
      onConfirm=${() => onSwitch(false).then(close)}><p>${warning}</p></${Question}>`}
  </${Card}>`;
}
