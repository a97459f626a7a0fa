// Checks, in a real browser, that a page shows what happens, and that no write is sent twice.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { createTable, evenkeel, freePort, inspect, newPage, noCommand as skip, shortcuts, until } from './harness.js';

const page = skip || (await newPage());
const { button } = page;
const endpoint = `http://127.0.0.1:${await freePort()}`;

const { api, fault, visit } = shortcuts(endpoint, page);
const put = (TableName, id, n = 0) => api('PutItem', { TableName, Item: { id: { S: id }, n: { N: `${n}` } } });
const get = async (TableName, id) =>
  (await api('GetItem', { TableName, Key: { id: { S: id } }, ConsistentRead: true })).Item;
const status = (text) => page.getByRole('status').filter({ hasText: text }).first().waitFor();

if (!skip) {
  evenkeel('start', '--in-memory', '--port', new URL(endpoint).port);
  await until(() => api('ListTables'));
  await createTable(endpoint, 'orders');
  for (let n = 0; n < 60; n++) {
    await put('orders', `order-${n}`, n);
  }
  afterEach(() => api('EvenkeelAdmin_1.ClearFaults'));
}

test('the form and the rows describe one search', { skip }, async () => {
  await visit('table/orders/items');
  await page.getByRole('checkbox', { name: /all/i }).check();
  await button('Add filter').click();
  await page.getByLabel('Filter attribute').fill('n');
  await page.getByLabel('Filter condition').selectOption('>');
  await page.getByLabel('Filter value').fill('49');
  await status('These rows are from before you changed the form');
  assert.ok(await button('Delete 50…').isDisabled());
  assert.ok(await button('Export 50…').isDisabled());
  await inspect(page, 'edited-search');

  await page.getByLabel('Items per page').selectOption('25');
  await button('Scan').click();
  await status('10 items of 60 scanned');
  await page.goBack();
  await status(/^50 items/);
  assert.equal(await page.getByLabel('Filter attribute').count(), 0);
  assert.equal(await page.getByLabel('Items per page').inputValue(), '50');
});

test('Previous works after a reload', { skip }, async () => {
  await visit('table/orders/items');
  await button('Next →').click();
  await status(/^10 items/);
  await page.reload();
  await button('← Previous').click();
  await status(/^50 items/);
});

test('a link to a deleted index reads nothing', { skip }, async () => {
  await visit(`table/orders/items?search=${encodeURIComponent('{"scan":true,"index":"gone"}')}`);
  await page.getByText('The table has no index gone').waitFor();
  assert.equal(await page.getByText('order-').count(), 0);
  assert.ok(await button('Code sample').isDisabled());
});

test('a statement that is running is not sent again', { skip }, async () => {
  await createTable(endpoint, 'cart');
  await put('cart', 'a');
  await visit('sql');
  const { promise: isReleased, resolve: release } = Promise.withResolvers();
  await page.route('**/console/api', (route) => isReleased.then(() => route.continue()));
  await page.getByLabel('Statement').fill("UPDATE cart SET n = n + 1 WHERE id = 'a'");
  await page.getByLabel('Statement').press('Control+Enter');
  await page.getByLabel('Statement').press('Control+Enter');
  await button('Running…').waitFor();
  release();
  await status('The statement succeeded');
  await page.unrouteAll({ behavior: 'wait' });
  assert.equal((await get('cart', 'a')).n.N, '1');

  await fault('error-after-write', { Count: 1 });
  await button('Run').click();
  await page.getByText('The change may have been applied').waitFor();
});

test('Back removes the rows of a SELECT together with its text', { skip }, async () => {
  await visit('table/orders');
  await visit('sql');
  await page.getByLabel('Statement').fill("-- one order\nSELECT * FROM orders WHERE id = 'order-7'");
  await button('Run').click();
  await status('end of results');
  await page.goBack();
  await page.getByText('order-7').first().waitFor({ state: 'detached' });
  assert.equal(await page.getByLabel('Statement').inputValue(), '');
});

test('a save whose response is an error counts if the item has it', { skip }, async () => {
  await createTable(endpoint, 'notes');
  await visit('table/notes');
  await button('Create item').click();
  await page.getByLabel('id', { exact: true }).fill('first');
  await fault('error-after-write', { Count: 1 });
  await button('Save').click();
  await page.closed();
  await page.getByText('first').waitFor();

  await button('Create item').click();
  await page.getByLabel('id', { exact: true }).fill('second');
  await fault('error', { Operation: 'PutItem', Count: 1 });
  await button('Save').click();
  await page.getByText('The change may have been applied').waitFor();
  await button('Cancel').click();
  await page.getByText('It is unknown whether the item was saved').waitFor();
  await button('Discard').click();
  await page.closed();
});

test('a key has the type of its final name', { skip }, async () => {
  await visit('new');
  await page.getByLabel('Sort key (optional)').fill('order');
  await page.getByLabel('Type').nth(1).selectOption('N');
  await button('Add local index').click();
  const index = page.getByRole('group', { name: 'Index 1 (local)' });
  await index.getByLabel('Sort key').pressSequentially('order');
  assert.equal(await index.getByLabel('Type').inputValue(), 'N');
  await index.getByLabel('Sort key').pressSequentially('Date');
  assert.equal(await index.getByLabel('Type').inputValue(), 'S');
});

