import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAGE } from './page.js';

const { JsonError, itemOf, itemText, parseValue } = await import(`${PAGE}/json.js`);
const { complaint, isSame, lineText, summary } = await import(`${PAGE}/values.js`);

const { sortedBy } = await import(`${PAGE}/columns.js`);

const parseItem = (text) => itemOf(text, 'plain');
const plainItem = (item) => itemText(item, 'plain');

const LONG = '12345678901234567890123456789012345678';

test('numbers keep their full precision in plain JSON', () => {
  const item = { n: { N: LONG }, small: { N: '1E-130' } };
  assert.deepEqual({ ...parseItem(plainItem(item)) }, item);
});

test('reports invalid JSON with a line number', () => {
  assert.throws(() => parseItem('{\n  "a": 1,\n  "a": 2 }'), (/** @type {any} */ error) =>
    error instanceof JsonError && error.line === 3 && /duplicate/.test(error.message));
  assert.throws(() => parseItem('[1]'), /must be a JSON object/);
  assert.throws(() => parseValue('{"a": 01}'), /comma or }/);
  assert.throws(() => parseValue('"a\nb"'), /line break/);
});

test('treats built-in JavaScript property names as ordinary attribute names', () => {
  const item = parseItem('{"__proto__": 1, "constructor": "x"}');
  assert.deepEqual(Object.keys(item), ['__proto__', 'constructor']);
  assert.equal(plainItem(item), '{\n  "__proto__": 1,\n  "constructor": "x"\n}');
});

test('summarises a large value quickly', () => {
  const large = { L: Array.from({ length: 100_000 }, () => ({ S: 'x'.repeat(100) })) };
  assert.equal(summary(large, 50).length, 51);
  assert.equal(summary({ S: 'short' }), 'short');
  assert.equal(summary({ B: 'QQ==' }), 'QQ==');
  assert.equal(summary({ B: 'AAAA'.repeat(100) }), '300 bytes');
  assert.equal(lineText({ M: { a: { SS: ['x'] } } }), '{"a": ["x"]}');
});

test('order matters only in lists', () => {
  assert.ok(isSame({ SS: ['a', 'b'] }, { SS: ['b', 'a'] }));
  assert.ok(isSame({ M: { a: { N: '1' }, b: { N: '2' } } }, { M: { b: { N: '2' }, a: { N: '1' } } }));
  assert.ok(!isSame({ L: [{ N: '1' }, { N: '2' }] }, { L: [{ N: '2' }, { N: '1' }] }));
  assert.ok(!isSame({ S: '1' }, { N: '1' }));
  assert.ok(!isSame(undefined, { S: '' }));
});

test('detects values that the service would reject', () => {
  assert.match(complaint({ N: '1,5' }), /not a number/);
  assert.match(complaint({ NS: [] }), /at least one/);
  assert.match(complaint({ BS: ['?'] }), /Base64/);
  assert.equal(complaint({ N: '-1.5e3' }), '');
});

test('rejects DynamoDB JSON without type descriptors', () => {
  assert.throws(() => itemOf('{"a": "x"}', 'typed'), /type descriptor/);
  assert.throws(() => itemOf('{"a": {"S": 1}}', 'typed'), /type descriptor/);
});

test('sorts numbers by their exact value, and missing values last', () => {
  const numbers = ['-10', '-1E-130', '0.5', '9', LONG, `${LONG.slice(0, -1)}9`, '1E+125'];
  const items = [{}, ...numbers.toReversed().map((N) => ({ n: { N } }))];
  assert.deepEqual(sortedBy(items, { sort: 'n' }).map((item) => item.n?.N), [...numbers, undefined]);
  assert.equal(sortedBy(items, { sort: 'n', descending: true })[0].n.N, '1E+125');
});
