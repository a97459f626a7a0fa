const assert = require('node:assert/strict');
const { EventEmitter, once } = require('node:events');
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { after, before, beforeEach, test } = require('node:test');
const { DynamoDB } = require('@aws-sdk/client-dynamodb');
const { configureSdk, start } = require('evenkeel');

let evenkeel;
let shop;
let failedCalls = 0;
const calls = new EventEmitter();

// Evenkeel posts each batch of the trigger to this server.
const functions = createServer(async (request, response) => {
  try {
    await shop.reserveStock(await json(request));
    response.end(() => calls.emit('success'));
  } catch {
    failedCalls++;
    response.writeHead(500).end();
  }
});

before(async () => {
  await once(functions.listen(0, '127.0.0.1'), 'listening');
  evenkeel = await start({
    init: ['template.yaml', 'seed'],
    args: ['--functions', `ReserveStock=http://127.0.0.1:${functions.address().port}`],
  });
  configureSdk(evenkeel.endpoint);
  shop = require('../src/shop.js');
});

after(async () => {
  functions.close();
  await evenkeel?.stop();
});

beforeEach(() => evenkeel.reset());

/** Places an order, and waits until the trigger has handled it. */
function orderRope() {
  return Promise.all([once(calls, 'success'), shop.placeOrder({ id: 'first', product: 'rope', quantity: 3 })]);
}

async function checkStock() {
  const { Item } = await new DynamoDB({}).getItem({
    TableName: 'products-dev',
    Key: { id: { S: 'rope' } },
    ConsistentRead: true,
  });
  assert.equal(Item.stock.N, '7');
}

test('an order takes its stock once, although writes report errors', { timeout: 120_000 }, async () => {
  await evenkeel.fault('error-after-write', { operation: 'PutItem', count: 1 });
  // Three errors use up the SDK's attempts, so the function fails and the trigger calls it again.
  const fault = await evenkeel.fault('error-after-write', { operation: 'TransactWriteItems', count: 3 });

  await orderRope();

  await checkStock();
  assert.equal(await fault.strikes(), 3);
  assert.equal(failedCalls, 1);
});

test('an order survives every fault that AWS could give its requests', { timeout: 120_000 }, async (t) => {
  t.diagnostic(await evenkeel.sweep(orderRope, { check: checkStock }));
});

test('an order needs no Scan, and at most five write units', { timeout: 120_000 }, async () => {
  await orderRope();

  const requests = await evenkeel.requests();
  assert.deepEqual(
    requests.map((each) => each.operation),
    ['PutItem', 'TransactWriteItems'],
  );
  assert.ok(requests.reduce((sum, each) => sum + each.writeUnits, 0) <= 5);
});
