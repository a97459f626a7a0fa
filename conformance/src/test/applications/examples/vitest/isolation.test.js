// Several copies of this file run in parallel. Each must start with an empty table, and see only its own item.
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { connect } from 'evenkeel';
import { expect, test } from 'vitest';

test('each file has the initial tables to itself', async () => {
  const dynamodb = new DynamoDB({});
  await dynamodb.putItem({ TableName: 'places', Item: { city: { S: import.meta.url } } });
  expect((await dynamodb.scan({ TableName: 'places' })).Items).toEqual([{ city: { S: import.meta.url } }]);
  // The reset before the next file must clear this fault too.
  await connect().fault('error');
});
