// Tests the console in a real browser against the server at EVENKEEL_ENDPOINT. Skipped if either is missing.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENDPOINT, inspect, newPage, noEndpoint as skip } from './harness.js';

/** Unique for each run, because the server may be reused. */
const TABLE = `places-${Date.now()}`;

const page = skip || await newPage();
const { button } = page;

const rows = () => page.locator('.grid tbody tr');

/** Creates an item with the form. @param {Record<string, string>} fields @param {Record<string, string>} [more] */
async function add(fields, more = {}) {
  await button('Create item').click();
  for (const [name, value] of Object.entries(fields)) {
    await page.getByRole('dialog').getByLabel(name, { exact: true }).fill(value);
  }
  for (const [name, value] of Object.entries(more)) {
    await page.getByLabel('New attribute name').fill(name);
    await button('Add').click();
    await page.getByLabel(name, { exact: true }).fill(value);
  }
  await button('Save').click();
  await page.locator('dialog').waitFor({ state: 'detached' });
}

test('creates a table', { skip }, async () => {
  await page.visit(`${ENDPOINT}/console`);
  await page.follow(page.getByRole('link', { name: 'Create table' }).first());
  await page.getByLabel('Name', { exact: true }).fill(TABLE);
  await page.getByLabel('Partition key').fill('country');
  await page.getByLabel('Sort key (optional)').fill('city');
  await inspect(page, 'new-table');
  await button('Create table').click();
  await page.getByRole('heading', { name: TABLE }).waitFor();
});

test('creates, queries, edits and deletes items', { skip }, async () => {
  await add({ country: 'PT', city: 'Porto' }, { river: 'Douro' });
  await add({ country: 'PT', city: 'Lisboa' }, { river: 'Tejo' });
  await add({ country: 'ES', city: 'Vigo' });
  await page.getByRole('cell', { name: 'Vigo' }).waitFor();
  await page.getByText('Query', { exact: true }).click();
  await page.getByLabel('country').fill('PT');
  await button('Query').click();
  await page.getByText('2 items · 0.5 RCU').waitFor();
  assert.equal(await rows().count(), 2);

  await button('PT').nth(1).click();
  await button('JSON').click();
  await page.locator('dialog textarea').fill('{"country": "PT", "city": "Porto", "river": "Douro", "people": 231962}');
  await button('Save').click();
  await page.getByRole('cell', { name: '231962' }).waitFor();
  await inspect(page, 'items');

  await page.getByLabel('Select row 1').check();
  await button('Delete 1…').click();
  await button('Delete').click();
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.getByText('1 item ·').waitFor();
  assert.equal(await rows().count(), 1);
});

test('does not overwrite a concurrent update', { skip }, async () => {
  await button('PT').click();
  const other = await newPage();
  await other.goto(page.url());
  await other.getByRole('button', { name: 'PT', exact: true }).click();
  await other.getByLabel('river', { exact: true }).fill('Rio Douro');
  await other.getByRole('button', { name: 'Save', exact: true }).click();
  await other.locator('dialog').waitFor({ state: 'detached' });
  await other.close();
  await page.getByLabel('river', { exact: true }).fill('Ouro');
  await button('Save').click();
  await page.getByText('This item was modified or deleted after you loaded it.').waitFor();
  await button('Discard changes and reload').click();
  await page.getByRole('cell', { name: 'Rio Douro' }).waitFor();
});

test('renders stored markup as text', { skip }, async () => {
  const markup = '<img src=x onerror="document.title = \'script\'"><b>bold</b>';
  await add({ country: markup, city: markup });
  await page.getByText('Scan', { exact: true }).click();
  await button('Scan').click();
  await page.getByText(markup).first().waitFor();
  assert.equal(await page.locator('.grid img, .grid b').count(), 0);
  assert.equal(await page.title(), 'Evenkeel');
});

test('imports a CSV file from a spreadsheet', { skip }, async () => {
  await button('Import…').click();
  const text = 'Cities of 2026;;\r\ncountry;city;people\r\nFR;Brest;139456\r\nIE;Cork;222333\r\n';
  await page.locator('input[type=file]').setInputFiles(
    { name: 'cities.csv', mimeType: 'text/csv', buffer: Buffer.from(`\uFEFF${text}`, 'utf16le') });
  await page.getByLabel('Encoding').selectOption('UTF-16');
  await page.getByText('CSV with semicolons, 1 row above the header').waitFor();
  await inspect(page, 'import');
  await button('Import').click();
  await button('Done').click();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
});

test('runs a PartiQL statement and reruns it from its link', { skip }, async () => {
  await page.follow(page.getByRole('link', { name: 'PartiQL' }));
  await page.getByLabel('Statement').fill(`SELECT city FROM "${TABLE}" WHERE country = 'FR'`);
  await button('Run').click();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
  await page.reload();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
});

