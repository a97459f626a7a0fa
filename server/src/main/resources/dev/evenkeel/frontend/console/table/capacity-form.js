// Changes the capacity mode, and the provisioned capacity of a table and its global indexes.

import { html, useState } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { call } from '../api.js';
import { ModeChoice, UnitsInput, indexWarning, modeOf, provisioned, unitsOf, unitsText } from '../capacity.js';
import { Problem, useWork } from '../parts.js';

/** @typedef {import('../capacity.js').Units} Units */

/** Only what the user has typed, by the label of the table or index. @typedef {Record<string, Partial<Units>>} Edits */

/** Returns the table, followed by its global indexes. @param {any} description @param {Edits} edits */
const resourcesOf = (description, edits) => [description, ...description.GlobalSecondaryIndexes ?? []]
  .filter((each) => each.IndexStatus !== 'DELETING')
  .map((each) => {
    const label = each.IndexName ? `Index ${each.IndexName}` : 'Table';
    return { IndexName: each.IndexName, label, before: unitsOf(each), after: { ...unitsOf(each), ...edits[label] } };
  });

/** @param {string} TableName @returns {import('../action.js').Plan} */
const switchToOnDemand = (TableName) => ({
  title: 'Switch to on-demand mode',
  verb: 'Update',
  dryRun: async () => 'the table and its indexes are no longer limited to their provisioned capacity',
  perform: () => call('UpdateTable', { TableName, BillingMode: 'PAY_PER_REQUEST' }),
});

/** @param {any} description @param {Edits} edits @returns {import('../action.js').Plan} */
function provision(description, edits) {
  const [table, ...indexes] = resourcesOf(description, edits);
  // UpdateTable rejects a capacity that equals the current one.
  const changed = [table, ...indexes].filter(({ before, after }) => unitsText(before) !== unitsText(after));
  if (changed.length === 0) {
    throw new Error('The table and its indexes already have this capacity.');
  }
  const updates = changed.filter((each) => each !== table)
    .map(({ IndexName, after }) => ({ Update: { IndexName, ...provisioned(after) } }));
  const isLower = changed.some(({ before, after }) => !before.reads
    || Number(after.reads) < Number(before.reads) || Number(after.writes) < Number(before.writes));
  return {
    title: 'Update capacity',
    verb: 'Update',
    dryRun: async () => ({
      facts: changed.map(({ label, before, after }) =>
        `${label}: from ${before.reads ? unitsText(before) : 'on-demand'} to ${unitsText(after)}.`),
      warnings: [isLower && 'A lower limit can throttle requests. The Traffic tab shows the consumed capacity.',
        ...indexes.map(({ IndexName, after }) => indexWarning(IndexName, after, table.after))],
    }),
    perform: () => call('UpdateTable', { TableName: description.TableName,
      ...(changed.includes(table) && { BillingMode: 'PROVISIONED', ...provisioned(table.after) }),
      ...(updates.length > 0 && { GlobalSecondaryIndexUpdates: updates }) }),
  };
}

/** @param {{ description: any, onChanged: () => void }} props */
export function CapacityForm({ description, onChanged }) {
  const { TableName } = description;
  const [chosenMode, setMode] = useState('');
  const [edits, setEdits] = useState(/** @type {Edits} */ ({}));
  const mode = chosenMode || modeOf(description);
  const hasUnits = mode === 'PROVISIONED';
  const isEdited = mode !== modeOf(description) || (hasUnits && Object.keys(edits).length > 0);
  const work = useWork();
  const [, dialog, open] = useActions(() => {
    setMode('');
    setEdits({});
    onChanged();
  });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    // Auto scaling may have changed a value that the user has not edited, so read the table again.
    work.run(async (signal) => open(hasUnits
      ? provision((await call('DescribeTable', { TableName }, signal)).Table, edits) : switchToOnDemand(TableName)));
  };
  return html`<form class="capacity" onSubmit=${submit}>
    <${ModeChoice} value=${mode} onChange=${setMode} />
    ${hasUnits && resourcesOf(description, edits).map(({ label, after }) => html`<${UnitsInput} key=${label} legend=${label} value=${after}
      onChange=${(/** @type {Partial<Units>} */ changed) => setEdits({ ...edits, [label]: { ...edits[label], ...changed } })} />`)}
    <${Problem} error=${work.error} />
    <div class="toolbar"><button disabled=${!isEdited}>Update…</button></div>
  </form>${dialog}`;
}
