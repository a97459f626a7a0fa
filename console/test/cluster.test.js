// Watches three server processes under load while a zone fails, the quorum is lost, and both recover.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { call, createTable, evenkeel, freePort, inspect, kill, newPage, noCommand as skip, until } from './harness.js';

const ports = await Promise.all(Array.from({ length: 6 }, freePort));
const endpoint = `http://127.0.0.1:${ports[0]}`;
const members = ['a', 'b', 'c'].map((zone, at) => `${at + 1}=${zone}@127.0.0.1:${ports[at + 3]}`).join(',');
const page = skip || await newPage();
const nodes = [];
let isLoading = true;

after(() => {
  isLoading = false;
});

function start(at) {
  nodes[at] = evenkeel('start', '--node', at + 1, '--nodes', members, '--port', ports[at], '--data-dir', `node-${at + 1}`,
    '--archive', 'file:archive', '--partitions', 6, '--exit-with-parent');
}

const visit = (path) => page.visit(`${endpoint}/console/#/${path}`);
const card = (name) => page.getByRole('region', { name, exact: true });
const verdict = (text) => card('Health').getByText(text, { exact: true }).waitFor({ timeout: 120_000 });

/** Half of the requests are for one customer. */
async function load(table, operation, bytes, pauseMillis) {
  for (let sent = 0; isLoading; sent++) {
    const Key = { id: { S: sent % 2 === 0 ? 'customer-17' : `customer-${sent % 400}` } };
    const body = operation === 'GetItem' ? { Key } : { Item: { ...Key, note: { S: 'x'.repeat(bytes) } } };
    call(endpoint, operation, { TableName: table, ...body }).catch(() => {});
    await sleep(pauseMillis);
  }
}

test('shows the traffic of a healthy cluster', { skip }, async () => {
  [0, 1, 2].forEach(start);
  await until(async () => (await (await fetch(`${endpoint}/status`)).json()).state === 'sound');
  await createTable(endpoint, 'orders');
  await createTable(endpoint, 'sessions',
    { BillingMode: 'PROVISIONED', ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 } });
  await call(endpoint, 'UpdateContinuousBackups',
    { TableName: 'orders', PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } });
  load('orders', 'PutItem', 2000, 50);
  load('orders', 'GetItem', 0, 25);
  load('sessions', 'PutItem', 20_000, 200);

  await visit('table/sessions/traffic?minutes=5');
  await page.getByText('Provisioned capacity used up').waitFor();
  await card('Write capacity').getByText('Provisioned now 5').waitFor();
  await inspect(page, 'throttles');
  await call(endpoint, 'EvenkeelAdmin_1.SplitPartition', { TableName: 'orders' });
  await visit('table/orders/traffic?minutes=5');
  await page.getByText(/Busiest: partition \d+/).waitFor();
  await card('Hot keys').getByText('customer-17', { exact: true }).waitFor();
  await visit('');
  await inspect(page, 'tables');
  await visit('overview?minutes=5');
  await verdict('Healthy');
  await card('Loss in a disaster').getByText(/^At most \d+ seconds/).waitFor();
  await card('Events').getByText('was split into 7 partitions').waitFor();
  await card('Requests').getByText(/Writes [1-9]/).waitFor();
});

test('polls a status that needs no pass over the local replicas', { skip }, async () => {
  const status = await (await fetch(`${endpoint}/console/calls/status`, { method: 'POST', body: '{}' })).json();
  assert.equal(status.fleet.length, 3);
  assert.equal(status.nodes, undefined);
});

test('changes nothing before a dry run is confirmed', { skip }, async () => {
  await visit('cluster');
  await page.button('Drain node 3…').click();
  await page.getByText(/\d+ replicas of node 3 move to other nodes/).waitFor();
  await inspect(page, 'dry-run');
  assert.equal((await call(endpoint, 'EvenkeelAdmin_1.ListNodes', {})).Nodes[2].state, 'here');
  await page.button('Drain').click();
  await card('Jobs').getByRole('rowheader', { name: 'Drain' }).waitFor();
  await inspect(page, 'cluster');
  await page.button('Keep node 3…').click();
  await page.button('Keep').click();
  await page.button('Drain node 3…').waitFor();
  await card('Jobs').getByRole('cell', { name: 'Cancelled', exact: true }).waitFor();
  await inspect(page, 'cancelled-drain');
});

