// Checks a developer's everyday tasks on a test server, in a real browser.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { createTable, evenkeel, freePort, inspect, newPage, noCommand as skip, shortcuts, until } from './harness.js';

const page = skip || (await newPage());
const { button } = page;
const endpoint = `http://127.0.0.1:${await freePort()}`;

const { api, fault, visit } = shortcuts(endpoint, page);

/** @param {string} TableName */
const describe = async (TableName) => (await api('DescribeTable', { TableName })).Table;

/** @param {string} TableName a table of less than 1 MB */
const countOf = async (TableName) => (await api('Scan', { TableName, ConsistentRead: true, Select: 'COUNT' })).Count;

/** @param {string} table @param {number} total @param {(at: number) => object} itemAt */
async function fill(table, total, itemAt) {
  for (let from = 0; from < total; from += 25) {
    const batch = Array.from({ length: Math.min(25, total - from) }, (_, at) => ({
      PutRequest: { Item: itemAt(from + at) },
    }));
    assert.deepEqual((await api('BatchWriteItem', { RequestItems: { [table]: batch } })).UnprocessedItems, {});
  }
}

/** Opens the question of the Items tab, and types the confirmation. @param {string} table */
async function askToEmpty(table) {
  await visit(`table/${table}`);
  await button('Empty table…').click();
  assert.ok(await button('Empty table').isDisabled());
  await page.getByLabel('to confirm').fill(table);
}

if (!skip) {
  evenkeel('start', '--in-memory', '--port', new URL(endpoint).port);
  await until(() => api('ListTables'));
  afterEach(() => api('EvenkeelAdmin_1.ClearFaults'));
}

test('creates a table with its indexes in one form', { skip }, async () => {
  await visit('new');
  assert.ok(await button('Add local index').isDisabled());
  await page.getByLabel('Name', { exact: true }).fill('orders');
  await page.getByLabel('Partition key').fill('name');
  await page.getByLabel('Sort key (optional)').fill('a.b');
  await page.getByLabel('Type').nth(1).selectOption('N');
  await page.getByLabel('Turn on DynamoDB Streams').check();
  await page.getByLabel('Capacity mode').selectOption('PROVISIONED');
  await page.getByLabel('Read capacity units').fill('3000');
  await page.getByLabel('Write capacity units').fill('4000');
  for (const kind of ['global', 'global', 'local']) {
    await button(`Add ${kind} index`).click();
  }
  await button('Remove').first().click();
  const global = page.getByRole('group', { name: 'Index 1 (global)' });
  await global.getByLabel('Index name').fill('by-status');
  await global.getByLabel('Partition key').fill('status');
  await global.getByLabel('Sort key').fill('a.b');
  await global.getByLabel('Projection').selectOption('INCLUDE');
  await global.getByLabel('Projected attributes').fill('total\n`say "a, b"`\n');
  await global.getByLabel('Read capacity units').fill('7');
  const local = page.getByRole('group', { name: 'Index 2 (local)' });
  await local.getByLabel('Index name').fill('by-total');
  await local.getByLabel('Sort key').fill('status');
  await local.getByLabel('Type').selectOption('N');
  await button('Create table').click();
  await page.getByText('The key attribute status cannot be both String and Number.').waitFor();
  await local.getByLabel('Sort key').fill('total');
  await inspect(page, 'new-table-indexes');
  await button('Create table').click();
  await button('Create item').waitFor();

  const table = await describe('orders');
  const keys = (/** @type {any} */ index) => index.KeySchema.map((/** @type {any} */ key) => key.AttributeName);
  assert.deepEqual(
    table.AttributeDefinitions.map((/** @type {any} */ each) => `${each.AttributeName}:${each.AttributeType}`).sort(),
    ['a.b:N', 'name:S', 'status:S', 'total:N'],
  );
  assert.deepEqual(table.GlobalSecondaryIndexes.map(keys), [['status', 'a.b']]);
  assert.deepEqual(table.LocalSecondaryIndexes.map(keys), [['name', 'total']]);
  assert.deepEqual(table.GlobalSecondaryIndexes[0].Projection.NonKeyAttributes.sort(), ['say "a, b"', 'total']);
  assert.equal(table.GlobalSecondaryIndexes[0].ProvisionedThroughput.ReadCapacityUnits, 7);
});

