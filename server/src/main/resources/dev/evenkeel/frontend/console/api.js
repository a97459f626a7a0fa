// All communication with the server. The console calls the same operations as the SDKs and the CLI.

import { capitalized } from './format.js';
import { parseJson } from './values.js';

/**
 * @typedef {object} Session
 * @property {string} region
 * @property {boolean} keys whether the server has access keys, which makes signing in mandatory
 * @property {string} user access key ID of the signed-in user; empty if not signed in
 */

/** An error response from the service, with its original type and message. */
export class ServiceError extends Error {
  /**
   * @param {string} type such as `ValidationException`
   * @param {string} message
   * @param {Record<string, any>} members of the response body
   */
  constructor(type, message, members = {}) {
    super(message || type);
    this.type = type;
    this.members = members;
    /** Whether the request was a change whose outcome is unknown. */
    this.mayHaveApplied = false;
  }
}

const FORBIDDEN = 403;

/** The errors that do not say whether a request has taken effect. */
const UNKNOWN_OUTCOMES = ['InternalServerError', 'NoAnswer', 'HTTP 500', 'HTTP 502', 'HTTP 504'];

/**
 * A link can run a SELECT without a question, so this skips only comments whose end is beyond doubt.
 *
 * @param {string} statement
 */
export const isSelect = (statement) => /^(\s|--[^\r\n]*\n|\/\*[^*/]*\*\/)*select/i.test(statement);

/** Listeners to notify when the session is no longer valid. */
const signedOut = new Set();

/** @param {() => void} listener @returns {() => void} a function that removes the listener */
export function onSignedOut(listener) {
  signedOut.add(listener);
  return () => signedOut.delete(listener);
}

/**
 * Calls an operation of DynamoDB or DynamoDB Streams.
 *
 * @param {string} operation such as `GetItem`
 * @param {object} body
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>} the response body
 */
export async function call(operation, body, signal) {
  const request = () => post('api', JSON.stringify(body), signal, target(operation));
  if (/^(Describe|List|Get|Query|Scan|Search)/.test(operation) || ('Statement' in body && isSelect(`${body.Statement}`))) {
    return request();
  }
  await requireShownTable(signal);
  return request().catch((error) => {
    error.mayHaveApplied = UNKNOWN_OUTCOMES.includes(error.type);
    throw error;
  });
}

/** @type {{ name: string, id: string, checkedMillis: number } | undefined} */
let shownTable;

/** A series of writes checks the table only this often. */
const CHECK_MILLIS = 200;

/**
 * Makes every change fail once the table on the screen has been replaced by another with the same name.
 *
 * @param {string} name @param {string} id @returns {() => void} a function that ends the checks
 */
export function guardTable(name, id) {
  shownTable = { name, id, checkedMillis: -Infinity };
  return () => {
    shownTable = undefined;
  };
}

/** @param {AbortSignal} [signal] */
async function requireShownTable(signal) {
  const shown = shownTable;
  if (shown && performance.now() - shown.checkedMillis > CHECK_MILLIS) {
    if ((await call('DescribeTable', { TableName: shown.name }, signal)).Table.TableId !== shown.id) {
      throw new Error(`The table ${shown.name} was deleted and created again after you opened it. Reload the page.`);
    }
    shown.checkedMillis = performance.now();
  }
}

/** Calls an operation of the admin API. @type {typeof call} */
export const admin = (operation, body, signal) =>
  post('api', JSON.stringify(body), signal, `EvenkeelAdmin_1.${operation}`);

/** Calls an operation of Application Auto Scaling. @type {typeof call} */
export const scaling = (operation, body, signal) =>
  post('api', JSON.stringify(body), signal, `AnyScaleFrontendService.${operation}`);

/** Makes a call that only the console uses, such as `permissions`. @type {typeof call} */
export const consoleCall = (name, body, signal) =>
  post(`calls/${name}`, body instanceof Blob ? body : JSON.stringify(body), signal);

/**
 * @param {string} path @param {BodyInit} body @param {AbortSignal | undefined} signal @param {string} [operation]
 * @returns {Promise<any>}
 */
