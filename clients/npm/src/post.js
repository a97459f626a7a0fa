// Tests often replace the global fetch, which would then swallow our requests.
const http = require('node:http');
const https = require('node:https');
const { text } = require('node:stream/consumers');

/**
 * @param {URL} url
 * @param {object} json
 * @param {object} [headers]
 * @returns {Promise<{ status: number | undefined, body: string }>}
 */
async function post(url, json, headers) {
  /** @type {http.IncomingMessage} */
  const response = await new Promise((resolve, reject) => {
    const options = { method: 'POST', agent: false, headers: { 'Content-Type': 'application/json', ...headers } };
    (url.protocol === 'https:' ? https : http)
      .request(url, options, resolve)
      .on('error', reject)
      .end(JSON.stringify(json));
  });
  return { status: response.statusCode, body: await text(response) };
}

module.exports = { post };