test('empties a table of several pages despite faults, and keeps its definition', { skip }, async () => {
  const TableName = 'orders';
  const { TableArn: ResourceArn } = await describe(TableName);
  await api('UpdateTimeToLive', { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 'expires' } });
  await api('TagResource', { ResourceArn, Tags: [{ Key: 'team', Value: 'shop' }] });
  const definition = async () =>
    JSON.stringify(
      [
        await describe(TableName),
        await api('DescribeTimeToLive', { TableName }),
        await api('ListTagsOfResource', { ResourceArn }),
      ],
      (name, value) => (/ItemCount|SizeBytes/.test(name) ? 0 : value),
    );
  const before = await definition();
  await fault('stale-read', { TableName });
  await fill(TableName, 2100, (at) => ({ name: { S: `customer-${at % 50}` }, 'a.b': { N: String(at) } }));
  await askToEmpty(TableName);
  await inspect(page, 'empty-question');
  assert.equal(await countOf(TableName), 2100);
  await fault('unprocessed', { Count: 20 });
  await fault('throttle', { Count: 3 });
  await button('Empty table').click();

  await page.getByText('Deleted 2,100 items.').waitFor();
  assert.equal(await countOf(TableName), 0);
  assert.equal(await definition(), before);
  await inspect(page, 'empty-done');
  await button('Done').click();
});

test('reports no success if emptying fails or is stopped', { skip }, async () => {
  await createTable(endpoint, 'stubborn');
  await fill('stubborn', 200, (at) => ({ id: { S: String(at) } }));
  await askToEmpty('stubborn');
  await fault('error', { Operation: 'BatchWriteItem', Count: 1 });
  await button('Empty table').click();
  await page.getByText('Items may remain in the table.').waitFor();
  await page.getByText('InternalServerError').waitFor();
  await inspect(page, 'empty-failed');
  await button('Done').click();

  await askToEmpty('stubborn');
  await fault('throttle', { Operation: 'BatchWriteItem' });
  await button('Empty table').click();
  await button('Stop').click();
  await page.getByText('Stopped. Items may remain in the table.').waitFor();
  await button('Done').click();
});

test('does not empty a table that is protected or was replaced after the question', { skip }, async () => {
  const TableName = 'precious';
  const create = async () => {
    await createTable(endpoint, TableName);
    await fill(TableName, 1, () => ({ id: { S: 'kept' } }));
  };
  await create();
  await askToEmpty(TableName);
  await api('DeleteTable', { TableName });
  await until(async () => !(await api('ListTables')).TableNames.includes(TableName));
  await create();
  await button('Empty table').click();
  await page.getByText('was deleted and created again').waitFor();

  await page.reload();
  await askToEmpty(TableName);
  await api('UpdateTable', { TableName, DeletionProtectionEnabled: true });
  await button('Empty table').click();
  await page.getByText('The table precious has deletion protection.').waitFor();
  await page.reload();
  await button('Empty table…').click();
  await page.getByText('first turn off deletion protection').waitFor();
  await inspect(page, 'empty-protected');
  await button('Cancel').click();
  assert.equal(await countOf(TableName), 1);
});

test('a filter suggests attribute names and takes their types', { skip }, async () => {
  const odd = '<b>"it\'s" `x`[0]';
  await createTable(endpoint, 'sales');
  await fill('sales', 10, (at) => ({
    id: { S: `sale-${at}` },
    total: { N: String(at * 10) },
    zip: { S: String(4000 + at) },
    paid: { BOOL: at < 2 },
    size: { M: { width: { N: String(at) } } },
    'a.b': { N: String(at) },
    [odd]: { N: String(at) },
    codes: { NS: [String(at % 2)] },
  }));
  await visit('table/sales');
  await button('Add filter').click();
  const suggestions = () =>
    page
      .locator('#attributes option')
      .evaluateAll((/** @type {HTMLOptionElement[]} */ options) =>
        options.map(({ value, label }) => `${value}: ${label}`).sort(),
      );
  const quoted = '`<b>"it\'s" ``x``[0]`';
  await until(async () => (await suggestions()).length > 1);
  assert.deepEqual(await suggestions(), [
    `${quoted}: Number`,
    '`a.b`: Number',
    'codes: Number set',
    'id: String',
    'paid: Boolean',
    'size.width: Number',
    'size: Map',
    'total: Number',
    'zip: String',
  ]);

  for (const [name, operator, value, found] of [
    ['total', '>', '50', '4 items'],
    ['zip', '=', '4003', '1 item'],
    ['paid', '=', 'true', '2 items'],
    ['size.width', '<', '3', '3 items'],
    ['a.b', '<', '6', '6 items'],
    [quoted, '<', '7', '7 items'],
    ['codes', 'contains', '1', '5 items'],
    ['total', '>', '900', '0 items'],
  ]) {
    await page.getByLabel('Filter attribute').fill(name);
    await page.getByLabel('Filter condition').selectOption(operator);
    await page.getByLabel('Filter value').fill(value);
    await button('Scan').click();
    await page.getByText(`${found} of 10 scanned`).waitFor();
  }

  // The link has no results to learn from.
  await page.reload();
  await page.getByLabel('Value type').selectOption('S');
  await page.getByText('To match the sampled values of total, choose the type Number.').waitFor();
  await inspect(page, 'filter');
});

