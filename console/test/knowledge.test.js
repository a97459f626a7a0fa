// Checks, in a real browser, that the operator's pages say what they know, and fit their content.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { afterEach, test } from 'node:test';
import { createTable, evenkeel, freePort, inspect, newPage, noCommand as skip, shortcuts, until } from './harness.js';

const page = skip || (await newPage());
const { button } = page;
const endpoint = `http://127.0.0.1:${await freePort()}`;

const { api, fault, visit } = shortcuts(endpoint, page);
const get = async (TableName, id) =>
  (await api('GetItem', { TableName, Key: { id: { S: id } }, ConsistentRead: true })).Item;
const status = (text) => page.getByRole('status').filter({ hasText: text }).first().waitFor();

const startedMillis = Date.now();

if (!skip) {
  evenkeel('start', '--in-memory', '--port', new URL(endpoint).port);
  await until(() => api('ListTables'));
  await createTable(endpoint, 'orders');
  await api('PutItem', { TableName: 'orders', Item: { id: { S: 'first' } } });
  afterEach(() => api('EvenkeelAdmin_1.ClearFaults'));
}

test('a list that began during the period says since when it is recorded', { skip }, async () => {
  await until(async () => (await api('EvenkeelAdmin_1.DescribeActivity')).eventsSinceMillis);
  for (const path of ['slow', 'overview?minutes=1440']) {
    await visit(path);
    const [time] = (await page.getByText(/^Recorded since/).innerText()).match(/\d\d:\d\d:\d\d/);
    const seconds = Array.from(
      { length: (Date.now() - startedMillis) / 1000 + 2 },
      (_, at) => startedMillis + 1000 * at,
    );
    assert.ok(
      seconds.some((millis) => new Date(millis).toTimeString().startsWith(time)),
      time,
    );
    await inspect(page, `recorded-since-${path.split('?')[0]}`);
  }
});

test('the test controls show whether a state is saved', { skip }, async () => {
  await visit('test');
  await page.getByText('No state is saved').waitFor();
  await api('EvenkeelAdmin_1.Save');
  await page.getByText(/^Saved state from .*\d\d:\d\d/).waitFor();
  await inspect(page, 'saved-state');
});

test('the times in a job and in a failed restore are local', { skip }, async (context) => {
  const tokyo = await newPage({ timezoneId: 'Asia/Tokyo' });
  context.after(() => tokyo.close());
  const message = 'not before 2026-05-01T12:00:00Z';
  const job = { kind: 'wait', state: 'waiting', since: '2026-05-01T11:00:00Z', reason: message };
  const responses = {
    ListJobs: { json: { Jobs: [job] } },
    RestoreTableFromBackup: { status: 400, json: { __type: 'InvalidRestoreTimeException', message } },
  };
  await tokyo.route('**/console/api', (route) => {
    const response = responses[route.request().headers()['x-amz-target'].split('.')[1]];
    return response ? route.fulfill(response) : route.continue();
  });
  await tokyo.visit(`${endpoint}/console/#/cluster`);
  await tokyo.getByRole('row', { name: '2026-05-01 20:00:00 Not before 2026-05-01 21:00:00' }).waitFor();

  await api('CreateBackup', { TableName: 'orders', BackupName: 'nightly' });
  await tokyo.visit(`${endpoint}/console/#/table/orders/backups`);
  await tokyo.button('Restore backup nightly…').click();
  await tokyo.button('Restore').click();
  await tokyo.getByRole('alert').getByText('not before 2026-05-01 21:00:00').waitFor();
});

test('a dry run rejects a time before the window, and a backup name with a space', { skip }, async () => {
  const TableName = 'ledger';
  const rejectsEarlyTime = async () => {
    await page.getByText('gets the items that ledger had').waitFor();
    await page.getByLabel(/^Time/).fill('2020-01-01T00:00');
    await page.getByText(/Choose a time in the recovery window: 20.* to 20/).waitFor();
    assert.ok(await button('Restore').isDisabled());
  };
  await createTable(endpoint, TableName);
  await api('UpdateContinuousBackups', {
    TableName,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
  });
  await visit('table/ledger/backups');
  await button('Back up ledger…').click();
  await page.getByLabel('Backup name').fill('before launch');
  await page.getByText('A backup name has 3 to 255').waitFor();
  assert.ok(await button('Create backup').isDisabled());
  await button('Cancel').click();
  await button('Restore ledger to a point in time…').click();
  await rejectsEarlyTime();

  await api('DeleteTable', { TableName });
  await visit('backups');
  await button('Restore ledger to an earlier time…').click();
  await rejectsEarlyTime();
  await inspect(page, 'before-the-window');
  await button('Cancel').click();
});

