// The latest requests that a server with test controls has recorded.

import { html, useState } from './vendor/preact.js';
import { admin } from './api.js';
import { amount, clock } from './format.js';
import { Badge, Card, Dialog, Input, Table } from './parts.js';
import { usePoll, whenKnown } from './poll.js';

const LISTED_MAX = 200;
const HEADINGS = ['Operation', 'Time', 'Table', 'Result', '#Read', '#Returned', '#RCU', '#WCU'];

export function Requests() {
  const [wanted, setWanted] = useState('');
  const [chosen, choose] = useState(/** @type {any} */ (undefined));
  const polled = usePoll((signal) => admin('ListRequests', { After: 0, Limit: LISTED_MAX }, signal), 1000, []);
  const matches = (/** @type {any} */ each) => each.text.toLowerCase().includes(wanted.trim().toLowerCase());
  return html`
    <header class="title"><h1>Requests</h1></header>
    <div class="inputs"><${Input} label="Filter" required=${false} value=${wanted} onChange=${setWanted} /></div>
    ${whenKnown(
      polled,
      ({ requests }) => html`<${Card} title="Newest requests" note=${`Of the last ${LISTED_MAX}`}>
      <${Table} label="Newest requests" headings=${HEADINGS} empty="No request matches."
        rows=${requests
          .filter(matches)
          .reverse()
          .map((/** @type {any} */ each) => [
            html`<button type="button" class="small" onClick=${() => choose(each)}>${each.operation}</button>`,
            clock(each.timeMillis),
            each.tables.join(', ') + (each.index ? ` / ${each.index}` : ''),
            html`<${Result} request=${each} />`,
            amount(each.itemsRead),
            amount(each.itemsReturned),
            String(each.readUnits),
            String(each.writeUnits),
          ])} />
    </${Card}>`,
    )}
    ${
      chosen &&
      html`<${Dialog} wide title=${chosen.operation} onClose=${() => choose(undefined)}>
      <p><${Result} request=${chosen} /> ${chosen.message}</p>
      <p><code class="parameters">${chosen.parameters}</code></p>
    </${Dialog}>`
    }`;
}

/** @param {{ request: any }} props */
function Result({ request }) {
  return html`<${Badge} tone=${request.error ? 'bad' : 'good'}>${request.error ?? 'OK'}</${Badge}>
    ${request.faults.map((/** @type {string} */ kind) => html` <${Badge} tone="warn">Fault: ${kind}</${Badge}>`)}`;
}
