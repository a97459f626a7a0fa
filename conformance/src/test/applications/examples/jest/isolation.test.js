// Several copies of this file run in parallel. Each must start with an empty table, and see only its own item.
const { DynamoDB } = require('@aws-sdk/client-dynamodb');

test('each file has the initial tables to itself', async () => {
  const dynamodb = new DynamoDB({});
  await dynamodb.putItem({ TableName: 'places', Item: { city: { S: __filename } } });
  expect((await dynamodb.scan({ TableName: 'places' })).Items).toEqual([{ city: { S: __filename } }]);
});
