// Starts and calls servers, and finds the browser, for the tests and the screenshots.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {import('node:child_process').ChildProcess} ChildProcess */

export const COMMAND = process.env.EVENKEEL_COMMAND?.split('\n') ?? [];

export const browserPath = [
  process.env.CHROMIUM ?? '',
  ...(process.env.PATH ?? '')
    .split(delimiter)
    .flatMap((directory) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(directory, name))),
].find((path) => path !== '' && existsSync(path));

const directory = mkdtempSync(join(tmpdir(), 'evenkeel-console'));

/** @type {ChildProcess[]} */
const children = [];

/** Ends all processes, and deletes their data. */
export async function cleanUp() {
  await Promise.all(children.map(kill));
  rmSync(directory, { recursive: true });
}

/**
 * Calls an operation on a server without access keys.
 *
 * @param {string} endpoint @param {string} operation @param {object} body @returns {Promise<any>}
 */
export async function call(endpoint, operation, body) {
  const response = await fetch(`${endpoint}/console/api`, {
    method: 'POST',
    headers: { 'X-Amz-Target': operation.includes('.') ? operation : `DynamoDB_20120810.${operation}` },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  const text = await response.text();
  assert.ok(response.ok, `${operation}: ${text}`);
  return text ? JSON.parse(text) : {};
}

/**
 * Creates a table with the string key `id`, and waits until it is active.
 *
 * @param {string} endpoint @param {string} TableName @param {object} [more] other members of the request
 */
export async function createTable(endpoint, TableName, more = {}) {
  await call(endpoint, 'CreateTable', {
    TableName,
    BillingMode: 'PAY_PER_REQUEST',
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
    AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
    ...more,
  });
  await until(async () => (await call(endpoint, 'DescribeTable', { TableName })).Table.TableStatus === 'ACTIVE');
}

/** Waits until the condition holds without an error. @param {() => Promise<unknown>} condition */
export async function until(condition) {
  for (const end = Date.now() + 120_000; !(await condition().catch(() => false)); await sleep(200)) {
    assert.ok(Date.now() < end, `timed out waiting for ${condition}`);
  }
}

export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}

/** Runs `evenkeel` in a temporary directory. @param {(string | number)[]} words */
export function evenkeel(...words) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('EVENKEEL_')));
  const log = openSync(join(directory, 'output'), 'a');
  const child = spawn(COMMAND[0], [...COMMAND.slice(1), ...words.map(String)], {
    cwd: directory,
    env,
    stdio: ['ignore', log, log],
  });
  children.push(child);
  return child;
}

/** @param {ChildProcess} child */
export async function kill(child) {
  if (child.exitCode === null && child.signalCode === null) {
    await Promise.all([once(child, 'exit'), child.kill('SIGKILL')]);
  }
}
