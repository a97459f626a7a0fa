// The environment variables of the AWS SDK.
/** @import { Service } from '../types/index.js' */
const { subscribe, unsubscribe } = require('node:diagnostics_channel');

const REQUESTS = 'http.client.request.created';
// The host names of DynamoDB and its streams in all of AWS's partitions, including those of accounts and VPC endpoints.
const AWS_HOST = /(^|[.-])(dynamodb|ddb)(-fips)?\.[a-z]+(-[a-z]+)+-\d+\./;
const SERVICES = ['application-auto-scaling', 'iam', 'kms', 'lambda', 'sts'];

/**
 * A client misses the variables if its SDK is old, if it ignores them, or if a test has cleared them.
 * @param {unknown} message
 */
function rejectAws(message) {
  const { request } = /** @type {{ request: import('node:http').ClientRequest }} */ (message);
  if (AWS_HOST.test(request.host)) {
    request.destroy(
      new Error(`Evenkeel blocked a request to ${request.host}; give the client the endpoint of the test's server`),
    );
  }
}

/**
 * Points the SDK at a server.
 * @param {string} endpoint
 * @param {Service[]} [services]
 * @param {NodeJS.ProcessEnv} [variables]
 */
function configureSdk(endpoint, services = [], variables = process.env) {
  const unknown = services.find((name) => !SERVICES.includes(name));
  if (unknown) {
    throw new Error(`unknown service '${unknown}'; use ${SERVICES.join(', ')}`);
  }
  for (const service of ['dynamodb', 'dynamodb-streams', ...services]) {
    variables[`AWS_ENDPOINT_URL_${service.toUpperCase().replaceAll('-', '_')}`] = endpoint;
  }
  unsubscribe(REQUESTS, rejectAws);
  subscribe(REQUESTS, rejectAws);
  // A profile would take precedence over the credentials below.
  delete variables.AWS_PROFILE;
  delete variables.AWS_SESSION_TOKEN;
  Object.assign(variables, {
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'false',
    AWS_REGION: variables.AWS_REGION || 'local',
    AWS_ACCESS_KEY_ID: 'any',
    AWS_SECRET_ACCESS_KEY: 'any',
  });
}

/** Keeps code that runs before a worker has its server away from AWS. The host name appears in the SDK's error. */
function blockSdk() {
  configureSdk('http://evenkeel-starts-after-global-setup.invalid');
}

module.exports = { blockSdk, configureSdk };
