// Recent slow, failed and throttled requests of the whole cluster, with their causes.

import { html, useState } from '../vendor/preact.js';
import { admin } from '../api.js';
import { amount, capitalized, moment } from '../format.js';
import { Badge, Card, Choice, Dialog, Input, Message, RecordedSince, Table } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';

const PERIODS = { 60: 'Last minute', 900: 'Last 15 minutes', 3600: 'Last hour', 86400: 'Last 24 hours' };
const LISTED_MAX = 50;
const ID_CHARS = 12;

const FACTS = { requestId: 'Request ID', traceId: 'Trace ID', table: 'Table', partition: 'Partition', status: 'Status',
  error: 'Error', reason: 'Reason', router: 'Received by', replica: 'Served by', acceptor: 'Quorum completed by',
  scanned: 'Items scanned', skipped: 'Deleted items skipped', returned: 'Items returned' };

/** @param {number} micros */
const time = (micros) => `${amount(micros / 1000)} ms`;

export function SlowRequests() {
  const [seconds, setSeconds] = useState('900');
  const [id, setId] = useState('');
  const [table, setTable] = useState('');
  const [chosen, choose] = useState(/** @type {any} */ (undefined));
  const filter = id.trim() ? { RequestId: id.trim() }
    : { SinceSeconds: Number(seconds), TableName: table.trim() || undefined };
  const polled = usePoll((signal) => admin('DescribeSlowRequests', { ...filter, Limit: LISTED_MAX }, signal), 5000, [filter]);
  return html`
    <header class="title"><h1>Slow requests</h1></header>
    <div class="inputs">
      <${Choice} label="Period" options=${PERIODS} value=${seconds} onChange=${setSeconds} />
      <${Input} label="Table name" required=${false} value=${table} onChange=${setTable} />
      <${Input} label="Request ID or trace ID" required=${false} maxlength="64" value=${id} onChange=${setId} />
    </div>
    ${whenKnown(polled, ({ thresholdMillis, recordedSinceMillis, causes, requests, missing }) => html`
      <${RecordedSince} millis=${recordedSinceMillis} from=${id.trim() ? 0 : Date.now() - 1000 * Number(seconds)}
        reason="Each process keeps only its latest records, and loses them when it restarts." />
      ${missing.length > 0 && html`<p class="not-known" role="status">The requests that these nodes received are missing,
        ${' '}because they are unreachable: ${missing.join(', ')}.</p>`}
      <${Card} title="Causes">
        <${Table} label="Causes" headings=${['Cause', '#Requests', '#Longest']}
          empty=${`No matching request is recorded as failed, throttled or slower than ${thresholdMillis} ms.`}
          rows=${causes.map((/** @type {any} */ each) =>
            [html`<span class="wrap"><${Message} text=${each.message} /></span>`, amount(each.requests), time(each.longestMicros)])} />
      </${Card}>
      ${requests.length > 0 && html`<${Card} title="Newest requests">
        <${Table} label="Newest requests" headings=${['Request', 'Finished', 'Operation', 'Table', '#Took', 'Result', 'Cause']}
          rows=${requests.map((/** @type {any} */ each) => [
            html`<button type="button" class="small" onClick=${() => choose(each)}><code>${each.requestId.slice(0, ID_CHARS)}</code></button>`,
            moment(each.finished), each.operation, each.table ?? '', time(each.micros),
            html`<${Badge} tone=${each.kind === 'failed' ? 'bad' : 'warn'}>${capitalized(each.kind)}</${Badge}>`,
            `${each.cause}, node ${each.node}`])} />
      </${Card}>`}`)}
    ${chosen && html`<${Details} request=${chosen} onClose=${() => choose(undefined)} />`}`;
}

/** @param {{ request: any, onClose: () => void }} props */
function Details({ request, onClose }) {
  return html`<${Dialog} wide title=${`${request.operation} took ${time(request.micros)}`} onClose=${onClose}>
    <p><${Message} text=${request.message} /></p>
    <${Table} label="Stages" headings=${['Stage', '#Time', 'Share']} rows=${request.stages.map((/** @type {any} */ { stage, micros }) =>
      [capitalized(stage), time(micros), html`<progress aria-label=${stage} value=${micros} max=${request.micros} />`])} />
    <${Table} label="Request" headings=${['Field', 'Value']}
      rows=${Object.entries(FACTS).filter(([name]) => name in request).map(([name, label]) => [label, request[name]])} />
  </${Dialog}>`;
}
