// Restores a table to a point in time, or from a backup.

import { html } from '../vendor/preact.js';
import { ServiceError, call, consoleCall } from '../api.js';
import { moment, size } from '../format.js';
import { Input } from '../parts.js';
import { go } from '../route.js';

/** @typedef {import('../action.js').Plan} Plan */

/** @param {string} TableName @param {AbortSignal} signal */
export const recoveryOf = async (TableName, signal) => (await call('DescribeContinuousBackups', { TableName }, signal))
  .ContinuousBackupsDescription.PointInTimeRecoveryDescription;

/** @param {any} recovery */
export const isRestorable = (recovery) =>
  Math.ceil(recovery?.EarliestRestorableDateTime) <= recovery?.LatestRestorableDateTime;

/** @param {any} recovery */
export const windowText = (recovery) =>
  (recovery.PointInTimeRecoveryStatus !== 'ENABLED' ? 'Off' : !isRestorable(recovery) ? 'Not restorable yet'
    : `${moment(Math.ceil(recovery.EarliestRestorableDateTime) * 1000)} to ${moment(recovery.LatestRestorableDateTime * 1000)}`);

/** @param {string} TableName @param {AbortSignal} signal */
async function requireFree(TableName, signal) {
  try {
    await call('DescribeTable', { TableName }, signal);
  } catch (error) {
    if (error instanceof ServiceError && ['ResourceNotFoundException', 'AccessDeniedException'].includes(error.type)) {
      return;
    }
    throw error;
  }
  throw new Error(`The table ${TableName} already exists.`);
}

/** @param {string} table @param {any} recovery @returns {Plan} */
export const restoreToTime = (table, recovery) => ({
  title: `Restore ${table} to a point in time`,
  verb: 'Restore',
  values: { target: `${table}-restored`, time: moment(recovery.LatestRestorableDateTime * 1000).replace(' ', 'T') },
  form: (field) => html`<${Input} label="New table name" ...${field('target')} />
    <${Input} label=${`Time (${Intl.DateTimeFormat().resolvedOptions().timeZone})`} type="datetime-local" step="1" ...${field('time')} />`,
  dryRun: async ({ target, time }, signal) => {
    const [current] = await Promise.all([recoveryOf(table, signal), requireFree(target, signal)]);
    const seconds = Date.parse(time) / 1000;
    if (!(seconds >= current.EarliestRestorableDateTime && seconds <= current.LatestRestorableDateTime)) {
      throw new Error(`Choose a time in the recovery window: ${windowText(current)}.`);
    }
    return `the new table ${target} gets the items that ${table} had at ${moment(time)}. The table ${table} does not change`;
  },
  perform: ({ target, time }) => call('RestoreTableToPointInTime',
    { SourceTableName: table, TargetTableName: target, RestoreDateTime: Date.parse(time) / 1000 })
    .then(() => go(['table', target])),
});

/** @param {any} backup the table's final backup @returns {Plan} */
export const restoreDeleted = ({ TableName, BackupCreationDateTime }) => ({
  ...restoreToTime(TableName, { LatestRestorableDateTime: BackupCreationDateTime }),
  title: `Restore ${TableName} to an earlier time`,
  dryRun: async ({ target, time }, signal) => {
    await Promise.all([requireFree(TableName, signal), requireFree(target, signal)]);
    const { earliestMillis } = await consoleCall('deleted-table', { TableName }, signal);
    if (!(Date.parse(time) >= earliestMillis && Date.parse(time) <= BackupCreationDateTime * 1000)) {
      throw new Error(`Choose a time in the recovery window: ${moment(earliestMillis)} to ${moment(BackupCreationDateTime * 1000)}.`);
    }
    return `the new table ${target} gets the items that ${TableName} had at ${moment(time)}`;
  },
});

/** @param {any} backup a summary from ListBackups @returns {Plan} */
export const restoreBackup = (backup) => ({
  title: `Restore backup ${backup.BackupName}`,
  verb: 'Restore',
  values: { target: `${backup.TableName}-restored` },
  form: (field) => html`<${Input} label="New table name" ...${field('target')} />`,
  dryRun: ({ target }, signal) => requireFree(target, signal).then(() => `the new table ${target} gets ${
    size(backup.BackupSizeBytes ?? 0)} of items from ${moment(backup.BackupCreationDateTime * 1000)}`),
  perform: ({ target }) => call('RestoreTableFromBackup', { BackupArn: backup.BackupArn, TargetTableName: target })
    .then(() => go(['table', target])),
});
