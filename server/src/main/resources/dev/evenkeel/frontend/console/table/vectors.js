// The Vectors tab: lists a table's vector indexes and searches them.

import { html, useState } from '../vendor/preact.js';
import { call } from '../api.js';
import { amount, size, words } from '../format.js';
import { Card, Choice, Input, Problem, Table, useWork } from '../parts.js';
import { dictionary, isNumber, summary } from '../values.js';

/** @typedef {{ name: string, vector: string, count: string, equal: Record<string, string> }} Draft */

const HEADINGS = ['Name', 'Attribute', '#Dimensions', 'Distance', '#Items', '#Size', 'Status'];

/** @param {string} text numbers separated by commas or spaces, with or without brackets */
function vectorOf(text) {
  const numbers = text.split(/[\s,[\]]+/).filter((each) => each !== '');
  const invalid = numbers.find((each) => !isNumber(each));
  if (invalid !== undefined) {
    throw new Error(`The vector must contain only numbers, but has “${invalid}”.`);
  }
  return numbers.map((N) => ({ N }));
}

/** @param {any} table the description @param {any} index @param {Draft} draft */
function requestOf(table, index, { vector, count, equal }) {
  /** @type {any[]} */
  const given = table.AttributeDefinitions.filter((/** @type {any} */ { AttributeName }) => equal[AttributeName]);
  return {
    TableName: table.TableName,
    IndexName: index.IndexName,
    SearchVector: vectorOf(vector),
    TopK: Number(count),
    ...(given.length > 0 && {
      SearchConditionExpression: given.map((_, at) => `#a${at} = :a${at}`).join(' AND '),
      ExpressionAttributeNames: dictionary(given.map((each, at) => [`#a${at}`, each.AttributeName])),
      ExpressionAttributeValues: dictionary(given.map((each, at) => [`:a${at}`, { [each.AttributeType]: equal[each.AttributeName] }])),
    }),
  };
}

/** @param {{ keys: string[], hidden: string, results: any[] }} props `hidden` is the vector attribute */
function Results({ keys, hidden, results }) {
  const names = [...new Set([...keys, ...results.flatMap(({ Item }) => Object.keys(Item))])]
    .filter((name) => name !== hidden);
  // The space keeps a name that starts with # from marking a column of numbers.
  return html`<${Table} label="Results" empty="No items match." headings=${['Score', ...names.map((name) => ` ${name}`)]}
    rows=${results.map(({ Item, Score }) => [String(Number(Score.toPrecision(6))),
      ...names.map((name) => (Item[name] ? summary(Item[name]) : ''))])} />`;
}

/** @param {import('../table-view.js').TabProps} props */
export function Vectors({ schema }) {
  /** @type {any[]} */
  const indexes = schema.description.VectorIndexes ?? [];
  const [draft, setDraft] = useState(/** @type {Draft} */ ({ name: '', vector: '', count: '10', equal: dictionary([]) }));
  const edit = (/** @type {Partial<Draft>} */ changed) => setDraft({ ...draft, ...changed });
  const search = useWork();
  const index = indexes.find((each) => each.IndexName === draft.name) ?? indexes[0];
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    search.show(undefined);
    search.run(async (signal) => (await call('SearchVectors', requestOf(schema.description, index, draft), signal)).SearchResults);
  };
  const choose = (/** @type {string} */ name) => {
    search.show(undefined);
    edit({ name, equal: dictionary([]) });
  };
  return html`
    <${Card} title="Vector indexes"><${Table} label="Vector indexes" headings=${HEADINGS} empty="This table has no vector index."
      rows=${indexes.map((each) => [each.IndexName, each.VectorAttribute.AttributeName, amount(each.Dimensions),
        words(each.DistanceFunction), amount(each.ItemCount), size(each.IndexSizeBytes), words(each.IndexStatus)])} /></${Card}>
    ${index && html`<${Card} title="Search" note=${`A ${index.DistanceFunction === 'DOT_PRODUCT' ? 'higher' : 'lower'} score is nearer.`}>
      <form onSubmit=${submit}>
        ${indexes.length > 1 && html`<${Choice} label="Index" value=${index.IndexName} onChange=${choose}
          options=${dictionary(indexes.map((each) => [each.IndexName, each.IndexName]))} />`}
        <${Input} label=${`Vector (${amount(index.Dimensions)} numbers)`} value=${draft.vector}
          onChange=${(/** @type {string} */ vector) => edit({ vector })} />
        ${(index.SearchSchema ?? []).map((/** @type {any} */ { AttributeName: name, SearchSchemaElementType: type }) =>
          html`<${Input} key=${name} label=${`${name} equals${type === 'HASH' ? '' : ' (optional)'}`} required=${type === 'HASH'}
            value=${draft.equal[name] ?? ''}
            onChange=${(/** @type {string} */ value) => edit({ equal: dictionary([...Object.entries(draft.equal), [name, value]]) })} />`)}
        <${Input} label="Results" type="number" min="1" max="100" value=${draft.count}
          onChange=${(/** @type {string} */ count) => edit({ count })} />
        <div class="actions"><button class="primary" disabled=${search.busy}>Search</button></div>
      </form>
      <${Problem} error=${search.error} />
      ${search.result && html`<${Results} keys=${schema.keys} hidden=${index.VectorAttribute.AttributeName} results=${search.result} />`}
    </${Card}>`}`;
}
