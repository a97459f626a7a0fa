// The only door to the server: DynamoDB's own operations, called as any client calls them.

/** @typedef {import('./values.js').Item} Item */

/**
 * @typedef {object} Session
 * @property {string} region
 * @property {boolean} keys whether the server has access keys, so that one has to sign in
 * @property {string} user id of the access key that is signed in; empty when nobody is
 */

/** An error of the service, with its own words. */
export class ServiceError extends Error {
  /**
   * @param {string} type such as `ValidationException`
   * @param {string} message
   * @param {Record<string, any>} members of the answer
   */
  constructor(type, message, members = {}) {
    super(message || type);
    this.type = type;
    this.members = members;
  }
}

/** Told when the server no longer knows who we are. */
const signedOut = new Set();

/** @param {() => void} listener @returns {() => void} what ends the listening */
export function onSignedOut(listener) {
  signedOut.add(listener);
  return () => signedOut.delete(listener);
}

/**
 * Calls an operation.
 *
 * @param {string} operation such as `GetItem`
 * @param {object} body
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>} the answer
 */
export async function call(operation, body, signal) {
  const answer = await send('api', {
    method: 'POST',
    headers: { 'Content-Type': 'application/x-amz-json-1.0', 'X-Amz-Target': target(operation) },
    body: JSON.stringify(body),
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
  try {
    return await answer.json();
  } catch {
    return {};
  }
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
    throw new ServiceError('NoAnswer', 'The server does not answer. Is it still running?');
  }
}

/** @returns {Promise<Session>} */
export async function session() {
  return (await send('session', {})).json();
}

/**
 * Signs in; the server keeps the secret, the browser only a cookie that no script can read.
 *
 * @param {string} id @param {string} secret @returns {Promise<Session>}
 */
export async function signIn(id, secret) {
  const answer = await send('session', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ id, secret }),
  });
  if (!answer.ok) {
    throw new ServiceError('SignIn', 'There is no such access key, or the secret is another one.');
  }
  return answer.json();
}

/** @returns {Promise<Session>} */
export async function signOut() {
  return (await send('session', { method: 'DELETE' })).json();
}

/**
 * All pages of a listing.
 *
 * @template T
 * @param {string} operation @param {object} body
 * @param {string} from member of the answer that says where the next page begins
 * @param {string} to member of the request that takes it
 * @param {string} list member that holds what is listed
 * @returns {Promise<T[]>}
 */
export async function listAll(operation, body, from, to, list) {
  const all = [];
  let next = {};
  for (;;) {
    const answer = await call(operation, { ...body, ...next });
    all.push(...answer[list]);
    if (!answer[from]) {
      return all;
    }
    next = { [to]: answer[from] };
  }
}
