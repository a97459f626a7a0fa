// The Stream tab: shows a table's stream records as they arrive.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { count } from './format.js';
import { Choice, Problem } from './parts.js';
import { linkTo } from './route.js';
import { dictionary, isSame, summary } from './values.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./values.js').Item} Item */

/** The maximum number of records on the screen. */
const SHOWN_MAX = 300;

/** The polling interval for a shard that returned no records. */
const AGAIN_MILLIS = 1000;

const BEGINNINGS = { LATEST: 'Latest', TRIM_HORIZON: 'Oldest (trim horizon)' };

/** @type {Record<string, string>} */
const EVENTS = { INSERT: 'Insert', MODIFY: 'Modify', REMOVE: 'Remove' };

/** @param {{ schema: Schema }} props */
export function Stream({ schema }) {
  const stream = schema.description.LatestStreamArn;
  const isOn = schema.description.StreamSpecification?.StreamEnabled ?? false;
  const [from, setFrom] = useState('LATEST');
  const [records, setRecords] = useState(/** @type {any[]} */ ([]));
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  // A pause only freezes the list. Reading continues, because a new iterator would miss or repeat records.
  const [frozen, setFrozen] = useState(/** @type {any[] | undefined} */ (undefined));
  const paused = frozen !== undefined;
  const shown = frozen ?? records;
  useEffect(() => {
    if (!isOn) {
      return undefined;
    }
    const end = new AbortController();
    const take = (/** @type {any[]} */ found) =>
      setRecords((before) => [...found.reverse(), ...before].slice(0, SHOWN_MAX));
    follow(stream, from, take, end.signal).catch((problem) => {
      if (!end.signal.aborted) {
        setError(problem);
      }
    });
    return () => end.abort();
  }, [stream, isOn, from]);
  if (!isOn) {
    return html`<p class="empty">This table has no stream. Turn it on in the table's
      <a href=${linkTo(['table', schema.table, 'settings'])}>settings</a>.</p>`;
  }
  const begin = (/** @type {string} */ value) => {
    setRecords([]);
    setFrozen(undefined);
    setFrom(value);
  };
  return html`
    <div class="toolbar">
      <${Choice} label="Starting position" options=${BEGINNINGS} value=${from} onChange=${begin} />
      <button type="button" aria-pressed=${paused} onClick=${() => setFrozen(paused ? undefined : records)}>${paused ? 'Resume' : 'Pause'}</button>
      <span class="muted" role="status">${records.length === 0 && !paused ? 'Waiting for changes…'
        : count(shown.length, 'record')}</span>
    </div>
    <${Problem} error=${error} />
    <ol class="records">${shown.map((record) => html`<${Change} key=${record.eventID} keys=${schema.keys} record=${record} />`)}</ol>`;
}

/**
 * Reads all shards, each after its parent, until the signal is aborted.
 *
 * @param {string} stream @param {string} from @param {(records: any[]) => void} take @param {AbortSignal} signal
 */
async function follow(stream, from, take, signal) {
  const pause = () => new Promise((resume) => setTimeout(resume, AGAIN_MILLIS));
  const describe = async (/** @type {object} */ options) =>
    (await call('DescribeStream', { StreamArn: stream, ...options }, signal)).StreamDescription;
  /** @param {string} shard @param {string} type @returns {Promise<void>} */
  const read = async (shard, type) => {
    const begun = await call('GetShardIterator', { StreamArn: stream, ShardId: shard, ShardIteratorType: type }, signal);
    for (let iterator = begun.ShardIterator; iterator && !signal.aborted;) {
      const answer = await call('GetRecords', { ShardIterator: iterator }, signal);
      iterator = answer.NextShardIterator;
      if (answer.Records.length > 0) {
        take(answer.Records);
      } else if (iterator) {
        await pause();
      }
    }
    // The children of a split are listed shortly after their parent has ended.
    while (!signal.aborted) {
      const { Shards, StreamStatus } = await describe({ ShardFilter: { Type: 'CHILD_SHARDS', ShardId: shard } });
      if (Shards.length > 0 || StreamStatus === 'DISABLED') {
        await Promise.all(Shards.map((/** @type {any} */ child) => read(child.ShardId, 'TRIM_HORIZON')));
        return;
      }
      await pause();
    }
  };
  let page = await describe({});
  /** @type {any[]} */
  const shards = [...page.Shards];
  while (page.LastEvaluatedShardId) {
    page = await describe({ ExclusiveStartShardId: page.LastEvaluatedShardId });
    shards.push(...page.Shards);
  }
  const ids = new Set(shards.map((shard) => shard.ShardId));
  const parents = new Set(shards.map((shard) => shard.ParentShardId));
  const first = shards.filter((shard) => (from === 'LATEST' ? !parents.has(shard.ShardId) : !ids.has(shard.ParentShardId)));
  await Promise.all(first.map((shard) => read(shard.ShardId, from)));
}

/** @param {{ keys: string[], record: any }} props */
function Change({ keys, record }) {
  const { Keys, OldImage = dictionary([]), NewImage = dictionary([]), ApproximateCreationDateTime } = record.dynamodb;
  const names = [...new Set([...Object.keys(OldImage), ...Object.keys(NewImage)])]
    .filter((name) => !isSame(OldImage[name], NewImage[name]) && !(name in Keys));
  const time = new Date(ApproximateCreationDateTime * 1000).toLocaleTimeString();
  return html`<li class=${record.eventName}>
    <span class="event">${EVENTS[record.eventName]}</span>
    <strong>${keys.map((key) => summary(Keys[key], 60)).join(' · ')}</strong>
    <time class="muted">${time}</time>
    <ul>${names.map((name) => html`<li key=${name}><span class="name">${name}</span>${' '}
      ${OldImage[name] && html`<del>${summary(OldImage[name])}</del>`}${' '}
      ${NewImage[name] && html`<ins>${summary(NewImage[name])}</ins>`}</li>`)}</ul>
  </li>`;
}
