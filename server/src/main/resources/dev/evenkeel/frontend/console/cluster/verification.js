// The Verification page: scrub, the archive, recovery windows and global tables.

import { html, useState } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { admin, call } from '../api.js';
import { amount, count, moment, size, words } from '../format.js';
import { Badge, Card, Message, Table, usePage } from '../parts.js';
import { permissionsOn } from '../permissions.js';
import { usePoll, whenKnown } from '../poll.js';
import { linkTo } from '../route.js';
import { REPLICA_HEADINGS, replicaCells } from '../table/replicas.js';
import { isRestorable, recoveryOf, restoreToTime, windowText } from '../table/restore.js';
import { Finder, matching } from '../tables.js';

/** @typedef {import('../action.js').Plan} Plan */
/** @typedef {import('../poll.js').Polled} Polled */

/** @type {Record<string, string>} */
const SCHEDULES = { 'off': 'Scheduled scrubs are off.' };

/** @param {any} [table] a description; absent for the whole cluster @returns {Plan} */
const scrub = (table) => ({
  title: `Scrub ${table?.TableName ?? 'all tables'}`,
  verb: 'Scrub',
  dryRun: async (_, signal) => {
    const { request } = await admin('DescribeScrub', {}, signal);
    return `the replicas of ${table ? `${table.TableName} (${size(table.TableSizeBytes)})` : 'every table'} are compared`
      + ` with each other and with the archive${request.running ? '. This replaces the scrub that is running' : ''}`;
  },
  perform: () => admin('StartScrub', { TableName: table?.TableName }),
});

/** @param {{ status: Polled, tables: Polled, may: import('../permissions.js').May }} props */
export function Verification({ status, tables, may }) {
  const [action, dialog] = useActions(() => [status, tables].forEach((each) => each.refresh()));
  return html`
    <h1>Verification</h1>
    ${status.result?.state === 'unknown' && html`<p class="not-known">The catalogue is unavailable, so these results may be outdated.</p>`}
    <div class="halves">
      <${Card} title="Scrub" actions=${may('StartScrub') && action('Scrub all', scrub())}>
        ${whenKnown(status, (known) => html`<${Scrub} ...${known.scrub} />`)}</${Card}>
      <${Card} title="Archive">${whenKnown(status, (known) => (known.state === 'unknown'
        ? html`<p class="figure">Unknown</p>` : html`<${Archive} ...${known.archive} disaster=${known.disaster} />`))}</${Card}>
    </div>
    <${Card} title="Findings">${whenKnown(status, (known) => html`<${Table} label="Findings" empty="Scrub has recorded no findings."
      headings=${['Table', 'Kind', 'State', 'Found', 'Details']} rows=${known.scrub.findings.map((/** @type {any} */ finding) => [
        finding.table || `Node ${finding.node}`, words(finding.kind),
        html`<${Badge} tone=${finding.state === 'resolved' ? 'good' : 'bad'}>${words(finding.state)}</${Badge}>`,
        moment(finding.found), html`<span class="wrap"><${Message} text=${finding.message} /></span>`])} />`)}</${Card}>
    <${Card} title="Tables">${whenKnown(tables, (names) =>
      html`<${Tables} names=${names} scrubbed=${status.result?.scrub} action=${action} />`)}</${Card}>
    <${Card} title="Global tables">${whenKnown(status, (known) => html`<${Table} label="Global tables"
      empty="No table has a replica in another region." headings=${['Table', ...REPLICA_HEADINGS]}
      rows=${known.globalTables.flatMap((/** @type {any} */ table) => table.replicas.map((/** @type {any} */ replica) => [
        html`<a href=${linkTo(['table', table.table, 'replicas'])}>${table.table}</a>`, ...replicaCells(table, replica)]))} />`)}</${Card}>
    ${dialog}`;
}

