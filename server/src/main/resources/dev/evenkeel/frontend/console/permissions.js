// Finds out which actions to offer. The server checks every request regardless.

import { consoleCall } from './api.js';
import { usePoll } from './poll.js';

const DYNAMODB = ['BatchWriteItem', 'CreateBackup', 'DeleteBackup', 'DeleteTable', 'PutItem', 'RestoreTableFromBackup',
  'RestoreTableToPointInTime', 'TagResource', 'UntagResource', 'UpdateContinuousBackups', 'UpdateItem', 'UpdateTable',
  'UpdateTimeToLive'];

const ADMIN = ['DecommissionNode', 'DrainNode', 'FinalizeUpgrade', 'KeepNode', 'MovePartition', 'SilenceAlarm',
  'StartScrub', 'TransferPartition', 'VerifyArchive', 'VerifyReplicas'];

const ACTIONS = [...DYNAMODB.map((name) => `dynamodb:${name}`), ...ADMIN.map((name) => `evenkeel:${name}`)];

/** Whether the user may call an operation. @typedef {(operation: string) => boolean} May */

/** @param {string | undefined} table @param {AbortSignal} signal @returns {Promise<May>} */
export async function permissionsOn(table, signal) {
  const { allowed } = await consoleCall('permissions', { Actions: ACTIONS, TableName: table }, signal);
  return (operation) => allowed.some((/** @type {string} */ action) => action.endsWith(`:${operation}`));
}

/** @param {string} [table] absent for actions on the cluster @returns {May} */
export function usePermissions(table) {
  return usePoll((signal) => permissionsOn(table, signal), 30_000, [table]).result ?? (() => false);
}
