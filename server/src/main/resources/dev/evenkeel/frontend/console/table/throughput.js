// The Capacity tab: the capacity mode, the provisioned throughput and auto scaling.

import { html } from '../vendor/preact.js';
import { call, scaling } from '../api.js';
import { Capacity, capacityOf } from '../capacity.js';
import { amount } from '../format.js';
import { Card, Problem, Table, useDraft, useWork } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';

/** @param {any} description */
export const isOnDemand = (description) => description.BillingModeSummary?.BillingMode === 'PAY_PER_REQUEST';

/** @param {import('../table-view.js').TabProps} props */
export function Throughput({ schema, may, onChanged }) {
  const { description, table } = schema;
  const indexes = description.GlobalSecondaryIndexes ?? [];
  const provisioned = description.ProvisionedThroughput ?? {};
  const [draft, setDraft] = useDraft({
    mode: isOnDemand(description) ? 'PAY_PER_REQUEST' : 'PROVISIONED',
    reads: String(provisioned.ReadCapacityUnits || 5),
    writes: String(provisioned.WriteCapacityUnits || 5),
  });
  const setsIndexes = isOnDemand(description) && draft.mode === 'PROVISIONED' && indexes.length > 0;
  const work = useWork();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const capacity = capacityOf(draft);
    const GlobalSecondaryIndexUpdates = setsIndexes ? indexes.map((/** @type {any} */ { IndexName }) =>
      ({ Update: { IndexName, ProvisionedThroughput: capacity.ProvisionedThroughput } })) : undefined;
    work.run(() => call('UpdateTable', { TableName: table, ...capacity, GlobalSecondaryIndexUpdates }).then(onChanged));
  };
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
      ${may('UpdateTable') && html`<form class="capacity" onSubmit=${submit}>
        <${Capacity} value=${draft} onChange=${setDraft} />
        ${setsIndexes && html`<p class="muted">Each global index gets the same capacity.</p>`}
        <${Problem} error=${work.error} />
        <div class="toolbar"><button disabled=${work.busy}>Update</button></div>
      </form>`}
    </${Card}>
    <${Card} title="Auto scaling">${whenKnown(targets, ({ ScalableTargets }) => html`<${Table} label="Auto scaling"
      empty="Auto scaling is off." headings=${['Table or index', 'Capacity', '#Minimum', '#Maximum']}
      rows=${ScalableTargets.map((/** @type {any} */ target) => [target.ResourceId.split('/').at(-1),
        target.ScalableDimension.includes('Read') ? 'Reads' : 'Writes', amount(target.MinCapacity), amount(target.MaxCapacity)])} />`)}
    </${Card}>`;
}
