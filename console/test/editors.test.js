// Checks in a real browser that editing, exporting and importing change no data by accident.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ENDPOINT, call, createTable, inspect, newPage, noEndpoint as skip, until } from './harness.js';
import { canonical, picker, randomItem } from './random.js';

const INPUTS = fileURLToPath(new URL('../../server/src/test/resources/inputs/', import.meta.url));

const page = skip || await newPage();
const { button } = page;
let tables = 0;

/** Opens a new table that has the given items. */
async function open(items = [], more = {}) {
  const TableName = `editors-${Date.now()}-${tables++}`;
  await createTable(ENDPOINT, TableName, more);
  for (let at = 0; at < items.length; at += 25) {
    const puts = items.slice(at, at + 25).map((Item) => ({ PutRequest: { Item } }));
    assert.deepEqual((await call(ENDPOINT, 'BatchWriteItem', { RequestItems: { [TableName]: puts } })).UnprocessedItems, {});
  }
  await page.visit(`${ENDPOINT}/console/#/table/${TableName}`);
  await page.getByRole('heading', { name: TableName }).waitFor();
  return TableName;
}

const byId = (items) => canonical(items).sort((a, b) => a.id.S.localeCompare(b.id.S));

const stored = async (TableName) => byId((await call(ENDPOINT, 'Scan', { TableName, ConsistentRead: true })).Items);

async function choose(path) {
  await button('Import…').click();
  await page.locator('input[type=file]').setInputFiles(path);
}

async function finishImport() {
  await button('Import').click();
  await button('Done').click();
}

async function save() {
  await button('Save').click();
  await page.closed();
}

test('an edit beside any value, in any editor, changes nothing else', { skip }, async () => {
  // The edit is inside the same attribute, so that the whole value is written back.
  const itemOf = (seed, mark) => ({ id: { S: `item-${seed}` }, ...randomItem(picker(seed)),
    both: { L: [{ S: mark }, { M: randomItem(picker(seed + 100)) }] } });
  const seeds = Array.from({ length: 9 }, (_, seed) => seed);
  const table = await open(seeds.map((seed) => itemOf(seed, 'before\r\nmark')));
  const editors = ['Form', 'JSON', 'DynamoDB JSON'];
  for (const seed of seeds) {
    await button(`item-${seed}`).click();
    for (const editor of [...editors, editors[seed % 3]]) {
      await button(editor).click();
    }
    const field = page.getByLabel(seed % 3 === 0 ? 'both[0]' : 'Item as JSON', { exact: true });
    await field.fill((await field.inputValue()).replace('before', 'after'));
    await save();
  }
  assert.deepEqual(await stored(table), byId(seeds.map((seed) => itemOf(seed, 'after\r\nmark'))));
});

test('edits nested values in the form', { skip }, async () => {
  const second = { name: { S: 'b' }, tags: { SS: ['x'] }, sig: { B: 'aGk=' } };
  const table = await open([{ id: { S: 'one' }, l: { L: [{ M: { name: { S: 'a' } } }, { M: second }] } }]);
  await button('one').click();
  await button('Remove l[0]').click();
  await button('Contents of l[0]').click();
  await button('Contents of l[0].tags').click();
  await button('Add element to l[0].tags').click();
  await page.getByLabel('l[0].tags[1]', { exact: true }).fill('y');
  await inspect(page, 'editor');
  await save();
  assert.deepEqual((await stored(table))[0].l, { L: [{ M: { ...second, tags: { SS: ['x', 'y'] } } }] });
});

test('opens the whole item from an index that has only its keys', { skip }, async () => {
  await open([{ id: { S: 'one' }, kind: { S: 'k' }, note: { S: 'not projected' } }], {
    AttributeDefinitions: ['id', 'kind'].map((AttributeName) => ({ AttributeName, AttributeType: 'S' })),
    GlobalSecondaryIndexes: [{ IndexName: 'byKind', KeySchema: [{ AttributeName: 'kind', KeyType: 'HASH' }],
      Projection: { ProjectionType: 'KEYS_ONLY' } }],
  });
  await button('note').waitFor();
  await page.getByLabel('Table or index').selectOption('byKind');
  await button('Scan').click();
  await button('note').waitFor({ state: 'detached' });
  await button('one').click();
  assert.equal(await page.getByLabel('note', { exact: true }).inputValue(), 'not projected');
  await button('Cancel').click();
});

test('a whole result survives an export and an import in every format', { skip }, async () => {
  // More items than one request formats.
  const items = Array.from({ length: 1100 }, (_, seed) =>
    ({ id: { S: `+${seed}` }, zip: { S: '10115' }, ...randomItem(picker(seed)) }));
  const source = await open(items);
  for (const form of ['ARRAY', 'LINES', 'TYPED', 'CSV']) {
    await page.visit(`${ENDPOINT}/console/#/table/${source}`);
    await page.getByRole('heading', { name: source }).waitFor();
    await button('Export…').click();
    await page.getByLabel('Format').selectOption(form);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
    const copy = await open();
    await choose(await download.path());
    await finishImport();
    assert.deepEqual(await stored(copy), byId(items), form);
  }
});

