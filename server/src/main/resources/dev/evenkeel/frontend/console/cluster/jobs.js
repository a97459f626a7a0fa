// The cluster's jobs, with their progress and pace.

import { html } from '../vendor/preact.js';
import { admin } from '../api.js';
import { amount, moment, size, words } from '../format.js';
import { Card, Message, Table } from '../parts.js';
import { usePoll } from '../poll.js';
import { linkTo } from '../route.js';

/** @type {Record<string, string>} */
const PACES = { paused: 'Paused', full: 'Full speed' };

/** @param {{ cached: any[] }} props the jobs from the status, which is available without a quorum */
export function Jobs({ cached }) {
  const { result } = usePoll((signal) => admin('ListJobs', {}, signal), 3_000, []);
  /** @type {any[]} */
  const jobs = result?.Jobs ?? cached;
  return html`<${Card} title="Jobs" note=${result?.paceUntil && `${PACES[result.pace]} until ${moment(result.paceUntil)}`}>
    <${Table} label="Jobs" empty="No jobs." headings=${['Job', 'Subject', 'State', 'Progress', 'Rate', 'Time left', 'Started', 'Reason']}
      rows=${jobs.map((job) => [words(job.kind), subject(job), stateOf(job), progress(job),
        job.bytesPerSecond >= 0 && `${size(job.bytesPerSecond)}/s`, job.secondsLeft >= 0 && timeLeft(job.secondsLeft),
        moment(job.since), html`<span class="wrap"><${Message} text=${job.reason} /></span>`])} />
  </${Card}>`;
}

/** @param {any} job */
const stateOf = ({ cancelled, paused, state }) => (cancelled ? 'Cancelled' : paused ? 'Paused' : words(state));

/** @param {any} job */
function subject({ table, partition, from, to }) {
  const places = [partition && `partition ${partition}`, from && `from node ${from}`, to && `to node ${to}`];
  return html`${table && html`<a href=${linkTo(['table', table])}>${table}</a> `}${places.filter(Boolean).join(' ')}`;
}

/** @param {any} job */
function progress(job) {
  const [done, total] = job.totalBytes ? [job.doneBytes, job.totalBytes] : [job.done, job.total];
  return total > 0 && html`<progress max=${total} value=${done} aria-label=${`Progress of ${job.kind}`}></progress> ${
    Math.floor((100 * Math.min(done, total)) / total)}%`;
}

/** @param {number} seconds */
function timeLeft(seconds) {
  if (seconds < 120) {
    return `${seconds} s`;
  }
  return seconds < 7_200 ? `${Math.round(seconds / 60)} min` : `${amount(seconds / 3_600)} h`;
}
