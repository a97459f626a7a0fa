// The Capacity tab: the capacity mode, the provisioned throughput and auto scaling.

import { html } from '../vendor/preact.js';
import { scaling } from '../api.js';
import { isOnDemand } from '../capacity.js';
import { amount } from '../format.js';
import { Card, Table } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { CapacityForm } from './capacity-form.js';

/** @param {import('../table-view.js').TabProps} props */
export function Throughput({ schema, may, onChanged }) {
  const { description, table } = schema;
  const indexes = description.GlobalSecondaryIndexes ?? [];
  const ResourceIds = [`table/${table}`, ...indexes.map((/** @type {any} */ index) => `table/${table}/index/${index.IndexName}`)];
  const targets = usePoll((signal) =>
    scaling('DescribeScalableTargets', { ServiceNamespace: 'dynamodb', ResourceIds }, signal), 0, ResourceIds);
  const limit = (/** @type {any} */ of, /** @type {string} */ access) => {
    const maximum = of.OnDemandThroughput?.[`Max${access}RequestUnits`];
    return !isOnDemand(description) ? amount(of.ProvisionedThroughput[`${access}CapacityUnits`])
      : maximum > 0 ? `On-demand, up to ${amount(maximum)}` : 'On-demand';
  };
  return html`
    <${Card} title="Capacity" note="units per second">
      <${Table} label="Capacity" headings=${['Table or index', '#Reads', '#Writes']}
        rows=${[description, ...indexes].map((each) => [each.IndexName ?? table, limit(each, 'Read'), limit(each, 'Write')])} />
      ${may('UpdateTable') && html`<${CapacityForm} description=${description} onChanged=${onChanged} />`}
    </${Card}>
    <${Card} title="Auto scaling">${whenKnown(targets, ({ ScalableTargets }) => html`<${Table} label="Auto scaling"
      empty="Auto scaling is off." headings=${['Table or index', 'Capacity', '#Minimum', '#Maximum']}
      rows=${ScalableTargets.map((/** @type {any} */ target) => [target.ResourceId.split('/').at(-1),
        target.ScalableDimension.includes('Read') ? 'Reads' : 'Writes', amount(target.MinCapacity), amount(target.MaxCapacity)])} />`)}
    </${Card}>`;
}
