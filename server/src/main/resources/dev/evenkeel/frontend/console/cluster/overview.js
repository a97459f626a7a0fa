// The Overview page: health, availability, disaster recovery, alarms and traffic.

import { html } from '../vendor/preact.js';
import { admin } from '../api.js';
import { LineChart } from '../charts/line-chart.js';
import { Events } from '../charts/plot.js';
import { Periods, rate, useSeries } from '../charts/series.js';
import { amount, count } from '../format.js';
import { Badge, Card } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { Alarms } from './alarms.js';
import { DisasterLoss, OldestBackup } from './disaster.js';
import { Health } from './health.js';

/** @type {Record<string, string>} */
const SOURCES = { server: 'servers', canary: 'canaries', client: 'applications' };

/** @param {string} access @param {string} quantile @param {string} style */
const latency = (access, quantile, style) => ({
  name: `${access === 'read' ? 'Read' : 'Write'} ${quantile}`,
  style,
  value: (/** @type {any} */ sample) => sample[`${access}LatencyMillis`]?.[quantile],
});

const CHARTS = [
  { title: 'Requests', unit: 'per second',
    lines: [{ name: 'Reads', style: 'read', value: rate('reads') }, { name: 'Writes', style: 'write', value: rate('writes') }] },
  { title: 'Latency', unit: 'milliseconds', lines: [latency('read', 'p99', 'read'), latency('write', 'p99', 'write'),
    latency('read', 'p50', 'read dashed'), latency('write', 'p50', 'write dashed')] },
  { title: 'Server errors', unit: 'per second', lines: [{ name: 'Errors', style: 'bad', value: rate('failures') }] },
  { title: 'Throttles', unit: 'per second', lines: [{ name: 'Throttled requests', style: 'warn', value: rate('throttled') }] },
];

/**
 * @param {{ status: import('../poll.js').Polled, may: import('../permissions.js').May,
 *   query: { minutes?: number } }} props
 */
export function Overview({ status, may, query }) {
  const minutes = query.minutes ?? 15;
  const traffic = useSeries({}, minutes);
  return html`
    <div class="title"><h1>Overview</h1><span class="space"></span>
      <${Periods} path=${['overview']} query=${query} minutes=${minutes} /></div>
    <div class="halves"><${Health} status=${status} /><${Availability} /></div>
    ${status.result && html`<div class="halves">
      <${DisasterLoss} status=${status} /><${OldestBackup} status=${status} /></div>`}
    <${Alarms} may=${may} />
    ${whenKnown(traffic, (series) => html`
      <div class="halves">${CHARTS.map((chart) => html`<${LineChart} ...${chart} series=${series} />`)}</div>
      <${Card} title="Events"><${Events} series=${series} /></${Card}>`)}`;
}

/** Shows the worst of the measurements, by access and by observer. */
function Availability() {
  const polled = usePoll((signal) => admin('DescribeAvailability', {}, signal), 30_000, []);
  return html`<${Card} title="Availability" note="last 24 hours">${whenKnown(polled, (report) => {
    const [worst] = report.series.filter((/** @type {any} */ each) => SOURCES[each.source])
      .sort((/** @type {any} */ a, /** @type {any} */ b) =>
        a.budgetRemaining - b.budgetRemaining || b.requests - a.requests);
    if (!worst) {
      return html`<p class="muted">Not measured, because there were no requests. The target is ${report.target}%.</p>`;
    }
    const isMet = worst.budgetRemaining >= 0;
    const windows = report.measuredWindows + report.unknownWindows;
    return html`
      <p class="figure">${Math.min(worst.availability, worst.windowMean)}%
        <${Badge} tone=${isMet ? 'good' : 'bad'}>${isMet ? 'Meets' : 'Misses'} the target of ${report.target}%</${Badge}></p>
      <p class="muted">Lowest for ${worst.access}s, as seen by ${SOURCES[worst.source]}: ${amount(worst.failures)} of ${
        count(worst.requests, 'request')} failed, and ${isMet ? `${worst.budgetRemaining}%` : 'none'} of the error budget is
        left. ${worst.windowMean < worst.availability && 'The figure is the mean of the five-minute windows, because it is lower than the share of all requests. '}Measured in ${report.measuredWindows} of ${windows} five-minute windows${
        report.incomplete.length > 0 ? `, ${report.incomplete.length} of them without all processes` : ''}.</p>`;
  })}</${Card}>`;
}