test('scrubs a table, and restores it to a point in time', { skip }, async () => {
  await visit('verification');
  await page.button('Scrub orders…').click();
  await page.button('Scrub').click();
  await card('Tables').getByRole('row', { name: /^orders \d{4}-/ }).waitFor();
  await page.button('Scrub sessions…').click();
  await page.button('Scrub').click();
  await card('Tables').getByRole('row', { name: /^sessions \d{4}-/ }).waitFor();
  await page.reload();
  await card('Tables').getByRole('row', { name: /^orders \d{4}-/ }).waitFor();
  await inspect(page, 'verification');
  await page.button('Restore orders to a point in time…').click();
  await page.getByText('The new table orders-restored gets the items').waitFor();
  await inspect(page, 'restore');
  await page.button('Restore').click();
  await page.locator('.grid tbody tr').nth(10).waitFor();
  await page.getByRole('heading', { name: 'orders-restored' }).waitFor();
});

test('shows the loss of a zone', { skip }, async () => {
  await visit('cluster');
  await kill(nodes[2]);
  await verdict('At risk');
  await card('Zone c').getByText('under-replicated').waitFor();
  await card('Health').getByRole('listitem').first().getByText('Start the node: node 3 is missing').waitFor();
  await card('Jobs').getByText('no other node can take').waitFor();
  assert.equal(await page.getByText('rebuilt on other nodes').count(), 0);
  await inspect(page, 'zone-lost');
  await visit('table/orders/partitions');
  await page.getByText('3 (c) unreachable').or(page.getByText('log only')).first().waitFor();
  await inspect(page, 'partitions');
  await visit('overview?minutes=5');
  await card('Events').getByText('Node 3 in zone c is unreachable').waitFor();
});

test('loads without a quorum, and says what it cannot know', { skip }, async () => {
  await kill(nodes[1]);
  await verdict('Catalogue unavailable');
  await page.reload();
  await verdict('Catalogue unavailable');
  await card('Alarms').getByText('Restart the unreachable nodes').first().waitFor({ timeout: 120_000 });
  await card('Server errors').getByText(/Errors [1-9]/).waitFor();
  await inspect(page, 'no-quorum');
  await visit('table/orders/settings');
  await page.getByText('Size unknown').waitFor();
  for (const path of ['cluster', 'verification']) {
    await visit(path);
    await page.getByText('The catalogue is unavailable').waitFor();
    await inspect(page, `no-quorum-${path}`);
  }
});

test('shows the recovery, and no verdict once its own node is gone', { skip }, async () => {
  await visit('overview?minutes=5');
  [1, 2].forEach(start);
  await verdict('Healthy');
  await card('Events').getByText('Node 3 in zone c is back').waitFor();
  await card('Server errors').getByText('Errors 0', { exact: true }).waitFor();
  await inspect(page, 'overview');
  await visit('table/orders/traffic?minutes=5');
  await inspect(page, 'traffic');
  await visit('overview?minutes=1440');
  await card('Requests').waitFor();
  await kill(nodes[0]);
  await card('Health').getByText('The server is not responding').waitFor();
  assert.equal(await page.getByText('Healthy').count(), 0);
});

test('names the missing nodes when one node starts alone, and opens once they return', { skip }, async () => {
  await Promise.all(nodes.map(kill));
  start(0);
  await verdict('Not serving');
  await card('Health').getByText(/node 2 at .*node 3 at /).waitFor();
  await inspect(page, 'restarted-alone');
  await page.reload();
  await verdict('This node is not serving');
  await card('Health').getByText(/node 2 at .*node 3 at /).waitFor();
  await inspect(page, 'starting');
  start(1);
  await page.getByRole('heading', { name: 'Overview' }).waitFor({ timeout: 120_000 });
});