/** @param {any} props the member `scrub` of `/status` */
function Scrub({ schedule, verified, cycle, request, findings }) {
  const open = findings.filter((/** @type {any} */ finding) => finding.state !== 'resolved').length;
  const run = request.running || request.started > cycle.started ? request : cycle;
  const checked = run.equal + run.singleCopy + run.different;
  return html`
    <p class="figure">${open > 0 ? count(open, 'open finding') : verified ? 'No open findings' : 'Not fully verified yet'}</p>
    <p class="muted">${verified && `The last complete scrub covers the data that existed at ${moment(verified)}. `}${SCHEDULES[schedule]}</p>
    ${run.number > 0 && html`<label>${run === cycle ? 'Scheduled cycle' : `Requested scrub of ${run.table || 'all tables'}`}, started ${
      moment(run.started)}: ${amount(checked)} of ${count(run.total, 'check')}${run.notCompared > 0 && `, ${run.notCompared} inconclusive`}
      <progress max=${run.total || 1} value=${checked}></progress></label>`}`;
}

/** @param {any} props the member `archive` of `/status` */
function Archive({ behindSeconds, rehearsed, compared, problem, full, disaster }) {
  if (behindSeconds === undefined) {
    return html`<p class="muted">No reachable node reports an archive. Backups and point-in-time recovery need one.</p>`;
  }
  const behind = disaster.lossSeconds ?? behindSeconds;
  const lag = disaster.loss === 'unknown' ? 'Incomplete' : behind === 0 ? 'Up to date' : `${count(behind, 'second')} behind`;
  return html`
    <p class="figure">${problem || disaster.archiveImpaired ? full ? 'Full' : 'Impaired' : lag}</p>
    ${problem && html`<p class="problem"><${Message} text=${problem} /></p>`}
    <p class="muted">${rehearsed ? `Last compared with the replicas at ${moment(rehearsed)}, in ${count(compared, 'partition')}.`
      : 'No reachable node reports a comparison with the replicas.'}</p>`;
}

/**
 * The start of the latest scrub that found all of a table's partitions intact. Scrubs from before the table's creation
 * do not count, even if a table had the same name then.
 *
 * @param {any} table a description @param {any} scrubbed the member `scrub` of `/status`
 */
function lastScrubbed(table, { partitionsVerified, tablesVerified = {}, request, findings }) {
  const { TableName } = table;
  if (findings.some((/** @type {any} */ each) => each.table === TableName && each.state !== 'resolved')) {
    return html`<${Badge} tone="bad">Open finding</${Badge}>`;
  }
  // A leader of release 0.6.0 records only the latest request.
  const isClean = request.table === TableName && !request.running && request.different + request.notCompared === 0;
  const times = [isClean && request.started, Object.hasOwn(tablesVerified, TableName) && tablesVerified[TableName],
    Date.parse(partitionsVerified) >= table.CreationDateTime * 1000 && partitionsVerified].filter(Boolean).sort();
  return times.length > 0 ? moment(times[times.length - 1]) : html`<span class="muted">Not yet</span>`;
}

/** @param {{ names: string[], scrubbed: any, action: (label: string, plan: Plan) => any }} props */
function Tables({ names, scrubbed, action }) {
  const [wanted, setWanted] = useState('');
  const [shown, pager] = usePage(matching(names, wanted), 15);
  const details = usePoll((signal) => Promise.all(shown.map(async (name) => {
    const [described, recovery, may] = await Promise.all([
      call('DescribeTable', { TableName: name }, signal).catch(() => undefined),
      recoveryOf(name, signal).catch(() => undefined), permissionsOn(name, signal)]);
    return { name, table: described?.Table, recovery, may };
  })), 30_000, [shown]);
  return html`<${Finder} names=${names} value=${wanted} onChange=${setWanted} />
    ${whenKnown(details, (rows) => html`<${Table} label="Tables" empty="No tables."
      headings=${['Table', 'Last scrubbed', 'Recovery window', '']} rows=${rows.map((/** @type {any} */ { name, table, recovery, may }) => [
        html`<a href=${linkTo(['table', name, 'backups'])}>${name}</a>`,
        table && scrubbed ? lastScrubbed(table, scrubbed) : 'Unknown', recovery ? windowText(recovery) : 'Unknown',
        html`${isRestorable(recovery) && may('RestoreTableToPointInTime') && action('Restore', restoreToTime(name, recovery))}
          ${table && may('StartScrub') && action('Scrub', scrub(table))}`])} />`)}${pager}`;
}
