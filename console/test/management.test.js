// Checks in a real browser that table settings do what the user meant, and that deleted tables can be restored.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENDPOINT, call, createTable, inspect, newPage, noEndpoint as skip, until } from './harness.js';

const page = skip || await newPage();
const { button } = page;

const api = (operation, body) => call(ENDPOINT, operation, body);
const visit = (path) => page.visit(`${ENDPOINT}/console/#/${path}`);
const shows = (text) => page.getByText(text).waitFor();
const units = (ReadCapacityUnits, WriteCapacityUnits) =>
  ({ ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } });
const secondsFromNow = (seconds) => ({ N: String(Math.floor(Date.now() / 1000) + seconds) });

/** Creates a table that has an item for each value of `createdAt`. */
async function tableWith(values, more) {
  const TableName = `t${Date.now()}`;
  await createTable(ENDPOINT, TableName, more);
  await Promise.all(values.map((createdAt, at) => api('PutItem', { TableName, Item: { id: { S: `item-${at}` }, createdAt } })));
  return TableName;
}

async function enter(field, text) {
  await field.fill(text);
  await field.press('Enter');
}

async function confirm(verb) {
  await page.getByRole('dialog').getByRole('button', { name: verb, exact: true }).click();
  await page.closed();
}

/** Returns the RCU and WCU of a table and its indexes, once all are active. */
async function capacityOf(TableName) {
  let all;
  await until(async () => {
    const { Table } = await api('DescribeTable', { TableName });
    all = [Table, ...Table.GlobalSecondaryIndexes];
    return all.every((each) => (each.TableStatus ?? each.IndexStatus) === 'ACTIVE');
  });
  return all.map(({ ProvisionedThroughput: each }) => [each.ReadCapacityUnits, each.WriteCapacityUnits]);
}

/** Replaces the responses to an operation until the end of the test. */
async function respond(context, operation, response) {
  await page.route('**/console/api', (route) =>
    (route.request().headers()['x-amz-target'].endsWith(operation) ? route.fulfill(response) : route.continue()));
  context.after(() => page.unrouteAll({ behavior: 'ignoreErrors' }));
}

test('shows how many items would expire before it turns on TTL', { skip }, async () => {
  const TableName = await tableWith([...[-60, -1e8, 86_400, -2e8, 1e12].map(secondsFromNow),
    { S: secondsFromNow(-60).N }, undefined]);
  await visit(`table/${TableName}/settings`);
  await enter(page.getByLabel('TTL attribute'), 'createdAt');
  await shows('2 of 7 items would be deleted immediately.');
  await shows('1 item would expire later');
  await shows('1 item would not expire: createdAt is too large');
  await shows('3 items would not expire: createdAt is missing');
  await enter(page.getByLabel('to confirm'), 'yes');
  await inspect(page, 'ttl');
  assert.equal((await api('DescribeTimeToLive', { TableName })).TimeToLiveDescription.TimeToLiveStatus, 'DISABLED');
  await enter(page.getByLabel('to confirm'), TableName);
  await button('Turn off TTL…').waitFor();
  await until(async () => (await api('Scan', { TableName })).Count === 5);
});

test('does not present a failed or partial sample as the whole table', { skip }, async (context) => {
  await visit(`table/${await tableWith([])}/settings`);
  for (const [response, text] of [
    [{ status: 400, json: { __type: 'AccessDeniedException' } }, 'The effect on existing items is unknown'],
    [{ json: { Items: [{}], LastEvaluatedKey: {} } }, '0 of 4 sampled items'],
  ]) {
    await respond(context, 'Scan', response);
    await enter(page.getByLabel('TTL attribute'), 'createdAt');
    await shows(text);
    await confirm('Cancel');
  }
});

