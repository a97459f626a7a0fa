// The alarms that are firing, each with what to do.

import { html } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { admin } from '../api.js';
import { capitalized, moment, words } from '../format.js';
import { Badge, Card, Choice, Input, Message } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { REMEDIES } from './remedies.js';

const SILENCES = { 3600: '1 hour', 14400: '4 hours', 86400: '24 hours' };

/** @param {any} alarm @returns {import('../action.js').Plan} */
const silence = (alarm) => ({
  title: `Silence ${alarm.name} for ${alarm.subject}`,
  verb: 'Silence',
  values: { seconds: '3600', reason: '' },
  form: (field) => html`<${Choice} label="Duration" options=${SILENCES} ...${field('seconds')} />
    <${Input} label="Reason" maxlength="200" ...${field('reason')} />`,
  dryRun: async ({ seconds }) =>
    `no notification is sent for ${alarm.id} until ${moment(Date.now() + 1000 * Number(seconds))}`,
  perform: ({ seconds, reason }) => admin('SilenceAlarm', { Alarm: alarm.id, Seconds: Number(seconds), Reason: reason }),
});

/** @param {any} active a silence @returns {import('../action.js').Plan} */
const endSilence = (active) => ({
  title: `End the silence of ${active.alarm}`,
  verb: 'End silence',
  dryRun: async () => `notifications are sent again for ${active.alarm}`,
  perform: () => admin('SilenceAlarm', { Alarm: active.alarm, Seconds: 0 }),
});

/** @param {{ may: import('../permissions.js').May }} props */
export function Alarms({ may }) {
  const polled = usePoll((signal) => admin('ListAlarms', {}, signal), 5000, []);
  const [action, dialog] = useActions(polled.refresh);
  return html`<${Card} title="Alarms">${whenKnown(polled, ({ evaluated, alarms, silences }) => {
    const firing = alarms.filter((/** @type {any} */ alarm) => alarm.state === 'firing');
    return html`
      ${!evaluated && html`<p class="not-known">No node is evaluating the alarm rules yet, so alarms may be missing.</p>`}
      ${evaluated && firing.length === 0 && html`<p class="muted">No alarms are firing. An alarm starts only after its problem has lasted for a while.</p>`}
      ${[...Map.groupBy(firing, (/** @type {any} */ alarm) => alarm.name)].map(([name, all]) => html`<article class="alarm" key=${name}>
        <header><h3>${name}</h3><${Badge} tone=${all[0].severity === 'page' ? 'bad' : 'warn'}>${words(all[0].severity)}</${Badge}>
          <span class="space"></span><small>Runbook: <code>${all[0].runbook}</code></small></header>
        <ul>${all.map((alarm) => html`<li key=${alarm.id}>
          <p><strong>${capitalized(alarm.subject)}</strong> <span class="muted">since ${moment(alarm.since)}</span><br />
            <${Message} text=${[alarm.summary, alarm.cause, alarm.mitigation].filter(Boolean).join('; ')} /></p>
          ${alarm.silenced ? html`<${Badge} tone="unknown">Silenced</${Badge}>` : may('SilenceAlarm') && action('Silence', silence(alarm))}
        </li>`)}</ul>
        <p class="remedy"><strong>What to do: </strong><${Message} text=${REMEDIES[name] ?? 'See the manual.'} /></p>
      </article>`)}
      ${silences.map((/** @type {any} */ each) => html`<p key=${each.alarm}><code>${each.alarm}</code> is silenced until ${
        moment(each.until)}${each.reason && `: ${each.reason}`} ${may('SilenceAlarm') && action('End silence', endSilence(each))}</p>`)}`;
  })}${dialog}</${Card}>`;
}
