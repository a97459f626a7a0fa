// Takes the console's screenshots in docs/images from a cluster of three processes.
//
// A shop's traffic runs throughout. In the last five minutes, which the charts show, a hot partition is split,
// and the node of one zone is killed and restarted.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { browserPath, call, cleanUp, createTable, evenkeel, freePort, kill, until } from './test/servers.js';

const CUSTOMERS = 200;
const ORDERS_EACH = 12;
const HOT_CART = { id: { S: 'customer-17' } };

/**
 * The traffic before the five minutes of the charts. The JVMs warm up meanwhile. The availability counts all requests
 * since the start, so in a shorter run the few writes that the crash interrupts would exceed the error budget.
 */
const WARM_UP_SECONDS = 420;

const ports = await Promise.all(Array.from({ length: 6 }, freePort));
const endpoint = `http://127.0.0.1:${ports[0]}`;
const members = ['a', 'b', 'c'].map((zone, at) => `${at + 1}=${zone}@127.0.0.1:${ports[at + 3]}`).join(',');
let isLoading = true;

/** @param {number} at */
const startNode = (at) =>
  evenkeel(
    'start',
    '--node',
    at + 1,
    '--nodes',
    members,
    '--port',
    ports[at],
    '--data-dir',
    `node-${at + 1}`,
    '--archive',
    'file:archive',
    '--partitions',
    8,
    '--exit-with-parent',
  );

/** Runs a command against the cluster. @param {string[]} words */
async function command(...words) {
  const [status] = await once(evenkeel(...words, '--endpoint', endpoint), 'exit');
  assert.equal(status, 0, `evenkeel ${words.join(' ')} failed`);
}

const untilHealthy = () => until(async () => (await (await fetch(`${endpoint}/status`)).json()).state === 'sound');

/** @template T @param {T[]} all @param {number} at */
const cycle = (all, at) => all[at % all.length];

/** @param {number} at */
const customerId = (at) => ({ S: `customer-${at % CUSTOMERS}` });

/** @param {number} at */
const customer = (at) => ({
  id: customerId(at),
  name: { S: cycle(['Ana Silva', 'Li Wei', 'Omar Haddad', 'Eva Novak'], at) },
});

/** @param {number} at */
function order(at) {
  const round = Math.floor(at / CUSTOMERS) % ORDERS_EACH;
  const products = ['Teapot', 'Desk lamp', 'Notebook', 'Backpack', 'Wool socks', 'Kettle', 'Headphones'];
  return {
    customer: customerId(at),
    placed: {
      S: new Date(Date.UTC(2026, round, 1 + ((at * 7) % 27), 8 + (at % 13), at % 59)).toISOString().slice(0, 16),
    },
    status: {
      S:
        round === ORDERS_EACH - 1
          ? 'paid'
          : cycle(['delivered', 'delivered', 'returned', 'delivered', 'delivered'], round),
    },
    total: { N: (19.95 + ((at * 37) % 173)).toFixed(2) },
    city: { S: cycle(['Porto', 'Lisbon', 'Porto'], round) },
    products: { L: [at, at + 3].slice(0, 1 + (round % 2)).map((each) => ({ S: cycle(products, each) })) },
  };
}

/** @param {string} table @param {number} total @param {(at: number) => object} itemAt */
async function fill(table, total, itemAt) {
  for (let at = 0; at < total; at += 20) {
    await Promise.all(
      Array.from({ length: 20 }, (_, each) => call(endpoint, 'PutItem', { TableName: table, Item: itemAt(at + each) })),
    );
  }
}

async function createShop() {
  const keys = (/** @type {string} */ hash) => [
    { AttributeName: hash, KeyType: 'HASH' },
    { AttributeName: 'placed', KeyType: 'RANGE' },
  ];
  await createTable(endpoint, 'orders', {
    KeySchema: keys('customer'),
    AttributeDefinitions: ['customer', 'placed', 'status'].map((AttributeName) => ({
      AttributeName,
      AttributeType: 'S',
    })),
    GlobalSecondaryIndexes: [
      { IndexName: 'by-status', KeySchema: keys('status'), Projection: { ProjectionType: 'ALL' } },
    ],
  });
  await createTable(endpoint, 'customers');
  await createTable(endpoint, 'carts');
  await fill('customers', CUSTOMERS, customer);
  await fill('orders', CUSTOMERS * ORDERS_EACH, order);
  await command('backup', 'schedule', 'nightly', 'orders', 'customers', '--cron', '0 3 * * ? *', '--keep', '30d');
}