test('a PartiQL filter keeps reading, and its pages lose no item', { skip }, async () => {
  await createTable(endpoint, 'haystack');
  await fill('haystack', 700, (at) => ({
    id: { S: `straw-${at}` },
    n: { N: String(at) },
    note: { S: 'x'.repeat(4000) },
  }));
  const run = async (/** @type {string} */ condition) => {
    await page.getByLabel('Statement').fill(`SELECT id FROM haystack WHERE ${condition}`);
    await page.follow(button('Run'));
  };
  const ids = () => page.locator('.grid tbody td').allInnerTexts();
  await visit('sql');
  await run('n IN [1, 350, 699]');
  await page.getByText(/^3 items · .* end of results/).waitFor();
  await inspect(page, 'partiql-filter');

  await run('n < 250');
  const seen = [];
  for (const isLast of [false, false, true]) {
    await until(
      async () =>
        !seen.includes((await ids())[0]) && (await page.getByText(isLast ? /^50 items/ : /^100 items/).isVisible()),
    );
    seen.push(...(await ids()));
    await (isLast ? page.getByText('end of results').waitFor() : button('Next →').click());
  }
  assert.equal(new Set(seen).size, 250);

  await fault('short-page');
  await fault('latency', { Millis: 200 });
  await run('n < 0');
  await button('Stop').click();
  await page.getByText('More items remain to be read.').waitFor();
  await api('EvenkeelAdmin_1.ClearFaults');
  await button('Next →').click();
  await page.getByText('end of results').waitFor();
});

test("a test server lists its tables before the operators' pages", { skip }, async () => {
  await page.reload();
  await page.getByRole('link', { name: 'sales' }).waitFor();
  assert.deepEqual(await page.locator('#sidebar a').allInnerTexts(), [
    'Tables',
    ...(await api('ListTables')).TableNames,
    'PartiQL',
    'Requests',
    'Test controls',
    'Overview',
    'Cluster',
    'Slow requests',
    'Verification',
    'Backups',
  ]);
});

test('adds a fault, shows its strikes and clears it', { skip }, async () => {
  const put = () => api('PutItem', { TableName: 'sales', Item: { id: { S: 'new' } } });
  await page.follow(page.getByRole('link', { name: 'Test controls' }));
  await button('Add fault').waitFor();
  const source = readFileSync(
    new URL('../../server/src/main/java/dev/evenkeel/data/model/FaultKind.java', import.meta.url),
    'utf8',
  );
  assert.deepEqual(
    await page.getByLabel('Kind').locator('option').allInnerTexts(),
    [...source.matchAll(/^ {2}([A-Z_]+)[,;]$/gm)].map(([, kind]) => kind.toLowerCase().replaceAll('_', '-')),
  );
  await page.getByLabel('Kind').selectOption('unprocessed');
  await page.getByLabel('Table', { exact: true }).fill('sales');
  await page.getByLabel('Operation').fill('PutItem');
  await button('Add fault').click();
  await page.getByText('The fault unprocessed cannot affect PutItem').waitFor();
  await page.getByLabel('Kind').selectOption('error');
  await page.getByLabel('Count').fill('5');
  await page.getByLabel('Share').fill('50');
  await button('Add fault').click();
  const active = page.getByRole('region', { name: 'Faults', exact: true });
  await active.getByRole('row', { name: 'error sales PutItem 5 50% 0' }).waitFor();

  assert.deepEqual((await Promise.allSettled([put(), put()])).map(({ status }) => status).sort(), [
    'fulfilled',
    'rejected',
  ]);
  await active.getByRole('row', { name: 'error sales PutItem 5 50% 1' }).waitFor();
  await inspect(page, 'test-controls');
  await button('Clear all').click();
  await page.getByText('No faults are active.').waitFor();
  await Promise.all([put(), put()]);
});

test('resets to the saved state after a question', { skip }, async () => {
  const saved = await countOf('sales');
  await button('Save current state').click();
  await page.getByText(/^Saved at/).waitFor();
  await api('PutItem', { TableName: 'sales', Item: { id: { S: 'later' } } });
  await createTable(endpoint, 'later');
  await page.reload();
  await page.getByRole('link', { name: 'later' }).waitFor();
  await button('Reset…').click();
  await inspect(page, 'reset');
  assert.equal(await countOf('sales'), saved + 1);
  await button('Reset').click();

  await page.getByText(/^Reset at/).waitFor();
  await page.getByRole('link', { name: 'later' }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'sales' }).waitFor();
  assert.equal(await countOf('sales'), saved);
});
