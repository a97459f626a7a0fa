// What a disaster would lose, and the last good backups of the scheduled tables.

import { html } from '../vendor/preact.js';
import { count, duration, moment } from '../format.js';
import { Badge, Card, Message, Table } from '../parts.js';
import { whenKnown } from '../poll.js';
import { linkTo } from '../route.js';

/** @typedef {import('../poll.js').Polled} Polled */

/** The figure and the explanation for each `loss` that has no bound. @type {Record<string, string[]>} */
const UNBOUNDED = {
  everything: ['All data', 'Start the cluster with --archive to be able to restore it after losing all nodes.'],
  unknown: ['Unknown', 'Some partitions are not known to be archived, so whole tables could be lost.'],
};

/** @param {{ status: Polled }} props */
export function DisasterLoss({ status }) {
  return html`<${Card} title="Loss in a disaster" note="if all nodes were lost now">${whenKnown(
    status,
    ({ state, disaster }) => {
      const [figure, explanation] = UNBOUNDED[disaster.loss] ?? [
        `At most ${duration(disaster.lossSeconds)}`,
        'The archive has every earlier write.',
      ];
      return html`<p class="figure">${figure} ${state !== 'unknown' && disaster.archiveImpaired && html`<${Badge} tone="warn">Archive impaired</${Badge}>`}</p>
      <p class="muted"><${Message} text=${explanation} /></p>`;
    },
  )}</${Card}>`;
}

/** @param {{ status: Polled }} props */
export function LastBackups({ status }) {
  const row = (/** @type {any} */ { table, created, ageSeconds }) => [
    html`<a class="wrap" href=${linkTo(['table', table, 'backups'])}>${table}</a>`,
    created ? `${duration(ageSeconds)} ago` : html`<${Badge} tone="bad">No good backup</${Badge}>`,
    created && moment(created),
  ];
  return html`<${Card} title="Last good backups" note="of scheduled tables">${whenKnown(
    status,
    ({ backups }) => html`
    <${Table} label="Last good backups" headings=${['Table', 'Age', 'Created']} rows=${backups.tables.map(row)} />
    ${
      backups.scheduled > backups.tables.length &&
      html`<p class="muted">These are the oldest of ${count(backups.scheduled, 'table')}.</p>`
    }`,
  )}</${Card}>`;
}

/** Shows only the worst of the scheduled tables. @param {{ status: Polled }} props */
export function OldestBackup({ status }) {
  return html`<${Card} title="Scheduled backups">${whenKnown(
    status,
    ({
      backups: {
        scheduled,
        missing,
        tables: [worst],
      },
    }) =>
      worst
        ? html`
    <p class="figure">${missing > 0 ? `${count(missing, 'table')} without a good backup` : `At most ${duration(worst.ageSeconds)} old`}</p>
    <p class="muted">Table ${worst.table} has ${missing > 0 ? 'none' : 'the oldest'}. <a href="#/backups">See ${count(
      scheduled,
      'scheduled table',
    )}</a>.</p>`
        : html`<p class="muted">No table has a backup schedule.</p>`,
  )}</${Card}>`;
}
