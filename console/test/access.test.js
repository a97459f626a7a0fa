// Checks that the console offers only the actions that the user may perform, and manages replicas.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { call, createTable, evenkeel, freePort, inspect, newPage, noCommand as skip, until } from './harness.js';

const port = await freePort();
const endpoint = `http://127.0.0.1:${port}`;
process.env.SECRET = 'a-secret-for-the-console-tests';

const addKey = (id, ...options) => once(evenkeel('keys', 'add', '--id', id, '--secret-env', 'SECRET', ...options), 'exit');

async function signIn(id) {
  const page = await newPage();
  await until(async () =>
    (await fetch(`${endpoint}/console/session`, { method: 'POST', body: JSON.stringify({ id, secret: process.env.SECRET }) })).ok);
  await page.visit(`${endpoint}/console/#/cluster`);
  await page.getByLabel('Access key ID').fill(id);
  await page.getByLabel('Secret access key').fill(process.env.SECRET);
  await page.button('Sign in').click();
  await page.button('Sign out').waitFor();
  return page;
}

/** Returns the buttons of a view once the permissions have arrived. */
async function buttonsOf(page, path, text) {
  await page.visit(`${endpoint}/console/#/${path}`);
  await page.reload({ waitUntil: 'networkidle' });
  await page.getByText(text).first().waitFor();
  return page.locator('main button').allInnerTexts();
}

test('adds and shows a replica in another region', { skip }, async () => {
  const otherPort = await freePort();
  evenkeel('start', '--port', otherPort, '--data-dir', 'regions', '--regions', 'east,west', '--zones', 1, '--exit-with-parent');
  const other = `http://127.0.0.1:${otherPort}`;
  await until(async () => (await call(other, 'EvenkeelAdmin_1.ListPeers', {})).peers.length > 0);
  await createTable(other, 'orders');
  const page = await newPage();
  await page.visit(`${other}/console/#/table/orders/replicas`);
  await page.button('Add a replica of orders…').click();
  await page.getByText('Enter one of the paired regions: west.').waitFor();
  await page.getByLabel('Region', { exact: true }).fill('west');
  await page.button('Add replica').click();
  await page.getByRole('row', { name: /west Active [\d.]+ s/ }).waitFor();
  await inspect(page, 'replicas');
  await page.follow(page.getByRole('link', { name: 'Verification' }));
  await page.getByRole('row', { name: /orders west Active/ }).waitFor();
});

test('hides the actions that a key may not perform', { skip }, async () => {
  evenkeel('start', '--port', port, '--private-monitoring', '--exit-with-parent');
  await until(async () => (await fetch(`${endpoint}/health`)).ok);
  await createTable(endpoint, 'orders');
  assert.deepEqual(await buttonsOf(await newPage(), 'test', 'Test controls need a server'), []);
  await call(endpoint, 'CreateBackup', { TableName: 'orders', BackupName: 'nightly' });
  await addKey('operator', '--policy', 'operator');
  await addKey('reader', '--policy', 'read-only');
  await addKey('watcher', '--policy', 'monitoring');
  await addKey('writer', '--policy', 'read-write', '--table', 'orders');

  assert.ok((await buttonsOf(await signIn('operator'), 'cluster', 'Drain…')).includes('Drain…'));
  const watcher = await signIn('watcher');
  await watcher.getByRole('link', { name: 'PartiQL' }).waitFor();
  assert.deepEqual(await watcher.locator('#sidebar .pages a').allInnerTexts(),
    ['Overview', 'Cluster', 'Slow requests', 'Verification', 'Backups', 'PartiQL', 'Tables']);
  assert.deepEqual(await buttonsOf(watcher, 'cluster', 'Zone a'), []);
  assert.deepEqual(await buttonsOf(watcher, 'backups', 'nightly'), []);
  assert.match(await watcher.evaluate(async () =>
    (await fetch('calls/deleted-table', { method: 'POST', body: '{"TableName":"gone"}' })).text()), /AccessDenied/);
  assert.ok((await buttonsOf(await signIn('writer'), 'table/orders', /^Create item$/)).includes('Create item'));
  const reader = await signIn('reader');
  assert.doesNotMatch((await buttonsOf(reader, 'table/orders', 'No items')).join(), /Create item|Empty table/);
  assert.deepEqual(await buttonsOf(reader, 'table/orders/settings', 'Deletion protection'), []);
  assert.deepEqual(await buttonsOf(reader, 'cluster', 'evenkeel:GetStatus'), []);

  for (const name of ['status', 'permissions', 'deleted-table', 'parse', 'format']) {
    const response = await fetch(`${endpoint}/console/calls/${name}`, { method: 'POST', body: '{}' });
    assert.match(await response.text(), /MissingAuthenticationToken/);
  }
});
