// The Replicas tab: the table's replicas in other regions.

import { html } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { admin, call } from '../api.js';
import { amount, count, moment, size, words } from '../format.js';
import { Badge, Card, Input, Message, Table } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';

/** @typedef {import('../action.js').Plan} Plan */

export const REPLICA_HEADINGS = ['Region', 'Status', '#Lag', 'Last verified'];

/** @param {any} table as in DescribeReplicas @param {any} replica */
export function replicaCells(table, { region, status, problem, lagMillis, verified }) {
  const fault = problem || table.problem;
  return [
    region,
    fault ? html`<${Badge} tone="bad">Not replicating</${Badge}> <span class="wrap"><${Message} text=${fault} /></span>`
      : html`<${Badge} tone=${status === 'ACTIVE' ? 'good' : 'warn'}>${words(status)}</${Badge}>`,
    typeof lagMillis === 'number' ? `${amount(lagMillis / 1000)} s` : 'Unknown',
    table.damaged > 0 ? html`<${Badge} tone="bad">${count(table.damaged, 'item differs', 'items differ')}</${Badge}>`
      : verified ? moment(verified) : 'Not yet',
  ];
}

/** @param {any} table a description @returns {Plan} */
const add = ({ TableName, TableSizeBytes }) => ({
  title: `Add a replica of ${TableName}`,
  verb: 'Add replica',
  values: { region: '' },
  form: (field) => html`<${Input} label="Region" ...${field('region')} />`,
  dryRun: async ({ region }, signal) => {
    const paired = (await admin('ListPeers', {}, signal).catch(() => undefined))?.peers.map((/** @type {any} */ peer) => peer.region);
    if (paired && !paired.includes(region)) {
      throw new Error(paired.length > 0 ? `Enter one of the paired regions: ${paired.join(', ')}.`
        : "No region is paired with this one. Run 'evenkeel peers invite' first.");
    }
    return `about ${size(TableSizeBytes)} of items are copied to ${region}, while the table stays available`;
  },
  perform: ({ region }) => call('UpdateTable', { TableName, ReplicaUpdates: [{ Create: { RegionName: region } }] }),
});

/** @param {string} TableName @param {string} RegionName @returns {Plan} */
const remove = (TableName, RegionName) => ({
  title: `Remove the replica in ${RegionName}`,
  verb: 'Remove',
  confirm: RegionName,
  dryRun: async () => `the replica sends its last writes, and the table ${TableName} is then deleted in ${RegionName}`,
  perform: () => call('UpdateTable', { TableName, ReplicaUpdates: [{ Delete: { RegionName } }] }),
});

/** @param {any} table a description @returns {Plan} */
const verify = ({ TableName, TableSizeBytes }) => ({
  title: `Verify the replicas of ${TableName}`,
  verb: 'Verify',
  dryRun: async () => `each region reads about ${size(TableSizeBytes)} and compares its items with the others`,
  perform: () => admin('VerifyReplicas', { TableName }),
});

/** @param {import('../table-view.js').TabProps} props */
export function Replicas({ schema, may, onChanged }) {
  const { table: TableName, description } = schema;
  const replicas = description.Replicas ?? [];
  const health = usePoll(async (signal) =>
    (replicas.length === 0 ? null : (await admin('DescribeReplicas', { TableName }, signal)).tables[0]), 5000, [replicas]);
  const [action, dialog] = useActions(onChanged);
  const cells = (/** @type {any} */ { RegionName, ReplicaStatus }) => {
    const known = health.result?.replicas.find((/** @type {any} */ each) => each.region === RegionName);
    return known ? replicaCells(health.result, known) : [RegionName, words(ReplicaStatus), 'Unknown', 'Unknown'];
  };
  return html`<${Card} title="Replicas in other regions" actions=${html`
    ${replicas.length > 0 && may('VerifyReplicas') && action('Verify', verify(description))}
    ${may('UpdateTable') && action('Add a replica', add(description))}`}>
    <${Table} label="Replicas" empty="This table has no replica in another region." headings=${[...REPLICA_HEADINGS, '']}
      rows=${replicas.map((/** @type {any} */ replica) =>
        [...cells(replica), may('UpdateTable') && action('Remove', remove(TableName, replica.RegionName))])} />
    ${health.error && whenKnown(health, () => null)}
  </${Card}>${dialog}`;
}
