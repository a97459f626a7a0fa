import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAGE } from './page.js';

const { FORMATS, open } = await import(`${PAGE}/transfer.js`);
const csv = await import(`${PAGE}/csv.js`);

const SCHEMA = { table: 'places', keys: ['country', 'city'], types: { country: 'S', city: 'S' }, sources: [] };

const PORTO = { country: { S: 'PT' }, city: { S: 'Póvoa, "velha"' }, people: { N: '231962' } };

/** @param {string} text */
const utf8 = (text) => new TextEncoder().encode(text);

/** @param {string} text @param {boolean} [mark] */
const utf16 = (text, mark = true) => new Uint8Array(Buffer.from((mark ? '\uFEFF' : '') + text, 'utf16le'));

/** @param {string} name @param {Uint8Array} bytes */
const read = (name, bytes) => {
  const draft = open(SCHEMA, name, bytes);
  return { note: draft.note, ...draft.items(draft.columns) };
};

for (const [name, { ending, write }] of Object.entries(FORMATS)) {
  test(`items survive a round trip through ${name}`, () => {
    const items = [PORTO, { ...PORTO, city: { S: 'Faro' } }];
    const found = read(`places.${ending}`, utf8(write(SCHEMA, items)));
    assert.deepEqual(found.items, items);
    assert.deepEqual(found.problems, []);
  });
}

test('sets and binary values survive a round trip through plain formats, as with the CLI', () => {
  const item = { ...PORTO, tags: { SS: ['a', 'b'] }, photo: { B: 'aGk=' }, sizes: { M: { S: { S: 'small' } } } };
  for (const { ending, write } of Object.values(FORMATS)) {
    assert.deepEqual(read(`a.${ending}`, utf8(write(SCHEMA, [item]))).items, [item]);
  }
  const line = '{"country":"PT","city":"Porto","tags":{"SS":["a"]},"at":{"lat":41.1}}';
  const { items } = read('a.jsonl', utf8(line));
  assert.deepEqual(items[0].tags, { SS: ['a'] });
  assert.deepEqual(items[0].at, { M: { lat: { N: '41.1' } } });
  const rows = read('a.csv', utf8('country,city,mixed\nPT,\'4000,x\nPT,Faro,"{""N"":""5""}"\n'));
  assert.deepEqual(rows.items.map((each) => each.mixed), [{ S: 'x' }, { N: '5' }]);
  assert.deepEqual(rows.items[0].city, { S: '4000' });
});

test('escapes strings that look like formulas and restores them on import', () => {
  const item = { country: { S: '=1+1' }, city: { S: '@x' }, note: { S: '-1 or so' }, cold: { N: '-3' } };
  const text = FORMATS.csv.write(SCHEMA, [item]);
  assert.match(text, /'=1\+1,'@x,'-1 or so,-3/);
  assert.deepEqual(read('a.csv', utf8(text)).items, [item]);
});

test('detects common encodings, delimiters and header rows', () => {
  const rows = 'Places of 2026;;\r\n\r\ncountry;city;people\r\nPT;Póvoa, "velha";231962\r\n;;\r\n';
  const quoted = rows.replace('Póvoa, "velha"', '"Póvoa, ""velha"""');
  const encodings = [utf8(`\uFEFF${quoted}`), utf8(quoted.replaceAll('\r', '')), utf16(quoted), utf16(quoted, false),
    new Uint8Array(Buffer.from(quoted, 'latin1'))];
  for (const bytes of encodings) {
    const found = read('places.csv', bytes);
    assert.deepEqual(found.items, [PORTO], found.note);
    assert.match(found.note, /semicolons, 1 row above/);
  }
});

test('rejects a file without key columns and quotes its first line', () => {
  assert.throws(() => open(SCHEMA, 'a.csv', utf8('land,stadt\nPT,Porto\n')), /country and city.*Line 1 is: land,stadt/);
});

test('reports invalid rows by line number and keeps the valid rows', () => {
  const { items, problems } = read('a.csv', utf8('country,city\nPT,Porto\nPT,\n"E\nS",Vigo\n,Brest\n'));
  assert.equal(items.length, 2);
  assert.deepEqual(problems, ['Line 3: missing key attribute city', 'Line 6: missing key attribute country']);
});

test('imports numbers with leading zeros as strings by default', () => {
  const draft = open(SCHEMA, 'a.csv', utf8('country,city,code\nPT,Porto,04000\n'));
  assert.equal(draft.items(draft.columns).items[0].code.S, '04000');
  const columns = draft.columns.map((/** @type {any} */ each) => (each.name === 'code' ? { ...each, type: 'N' } : each));
  assert.equal(draft.items(columns).items[0].code.N, '04000');
});

test('reports an unterminated quoted cell', () => {
  assert.throws(() => csv.parse('a,b\n"c,d\n', ','), /Line 2: .* no closing quote/);
});