test('long names fit on every page', { skip }, async (context) => {
  const [TableName, IndexName, AttributeName] = ['t', 'i', 'a'].map((letter) => letter.repeat(255));
  const KeySchema = [{ AttributeName, KeyType: 'HASH' }];
  await createTable(endpoint, TableName, {
    KeySchema,
    AttributeDefinitions: [{ AttributeName, AttributeType: 'S' }],
    GlobalSecondaryIndexes: [{ IndexName, KeySchema, Projection: { ProjectionType: 'ALL' } }],
    StreamSpecification: { StreamEnabled: true, StreamViewType: 'KEYS_ONLY' },
  });
  const Item = { [AttributeName]: { S: 'v'.repeat(255) } };
  await api('PutItem', { TableName, Item });
  await api('CreateBackup', { TableName, BackupName: 'b'.repeat(255) });
  await fault('throttle', { TableName, Operation: 'PutItem' });
  await assert.rejects(api('PutItem', { TableName, Item }));

  const tabs = ['items', 'traffic', 'partitions', 'capacity', 'stream', 'backups', 'replicas', 'settings'];
  for (const path of [
    'requests',
    '',
    'slow',
    'test',
    'verification',
    'backups',
    ...tabs.map((tab) => `table/${TableName}/${tab}`),
  ]) {
    const name = path.split('/').at(-1) || 'tables';
    await context.test(name, async () => {
      await visit(path);
      await inspect(page, `long-${name}`);
      const oversized = await page
        .locator('.plain :is(th, td)')
        .evaluateAll((cells) => cells.filter((cell) => cell.offsetWidth > cell.closest('.scroll').clientWidth).length);
      assert.equal(oversized, 0, 'a cell pushes the later columns out of sight');
    });
  }
  await visit(`table/${TableName}`);
  await page.getByText('Query', { exact: true }).click();
  await inspect(page, 'long-query');
  await page.locator('.grid .open').click();
  await page.getByRole('heading', { name: 'Edit item' }).waitFor();
  await inspect(page, 'long-editor');
  await button('Cancel').click();
});

test('a failed poll of the permissions leaves the editor its Save button', { skip }, async (context) => {
  const editor = await newPage();
  context.after(() => editor.close());
  await editor.clock.install();
  await editor.visit(`${endpoint}/console/#/table/orders`);
  await editor.locator('.grid .open').first().click();
  await editor.button('Save').waitFor();

  await editor.route('**/calls/permissions', (route) => route.abort());
  // The second poll starts only after the page has handled the first.
  for (let polls = 0; polls < 2; polls++) {
    await Promise.all([
      editor.waitForEvent('requestfailed', (request) => request.postData()?.includes('"TableName":"orders"')),
      editor.clock.fastForward(31_000),
    ]);
    await editor.clock.runFor(100);
  }
  assert.ok(await editor.button('Save').isVisible());
});

test('the slow requests can be limited to one table', { skip }, async () => {
  for (const TableName of ['quiet', 'noisy']) {
    await createTable(endpoint, TableName, { Tags: [{ Key: 'evenkeel:throttle', Value: '1' }] });
    await assert.rejects(get(TableName, 'a'));
  }
  await visit('slow');
  await page.getByRole('row', { name: 'GetItem noisy' }).waitFor();
  await page.getByLabel('Table name').fill('quiet');
  await page.getByRole('row', { name: 'GetItem noisy' }).waitFor({ state: 'detached' });
  await page.getByRole('row', { name: 'GetItem quiet' }).waitFor();
});

test('a silence shows its end and its reason, and can be ended', { skip }, async () => {
  await until(() => api('EvenkeelAdmin_1.SilenceAlarm', { Alarm: 'DiskSpaceLow', Seconds: 3600, Reason: 'new disks' }));
  await visit('overview');
  const silence = page.getByText(/is silenced until \d{4}-.*: new disks/);
  await silence.waitFor();
  await button('End the silence of DiskSpaceLow…').click();
  await button('End silence').click();
  await silence.waitFor({ state: 'detached' });
});

test('a starting node with private monitoring names the missing nodes only to a key', { skip }, async () => {
  const [port, ...peers] = await Promise.all(Array.from({ length: 4 }, freePort));
  const nodes = peers.map((peer, at) => `${at + 1}=${'abc'[at]}@127.0.0.1:${peer}`).join(',');
  process.env.SECRET = 'a-secret-for-the-console-tests';
  await once(evenkeel('keys', 'add', '--data-dir', 'alone', '--id', 'admin', '--secret-env', 'SECRET'), 'exit');
  evenkeel('start', '--data-dir', 'alone', '--node', 1, '--nodes', nodes, '--port', port, '--private-monitoring');
  await until(async () => (await fetch(`http://127.0.0.1:${port}/health/live`)).ok);
  await page.visit(`http://127.0.0.1:${port}/console`);
  const enter = async (secret) => {
    await page.getByLabel('Access key ID').fill('admin');
    await page.getByLabel('Secret access key').fill(secret);
    await button('Show missing nodes').click();
  };

  await enter('wrong');
  await page.getByText('cannot verify the key').waitFor();
  assert.equal(await page.getByText('node 2').count(), 0);
  await inspect(page, 'starting-private');
  await enter(process.env.SECRET);
  await status(/node 2 at .*node 3 at /);
});
