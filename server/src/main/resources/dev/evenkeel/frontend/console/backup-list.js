// Lists backups: those of one table on its tab, and all of them on the Backups page.

import { html, useState } from './vendor/preact.js';
import { useActions } from './action.js';
import { admin, call, listAll } from './api.js';
import { LastBackups } from './cluster/disaster.js';
import { count, moment, size, words } from './format.js';
import { Badge, Card, Message, Table, usePage } from './parts.js';
import { permissionsOn } from './permissions.js';
import { usePoll, whenKnown } from './poll.js';
import { linkTo } from './route.js';
import { restoreBackup, restoreDeleted } from './table/restore.js';
import { dictionary } from './values.js';

/** @typedef {import('./action.js').Plan} Plan */

/** @param {any} backup @returns {Plan} */
const remove = ({ TableName, BackupName, BackupArn, BackupCreationDateTime }) => ({
  title: `Delete backup ${BackupName}`,
  verb: 'Delete',
  confirm: BackupName,
  dryRun: async () => `the backup of ${TableName} from ${moment(BackupCreationDateTime * 1000)} is deleted. This cannot be undone`,
  perform: () => call('DeleteBackup', { BackupArn }),
});

/**
 * Polls the backups, latest first.
 *
 * @param {() => void} onTables @param {string} [TableName] absent for all tables
 */
export function useBackups(onTables, TableName) {
  const backups = usePoll(async (signal) => (await listAll('ListBackups', { TableName, BackupType: 'ALL' },
    'LastEvaluatedBackupArn', 'ExclusiveStartBackupArn', 'BackupSummaries', signal)).reverse(), TableName ? 5000 : 10_000, []);
  const [action, dialog] = useActions(() => {
    backups.refresh();
    onTables();
  });
  return { backups, action, dialog };
}

/**
 * Reads the permissions for a table name, and the ID of the table that has it now: null if none does, and undefined
 * if that is unknown.
 *
 * @param {string} TableName @param {AbortSignal} signal
 */
async function describeSource(TableName, signal) {
  const [id, may, mayOnBackups] = await Promise.all([
    call('DescribeTable', { TableName }, signal).then((response) => response.Table.TableId,
      (error) => (error.type === 'ResourceNotFoundException' ? null : undefined)),
    permissionsOn(TableName, signal), permissionsOn(`${TableName}/backup/*`, signal)]);
  return { id, may, mayOnBackups };
}

/** @param {{ backups: any[], empty: string, action: (label: string, plan: Plan) => any }} props */
export function BackupList({ backups, empty, action }) {
  const [shown, pager] = usePage(backups, 15);
  const names = [...new Set(shown.map((backup) => backup.TableName))];
  const sources = usePoll(async (signal) => dictionary(await Promise.all(names.map(async (name) =>
    /** @type {const} */ ([name, await describeSource(name, signal)])))), 10_000, names);
  // Point-in-time recovery finds a deleted table by its name, and so only the latest one.
  const isLatestFinal = (/** @type {any} */ backup) =>
    backup === backups.find((each) => each.BackupType === 'SYSTEM' && each.TableName === backup.TableName);
  const actions = (/** @type {any} */ backup, /** @type {any} */ { id, may, mayOnBackups }) => html`
    ${mayOnBackups('RestoreTableFromBackup') && action('Restore', restoreBackup(backup))}
    ${id === null && isLatestFinal(backup) && may('RestoreTableToPointInTime') && action('Earlier time', restoreDeleted(backup))}
    ${backup.BackupType === 'USER' && mayOnBackups('DeleteBackup') && action('Delete', remove(backup))}`;
  const row = (/** @type {any} */ backup) => {
    const { TableName, BackupExpiryDateTime: expiry } = backup;
    const source = sources.result?.[TableName];
    return [
      html`<span class="wrap">${backup.BackupName.split(/(?=\$)/).map((/** @type {string} */ part) => html`${part}<wbr />`)}</span>`,
      html`<span class="wrap">${source?.id === backup.TableId ? html`<a href=${linkTo(['table', TableName])}>${TableName}</a>`
        : html`${TableName} ${source?.id !== undefined && html`<${Badge} tone="warn">Deleted</${Badge}>`}`}</span>`,
      html`${moment(backup.BackupCreationDateTime * 1000)}${expiry && html`<br /><small>Expires ${moment(expiry * 1000).slice(0, 10)}</small>`}`,
      size(backup.BackupSizeBytes ?? 0), words(backup.BackupStatus),
      source && backup.BackupStatus === 'AVAILABLE' && actions(backup, source)];
  };
  return html`<${Table} label="Backups" empty=${empty} rows=${shown.map(row)}
    headings=${['Name', 'Table', 'Created', '#Size', 'Status', '']} />${pager}${sources.error && whenKnown(sources, () => null)}`;
}

/** Shows nothing to a user who may not see the schedules. */
function Schedules() {
  const schedules = usePoll((signal) => admin('DescribeBackupSchedules', {}, signal), 10_000, []);
  const row = (/** @type {any} */ { name, tables, prefix, cron, keepSeconds, state, next, problem }) => [name,
    html`<span class="wrap">${[...tables, ...(prefix === undefined ? [] : [`${prefix}*`])].join(', ')}</span>`, cron,
    keepSeconds < 86_400 ? count(keepSeconds / 3_600, 'hour') : count(keepSeconds / 86_400, 'day'), next && moment(next),
    html`<${Badge} tone=${problem ? 'bad' : state === 'paused' ? 'warn' : 'good'}>${words(state)}</${Badge}> <span class="wrap"><${Message} text=${problem ?? ''} /></span>`];
  return /** @type {any} */ (schedules.error)?.type !== 'AccessDeniedException' && html`<${Card} title="Schedules">
    ${whenKnown(schedules, (result) => html`<${Table} label="Schedules" rows=${result.schedules.map(row)}
      headings=${['Name', 'Tables', 'Cron (UTC)', 'Kept for', 'Next', 'State']} empty="No schedules. Add one with 'evenkeel backup schedule'." />`)}
  </${Card}>`;
}

/** @param {{ query: { find?: string }, onTables: () => void, status: import('./poll.js').Polled }} props */
export function AllBackups({ query, onTables, status }) {
  const { backups, action, dialog } = useBackups(onTables);
  const [typed, setTyped] = useState({ query: {}, value: '' });
  const wanted = typed.query === query ? typed.value : String(query.find ?? '');
  const find = (/** @type {any} */ { target: { value } }) => {
    setTyped({ query, value });
    history.replaceState(null, '', linkTo(['backups'], { find: value || undefined }));
  };
  const matches = (/** @type {any} */ backup) =>
    `${backup.TableName} ${backup.BackupName}`.toLowerCase().includes(wanted.trim().toLowerCase());
  return html`<h1>Backups</h1>
    <p class="muted">Backups remain after their table is deleted. Deleting a table with point-in-time recovery also creates a final backup.</p>
    <${Schedules} />
    ${status.result?.backups.scheduled > 0 && html`<${LastBackups} status=${status} />`}
    <input type="search" class="finder" placeholder="Find by table or backup name" aria-label="Find by table or backup name"
      value=${wanted} onInput=${find} />
    ${whenKnown(backups, (all) => html`<${BackupList} backups=${all.filter(matches)} action=${action}
      empty=${wanted ? 'No matching backups.' : "No backups. Create one on a table's Backups tab."} />`)}${dialog}`;
}