/**
 * Sends requests at a rate that rises and falls, without waiting for their responses. The charts show any errors.
 *
 * @param {string} operation @param {number} perSecond @param {(at: number) => object} bodyAt
 */
async function load(operation, perSecond, bodyAt) {
  for (let at = 0, due = Date.now(); isLoading; at++) {
    call(endpoint, operation, bodyAt(at)).catch(() => {});
    due += 1000 / perSecond / (1 + 0.2 * Math.sin(due / 35_000));
    await sleep(Math.max(0, due - Date.now()));
  }
}

function startTraffic() {
  load('GetItem', 80, (at) => ({ TableName: 'customers', Key: { id: customerId(at) } }));
  load('GetItem', 40, (at) => ({ TableName: 'carts', Key: at % 2 === 0 ? HOT_CART : { id: customerId(at) } }));
  load('PutItem', 10, (at) => ({ TableName: 'orders', Item: order(at % (CUSTOMERS * ORDERS_EACH)) }));
  load('PutItem', 20, (at) => ({ TableName: 'carts', Item: { id: customerId(at), lines: { S: 'x'.repeat(900) } } }));
  load('PutItem', 10, () => ({ TableName: 'carts', Item: { ...HOT_CART, lines: { S: 'x'.repeat(28_000) } } }));
}

/**
 * Saves a view in both themes, with a palette of 256 colours.
 *
 * @param {import('playwright-core').Page} page @param {string} name
 * @param {import('playwright-core').Locator} last the picture ends below this element
 */
async function save(page, name, last) {
  await page.waitForFunction(() => !document.querySelector('.loading'));
  const { y, height } = (await last.boundingBox()) ?? assert.fail(`${name} is not shown`);
  for (const colorScheme of /** @type {const} */ (['light', 'dark'])) {
    await page.emulateMedia({ colorScheme });
    const input = await page.screenshot({ clip: { x: 0, y: 0, width: 1280, height: Math.ceil(y + height) + 14 } });
    writeFileSync(
      new URL(`../docs/images/${name}-${colorScheme}.png`, import.meta.url),
      execFileSync('pngquant', ['--nofs', '--speed', '1', '--strip', '-'], { input }),
    );
  }
}

/** @param {import('playwright-core').Page} page */
async function takePictures(page) {
  const card = (/** @type {string} */ name) => page.getByRole('region', { name, exact: true });
  await page.goto(`${endpoint}/console/#/overview?minutes=5`);
  await card('Health').getByText('Healthy', { exact: true }).waitFor();
  await card('Events').getByText('Node 3 in zone c is back').waitFor();
  await save(page, 'console-overview', card('Events'));

  await page.goto(`${endpoint}/console/#/table/carts/traffic?minutes=5`);
  await card('Hot keys').getByText(HOT_CART.id.S, { exact: true }).waitFor();
  await save(page, 'console-traffic', card('Write capacity'));

  await page.getByRole('link', { name: 'orders' }).click();
  await page.getByText('Query', { exact: true }).click();
  await page.getByLabel('customer').fill('customer-42');
  await page.getByRole('button', { name: 'Add filter' }).click();
  await page.getByLabel('Filter attribute').fill('total');
  await page.getByLabel('Filter condition').selectOption('>');
  await page.getByLabel('Filter value').fill('80');
  await page.getByRole('button', { name: 'Query' }).click();
  await page.getByText(`of ${ORDERS_EACH} scanned`).waitFor();
  await page.getByRole('heading', { name: 'orders' }).click();
  await save(page, 'console', page.locator('.pager'));
}

async function runCluster() {
  // The first process may build the server, and the others must not start before that.
  await once(evenkeel('--version'), 'exit');
  const nodes = [0, 1, 2].map(startNode);
  await untilHealthy();
  await createShop();
  startTraffic();
  await sleep((WARM_UP_SECONDS + 70) * 1000);
  await command('split', 'carts', '--at', JSON.stringify(HOT_CART));
  await sleep(70_000);
  await kill(nodes[2]);
  await sleep(60_000);
  startNode(2);
  await sleep(100_000);
  await untilHealthy();
}

try {
  assert.ok(browserPath, 'Chromium is not on PATH or at CHROMIUM');
  execFileSync('pngquant', ['--version']);
  await runCluster();
  const browser = await chromium.launch({ executablePath: browserPath });
  await browser
    .newPage({ viewport: { width: 1280, height: 1600 }, reducedMotion: 'reduce' })
    .then(takePictures)
    .finally(() => browser.close());
} finally {
  isLoading = false;
  await cleanUp();
}
