// The Backups tab: point-in-time recovery and on-demand backups.

import { html } from '../vendor/preact.js';
import { call } from '../api.js';
import { BackupList, useBackups } from '../backup-list.js';
import { moment, size } from '../format.js';
import { Card, Input } from '../parts.js';
import { usePoll, whenKnown } from '../poll.js';
import { Switch } from '../settings.js';
import { isRestorable, recoveryOf, restoreToTime, windowText } from './restore.js';

/** @typedef {import('../action.js').Plan} Plan */

/** @param {any} table a description @returns {Plan} */
const create = ({ TableName, TableSizeBytes }) => ({
  title: `Back up ${TableName}`,
  verb: 'Create backup',
  values: { name: moment(Date.now()).replaceAll(/[ :]/g, '-') },
  form: (field) => html`<${Input} label="Backup name" ...${field('name')} />`,
  dryRun: async ({ name }) => {
    if (!/^[\w.-]{3,255}$/.test(name)) {
      throw new Error('A backup name has 3 to 255 letters, digits, dots, hyphens or underscores.');
    }
    return `about ${size(TableSizeBytes)} of items are copied to the archive`;
  },
  perform: ({ name }) => call('CreateBackup', { TableName, BackupName: name }),
});

/** @param {import('../table-view.js').TabProps} props */
export function Backups({ schema, may, onTables }) {
  const TableName = schema.table;
  const recovery = usePoll((signal) => recoveryOf(TableName, signal), 5000, []);
  const { backups, action, dialog } = useBackups(onTables, TableName);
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
      ${whenKnown(backups, (all) => html`<${BackupList} backups=${all} empty="No backups." action=${action} />`)}
    </${Card}>${dialog}`;
}
