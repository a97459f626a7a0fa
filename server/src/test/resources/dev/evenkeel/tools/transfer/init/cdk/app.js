// `cdk synth --app 'node app.js'` writes cdk.out.
const { App, Stack, aws_dynamodb: db, aws_lambda: lambda, aws_lambda_event_sources: sources } = require('aws-cdk-lib');

const app = new App();
const data = new Stack(app, 'Data');
const key = (name) => ({ name, type: db.AttributeType.STRING });
const things = new db.TableV2(data, 'Things', {
  tableName: 'things',
  partitionKey: key('id'),
  dynamoStream: db.StreamViewType.NEW_IMAGE,
  timeToLiveAttribute: 'expires',
  globalSecondaryIndexes: [{ indexName: 'owners', partitionKey: key('owner') }],
});
new db.Table(data, 'Orders', { partitionKey: key('id') });
new lambda.Function(new Stack(app, 'Api'), 'audit', {
  runtime: lambda.Runtime.NODEJS_22_X,
  handler: 'index.handler',
  code: lambda.Code.fromInline('exports.handler = async () => {};'),
  events: [new sources.DynamoEventSource(things, { startingPosition: lambda.StartingPosition.LATEST, batchSize: 7 })],
});
