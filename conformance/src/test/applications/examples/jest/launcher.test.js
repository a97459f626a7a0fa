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
