const { DynamoDB } = require('@aws-sdk/client-dynamodb');
const { connect, start } = require('evenkeel');

jest.setTimeout(120_000);

test('start() runs a server until it is stopped', async () => {
  const server = await start({ init: 'tables' });
  const dynamodb = new DynamoDB({ endpoint: server.endpoint });
  expect((await dynamodb.listTables({})).TableNames).toEqual(['places']);
  await server.stop();
  await expect(fetch(server.endpoint)).rejects.toThrow();
});

test('a failed start reports the error of the server', async () => {
  await expect(start({ args: ['--no-such-flag'] })).rejects.toThrow(/exited during startup.*no-such-flag/s);
});

test('a fault applies until it is cleared', async () => {
  const dynamodb = new DynamoDB({ maxAttempts: 1 });
  await connect().fault('error', { table: 'places', operation: 'Scan' });
  await expect(dynamodb.scan({ TableName: 'places' })).rejects.toMatchObject({ $metadata: { httpStatusCode: 500 } });
  await connect().clearFaults();
  await dynamodb.scan({ TableName: 'places' });
});

test('closeShards() closes the shards of a stream', async () => {
  await expect(connect().closeShards('places')).rejects.toThrow(/Table places has no enabled stream/);
  const StreamSpecification = { StreamEnabled: true, StreamViewType: 'KEYS_ONLY' };
  await new DynamoDB({}).updateTable({ TableName: 'places', StreamSpecification });
  await connect().closeShards('places');
});

test('an invalid fault is rejected', async () => {
  await expect(connect().fault('latency')).rejects.toThrow(/rejected fault-add: The fault latency needs a delay/);
});

test('a fault counts its strikes, and the requests show them', async () => {
  await connect().reset();
  const fault = await connect().fault('error', { count: 1 });
  await new DynamoDB({}).scan({ TableName: 'places' });
  expect(await fault.strikes()).toBe(1);
  expect((await connect().requests()).map((each) => each.faults)).toEqual([['error'], []]);
});

test('a sweep finds a counter that a retry increments twice', async () => {
  const dynamodb = new DynamoDB({});
  const place = { TableName: 'places', Key: { city: { S: 'Porto' } } };
  const visit = () =>
    dynamodb.updateItem({
      ...place,
      UpdateExpression: 'ADD n :one',
      ExpressionAttributeValues: { ':one': { N: '1' } },
    });
  const check = async () => expect((await dynamodb.getItem(place)).Item.n.N).toBe('1');
  await expect(connect().sweep(visit, check)).rejects.toThrow(/1 of 3 runs.*UpdateItem:places:1:error-after-write/s);
  expect(await connect().sweep(visit, { check, skip: ['error-after-write'] })).toMatch('passed: 2 runs');
});

test('an access key saves and resets its own database', async () => {
  const server = await start({ init: 'tables', args: ['--isolated-databases=2'] });
  const credentials = { accessKeyId: 'other', secretAccessKey: 'any' };
  const other = new DynamoDB({ endpoint: server.endpoint, region: 'local', credentials });
  await other.putItem({ TableName: 'places', Item: { city: { S: 'Porto' } } });
  await server.database('other', 'local').save();
  await server.database('other', 'local').reset();
  expect((await other.scan({ TableName: 'places' })).Count).toBe(1);
  expect((await new DynamoDB({ endpoint: server.endpoint }).scan({ TableName: 'places' })).Count).toBe(0);
  await server.stop();
});