test('gives an index the capacity of its table, and changes only the capacity that was edited', { skip }, async () => {
  const TableName = await tableWith([{ N: '0' }], { BillingMode: 'PROVISIONED', ...units(200, 1000) });
  await visit(`table/${TableName}/settings`);
  await page.getByRole('heading', { name: TableName }).waitFor();
  await page.getByText('New global secondary index').click();
  await page.getByLabel('Name', { exact: true }).fill('byTime');
  await enter(page.getByLabel('Partition key'), 'createdAt');
  await shows('In 1 of 1 item, createdAt is empty or not of type String.');
  await confirm('Cancel');
  await page.getByLabel('Type').first().selectOption('N');
  await button('Create index…').click();
  await shows('1 of 1 item would be in the index.');
  await confirm('Create index');
  assert.deepEqual(await capacityOf(TableName), [[200, 1000], [200, 1000]]);

  await visit(`table/${TableName}/capacity`);
  const field = (name, access) => page.getByRole('group', { name }).getByLabel(access);
  await field('Index byTime', 'Write').fill('700');
  await inspect(page, 'capacity');
  await api('UpdateTable', { TableName, GlobalSecondaryIndexUpdates: [{ Update: { IndexName: 'byTime', ...units(300, 1000) } }] });
  await button('Update…').click();
  await shows('The index byTime has less write capacity than its table.');
  assert.deepEqual(await capacityOf(TableName), [[200, 1000], [300, 1000]]);
  await confirm('Update');
  assert.deepEqual(await capacityOf(TableName), [[200, 1000], [300, 700]]);

  await page.getByLabel('Capacity mode').selectOption('PAY_PER_REQUEST');
  await button('Update…').click();
  await confirm('Update');
  assert.deepEqual(await capacityOf(TableName), [[0, 0], [0, 0]]);
  await page.getByRole('cell', { name: 'On-demand' }).first().waitFor();
  await page.getByLabel('Capacity mode').selectOption('PROVISIONED');
  for (const at of [0, 1, 2, 3]) {
    assert.equal(await page.getByRole('spinbutton').nth(at).inputValue(), '');
    await page.getByRole('spinbutton').nth(at).fill(String(10 + at));
  }
  await button('Update…').click();
  await confirm('Update');
  assert.deepEqual(await capacityOf(TableName), [[10, 11], [12, 13]]);
});

test('finds and restores the backups of a deleted table', { skip }, async () => {
  const TableName = await tableWith([{ N: '1' }]);
  await api('UpdateContinuousBackups', { TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } });
  await api('CreateBackup', { TableName, BackupName: 'nightly' });
  await api('DeleteTable', { TableName });
  await until(() => api('DescribeTable', { TableName }).then(() => false, () => true));
  await visit(`table/${TableName}`);
  await page.follow(page.getByRole('link', { name: 'restore it from a backup' }));
  await page.getByRole('row', { name: `nightly ${TableName} Deleted` }).waitFor();
  const earlier = button(`Restore ${TableName} to an earlier time…`);
  await earlier.waitFor();
  await inspect(page, 'all-backups');
  await button(`Restore backup ${TableName}$DeletedTableBackup…`).click();
  await page.getByLabel('New table name').fill(TableName);
  await confirm('Restore');
  await button('item-0').waitFor();

  // The new table has the same name, but the backups are not its own.
  await page.follow(page.getByRole('main').getByRole('link', { name: 'Backups' }));
  await page.getByRole('row', { name: `nightly ${TableName} Deleted` }).waitFor();
  assert.equal(await earlier.count(), 0);
});

test('colours the heat map by the share of the partition limit', { skip }, async (context) => {
  for (const [writeUnits, colour] of [[7, 'heat-1'], [1500, 'heat-6']]) {
    const intervals = [{ millis: 600_000, partitions: [{ partition: '1', from: 0, to: 1, writeUnits }] }];
    await respond(context, 'DescribeActivity', { json: { intervalMillis: 10_000, toMillis: 610_000, intervals, events: [] } });
    await visit(`table/${await tableWith([])}/traffic`);
    await shows(`Busiest: partition 1 at ${writeUnits / 10}%`);
    assert.equal(await page.locator('path[class^=heat][d^=M]').getAttribute('class'), colour);
  }
});

test('shows the release of every node in a single process', { skip }, async () => {
  await visit('cluster');
  for (const node of [1, 2, 3]) {
    await page.getByRole('article', { name: `Node ${node}` }).getByText(/^(development|\d\S+) \(version/).waitFor();
  }
});

test('a throttled request is explained without its key', { skip }, async () => {
  const TableName = await tableWith([], { Tags: [{ Key: 'evenkeel:throttle', Value: '1' }] });
  await assert.rejects(api('GetItem', { TableName, Key: { id: { S: 'secret' } } }));
  await visit('slow');
  await page.getByRole('row', { name: `GetItem ${TableName}` }).first().getByRole('button').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(`throttled table ${TableName}`).waitFor();
  await dialog.getByRole('row', { name: 'Admission' }).waitFor();
  assert.doesNotMatch(await page.content(), /secret/);
  await inspect(page, 'slow-request');
  await page.keyboard.press('Escape');
  await inspect(page, 'slow-requests');
  await page.getByLabel('Request ID or trace ID').fill('ZZZ');
  await shows('No matching request');
});

test('keeps the theme after a reload', { skip }, async () => {
  await visit('sql');
  await button('Theme: system').click();
  await button('Theme: light').click();
  await page.reload();
  await button('Theme: dark').waitFor();
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), 'dark');
});
