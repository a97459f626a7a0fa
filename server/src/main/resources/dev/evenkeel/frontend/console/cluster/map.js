// The Cluster page: zones and nodes, versions and jobs.

import { html } from '../vendor/preact.js';
import { fleetOperation, useActions } from '../action.js';
import { admin } from '../api.js';
import { amount, count, size } from '../format.js';
import { Badge, Card, Message } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { Health } from './health.js';
import { Jobs } from './jobs.js';

/** @typedef {import('../permissions.js').May} May */
/** @typedef {(label: string, plan: import('../action.js').Plan) => any} ActionButton */

/** The label and the tone of each state of a node. @type {Record<string, string[]>} */
const STATES = {
  here: ['Up', 'good'], routes: ['Router', 'good'], leaving: ['Draining', 'warn'], slow: ['Slow disk', 'warn'],
  full: ['Disk full', 'bad'], away: ['Unreachable', 'bad'],
};

/** The verb and the operation for the states whose action is not a drain. @type {Record<string, string[]>} */
const ACTIONS = { leaving: ['Keep', 'KeepNode'], away: ['Decommission', 'DecommissionNode'], routes: ['', ''] };

const FINALIZE = { title: 'Finalize the upgrade', verb: 'Finalize', confirm: 'finalize',
  ...fleetOperation('FinalizeUpgrade', () => ({})) };

/** @param {{ status: import('../poll.js').Polled, may: May }} props */
export function ClusterMap({ status, may }) {
  const upgrade = usePoll((signal) => admin('DescribeUpgrade', {}, signal), 15_000, []);
  const activity = usePoll((signal) => admin('DescribeActivity', { FromMillis: Date.now() }, signal), 15_000, []);
  const [action, dialog] = useActions(() => [status, upgrade].forEach((each) => each.refresh()));
  const mayFinalize = upgrade.result?.clusterVersion < upgrade.result?.newestVersion && may('FinalizeUpgrade');
  const versionOf = (/** @type {any} */ { node, state }) => {
    const release = activity.result?.releases[`${state === 'routes' ? 'router' : 'node'} ${node}`];
    const version = upgrade.result?.nodes.find((/** @type {any} */ each) => each.node === node)?.version;
    return `${release ?? 'Unknown'}${version ? ` (version ${version})` : ''}`;
  };
  return html`
    <h1>Cluster</h1>
    <${Health} status=${status} />
    ${whenKnown(status, ({ fleet, jobs, state }) => html`
      ${state === 'unknown' && html`<p class="not-known">The catalogue is unavailable. This is the view of the process that
        serves this page, and its counts and jobs may be outdated.</p>`}
      <div class="zones">${[...Map.groupBy(fleet, (/** @type {any} */ node) => node.zone)].map(([zone, nodes]) =>
        html`<${Card} key=${zone} title=${`Zone ${zone}`} note=${`${nodes.filter((node) => node.state !== 'away').length} of ${nodes.length} up`}>
          ${nodes.map((node) => html`<${Node} key=${node.node} node=${node} version=${versionOf(node)} may=${may} action=${action} />`)}
        </${Card}>`)}</div>
      <${Jobs} cached=${jobs} />`)}
    <${Card} title="Cluster version" actions=${mayFinalize && action('Finalize', FINALIZE)}>
      ${whenKnown(upgrade, ({ clusterVersion, message }) => html`<p><strong>Version ${clusterVersion}.</strong> <${Message} text=${message} /></p>`)}
    </${Card}>
    ${dialog}`;
}

/** @param {{ node: any, version: string, may: May, action: ActionButton }} props */
function Node({ node, version, may, action }) {
  const [label, tone] = STATES[node.state] ?? [node.state, 'unknown'];
  const [verb, operation] = ACTIONS[node.state] ?? ['Drain', 'DrainNode'];
  const isAway = node.state === 'away';
  return html`<article class="node ${tone}" aria-label=${`Node ${node.node}`}>
    <header><h3>Node ${node.node}</h3><${Badge} tone=${tone}>${label}</${Badge}></header>
    ${node.state !== 'routes' && html`<${Replicas} replicas=${node.replicas} leads=${isAway ? 0 : node.leads} isAway=${isAway} />`}
    <dl>${node.address && html`<dt>Address</dt><dd>${node.address}</dd>`}
      ${node.state !== 'routes' && html`<dt>Data</dt><dd>${isAway ? 'Unknown' : size(node.bytes)}</dd>`}
      <dt>Release</dt><dd>${isAway ? 'Unknown' : version}</dd></dl>
    ${may(operation) && html`<div>${action(verb, { title: `${verb} node ${node.node}`, verb,
      confirm: isAway ? `node ${node.node}` : undefined, ...fleetOperation(operation, () => ({ Node: node.node })) })}</div>`}
  </article>`;
}

const SQUARES_MAX = 120;

/** Draws a square for each replica. @param {{ replicas: number, leads: number, isAway: boolean }} props */
function Replicas({ replicas, leads, isAway }) {
  const each = Math.max(1, Math.ceil(replicas / SQUARES_MAX));
  return html`<div class="squares" aria-hidden="true">${Array.from({ length: Math.ceil(replicas / each) }, (_, at) =>
    html`<i class=${isAway ? 'missing' : at * each < leads ? 'leader' : ''}></i>`)}</div>
    <p class="legend">${isAway ? html`<span><strong>${count(replicas, 'partition')}</strong> under-replicated</span>`
      : html`<span><i class="leader"></i>${count(leads, 'leader')}</span><span><i class="follower"></i>${count(replicas - leads, 'follower')}</span>`}
      ${each > 1 && html`<span class="muted">${amount(each)} per square</span>`}</p>`;
}
