// Jest and Vitest both use this file.
const { DynamoDB } = require('@aws-sdk/client-dynamodb');
const evenkeel = require('evenkeel').connect();

const dynamodb = new DynamoDB({});
const place = { TableName: 'places', Key: { city: { S: 'Porto' } } };
const visits = async () => Number((await dynamodb.getItem({ ...place, ConsistentRead: true })).Item?.n.N ?? 0);
const update = (UpdateExpression, n) =>
  dynamodb.updateItem({ ...place, UpdateExpression, ExpressionAttributeValues: { ':n': { N: `${n}` } } });

test('a race finds a lost update', async () => {
  const set = async () => update('SET n = :n', (await visits()) + 1);
  const add = () => update('ADD n :n', 1);
  const check = async () => expect(await visits()).toBe(2);
  await expect(evenkeel.race(set, set, check)).rejects.toThrow(/Action 1 \(set\).*'only' to 1,2,1,2/s);
  await expect(evenkeel.race(set, set, check, { maxRuns: 2 })).rejects.toThrow(/reached its limit/);
  expect(await evenkeel.race(add, add, check)).toBe('Race passed: 2 runs.');
}, 120_000);
