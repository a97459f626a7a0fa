// Finds out which actions to offer. The server checks every request regardless.

import { consoleCall } from './api.js';
import { usePoll } from './poll.js';

const DYNAMODB = ['BatchWriteItem', 'CreateBackup', 'DeleteBackup', 'DeleteTable', 'PutItem', 'RestoreTableFromBackup',
  'RestoreTableToPointInTime', 'TagResource', 'UntagResource', 'UpdateContinuousBackups', 'UpdateItem', 'UpdateTable',
  'UpdateTimeToLive'];

const ADMIN = ['DecommissionNode', 'DrainNode', 'FinalizeUpgrade', 'KeepNode', 'MovePartition', 'SilenceAlarm',
  'StartScrub', 'TransferPartition', 'VerifyArchive', 'VerifyReplicas'];

const TEST_CONTROLS = ['AddFault', 'ClearFaults', 'Reset', 'Save'];

const ACTIONS = [...DYNAMODB.map((name) => `dynamodb:${name}`),
  ...[...ADMIN, ...TEST_CONTROLS].map((name) => `evenkeel:${name}`)];

/** Whether the user may call an operation. @typedef {(operation: string) => boolean} May */

/** @param {string | undefined} table @param {AbortSignal} signal @returns {Promise<May>} */
export async function permissionsOn(table, signal) {
  const { allowed, testControls } = await consoleCall('permissions', { Actions: ACTIONS, TableName: table }, signal);
  return (operation) => (testControls || !TEST_CONTROLS.includes(operation))
    && allowed.some((/** @type {string} */ action) => action.endsWith(`:${operation}`));
}

/** @param {AbortSignal} signal @returns {Promise<boolean>} */
export const hasTestControls = async (signal) =>
  (await consoleCall('permissions', { Actions: [] }, signal)).testControls === true;

/** @param {string} [table] absent for actions on the cluster @returns {May} */
export function usePermissions(table) {
  // A failed poll must not remove the Save button from an open editor.
  return usePoll((signal, previous) => permissionsOn(table, signal).catch((error) => previous ?? Promise.reject(error)),
    30_000, [table]).result ?? (() => false);
}
