// Lists, creates and deletes a table's indexes.

import { html, useState } from '../vendor/preact.js';
import { useActions } from '../action.js';
import { call } from '../api.js';
import { UnitsInput, indexWarning, isOnDemand, provisioned, unitsOf, unitsText } from '../capacity.js';
import { amount, size, words } from '../format.js';
import { Input, Question, Table } from '../parts.js';
import { KEY_TYPES, KeyInput, keyMembers } from '../table-form.js';
import { fromSample } from './sample.js';

/** @typedef {import('../schema.js').Schema} Schema */
/** @typedef {import('../table-form.js').Key} Key */
/** @typedef {{ name: string, hash: Key, range: Key } & import('../capacity.js').Units} Draft */

const EMPTY = { name: '', hash: { name: '', type: 'S' }, range: { name: '', type: 'S' } };

/** @param {{ schema: Schema, mayChange: boolean, onChanged: () => void }} props */
export function Indexes({ schema, mayChange, onChanged }) {
  const [removing, setRemoving] = useState('');
  const { description, table } = schema;
  const described = [...(description.GlobalSecondaryIndexes ?? []), ...(description.LocalSecondaryIndexes ?? [])];
  const remove = async () => {
    await call('UpdateTable', { TableName: table,
      GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: removing } }] });
    setRemoving('');
    onChanged();
  };
  return html`<section class="card span"><h2>Indexes</h2>
    <${Table} label="Indexes" empty="No indexes." headings=${['Name', 'Key', 'Projection', '#Items', '#Size', 'Status', '']}
      rows=${described.map((index) => [index.IndexName,
        index.KeySchema.map((/** @type {any} */ key) => key.AttributeName).join(' + '),
        words(index.Projection.ProjectionType), amount(index.ItemCount ?? 0), size(index.IndexSizeBytes ?? 0),
        words(index.IndexStatus ?? 'local'),
        index.IndexStatus === 'ACTIVE' && mayChange && html`<button type="button" class="small"
          onClick=${() => setRemoving(index.IndexName)}>Delete…</button>`])} />
    ${mayChange && html`<${NewIndex} schema=${schema} onChanged=${onChanged} />`}
    ${removing && html`<${Question} title=${`Delete index ${removing}?`} action="Delete"
      onClose=${() => setRemoving('')} onConfirm=${remove}>
      <p>Queries that use this index will fail. The items in the table are not affected.</p></${Question}>`}
  </section>`;
}

/** @param {Key[]} keys @param {import('./sample.js').Sample} sample @returns {import('../action.js').Effect} */
const predict = (keys, { items, share }) => ({
  facts: [`${share(items.filter((item) => keys.every(({ name, type }) => item[name]?.[type])).length)} would be in the index.`],
  warnings: keys.map(({ name, type }) => {
    const invalid = items.filter((item) => item[name] && !item[name][type]).length;
    return invalid > 0 && `In ${share(invalid)}, ${name} is empty or not of type ${KEY_TYPES[type]}. `
      + 'The table would reject writes of such values.';
  }),
});

/** @param {Schema} schema @param {Draft} draft @returns {import('../action.js').Plan} */
function create({ table, description }, { name, hash, range, ...units }) {
  const keys = [hash, range].filter((key) => key.name !== '');
  const { KeySchema, AttributeDefinitions } = keyMembers(hash, range);
  const hasUnits = !isOnDemand(description);
  const Create = { IndexName: name, KeySchema, Projection: { ProjectionType: 'ALL' }, ...(hasUnits && provisioned(units)) };
  return {
    title: `Create index ${name}`,
    verb: 'Create index',
    dryRun: async (_, signal) => {
      const effect = await fromSample(table, keys.map((key) => key.name), signal, (sample) => predict(keys, sample));
      return {
        facts: [`The index projects all attributes, and has ${hasUnits ? `${unitsText(units)} without auto scaling`
          : 'on-demand capacity'}.`, ...effect.facts],
        warnings: [...effect.warnings, hasUnits && indexWarning(name, units, unitsOf(description))],
      };
    },
    perform: () => call('UpdateTable', { TableName: table, AttributeDefinitions, GlobalSecondaryIndexUpdates: [{ Create }] }),
  };
}

/** @param {{ schema: Schema, onChanged: () => void }} props */
function NewIndex({ schema, onChanged }) {
  const [edits, setEdits] = useState(EMPTY);
  const edit = (/** @type {Partial<Draft>} */ changed) => setEdits({ ...edits, ...changed });
  const draft = { ...unitsOf(schema.description), ...edits };
  const [, dialog, open] = useActions(() => {
    setEdits(EMPTY);
    onChanged();
  });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    open(create(schema, draft));
  };
  return html`<details><summary>New global secondary index</summary><form onSubmit=${submit}>
    <${Input} label="Name" value=${draft.name} onChange=${(/** @type {string} */ name) => edit({ name })} />
    <${KeyInput} label="Partition key" value=${draft.hash} required onChange=${(/** @type {Key} */ hash) => edit({ hash })} />
    <${KeyInput} label="Sort key (optional)" value=${draft.range} onChange=${(/** @type {Key} */ range) => edit({ range })} />
    ${!isOnDemand(schema.description) && html`<${UnitsInput} value=${draft} onChange=${edit} />`}
    <div class="actions"><button>Create index…</button></div>
  </form></details>${dialog}`;
}
