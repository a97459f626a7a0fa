// Each case receives one twin of a function, and returns the report of its sweep or race.
const assert = require('node:assert/strict');
const { DynamoDB } = require('@aws-sdk/client-dynamodb');
const evenkeel = require('evenkeel').connect();
const { countChanges, isSignedIn, pricesOf } = require('../src/assumptions.js');
const { placeWithOutbox, refund } = require('../src/crashes.js');
const { addNote, isPaid, register } = require('../src/earlier-requests.js');
const { addToCart, placeAndList, placeAndShow } = require('../src/own-writes.js');
const { addLines, countLines, insertLines, reserve } = require('../src/partial-results.js');
const { cancel, placeFirstOrder, publish, redeem, restock, ship } = require('../src/races.js');
const { addPoints, closeDay, payOnce } = require('../src/retries.js');
const { TableName, create, get, list, put, transact } = require('../src/table.js');
const { addRevenue, confirmByMail } = require('../src/triggers.js');

const RACE = 'fails in this order';

// A run with a trigger is slow, so those cases leave out the faults that the SDK hides.
const WITH_TRIGGER = { skip: ['error', 'throttle'] };

/** The function that the trigger calls for each record. */
const trigger = { handle: undefined };

const has = (pk, name, value) => async () => assert.equal((await get(pk))?.[name], value);
const hasLines = (count) => async () => assert.equal((await list('order')).length, count);
const returns = (action, expected) => evenkeel.sweep(async () => assert.deepEqual(await action(), expected));

async function enableStream() {
  const StreamSpecification = { StreamEnabled: true, StreamViewType: 'NEW_IMAGE' };
  return (await new DynamoDB({}).updateTable({ TableName, StreamSpecification })).TableDescription.LatestStreamArn;
}

/** Sweeps an action that must call a mock once. */
function callsOnce(action, options) {
  let calls;
  return evenkeel.sweep(
    () => action(() => calls++),
    () => assert.equal(calls, 1),
    { before: () => (calls = 0), ...options },
  );
}

/** Races two actions, of which exactly one must return true. */
function oneWins(first, second) {
  const wins = [];
  return evenkeel.race(
    async () => (wins[0] = await first()),
    async () => (wins[1] = await second()),
    () => assert.equal(wins.filter(Boolean).length, 1),
  );
}

async function createTrigger(handle) {
  trigger.handle = handle;
  const response = await fetch(`${evenkeel.endpoint}/2015-03-31/event-source-mappings`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({
      FunctionName: 'OnOrder',
      EventSourceArn: await enableStream(),
      StartingPosition: 'LATEST',
      FilterCriteria: { Filters: [{ Pattern: '{"dynamodb": {"Keys": {"pk": {"S": ["order"]}}}}' }] },
    }),
  });
  assert.ok(response.ok, await response.text());
}

