// Reports the outcome of every call and attempt of a DynamoDB client to an Evenkeel cluster. A request only increments
// a counter. A timer sends the counts, so reporting never delays or fails a request.

const INTERVAL_MILLIS = 5000;
const TIMEOUT_MILLIS = 2000;
/** The server's limit for one report. */
const BATCH_MAX = 1000;
/** The number of distinct outcomes per interval, beyond which new ones are dropped. */
const OUTCOMES_MAX = 10_000;
/** Beyond this number of unsent observations, the oldest are dropped. */
const KEPT_MAX = 50_000;

/**
 * @typedef {{Kind: string, Operation: string, Table: string, Endpoint: string, Error: string, Status: number,
 *   Micros: number}} Observation
 * @typedef {{id: string, millis: number, counts: [string, number][]}} Batch
 * @typedef {{middlewareStack: {add: Function, remove: Function}, config: any}} Client
 * @typedef {{endpoints?: string[], zone?: string, onError?: (error: unknown) => void}} Options
 */

/**
 * Adds reporting to a DynamoDBClient.
 *
 * @param {Client} client its credentials and region sign the reports
 * @param {Options} [options] `endpoints` are where to report (default: the client's endpoint); list several, so that
 *   reports arrive when one is unreachable. `zone` is the application's zone, which alarms name. `onError` receives
 *   each failure to report.
 * @returns {{flush: () => Promise<void>, close: () => Promise<void>}} neither function rejects
 */
export function reportMetrics(client, options = {}) {
  if (options.zone !== undefined && !/^[\w.-]{1,64}$/.test(options.zone)) {
    throw new TypeError(`invalid zone name: ${options.zone}`);
  }
  /** @type {Map<string, number>} */
  const counts = new Map();
  /** @type {Batch[]} */
  const unsent = [];
  /** The contexts of the calls that were sent at least once. */
  const attempted = new WeakSet();
  let preferred = 0;
  let sending = Promise.resolve();

  /** @param {string} kind */
  const middleware = (kind) => (/** @type {Function} */ next, /** @type {any} */ context) =>
    async (/** @type {any} */ args) => {
      const start = performance.now();
      let failure;
      try {
        return await next(args);
      } catch (error) {
        failure = error ?? {};
        throw error;
      } finally {
        if (kind === 'attempt') {
          attempted.add(context);
        }
        const key = JSON.stringify(observation(kind, context, args, failure, performance.now() - start));
        if (attempted.has(context) && (counts.size < OUTCOMES_MAX || counts.has(key))) {
          counts.set(key, (counts.get(key) ?? 0) + 1);
        }
      }
    };
  client.middlewareStack.add(middleware('call'), { step: 'initialize', priority: 'high', name: 'evenkeelCalls' });
  client.middlewareStack.add(middleware('attempt'), { step: 'deserialize', priority: 'high', name: 'evenkeelAttempts' });

  /** Sends the counts and any backlog, newest first. Tries each endpoint once. */
  async function send() {
    keep([...counts], unsent);
    counts.clear();
    const endpoints = options.endpoints ?? [origin(await client.config.endpoint())];
    for (let failures = 0; unsent.length > 0; ) {
      try {
        await post(client, new URL('/', endpoints[preferred]), body(unsent[unsent.length - 1], options.zone));
        unsent.pop();
      } catch (error) {
        preferred = (preferred + 1) % endpoints.length;
        if (++failures >= endpoints.length) {
          throw error;
        }
      }
    }
  }

  const flush = () => (sending = sending.then(send).catch(options.onError).catch(() => {}));
  const timer = setInterval(flush, INTERVAL_MILLIS);
  // The timer must not keep a Node.js process alive.
  Object(timer).unref?.();
  return {
    flush,
    close() {
      clearInterval(timer);
      client.middlewareStack.remove('evenkeelCalls');
      client.middlewareStack.remove('evenkeelAttempts');
      return flush();
    },
  };
}

/**
 * @param {string} kind
 * @param {any} context
 * @param {any} args
 * @param {any} failure undefined on success
 * @param {number} millis
 * @returns {Observation}
 */
function observation(kind, context, args, failure, millis) {
  const batched = Object.keys(args.input?.RequestItems ?? {});
  const status = failure?.$metadata?.httpStatusCode ?? 0;
  return {
    Kind: kind,
    Operation: String(context.commandName).replace(/Command$/, ''),
    Table: String(args.input?.TableName ?? (batched.length === 1 ? batched[0] : '')).slice(0, 1024),
    Endpoint: args.request ? origin(args.request).slice(0, 300) : '',
    Error: failure === undefined ? '' : cause(failure, status),
    // A failure with status 200 is a response that could not be read.
    Status: status === 200 ? 0 : status,
    Micros: rounded(1000 * millis),
  };
}

/**
 * @param {any} failure
 * @param {number} status
 */
function cause(failure, status) {
  if (status > 200) {
    return String(failure.name).slice(0, 100);
  }
  return /Timeout|Abort/.test(failure.name) ? 'Timeout' : 'ConnectionError';
}

/**
 * Rounds up to the next of 1, 2, 5, 10, 20 and so on, as the server's histogram does.
 *
 * @param {number} micros
 */
function rounded(micros) {
  const decade = 10 ** Math.floor(Math.log10(Math.max(10, micros)));
  return decade * ([1, 2, 5].find((step) => step * decade >= micros) ?? 10);
}

/** @param {{protocol: string, hostname: string, port?: number}} address */
function origin({ protocol, hostname, port }) {
  return `${protocol}//${hostname}${port ? `:${port}` : ''}`;
}

/**
 * Appends counts to the unsent batches. A batch keeps its ID when it is sent again, so that the server can ignore a
 * duplicate.
 *
 * @param {[string, number][]} counts
 * @param {Batch[]} unsent
 */
function keep(counts, unsent) {
  for (let from = 0; from < counts.length; from += BATCH_MAX) {
    unsent.push({ id: crypto.randomUUID(), millis: performance.now(), counts: counts.slice(from, from + BATCH_MAX) });
  }
  for (let kept = unsent.reduce((sum, batch) => sum + batch.counts.length, 0); kept > KEPT_MAX; ) {
    kept -= unsent.shift()?.counts.length ?? kept;
  }
}

/**
 * @param {Batch} batch
 * @param {string | undefined} zone
 */
function body(batch, zone) {
  const age = Math.floor((performance.now() - batch.millis) / 1000);
  const observations = batch.counts.map(([key, count]) => ({ ...JSON.parse(key), AgeSeconds: age, Count: count }));
  return JSON.stringify({ Id: batch.id, Zone: zone, Observations: observations });
}

/**
 * Uses `fetch`, so that reports do not wait for the client's connections or take any of them.
 *
 * @param {Client} client
 * @param {URL} url
 * @param {string} json
 */
async function post(client, url, json) {
  const signer = await client.config.signer();
  const { headers } = await signer.sign({
    method: 'POST',
    protocol: url.protocol,
    hostname: url.hostname,
    path: '/',
    headers: {
      host: url.host,
      'content-type': 'application/x-amz-json-1.0',
      'x-amz-target': 'EvenkeelAdmin_1.ReportObservations',
    },
    body: json,
  });
  const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
  const response = await fetch(url, { method: 'POST', headers, body: json, signal });
  const text = await response.text();
  if (!response.ok) {
    throw new Error(`${url.host} rejected the report with HTTP ${response.status}: ${text}`);
  }
}