test('a new table gets no stray spaces or commas in its attribute names', { skip }, async () => {
  await visit('');
  await visit('new');
  await page.getByLabel('Name', { exact: true }).fill('typed');
  await page.getByLabel('Partition key').fill('id ');
  await button('Add global index').click();
  const index = page.getByRole('group', { name: 'Index 1 (global)' });
  await index.getByLabel('Index name').fill('byKind');
  await index.getByLabel('Partition key').fill('kind');
  await index.getByLabel('Projection').selectOption('INCLUDE');
  await index.getByLabel('Projected attributes').fill('name, price');
  await page.locator('form').getByRole('button', { name: 'Create table' }).click();
  await until(() => api('DescribeTable', { TableName: 'typed' }));

  const { Table } = await api('DescribeTable', { TableName: 'typed' });
  assert.equal(Table.KeySchema[0].AttributeName, 'id');
  assert.deepEqual(Table.GlobalSecondaryIndexes[0].Projection.NonKeyAttributes, ['name', 'price']);
});

test('a throttled read says so, and can be stopped', { skip }, async () => {
  await fault('throttle', { TableName: 'orders' });
  await visit('table/orders/items');
  await status('Throttled, and retrying');
  await button('Stop').click();
  await button('Stop').waitFor({ state: 'detached' });
});

test('a paused stream shows each record once', { skip }, async () => {
  await createTable(endpoint, 'events', { StreamSpecification: { StreamEnabled: true, StreamViewType: 'KEYS_ONLY' } });
  await visit('table/events/stream');
  await page.getByLabel('Starting position').selectOption('TRIM_HORIZON');
  await put('events', 'first');
  await status('1 record');
  await button('Pause').click();
  await put('events', 'second');
  await button('Resume').click();
  await page.getByText('second').waitFor();
  assert.deepEqual(await page.locator('.records strong').allInnerTexts(), ['second', 'first']);
});

test('leaving while a table is emptied needs a confirmation', { skip }, async () => {
  await visit('table/cart');
  await fault('throttle', { Operation: 'BatchWriteItem' });
  await button('Empty table…').click();
  await page.getByLabel('to confirm').fill('cart');
  await button('Empty table').click();
  await status('Deleting…');
  const asked = page.waitForEvent('dialog');
  await page.evaluate(() => history.back());
  assert.match((await asked).message(), /Stop emptying/);
  await (await asked).dismiss();
  await api('EvenkeelAdmin_1.ClearFaults');
  await status('Deleted 1 item');
});

test('a CSV export marks the digits that a spreadsheet would change', { skip }, async () => {
  await createTable(endpoint, 'phones');
  await api('PutItem', { TableName: 'phones', Item: { id: { S: '04000' }, phone: { S: '+351912345678' } } });
  await visit('table/phones');
  await button('Export…').click();
  await page.getByLabel('Format').selectOption('CSV');
  await page.getByText('is written as ="04000"').waitFor();
  await inspect(page, 'export-csv');
  const [download] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
  assert.equal(readFileSync(await download.path(), 'utf8'), '\uFEFFid,phone\r\n"=""04000""","=""+351912345678"""\r\n');
});

test('the edits that a duplicate takes along are not dropped without a question', { skip }, async () => {
  await createTable(endpoint, 'drafts');
  await put('drafts', 'original');
  await visit('table/drafts');
  await button('original').click();
  await page.getByLabel('n', { exact: true }).fill('42');
  await button('Duplicate').click();
  await page.getByRole('heading', { name: 'Create item' }).waitFor();
  assert.equal(await page.getByLabel('n', { exact: true }).inputValue(), '42');
  await button('Cancel').click();
  await button('Discard').click();
  await page.closed();
  assert.equal((await get('drafts', 'original')).n.N, '0');
});

test('leaving during an import needs a confirmation', { skip }, async () => {
  await createTable(endpoint, 'imported');
  await visit('table/imported');
  await fault('throttle', { Operation: 'BatchWriteItem' });
  await button('Import…').click();
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'a.jsonl', mimeType: 'text/plain', buffer: Buffer.from('{"id":"a"}') });
  await Promise.all([
    page.waitForResponse((response) => response.request().headers()['x-amz-target']?.endsWith('BatchWriteItem')),
    button('Import').click(),
  ]);
  const asked = page.waitForEvent('dialog');
  await page.evaluate(() => history.back());
  assert.match((await asked).message(), /Stop the import/);
  await (await asked).dismiss();
  await api('EvenkeelAdmin_1.ClearFaults');
  await button('Done').click();
  assert.ok(await get('imported', 'a'));
});

test('a filter that matches nothing gets a hint', { skip }, async () => {
  await visit('table/orders/items');
  await button('Add filter').click();
  await page.getByLabel('Filter attribute').fill('missing');
  await page.getByLabel('Filter value').fill('1');
  await button('Scan').click();
  await page.getByText('Check the spelling, case and spaces of each name').waitFor();
});

test('a sign-out that fails hides the data, and says so', { skip }, async () => {
  const port = await freePort();
  process.env.SECRET = 'a-secret-for-the-console-tests';
  await once(evenkeel('keys', 'add', '--data-dir', 'keyed', '--id', 'admin', '--secret-env', 'SECRET'), 'exit');
  evenkeel('start', '--data-dir', 'keyed', '--zones', 1, '--port', port);
  await until(async () => (await fetch(`http://127.0.0.1:${port}/console/session`)).ok);
  await page.visit(`http://127.0.0.1:${port}/console/`);
  await page.getByLabel('Access key ID').fill('admin');
  await page.getByLabel('Secret access key').fill(process.env.SECRET);
  await button('Sign in').click();

  await button('Sign out').waitFor();
  await page.route('**/console/session', (route) => route.abort());
  await button('Sign out').click();
  await page.getByText('You are still signed in').waitFor();
  assert.equal(await page.getByRole('navigation').count(), 0);
  await page.unrouteAll();
  await button('Sign out').click();
  await button('Sign in').waitFor();
});
