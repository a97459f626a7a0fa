// The Time to Live (TTL) setting.

import { html, useState } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { call } from '../api.js';
import { count, moment } from '../format.js';
import { Card, Input, OnOff } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { fromSample } from './sample.js';

/** @typedef {import('../action.js').Plan} Plan */

/** TTL ignores a time that is more than five years ago. */
const AGE_MAX_SECONDS = 5 * 365 * 86_400;

/** As seconds, this is after the year 5000. As milliseconds, it is in 1973. */
const PLAUSIBLE_MAX = 1e11;

/** @param {string} name @param {import('./sample.js').Sample} sample @returns {import('../action.js').Effect} */
function predict(name, { items, share }) {
  const now = Date.now() / 1000;
  const times = items.map((item) => Math.trunc(Number(item[name]?.N))).filter((time) => time >= now - AGE_MAX_SECONDS);
  const expired = times.filter((time) => time <= now).length;
  const later = times.filter((time) => time > now && time < PLAUSIBLE_MAX);
  const tooLarge = times.length - expired - later.length;
  const ignored = items.length - times.length;
  const deleted = `${share(expired)} would be deleted immediately.`;
  return {
    facts: [expired === 0 && deleted,
      later.length > 0 && `${count(later.length, 'item')} would expire later, from ${moment(Math.min(...later) * 1000)}.`,
      tooLarge > 0 && `${count(tooLarge, 'item')} would not expire: ${name} is too large to be in seconds.`,
      ignored > 0 && `${count(ignored, 'item')} would not expire: ${name} is missing, not a number or over five years ago.`],
    warnings: [expired > 0 && `${deleted} This cannot be undone.`],
  };
}

/** @param {string} TableName @param {string} AttributeName @param {boolean} Enabled */
const update = (TableName, AttributeName, Enabled) =>
  call('UpdateTimeToLive', { TableName, TimeToLiveSpecification: { Enabled, AttributeName } });

/** @param {string} table @param {string} name @returns {Plan} */
const turnOn = (table, name) => ({
  title: 'Turn on TTL',
  verb: 'Turn on',
  confirm: table,
  dryRun: async (_, signal) => {
    const { facts, warnings } = await fromSample(table, [name], signal, (sample) => predict(name, sample));
    return { facts: [`Each item is deleted as soon as the time in ${name} has passed.`, ...facts], warnings };
  },
  perform: () => update(table, name, true),
});

/** @param {string} table @param {string} name @returns {Plan} */
const turnOff = (table, name) => ({
  title: 'Turn off TTL',
  verb: 'Turn off',
  dryRun: async () => `items stay in the table after the time in ${name}`,
  perform: () => update(table, name, false),
});

/** @param {{ table: string, mayChange: boolean }} props */
export function TimeToLive({ table, mayChange }) {
  const ttl = usePoll(async (signal) =>
    (await call('DescribeTimeToLive', { TableName: table }, signal)).TimeToLiveDescription, 0, [table]);
  const [name, setName] = useState('');
  const [action, dialog, open] = useActions(ttl.refresh);
  const isOn = ['ENABLED', 'ENABLING'].includes(ttl.result?.TimeToLiveStatus);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    open(turnOn(table, name));
  };
  return html`<${Card} title="Time to Live (TTL)" note=${ttl.result && html`<${OnOff} on=${isOn} />`}>
    ${whenKnown(ttl, ({ AttributeName }) => (isOn
      ? html`<p class="muted">Items expire at the time in the attribute ${AttributeName}.</p>
        ${mayChange && action('Turn off', turnOff(table, AttributeName))}`
      : html`<p class="muted">Deletes items after they expire. The TTL attribute must be a number in Unix epoch seconds.</p>
        ${mayChange && html`<form onSubmit=${submit}><${Input} label="TTL attribute" value=${name} onChange=${setName} />
          <div class="toolbar"><button class="small">Turn on…</button></div></form>`}`))}
  </${Card}>${dialog}`;
}
