import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAGE } from './page.js';

const { EVERYTHING, Incomplete, requestOf } = await import(`${PAGE}/search.js`);
const { schemaOf } = await import(`${PAGE}/schema.js`);
const { readPage } = await import(`${PAGE}/reader.js`);
const { LANGUAGES } = await import(`${PAGE}/code.js`);

const SCHEMA = schemaOf({
  TableName: 't',
  TableStatus: 'ACTIVE',
  AttributeDefinitions: [{ AttributeName: 'a', AttributeType: 'S' }, { AttributeName: 'b', AttributeType: 'N' },
    { AttributeName: 'c', AttributeType: 'S' }],
  KeySchema: [{ AttributeName: 'a', KeyType: 'HASH' }, { AttributeName: 'b', KeyType: 'RANGE' }],
  GlobalSecondaryIndexes: [{ IndexName: 'by-c', IndexStatus: 'ACTIVE', Projection: { ProjectionType: 'ALL' },
    KeySchema: [{ AttributeName: 'c', KeyType: 'HASH' }] }],
});

/** @param {string} name @param {string} operator @param {string} value @param {object} [more] */
const term = (name, operator, value, more = {}) => ({ name, operator, type: 'S', value, ...more });

test('builds a query from typed key conditions and filters', () => {
  const { operation, body } = requestOf(SCHEMA, { ...EVERYTHING, backwards: true,
    keys: [term('a', '=', 'x'), term('b', 'between', '1', { upper: '2' })],
    filters: [term('address.city', 'begins_with', 'P'), term('tags[0]', 'not exists', '')] });
  assert.equal(operation, 'Query');
  assert.equal(body.KeyConditionExpression, '#n0 = :v0 AND #n1 BETWEEN :v1 AND :v2');
  assert.equal(body.FilterExpression, 'begins_with(#n2.#n3, :v3) AND attribute_not_exists(#n4[0])');
  assert.deepEqual(body.ExpressionAttributeNames, { '#n0': 'a', '#n1': 'b', '#n2': 'address', '#n3': 'city', '#n4': 'tags' });
  assert.deepEqual(body.ExpressionAttributeValues[':v1'], { N: '1' });
  assert.equal(body.ScanIndexForward, false);
});

test('rejects an invalid query before sending it', () => {
  assert.throws(() => requestOf(SCHEMA, EVERYTHING), Incomplete);
  assert.throws(() => requestOf(SCHEMA, { ...EVERYTHING, keys: [term('a', '=', 'x'), term('b', '=', 'y')] }), /not a number/);
});

/** Stubs fetch to return these responses in order, and records the requests. @param {any[]} answers */
function serve(answers) {
  /** @type {any[]} */
  const bodies = [];
  globalThis.fetch = /** @type {any} */ (async (/** @type {string} */ _, /** @type {any} */ request) => {
    bodies.push(JSON.parse(request.body));
    return new Response(JSON.stringify(answers.shift()));
  });
  return bodies;
}

/** @param {number} at */
const item = (at) => ({ a: { S: 'x' }, b: { N: String(at) }, c: { S: 'y' } });

test('reads until the page is full and starts the next page after its last item', async () => {
  const bodies = serve([
    { Items: [], ScannedCount: 900, LastEvaluatedKey: { a: { S: 'x' }, b: { N: '0' } },
      ConsumedCapacity: { CapacityUnits: 128 } },
    { Items: [item(1), item(2), item(3)], ScannedCount: 800, LastEvaluatedKey: item(9),
      ConsumedCapacity: { CapacityUnits: 100 } },
  ]);
  const request = requestOf(SCHEMA, { ...EVERYTHING, scan: true, index: 'by-c', filters: [term('d', 'exists', '')] });
  const page = await readPage(SCHEMA, request, { size: 2 });
  assert.deepEqual(structuredClone(page), { items: [item(1), item(2)], next: item(2), scanned: 1700, capacity: 228 });
  assert.deepEqual(bodies[1].ExclusiveStartKey, { a: { S: 'x' }, b: { N: '0' } });
  assert.equal(bodies[0].Limit, undefined);
});

test('the last page has no next key', async () => {
  serve([{ Items: [item(1)], ScannedCount: 1 }]);
  const page = await readPage(SCHEMA, requestOf(SCHEMA, { ...EVERYTHING, scan: true }), { size: 1 });
  assert.equal(page.next, undefined);
});

test('code samples quote user input', () => {
  const request = requestOf(SCHEMA, { ...EVERYTHING, keys: [term('a', '=', 'it\'s $HOME "x"')] });
  assert.match(LANGUAGES['AWS CLI'](request, 'http://h'), /it'\\''s \$HOME/);
  assert.match(LANGUAGES.Python(request, 'http://h'), /"it's \$HOME \\"x\\""/);
  assert.match(LANGUAGES.Java(request, 'http://h'), /AttributeValue\.fromS\("it's \$HOME \\"x\\""\)/);
  const binary = { operation: 'PutItem', body: { Item: { k: { B: 'QQ==' }, B: { S: 'x' } } } };
  assert.match(LANGUAGES.JavaScript(binary, 'http://h'), /Buffer\.from\("QQ==", "base64"\)/);
});
