// The health verdict and its problems.

import { html } from '../vendor/preact.js';
import { STARTING } from '../api.js';
import { Badge, Message } from '../parts.js';
import { whenKnown } from '../poll.js';

/** @typedef {import('../poll.js').Polled} Polled */

/** The label and the tone of each state of `/status`. @type {Record<string, string[]>} */
const STATES = { 'sound': ['Healthy', 'good'], 'at risk': ['At risk', 'warn'], 'failing': ['Failing', 'bad'],
  'unknown': ['Catalogue unavailable', 'bad'] };

/** @type {Record<string, string>} */
const TOLERANCES = {
  zone: 'Every partition is available, and would stay so without any one zone.',
  node: 'Every partition is available, and would stay so without any one node.',
  nothing: 'Every partition is available. There is only one node, so no failure can be tolerated.',
};

const SHOWN = 3;

/** @param {string[]} problems */
const list = (problems) => html`<ul class="problems">${problems.map((text) => html`<li><${Message} text=${text} /></li>`)}</ul>`;

/**
 * The state covers only the replication groups, but "Healthy" must not appear beside a warning about something else.
 * @type {[string, (status: any) => unknown][]}
 */
const CAVEATS = [
  ['Archive impaired', ({ disaster }) => disaster?.archiveImpaired],
  ['Needs attention', ({ problems, encryption }) => problems?.length > 0 || encryption?.warning],
  ['No disaster protection', ({ disaster }) => disaster?.loss === 'everything'],
  ['Archive unconfirmed', ({ disaster }) => disaster?.loss === 'unknown'],
  ['Backup missing', ({ backups }) => backups?.missing > 0],
];

/** Returns the label and the tone of the verdict. @param {{ result?: any, error?: any }} status */
export function stateOf({ result, error }) {
  if (error?.type === STARTING) {
    return ['Not serving', 'bad'];
  }
  const caveat = result?.state === 'sound' && CAVEATS.find(([, applies]) => applies(result));
  return caveat ? [caveat[0], 'warn'] : STATES[result?.state] ?? ['Unknown', 'unknown'];
}

/** @param {{ status: Polled }} props */
export function HealthBadge({ status }) {
  const [label, tone] = stateOf(status);
  return (status.result || status.error) && html`<a href="#/overview" aria-label=${`Cluster health: ${label}`}>
    <${Badge} tone=${tone}>${label}</${Badge}></a>`;
}

/** @param {{ status: Polled }} props */
export function Health({ status }) {
  const [label, tone] = stateOf(status);
  // An outage must not be folded away.
  const shown = tone === 'bad' ? Infinity : SHOWN;
  const { type, members } = /** @type {any} */ (status.error ?? {});
  const verdict = type === STARTING ? { ...status, result: members, error: undefined } : status;
  return html`<section class="card verdict ${tone}" aria-label="Health">
    <header><h2>Health</h2></header>
    ${whenKnown(verdict, ({ state, tolerates, problems, encryption }) => html`
      <p class="figure" role="status">${label}</p>
      ${state === 'sound' && html`<p class="muted">${TOLERANCES[tolerates]}</p>`}
      ${encryption?.warning && list([encryption.warning])}
      ${problems.length > 0 && list(problems.slice(0, shown))}
      ${problems.length > shown && html`<details><summary>${problems.length - shown} more</summary>${
        list(problems.slice(shown))}</details>`}`)}
  </section>`;
}
