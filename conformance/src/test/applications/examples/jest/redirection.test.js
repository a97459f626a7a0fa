const { once } = require('node:events');
const { Agent, createServer } = require('node:http');
const { DynamoDB } = require('@aws-sdk/client-dynamodb');

const createdOnImport = new DynamoDB({});

test('a client that is created on import uses Evenkeel', async () => {
  expect((await createdOnImport.listTables({})).TableNames).toEqual(['places']);
});

test('a client that ignores the variables cannot reach AWS', async () => {
  const hosts = [];
  const aws = createServer((request, response) => {
    hosts.push(request.headers.host.split(':')[0]);
    response.setHeader('Connection', 'close').end('{}');
  });
  await once(aws.listen(0, '127.0.0.1').unref(), 'listening');
  // Every name resolves to the stand-in for AWS.
  const httpAgent = new Agent({ lookup: (host, options, done) => done(null, [{ address: '127.0.0.1', family: 4 }]) });
  const list = (host) =>
    new DynamoDB({ endpoint: `http://${host}:${aws.address().port}`, requestHandler: { httpAgent } }).listTables({});

  await expect(list('dynamodb.eu-west-1.aws.invalid')).rejects.toThrow(/Evenkeel blocked a request/);
  await list('other.invalid');
  expect(hosts).toEqual(['other.invalid']);
  httpAgent.destroy();
  aws.close();
});
