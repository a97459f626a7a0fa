// Checks the Vectors, Triggers and Stream tabs in a real browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { call, createTable, evenkeel, freePort, inspect, newPage, noCommand as skip, until } from './harness.js';

const page = skip || await newPage();
const endpoint = `http://127.0.0.1:${await freePort()}`;
const api = (operation, body) => call(endpoint, operation, body);
const StreamSpecification = { StreamEnabled: true, StreamViewType: 'KEYS_ONLY' };

if (!skip) {
  // Nothing listens on the function's port.
  evenkeel('start', '--in-memory', '--port', new URL(endpoint).port, '--index-wait', 5000,
    '--functions', `audit=http://127.0.0.1:${await freePort()}/`);
  await until(() => api('ListTables', {}));
}

test('a vector search shows the nearest items of a HASH value', { skip }, async () => {
  await createTable(endpoint, 'products', {
    AttributeDefinitions: ['id', 'shop'].map((AttributeName) => ({ AttributeName, AttributeType: 'S' })),
    VectorIndexes: [{ IndexName: 'similar', VectorAttribute: { AttributeName: 'embedding' }, Dimensions: 2,
      DistanceFunction: 'EUCLIDEAN', Projection: { ProjectionType: 'ALL' },
      SearchSchema: [{ AttributeName: 'shop', SearchSchemaElementType: 'HASH' }] }],
  });
  await Promise.all([['mug', 'porto', 3, 4], ['<b>jug', 'porto', 0, 1], ['rug', 'faro', 0, 0]].map(([id, shop, ...vector]) =>
    api('PutItem', { TableName: 'products',
      Item: { id: { S: id }, shop: { S: shop }, embedding: { L: vector.map((each) => ({ N: String(each) })) } } })));
  await page.visit(`${endpoint}/console/#/table/products/vectors`);
  await page.getByLabel('shop equals').fill('porto');
  await page.getByLabel('Vector (2 numbers)').fill('[0, x]');
  await page.button('Search').click();
  await page.getByText('must contain only numbers').waitFor();

  await page.getByLabel('Vector (2 numbers)').fill('[0, 0]');
  await page.button('Search').click();
  const results = page.getByRole('region', { name: 'Results table' });
  await results.waitFor();
  assert.deepEqual(await results.locator('tbody tr > *').allTextContents(), ['1', '<b>jug', 'porto', '5', 'mug', 'porto']);
  await inspect(page, 'vectors');
});

test('a failing trigger shows its error', { skip }, async () => {
  await createTable(endpoint, 'orders', { StreamSpecification });
  evenkeel('trigger', 'add', 'orders', 'audit', '--endpoint', endpoint);
  await page.visit(`${endpoint}/console/#/table/orders/triggers`);
  await page.getByText('Enabled', { exact: true }).waitFor();
  await api('PutItem', { TableName: 'orders', Item: { id: { S: 'first' } } });

  await page.getByText('Failing', { exact: true }).waitFor();
  assert.equal(await page.getByRole('link', { name: 'Vectors' }).count(), 0);
  await inspect(page, 'triggers');
});

test('the stream tab follows a shard to its children', { skip }, async () => {
  const TableName = 'rolling';
  await createTable(endpoint, TableName, { StreamSpecification });
  const reading = page.waitForRequest((request) => request.headers()['x-amz-target']?.endsWith('.GetRecords'));
  await page.visit(`${endpoint}/console/#/table/${TableName}/stream`);
  await reading;
  for (const id of ['child', 'grandchild']) {
    const closed = await fetch(`${endpoint}/admin/v1/close-shards`,
      { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ TableName }) });
    assert.ok(closed.ok);
    await api('PutItem', { TableName, Item: { id: { S: id } } });
  }
  await page.getByText('2 records').waitFor();
  assert.deepEqual(await page.locator('.records strong').allTextContents(), ['grandchild', 'child']);
});

test('the requests of a test are listed with their faults, as text', { skip }, async () => {
  await createTable(endpoint, 'notes');
  await fetch(`${endpoint}/admin/v1/fault-add`, { method: 'POST', headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ Kind: 'error', TableName: 'notes', Count: 1 }) });
  const put = () => api('PutItem', { TableName: 'notes', Item: { id: { S: '<img src=x>' } } });
  await assert.rejects(put());
  await put();
  await page.visit(`${endpoint}/console/#/requests`);
  await page.getByText('Fault: error').waitFor();
  await inspect(page, 'requests');

  await page.getByLabel('Filter').fill('InternalServerError');
  await until(async () => await page.button('PutItem').count() === 1);
  await page.button('PutItem').click();
  await page.getByRole('dialog').getByText('{"S":"<img src=x>"}').waitFor();
  await inspect(page, 'request');
});
