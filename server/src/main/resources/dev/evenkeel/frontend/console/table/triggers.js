// The Triggers tab: the functions that receive the table's stream records.

import { html } from '../vendor/preact.js';
import { admin } from '../api.js';
import { amount, moment } from '../format.js';
import { Badge, Card, Message, Table } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';

const HEADINGS = ['Function', 'State', '#Lag', '#Discarded', 'Last error', 'ID'];

/** @param {any} trigger as in DescribeTriggers */
function cells({ uuid, function: name, state, lagMillis, discarded, failing, problem, lastError, lastErrorTime }) {
  const isEnabled = state === 'Enabled';
  const isFailing = isEnabled && failing;
  const tone = problem || isFailing ? 'bad' : isEnabled ? 'good' : 'unknown';
  return [
    name,
    html`<${Badge} tone=${tone}>${isFailing ? 'Failing' : state}</${Badge}>${
      problem && html` <span class="wrap"><${Message} text=${problem} /></span>`}`,
    isEnabled ? `${amount(lagMillis / 1000)} s` : '',
    amount(discarded),
    lastError ? html`<span class="wrap">${moment(lastErrorTime)}: ${lastError}</span>` : 'None',
    uuid.slice(0, 8),
  ];
}

/** @param {import('../table-view.js').TabProps} props */
export function Triggers({ schema }) {
  const polled = usePoll((signal) => admin('DescribeTriggers', { TableName: schema.table }, signal), 2000, [schema.table]);
  return html`<${Card} title="Triggers">${whenKnown(polled, ({ triggers }) =>
    html`<${Table} label="Triggers" empty="This table has no triggers. To add one, run 'evenkeel trigger add'."
      headings=${HEADINGS} rows=${triggers.map(cells)} />`)}</${Card}>`;
}
