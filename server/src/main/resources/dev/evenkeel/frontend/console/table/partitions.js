// The Partitions tab: where each partition's replicas and leader are.

import { html } from '../vendor/preact.js';
import { fleetOperation, useActions } from '../action.js';
import { admin } from '../api.js';
import { amount, size } from '../format.js';
import { Badge, Choice, Table } from '../parts.js';
import { usePermissions } from '../permissions.js';
import { usePoll, whenKnown } from '../poll.js';
import { go } from '../route.js';
import { dictionary } from '../values.js';
import { IndexChoice } from './traffic.js';

/** @typedef {import('../action.js').Plan} Plan */

/** Sizes take one request to each partition's leader. */
const SIZES_MAX = 100;

/** @param {any[]} nodes */
const options = (nodes) => dictionary(nodes.map(({ node, zone }) => [String(node), `Node ${node} (zone ${zone})`]));

/** @param {any} partition @param {any[]} followers @returns {Plan} */
const transfer = ({ partition }, followers) => ({
  title: `Change leader of partition ${partition}`,
  verb: 'Transfer leadership',
  values: { to: String(followers[0].node) },
  form: (field) => html`<${Choice} label="New leader" options=${options(followers)} ...${field('to')} />`,
  ...fleetOperation('TransferPartition', ({ to }) => ({ Partition: partition, To: Number(to) })),
});

/** @param {any} partition @param {any[]} others @returns {Plan} */
const move = ({ partition, members }, others) => ({
  title: `Move a replica of partition ${partition}`,
  verb: 'Move',
  values: { from: String(members[0].node), to: String(others[0].node) },
  form: (field) => html`<${Choice} label="From" options=${options(members)} ...${field('from')} />
    <${Choice} label="To" options=${options(others)} ...${field('to')} />`,
  ...fleetOperation('MovePartition', ({ from, to }) => ({ Partition: partition, From: Number(from), To: Number(to) })),
});

/** @param {import('../table-view.js').TabProps} props */
export function Partitions({ schema, query, status }) {
  const subject = { TableName: schema.table, IndexName: query.index || undefined };
  const placed = usePoll(async (signal) => (await admin('ListPartitions', { ...subject, Sizes: false }, signal)).Partitions, 5000, [subject]);
  const count = placed.result?.length;
  const sized = usePoll(async (signal) => (count <= SIZES_MAX ? (await admin('ListPartitions', subject, signal)).Partitions : []),
    30_000, [subject, count, status.result?.state]);
  const may = usePermissions();
  const [action, dialog] = useActions(placed.refresh);
  const fleet = status.result?.fleet ?? [];
  const isAway = (/** @type {any} */ member) => fleet.some((/** @type {any} */ node) => node.node === member.node && node.state === 'away');
  const hasSizes = !Number.isNaN(schema.description.ItemCount);
  const row = (/** @type {any} */ partition) => {
    const { members, leader } = partition;
    const sizes = hasSizes
      && sized.result?.find((/** @type {any} */ each) => each.partition === partition.partition);
    const followers = members.filter((/** @type {any} */ member) => member.node !== leader && !isAway(member) && member.kind !== 'log');
    const others = fleet.filter((/** @type {any} */ node) => node.state === 'here'
      && !members.some((/** @type {any} */ member) => member.node === node.node));
    return [partition.partition, html`<code>${partition.from.slice(0, 8) || 'start'} – ${partition.to.slice(0, 8) || 'end'}</code>`,
      members.length === 0 ? 'Unknown' : members.map((/** @type {any} */ member) => html`<${Badge}
        tone=${isAway(member) ? 'bad' : member.kind === 'log' ? 'warn' : member.node === leader ? 'leads' : 'unknown'}>${member.node}${member.zone && ` (${member.zone})`}${
        isAway(member) ? ' unreachable' : member.kind === 'log' ? ' log only' : member.node === leader ? ' leader' : ''}</${Badge}> `),
      sizes ? amount(sizes.items) : '–', sizes ? size(sizes.bytes) : '–',
      html`${followers.length > 0 && may('TransferPartition') && action('Change leader', transfer(partition, followers))}
        ${members.length > 0 && others.length > 0 && may('MovePartition') && action('Move', move(partition, others))}`];
  };
  return html`
    <div class="toolbar"><${IndexChoice} schema=${schema} value=${query.index ?? ''}
      onChange=${(/** @type {string} */ index) => go(['table', schema.table, 'partitions'], { index })} /></div>
    ${whenKnown(placed, (all) => html`<${Table} label="Partitions" rows=${all.map(row)}
      headings=${['Partition', 'Key range', 'Replicas by node (zone)', '#Items', '#Size', '']} />`)}${dialog}`;
}
