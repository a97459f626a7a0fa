const { DynamoDB } = require('@aws-sdk/client-dynamodb');
const evenkeel = require('evenkeel').connect();

const dynamodb = new DynamoDB({});
beforeEach(() => evenkeel.reset());

test('a write survives a server error', async () => {
  await evenkeel.fault('error', { operation: 'PutItem', count: 1 });
  await dynamodb.putItem({ TableName: 'places', Item: { city: { S: 'Porto' } } });
  expect((await dynamodb.scan({ TableName: 'places' })).Count).toBe(1);
});
