// The code that the setups for Jest and Vitest share.
/** @import { Options, Server } from '../types/index.js' */
const { start } = require('./index.js');

/** @type {Map<string, Promise<Server>>} */
const servers = new Map();

/**
 * Returns the endpoint of a worker's server in its initial state. The first call starts the server.
 * @param {string} worker
 * @param {Options} options
 * @returns {Promise<string>}
 */
async function freshEndpoint(worker, options) {
  const key = JSON.stringify([worker, options]);
  const existing = servers.get(key);
  const pending = existing ?? start(options);
  servers.set(key, pending);
  const server = await pending;
  if (existing) {
    await server.reset();
  }
  return server.endpoint;
}

/**
 * Sets the environment variables that point the AWS SDK at a server.
 * @param {NodeJS.ProcessEnv} variables
 * @param {string} endpoint
 */
function configureSdk(variables, endpoint) {
  // A profile would take precedence over the credentials below.
  delete variables.AWS_PROFILE;
  delete variables.AWS_SESSION_TOKEN;
  Object.assign(variables, {
    AWS_ENDPOINT_URL_DYNAMODB: endpoint,
    AWS_ENDPOINT_URL_DYNAMODB_STREAMS: endpoint,
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'false',
    AWS_REGION: variables.AWS_REGION || 'local',
    AWS_ACCESS_KEY_ID: 'any',
    AWS_SECRET_ACCESS_KEY: 'any',
  });
}

module.exports = { configureSdk, freshEndpoint };