/** The twins, the run that must find the bug, and the test. */
const cases = {
  'an idempotency key': [
    payOnce,
    'PutItem:orders:1:error-after-write',
    (pay) => callsOnce((charge) => pay('1', charge)),
  ],
  'a version loop': [
    addPoints,
    'PutItem:orders:1:error-after-write',
    async (add) => {
      await put('account', { points: 0, version: 1 });
      return evenkeel.sweep(() => add('account', 5), has('account', 'points', 5));
    },
  ],
  'a lock': [
    closeDay,
    'PutItem:orders:1:error-after-write',
    (close) => evenkeel.sweep(() => close('day'), has('day', 'isClosed', true)),
  ],

  'unprocessed items': [
    addLines,
    'BatchWriteItem:orders:1:unprocessed',
    (add) => evenkeel.sweep(() => add('order', ['a', 'b']), hasLines(2)),
  ],
  'failed statements': [
    insertLines,
    'BatchExecuteStatement:orders:1:failed-statement',
    (add) => evenkeel.sweep(() => add('order', ['a', 'b']), hasLines(2)),
  ],
  'a further page': [
    countLines,
    'Query:orders:1:short-page',
    async (count) => {
      await addLines.fixed('order', ['a', 'b']);
      return returns(() => count('order'), 2);
    },
  ],
  'a cancellation': [
    reserve,
    'TransactWriteItems:orders:1:conflict',
    async (take) => {
      await put('rope', { stock: 1 });
      return returns(() => take('order', 'rope'), true);
    },
  ],

  'a read of an own item': [
    placeAndShow,
    'GetItem:orders:1:stale-read',
    (place) => returns(async () => (await place('order'))?.phase, 'open'),
  ],
  'a read of an own index entry': [
    placeAndList,
    'Query:orders:1:index-lag',
    (place) => returns(() => place('order', 'ana'), ['order']),
  ],
  'a query of an own item': [
    addToCart,
    'Query:orders:1:stale-read',
    (add) => returns(() => add('cart', { sk: 'rope', price: 3 }), 3),
  ],

  'an order without its outbox entry': [
    placeWithOutbox,
    'PutItem:orders:2:crash',
    (place) =>
      evenkeel.sweep(() => place('order'), has('outbox#order', 'sk', '-'), {
        afterFailure: async () => assert.equal(!(await get('order')), !(await get('outbox#order'))),
      }),
  ],
  'a refund that is never paid': [
    refund,
    'TransactWriteItems:orders:1:crash-repeat',
    (pay) => evenkeel.sweep(() => pay('order', 'account', 7), has('account', 'balance', 7), { repeat: true }),
  ],

  'shipping a cancelled order': [
    ship,
    RACE,
    async (send) => {
      await put('order', { phase: 'open' });
      return oneWins(
        () => cancel('order'),
        () => send('order'),
      );
    },
  ],
  'a lost update': [
    restock,
    RACE,
    async (add) => {
      await put('rope', { stock: 0 });
      return evenkeel.race(
        () => add('rope'),
        () => add('rope'),
        has('rope', 'stock', 2),
      );
    },
  ],
  'a coupon that is redeemed twice': [
    redeem,
    RACE,
    (use) =>
      oneWins(
        () => use('coupon'),
        () => use('coupon'),
      ),
  ],
  'two first orders': [
    placeFirstOrder,
    RACE,
    (place) =>
      oneWins(
        () => place('ana', '1'),
        () => place('ana', '2'),
      ),
  ],
  'parallel writes': [
    publish,
    RACE,
    (write) =>
      evenkeel.race(
        () => write('order'),
        async () => assert.ok(!(await get('order')) || (await get('invoice#order'))),
        has('order', 'sk', '-'),
      ),
  ],

  'an address that is registered twice': [
    register,
    'Query:orders:1:earlier-index-lag',
    async (signUp) => {
      await signUp('ana', 'ana@example.com');
      return returns(() => signUp('eve', 'ana@example.com'), false);
    },
  ],
  'a payment that is not seen': [
    isPaid,
    'GetItem:orders:1:earlier-stale-read',
    async (ask) => {
      await put('order', { phase: 'open' });
      await put('order', { phase: 'paid' });
      return returns(() => ask('order'), true);
    },
  ],
  'a conflict with the previous request': [
    addNote,
    'UpdateItem:orders:1:conflict',
    async (add) => {
      await transact([create('order'), create('outbox#order')]);
      return evenkeel.sweep(() => add('order', 'gift'), has('order', 'note', 'gift'));
    },
  ],

  'a second mail': [
    confirmByMail,
    'Invoke:OnOrder:1:redelivery',
    async (confirm) => {
      await createTrigger();
      return callsOnce((send) => {
        trigger.handle = (record) => confirm(record, send);
        return put('order');
      }, WITH_TRIGGER);
    },
  ],
  'revenue that is counted twice': [
    addRevenue,
    'Invoke:OnOrder:1:redelivery',
    async (add) => {
      await createTrigger(add);
      return evenkeel.sweep(() => put('order', { price: 4 }), has('revenue', 'amount', 4), WITH_TRIGGER);
    },
  ],

  'an expired session': [
    isSignedIn,
    'Expire:orders:1:no-expiry',
    async (ask) => {
      await put('session', { expires: Math.floor(Date.now() / 1000) - 3600 });
      return returns(() => ask('session'), false);
    },
  ],
  'the order of BatchGetItem': [
    pricesOf,
    'BatchGetItem:orders:1:reorder',
    async (prices) => {
      await Promise.all([put('rope', { price: 3 }), put('tent', { price: 90 })]);
      return returns(() => prices(['rope', 'tent']), [3, 90]);
    },
  ],
  'an empty stream page': [
    countChanges,
    'GetRecords:orders:1:empty-page',
    async (count) => {
      const arn = await enableStream();
      await put('order');
      return evenkeel.sweep(async () => assert.equal(await count(arn), 1), {
        before: () => evenkeel.closeShards(TableName),
      });
    },
  ],
};

module.exports = { cases, trigger };
