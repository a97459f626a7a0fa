// The Traffic tab: load by key range, consumed capacity, throttles and hot keys.

import { html } from '../vendor/preact.js';
import { admin } from '../api.js';
import { isOnDemand } from '../capacity.js';
import { HeatMap } from '../charts/heat-map.js';
import { LineChart } from '../charts/line-chart.js';
import { Periods, RECENT_MINUTES, rate, useSeries } from '../charts/series.js';
import { amount, recent } from '../format.js';
import { Card, Choice, Table } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { go } from '../route.js';
import { dictionary } from '../values.js';

const HOT_KEYS = 6;

/** The measure, the description and the remedy of each cause. */
const CAUSES = [
  ['throttledProvisioned', 'Provisioned capacity used up', 'Raise the capacity, turn on auto scaling, or switch to on-demand mode.'],
  ['throttledPartition', 'Partition at its limit, or node overloaded', 'A busy partition splits automatically, but one item cannot. '
    + 'Spread or cache the hot keys. If all tables are throttled, add nodes.'],
  ['throttledGrowth', 'On-demand traffic grew too fast', 'Increase the load more slowly, or raise the warm throughput first.'],
  ['throttledMaximum', 'On-demand maximum reached', 'Raise or remove the maximum throughput.'],
  ['throttledBacklog', 'A global index is too far behind', 'Look for a hot key or an unavailable partition in the index.'],
];

/** @param {{ schema: import('../schema.js').Schema, value: string, onChange: (index: string) => void }} props */
export function IndexChoice({ schema, value, onChange }) {
  const sources = schema.sources.filter((source) => source.kind !== 'local');
  return sources.length > 1 && html`<${Choice} label="Table or index" value=${value} onChange=${onChange}
    options=${dictionary(sources.map(({ name }) => [name, name || 'Table']))} />`;
}

/** @param {import('../table-view.js').TabProps} props */
export function Traffic({ schema, query }) {
  const { table: TableName, description } = schema;
  const path = ['table', TableName, 'traffic'];
  const minutes = Math.min(query.minutes ?? 15, RECENT_MINUTES);
  const index = description.GlobalSecondaryIndexes?.find((/** @type {any} */ each) => each.IndexName === query.index);
  const traffic = useSeries({ TableName, IndexName: index?.IndexName }, minutes);
  const hot = usePoll((signal) => admin('ListHotKeys', { TableName }, signal), 10_000, []);
  const lines = (/** @type {string} */ access) => {
    const { ProvisionedThroughput, OnDemandThroughput } = index ?? description;
    const limit = isOnDemand(description) ? OnDemandThroughput?.[`Max${access}RequestUnits`] : ProvisionedThroughput[`${access}CapacityUnits`];
    const consumed = { name: 'Consumed', style: access.toLowerCase(), value: rate(`${access.toLowerCase()}Units`) };
    return limit > 0 ? [consumed, { name: `${isOnDemand(description) ? 'Maximum' : 'Provisioned'} now`, style: 'limit dashed', value: () => limit }]
      : [consumed];
  };
  return html`
    <div class="toolbar"><${IndexChoice} schema=${schema} value=${index?.IndexName ?? ''}
      onChange=${(/** @type {string} */ name) => go(path, { ...query, index: name })} /><span class="space"></span>
      <${Periods} path=${path} query=${query} minutes=${minutes} max=${RECENT_MINUTES} /></div>
    ${whenKnown(traffic, (series) => html`
      ${series.samples.some((/** @type {any} */ sample) => sample.truncated) && html`<p class="not-known">So many tables and
        partitions were active that only the busiest were recorded. Lighter traffic may be missing.</p>`}
      <${Card} title="Load by key range"><${HeatMap} series=${series} /></${Card}>
      <div class="halves">
        <${LineChart} title="Read capacity" unit="RCU per second" series=${series} lines=${lines('Read')} />
        <${LineChart} title="Write capacity" unit="WCU per second" series=${series} lines=${lines('Write')} />
      </div>`)}
    <div class="halves">
      <${Card} title="Throttles">${whenKnown(traffic, (series) => html`<${Throttles} series=${series} />`)}</${Card}>
      <${Card} title="Hot keys" note="sampled from recent requests, whatever the period">${whenKnown(hot, ({ Keys }) => html`<${Table} label="Hot keys"
        empty="No recent requests." headings=${['Key', '#Requests', '#Throttled']} rows=${Keys.slice(0, HOT_KEYS).map((/** @type {any} */ usage) =>
          [html`<span class="wrap">${usage.key}</span>`, amount(usage.requests), amount(usage.throttled)])} />`)}</${Card}>
    </div>`;
}

/** @param {{ series: import('../charts/plot.js').Series }} props */
function Throttles({ series: { samples, step } }) {
  const found = CAUSES.map(([measure, cause, remedy]) =>
    ({ cause, remedy, total: samples.reduce((sum, sample) => sum + ((sample[measure] ?? 0) * step) / 1000, 0) }))
    .filter(({ total }) => total > 0).sort((a, b) => b.total - a.total);
  return found.length === 0 ? html`<p class="muted">${samples.length > 0 ? `No throttles are recorded since ${recent(samples[0].millis)}.` : 'No data yet.'}</p>`
    : found.map(({ cause, remedy, total }) => html`<article class="cause">
      <header><h3>${cause}</h3><span class="space"></span><strong>${amount(Math.ceil(total))}</strong></header>
      <p class="muted">${remedy}</p></article>`);
}
