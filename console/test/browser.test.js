// Tests the console in a real browser against the server at EVENKEEL_ENDPOINT. Skipped if either is missing.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';
import { chromium } from 'playwright-core';

const ENDPOINT = process.env.EVENKEEL_ENDPOINT;
const PICTURES = process.env.EVENKEEL_PICTURES;

const browserPath = [process.env.CHROMIUM ?? '', ...(process.env.PATH ?? '').split(delimiter)
  .flatMap((folder) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name)))]
  .find((path) => path !== '' && existsSync(path));

const skip = !ENDPOINT ? 'EVENKEEL_ENDPOINT is not set' : !browserPath ? 'Chromium is not installed' : false;

/** Unique for each run, because the server may be reused. */
const TABLE = `places-${Date.now()}`;

/** @type {import('playwright-core').Browser} */
let browser;
/** @type {import('playwright-core').Page} */
let page;
/** Errors that the page reported. @type {string[]} */
const complaints = [];

before(async () => {
  if (!skip) {
    browser = await chromium.launch({ executablePath: browserPath });
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.on('pageerror', (error) => complaints.push(String(error)));
    // Chromium also logs every HTTP error response, and some of those are expected.
    page.on('console', (message) => message.type() === 'error' && !message.text().startsWith('Failed to load')
      && complaints.push(message.text()));
    page.setDefaultTimeout(20_000);
  }
});

after(() => browser?.close());

/** @param {string} name */
async function picture(name) {
  if (PICTURES) {
    mkdirSync(PICTURES, { recursive: true });
    await page.screenshot({ path: join(PICTURES, `${name}.png`) });
  }
}

/** @param {string} name */
const button = (name) => page.getByRole('button', { name, exact: true });

const rows = () => page.locator('.grid tbody tr');

/** Creates an item with the form. @param {Record<string, string>} fields @param {Record<string, string>} [more] */
async function add(fields, more = {}) {
  await button('Create item').click();
  for (const [name, value] of Object.entries(fields)) {
    await page.getByLabel(name, { exact: true }).last().fill(value);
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
  await page.goto(`${ENDPOINT}/console`);
  await page.getByRole('link', { name: 'Create table' }).first().click();
  await page.getByLabel('Name', { exact: true }).fill(TABLE);
  await page.getByLabel('Partition key').fill('country');
  await page.getByLabel('Sort key (optional)').fill('city');
  await picture('new-table');
  await button('Create table').click();
  await page.getByRole('heading', { name: TABLE }).waitFor();
});

test('creates, queries, edits and deletes items', { skip }, async () => {
  await add({ country: 'PT', city: 'Porto' }, { river: 'Douro' });
  await add({ country: 'PT', city: 'Lisboa' }, { river: 'Tejo' });
  await add({ country: 'ES', city: 'Vigo' });
  await page.getByLabel('country').fill('PT');
  await button('Query').click();
  await rows().nth(1).waitFor();
  assert.equal(await rows().count(), 2);

  await button('PT').nth(1).click();
  await button('JSON').click();
  await page.locator('dialog textarea').fill('{"country": "PT", "city": "Porto", "river": "Douro", "people": 231962}');
  await button('Save').click();
  await page.getByRole('cell', { name: '231962' }).waitFor();
  await picture('items');

  await page.getByLabel('Select row 1').check();
  await button('Delete 1…').click();
  await button('Delete').click();
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.getByText('1 item ·').waitFor();
  assert.equal(await rows().count(), 1);
});

test('does not overwrite a concurrent update', { skip }, async () => {
  await button('PT').click();
  const other = await browser.newPage();
  await other.goto(page.url());
  await other.getByRole('button', { name: 'PT', exact: true }).click();
  await other.getByLabel('river', { exact: true }).fill('Rio Douro');
  await other.getByRole('button', { name: 'Save', exact: true }).click();
  await other.locator('dialog').waitFor({ state: 'detached' });
  await other.close();
  await page.getByLabel('river', { exact: true }).fill('Ouro');
  await button('Save').click();
  await page.getByText('This item was modified or deleted after you loaded it.').waitFor();
  await button('Reload items').click();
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
  await page.getByText('CSV in UTF-16LE with semicolons, 1 row above the header skipped').waitFor();
  await picture('import');
  await button('Import').click();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
});

test('runs a PartiQL statement and reruns it from its link', { skip }, async () => {
  await page.getByRole('link', { name: 'PartiQL' }).click();
  await page.getByLabel('Statement').fill(`SELECT city FROM "${TABLE}" WHERE country = 'FR'`);
  await button('Run').click();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
  await page.reload();
  await page.getByRole('cell', { name: 'Brest' }).waitFor();
});

test('deletes a table only after the user types its name', { skip }, async () => {
  await page.getByRole('link', { name: TABLE }).click();
  await page.getByRole('link', { name: 'Settings' }).click();
  await picture('settings');
  await button('Delete table…').click();
  assert.ok(await button('Delete').isDisabled());
  await page.getByLabel(`Type ${TABLE} to confirm`).fill(TABLE);
  await button('Delete').click();
  await page.getByRole('heading', { name: TABLE }).waitFor({ state: 'detached' });
  assert.deepEqual(complaints, []);
});
