// The code that the setups for Jest and Vitest share.
/** @import { Options, Server } from '../types/index.js' */
const path = require('node:path');
const { start } = require('./index.js');

/** @type {Map<string, Promise<Server>>} */
const servers = new Map();

/**
 * Returns the endpoint of a worker's server in its initial state. The first call starts the server.
 * @param {string} worker
 * @param {string} root the directory that the paths of the options are relative to
 * @param {Options} options
 * @returns {Promise<string>}
 */
async function freshEndpoint(worker, root, { init, args }) {
  const options = { init: [init || []].flat().map((each) => path.resolve(root, each)), args };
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

module.exports = { freshEndpoint };