async function post(path, body, signal, operation = '') {
  const answer = await send(path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/x-amz-json-1.0', 'X-Amz-Target': operation },
    body,
    signal,
  });
  const members = await membersOf(answer);
  if (answer.ok) {
    return members;
  }
  const type = String(members.__type ?? '').replace(/^.*#/, '') || `HTTP ${answer.status}`;
  if (type === 'MissingAuthenticationTokenException') {
    signedOut.forEach((listener) => listener());
  }
  throw new ServiceError(type, members.message ?? members.Message ?? '', members);
}

/** @param {string} operation */
function target(operation) {
  const ofStreams = ['ListStreams', 'DescribeStream', 'GetShardIterator', 'GetRecords'];
  return `${ofStreams.includes(operation) ? 'DynamoDBStreams' : 'DynamoDB'}_20120810.${operation}`;
}

/** @param {Response} answer @returns {Promise<Record<string, any>>} */
async function membersOf(answer) {
  const text = await answer.text();
  return text.startsWith('{') ? parseJson(text) : {};
}

/**
 * @param {string} path @param {RequestInit} request
 * @returns {Promise<Response>}
 */
async function send(path, request) {
  try {
    return await fetch(path, { ...request, credentials: 'same-origin', cache: 'no-store' });
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') {
      throw error;
    }
    throw new ServiceError('NoAnswer', 'The server is not responding. Check that it is running.');
  }
}

/** The type of the error with which a node that serves no requests yet reports what it is waiting for. */
export const STARTING = 'Starting';

/**
 * @param {{ id: string, secret: string }} [key] a starting node has no sessions, and may name the missing nodes only to
 *   the holder of an access key
 * @returns {Promise<Session>}
 */
export async function session(key) {
  const basic = key && btoa(String.fromCharCode(...new TextEncoder().encode(`${key.id}:${key.secret}`)));
  const answer = await send('session', { headers: basic ? { Authorization: `Basic ${basic}` } : {} });
  if (answer.ok) {
    return answer.json();
  }
  const members = await membersOf(answer);
  throw members.problems ? new ServiceError(STARTING, capitalized(members.problems.join('; ')), members)
    : new ServiceError(`HTTP ${answer.status}`, members.message ?? '');
}

/** Reads the cluster's status. @param {AbortSignal} signal */
export const status = (signal) => consoleCall('status', {}, signal).catch(async (error) => {
  if (error.type === 'ServiceUnavailable') {
    // If the node has restarted and is waiting for a quorum, this throws an error that names the missing nodes.
    await session();
  }
  throw error;
});

/**
 * Signs in. The browser stores only a cookie that scripts cannot read, never the secret key.
 *
 * @param {string} id @param {string} secret @returns {Promise<Session>}
 */
export async function signIn(id, secret) {
  const answer = await send('session', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ id, secret }),
  });
  if (answer.status === FORBIDDEN) {
    throw new ServiceError('SignIn', 'Incorrect access key ID or secret access key.');
  }
  return sessionOf(answer);
}

export const signOut = async () => sessionOf(await send('session', { method: 'DELETE' }));

/** @param {Response} answer @returns {Promise<Session>} */
async function sessionOf(answer) {
  if (!answer.ok) {
    throw new ServiceError(`HTTP ${answer.status}`, (await membersOf(answer)).message ?? '');
  }
  return answer.json();
}

/**
 * Reads all pages of a list operation.
 *
 * @template T
 * @param {string} operation @param {object} body
 * @param {string} from response member that holds the pagination token
 * @param {string} to request member that accepts the token
 * @param {string} list response member that holds the results
 * @param {AbortSignal} [signal]
 * @returns {Promise<T[]>}
 */
export async function listAll(operation, body, from, to, list, signal) {
  const all = [];
  let next = {};
  for (;;) {
    const answer = await call(operation, { ...body, ...next }, signal);
    all.push(...answer[list] ?? []);
    if (!answer[from]) {
      return all;
    }
    next = { [to]: answer[from] };
  }
}

const THROTTLES = ['ProvisionedThroughputExceededException', 'ThrottlingException'];

/**
 * Retries a request for as long as it is throttled.
 *
 * @template T @param {() => Promise<T>} request @param {() => void} [onThrottled]
 */
export async function patiently(request, onThrottled) {
  for (let delayMillis = 50; ; delayMillis = Math.min(2 * delayMillis, 2000)) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof ServiceError) || !THROTTLES.includes(error.type)) {
        throw error;
      }
      onThrottled?.();
      await new Promise((resume) => setTimeout(resume, delayMillis));
    }
  }
}
