// The Backups tab: point-in-time recovery and on-demand backups.

import { html } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { call, listAll } from '../api.js';
import { moment, size, words } from '../format.js';
import { Card, Input, Table } from '../parts.js';
import { usePermissions } from '../permissions.js';
import { usePoll, whenKnown } from '../poll.js';
import { Switch } from '../settings.js';
import { isRestorable, recoveryOf, restoreBackup, restoreToTime, windowText } from './restore.js';

/** @typedef {import('../action.js').Plan} Plan */

/** @param {any} table a description @returns {Plan} */
const create = ({ TableName, TableSizeBytes }) => ({
  title: `Back up ${TableName}`,
  verb: 'Create backup',
  values: { name: moment(Date.now()).replaceAll(/[ :]/g, '-') },
  form: (field) => html`<${Input} label="Backup name" ...${field('name')} />`,
  dryRun: async () => `about ${size(TableSizeBytes)} of items are copied to the archive`,
  perform: ({ name }) => call('CreateBackup', { TableName, BackupName: name }),
});

/** @param {any} backup @returns {Plan} */
const remove = ({ BackupName, BackupArn, BackupCreationDateTime }) => ({
  title: `Delete backup ${BackupName}`,
  verb: 'Delete',
  confirm: BackupName,
  dryRun: async () => `the backup from ${moment(BackupCreationDateTime * 1000)} is deleted. This cannot be undone`,
  perform: () => call('DeleteBackup', { BackupArn }),
});

/** @param {import('../table-view.js').TabProps} props */
export function Backups({ schema, may, onTables }) {
  const TableName = schema.table;
  const mayOnBackups = usePermissions(`${TableName}/backup/*`);
  const recovery = usePoll((signal) => recoveryOf(TableName, signal), 5000, []);
  const backups = usePoll((signal) => listAll('ListBackups', { TableName, BackupType: 'ALL' },
    'LastEvaluatedBackupArn', 'ExclusiveStartBackupArn', 'BackupSummaries', signal), 5000, []);
  const [action, dialog] = useActions(() => {
    backups.refresh();
    onTables();
  });
  const setRecovery = (/** @type {boolean} */ on) => call('UpdateContinuousBackups',
    { TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: on } }).then(recovery.refresh);
  return html`
    ${whenKnown(recovery, (known) => {
      const on = known.PointInTimeRecoveryStatus === 'ENABLED';
      return html`<${Switch} title="Point-in-time recovery" on=${on} mayChange=${may('UpdateContinuousBackups')} onSwitch=${setRecovery}
        text=${on ? `Recovery window: ${windowText(known)}.` : 'Lets you restore the table as it was at any second of the last 35 days.'}
        warning="The recovery window is lost. Turning it on again starts a new one.">
        ${isRestorable(known) && may('RestoreTableToPointInTime') && action('Restore', restoreToTime(TableName, known))}
      </${Switch}>`;
    })}
    <${Card} title="Backups" actions=${may('CreateBackup') && action('Back up', create(schema.description))}>
      ${whenKnown(backups, (all) => html`<${Table} label="Backups" empty="No backups."
        headings=${['Name', 'Created', '#Size', 'Status', 'Source', '']} rows=${all.toReversed().map((/** @type {any} */ backup) => [
          backup.BackupName, moment(backup.BackupCreationDateTime * 1000),
          size(backup.BackupSizeBytes ?? 0), words(backup.BackupStatus),
          backup.TableId === schema.description.TableId ? 'This table' : 'A deleted table with this name',
          backup.BackupStatus === 'AVAILABLE' && html`${mayOnBackups('RestoreTableFromBackup') && action('Restore', restoreBackup(backup))}
            ${backup.BackupType === 'USER' && mayOnBackups('DeleteBackup') && action('Delete', remove(backup))}`])} />`)}
    </${Card}>${dialog}`;
}
