// Makes the calls that ClientReportsTest expects, with the reporting middleware.
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';

const [endpoint, closed, TableName, middleware] = process.argv.slice(2);
const { reportMetrics } = await import(middleware);

const working = new DynamoDBClient({ endpoint });
const broken = new DynamoDBClient({ endpoint: closed, maxAttempts: 2 });
const reports = [
  reportMetrics(working, { onError: console.error }),
  reportMetrics(broken, { endpoints: [closed, endpoint], zone: 'a', onError: console.error }),
];
const documents = DynamoDBDocumentClient.from(working);
await documents.send(new PutCommand({ TableName, Item: { p: 'a' } }));
await documents.send(new PutCommand({ TableName, Item: { wrong: 'a' } })).catch(() => {});
await DynamoDBDocumentClient.from(broken).send(new GetCommand({ TableName, Key: { p: 'a' } })).catch(() => {});
await Promise.all(reports.map((each) => each.close()));