test('asks before a PartiQL DELETE, and reports that it succeeded', { skip }, async () => {
  await page.getByLabel('Statement').fill(`DELETE FROM "${TABLE}" WHERE country = 'FR' AND city = 'Brest'`);
  await button('Run').click();
  await button('Delete').click();
  await page.getByText('The statement succeeded.').waitFor();
  await inspect(page, 'partiql');
});

test('shows items at once, and sorts and hides columns', { skip }, async () => {
  await page.follow(page.getByRole('link', { name: TABLE }));
  await button('people').click();
  await page.locator('[aria-sort=ascending]').waitFor();
  assert.match(await rows().first().innerText(), /Cork/);
  await button('people').click();
  await page.locator('[aria-sort=descending]').waitFor();
  assert.match(await rows().first().innerText(), /Porto/);
  await button('Columns…').click();
  await page.getByLabel('river').click();
  await inspect(page, 'columns');
  await button('Done').click();
  await page.reload();
  await button('people').waitFor();
  assert.equal(await button('river').count(), 0);
});

test('asks before it discards edits', { skip }, async () => {
  await button('PT').click();
  await page.getByLabel('river', { exact: true }).fill('unsaved');
  for (let presses = 0; presses < 4; presses++) {
    await page.keyboard.press('Escape');
    await page.getByText('Discard your changes?').waitFor({ state: presses % 2 === 0 ? 'visible' : 'detached' });
  }
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.dismiss()), page.evaluate(() => {
    location.hash = '#/sql';
  })]);
  assert.equal(await page.getByLabel('river', { exact: true }).inputValue(), 'unsaved');
  await button('Cancel').click();
  await button('Discard').click();
  await page.closed();
});

test('asks before it turns off a stream', { skip }, async () => {
  await page.follow(page.getByRole('link', { name: 'Settings' }));
  const card = page.getByRole('region', { name: 'Stream' });
  await card.getByRole('button', { name: 'Turn on' }).click();
  await card.getByRole('button', { name: 'Turn off…' }).click();
  await page.getByText('Consumers receive no further changes.').waitFor();
  await button('Cancel').click();
  await page.follow(page.getByRole('link', { name: 'Stream' }));
  await inspect(page, 'stream');
  await page.follow(page.getByRole('link', { name: 'Settings' }));
  await card.getByText('On', { exact: true }).waitFor();
});

test('manages tags, capacity and backups', { skip }, async () => {
  await page.follow(page.getByRole('link', { name: 'Tags' }));
  await page.getByLabel('Key', { exact: true }).fill('team');
  await page.getByLabel('Value').fill('maps');
  await button('Add tag').click();
  await page.getByRole('cell', { name: 'maps' }).waitFor();
  await inspect(page, 'tags');
  await page.getByLabel('Key').fill('team');
  await page.keyboard.press('Enter');
  await page.getByText('The value changes from “maps” to “”.').waitFor();
  await button('Replace').click();
  await page.getByRole('cell', { name: 'maps' }).waitFor({ state: 'detached' });

  await page.follow(page.getByRole('link', { name: 'Capacity' }));
  await page.getByLabel('Capacity mode').selectOption('PROVISIONED');
  await page.getByLabel('Read capacity units').fill('77');
  await page.getByLabel('Write capacity units').fill('88');
  await button('Update…').click();
  await button('Update').click();
  await page.getByRole('cell', { name: '77' }).waitFor();
  await page.getByText('Auto scaling is off.').waitFor();

  await page.follow(page.getByRole('main').getByRole('link', { name: 'Backups' }));
  await button(`Back up ${TABLE}…`).click();
  await page.getByLabel('Backup name').fill('first');
  await button('Create backup').click();
  await page.getByRole('cell', { name: TABLE }).getByRole('link').waitFor();
  await button('Restore backup first…').waitFor();
  await inspect(page, 'backups');
  await button('Restore backup first…').click();
  await page.getByLabel('New table name').fill(TABLE);
  await page.getByText('already exists').waitFor();
  await page.getByLabel('New table name').fill(`copy-${TABLE}`);
  await button('Restore').click();
  await page.getByRole('cell', { name: 'Cork' }).waitFor();
});

test('deletes a table only after the user types its name', { skip }, async () => {
  await page.follow(page.getByRole('link', { name: TABLE, exact: true }));
  await page.follow(page.getByRole('link', { name: 'Settings' }));
  await inspect(page, 'settings');
  await button('Delete table…').click();
  assert.ok(await button('Delete').isDisabled());
  await page.getByLabel(`Type ${TABLE} to confirm`).fill(TABLE);
  await button('Delete').click();
  await page.getByRole('heading', { name: TABLE }).waitFor({ state: 'detached' });
});