test('reports an item that only the table can reject, and imports the others', { skip }, async () => {
  const table = await open();
  const lines = ['{"id":"a"}', `{"id":"${'x'.repeat(3000)}"}`, '{"id":"b","deep":' + `${'['.repeat(40)}${']'.repeat(40)}}`, '{"id":"c"}'];
  await choose({ name: 'a.jsonl', mimeType: 'text/plain', buffer: Buffer.from(lines.join('\n')) });
  await button('Import').click();
  await page.getByText('2 lines are rejected').waitFor();
  await button('Done').click();
  assert.deepEqual((await stored(table)).map((item) => item.id.S), ['a', 'c']);
});

/** The number of items of each file, and attributes of the first one. */
const FILES = {
  'phones.csv': [2, { phone: { S: '+351912345678' } }],
  'duplicate-keys.csv': [2, { a: { S: 'y' } }],
  'scan.json': [1, {}],
  'slash-comment.jsonl': [3, {}],
  's3-export.json.gz': [1, {}],
  'constructor.jsonl': [2, { constructor: { S: 'Ferrari' } }],
};

for (const [name, [count, attributes]] of Object.entries(FILES)) {
  test(`imports and shows ${name}`, { skip }, async () => {
    const table = await open();
    await choose(INPUTS + name);
    await finishImport();
    await page.locator('.grid tbody tr').nth(count - 1).waitFor();
    const items = await stored(table);
    assert.equal(items.length, count);
    assert.deepEqual(items[0], { ...items[0], ...attributes });
  });
}

test('asks for the decimal separator, and rejects a row with an extra cell', { skip }, async () => {
  const table = await open();
  await choose(`${INPUTS}extra-cell.csv`);
  await page.getByText('Line 2: the row has 3 cells').waitFor();
  await page.locator('input[type=file]').setInputFiles(`${INPUTS}thousands.csv`);
  await page.getByText(/ambiguous number.*choose the decimal separator/).waitFor();
  await page.getByLabel('Decimal separator').selectOption('COMMA');
  await finishImport();
  assert.deepEqual((await stored(table)).map((item) => item.price.N), ['1234', '2500']);
});

test('every doubt about a file has a control that settles it', { skip }, async () => {
  const table = await open();
  const text = 'id,,price,version,city\na,0,5,1.10,\xA3\xF3d\x9F\nb,1,N/A,1.1,Porto\n';
  await choose({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from(text, 'latin1') });
  await page.getByText(/line 2: invalid UTF-8.*choose the encoding$/).waitFor();
  await page.getByLabel('Encoding').selectOption('windows-1250');
  await page.getByText(/has no name.*select "Skip unnamed columns"/).waitFor();
  await page.getByLabel('Skip unnamed columns').check();
  await page.getByText(/enter such cells under "No value", or choose the column's type$/).waitFor();
  await page.getByLabel('No value').fill('- N/A');
  await page.getByText(/would become the same number.*; choose the column's type$/).waitFor();
  await page.getByLabel('Type of version').selectOption('string');
  await finishImport();
  assert.deepEqual(await stored(table), [
    { id: { S: 'a' }, price: { N: '5' }, version: { S: '1.10' }, city: { S: 'Łódź' } },
    { id: { S: 'b' }, version: { S: '1.1' }, city: { S: 'Porto' } }]);

  const other = await open();
  await choose(`${INPUTS}scan-truncated.json`);
  await page.getByText(/the scan is incomplete.*select "Accept a partial scan"/).waitFor();
  await page.getByLabel('Accept a partial scan').check();
  await finishImport();
  assert.equal((await stored(other)).length, 1);
});

test('changing a type and changing it back keeps the value', { skip }, async () => {
  const item = { id: { S: 'one' }, m: { M: { x: { S: '1' } } }, s: { S: 'hello' }, mark: { S: '' } };
  const table = await open([item]);
  await button('one').click();
  for (const [name, types] of [['m', ['L', 'S', 'M']], ['s', ['N', 'BOOL', 'NULL', 'S']]]) {
    for (const type of types) {
      await page.getByLabel(`Type of ${name}`, { exact: true }).selectOption(type);
    }
  }
  await page.getByLabel('mark', { exact: true }).fill('saved');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('cell', { name: 'saved' }).waitFor();
  assert.deepEqual(await stored(table), [{ ...item, mark: { S: 'saved' } }]);
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'one');
});

test('does not change a table that has replaced the one on the screen', { skip }, async () => {
  const Item = { id: { S: 'one' } };
  const TableName = await open([Item]);
  await page.getByLabel('Select row 1').check();
  await button('Delete 1…').click();
  await call(ENDPOINT, 'DeleteTable', { TableName });
  await until(() => createTable(ENDPOINT, TableName).then(() => true));
  await call(ENDPOINT, 'PutItem', { TableName, Item });
  await button('Delete').click();
  await page.getByText('was deleted and created again').waitFor();
  assert.deepEqual(await stored(TableName), [Item]);
  await button('Cancel').click();
});
