// The query and scan form, which shows the cost of a scan.

import { html, useMemo, useState } from './vendor/preact.js';
import { call } from './api.js';
import { attributesOf, fittingTypes, pathOf, suggestedType } from './attributes.js';
import { count } from './format.js';
import { Choice, Problem, useDraft } from './parts.js';
import { usePoll } from './poll.js';
import { sourceOf } from './schema.js';
import { EVERYTHING, KEY_OPERATORS, OPERATORS, needsValue, requestOf } from './search.js';
import { TYPES, dictionary } from './values.js';

/** @typedef {import('./attributes.js').Attributes} Attributes */
/** @typedef {import('./values.js').Item} Item */
/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {import('./search.js').Search} Search */
/** @typedef {import('./search.js').Term} Term */

const SIZES = { 25: '25', 50: '50', 100: '100', 250: '250' };

/** @type {Record<string, string>} */
const FILTER_TYPES = { S: 'String', N: 'Number', JSON: 'JSON', B: 'Binary' };

/** Bytes per read capacity unit for eventually consistent reads. */
const UNIT_BYTES = 8192;

const SAMPLE_ITEMS = 50;

/**
 * Collects attributes from the results and from a small scan, because a wrong filter leaves no results to learn from.
 *
 * @param {Schema} schema @param {Item[]} shown @param {boolean} isNeeded @returns {Attributes}
 */
function useAttributes({ table, types }, shown, isNeeded) {
  const sample = usePoll(async (signal) => (isNeeded
    ? (await call('Scan', { TableName: table, Limit: SAMPLE_ITEMS }, signal)).Items : []), 0, [table, isNeeded]).result;
  return useMemo(() => attributesOf(types, isNeeded ? [...shown, ...sample ?? []] : []),
    [types, isNeeded, shown, sample]);
}

/**
 * @param {{ schema: Schema, draft: Search, size: number, shown: Item[], onDraft: (draft: Search) => void,
 *   onSubmit: (search: Search, size: number) => void }} props `shown` is the current page of results
 */
export function SearchForm({ schema, draft, size, shown, onDraft: setDraft, onSubmit }) {
  const [pageSize, setPageSize] = useDraft(String(size));
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const change = (/** @type {Partial<Search>} */ part) => setDraft({ ...draft, ...part });
  const source = sourceOf(schema, draft.index);
  const attributes = useAttributes(schema, shown, draft.filters.length > 0);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const wanted = { ...draft, filters: draft.filters.map((term) =>
      ({ ...term, name: pathOf(term.name, attributes), type: term.type || suggestedType(term, attributes) })) };
    try {
      requestOf(schema, wanted);
      setError(undefined);
      setDraft(wanted);
      onSubmit(wanted, Number(pageSize));
    } catch (problem) {
      setError(/** @type {Error} */ (problem));
    }
  };
  const sources = dictionary(schema.sources.map((each) =>
    [each.name, each.name === '' ? 'Table' : `${each.name}${each.ready ? '' : ' (not active)'}`]));
  sources[draft.index] ??= `${draft.index} (not found)`;
  return html`<form class="search card" onSubmit=${submit} aria-label="Search">
    <div class="line">
      <fieldset class="switch"><legend class="sr">Operation</legend>
        ${['Query', 'Scan'].map((label) => html`<label key=${label}>
          <input type="radio" name="how" checked=${draft.scan === (label === 'Scan')}
            onChange=${() => change({ scan: label === 'Scan' })} /><span>${label}</span></label>`)}
      </fieldset>
      ${Object.keys(sources).length > 1 && html`<${Choice} label="Table or index" options=${sources} value=${draft.index}
        onChange=${(/** @type {string} */ index) => change({ index, keys: [] })} />`}
      <${Choice} label="Items per page" options=${SIZES} value=${pageSize} onChange=${setPageSize} />
      ${!draft.scan && source.range.length > 0 && html`<label class="check"><input type="checkbox"
        checked=${draft.backwards} onChange=${() => change({ backwards: !draft.backwards })} /> Sort descending</label>`}
      ${source.kind !== 'global' && html`<label class="check"><input type="checkbox"
        checked=${draft.consistent} onChange=${() => change({ consistent: !draft.consistent })} /> Strongly consistent</label>`}
    </div>
    ${draft.scan
      ? html`<p class="muted">A scan reads every item, even with a filter. Scanning ${
        count(schema.description.ItemCount, 'item')} consumes about ${
        count(Math.ceil(schema.description.TableSizeBytes / UNIT_BYTES), 'RCU')}. The scan stops when a page is full.</p>`
      : html`<div class="keys">${[...source.hash, ...source.range].map((name) => html`<${KeyTerm} key=${name}
        name=${name} type=${schema.types[name]} term=${draft.keys.find((each) => each.name === name)}
        isHash=${source.hash.includes(name)}
        onChange=${(/** @type {Term} */ term) =>
          change({ keys: [...draft.keys.filter((each) => each.name !== name), term] })} />`)}</div>`}
    ${draft.filters.map((term, at) => html`<${Filter} key=${at} term=${term} attributes=${attributes}
      onChange=${(/** @type {Term | undefined} */ changed) =>
        change({ filters: draft.filters.flatMap((each, other) =>
          other !== at ? [each] : changed ? [changed] : []) })} />`)}
    <datalist id="attributes">${[...attributes].map(([path, types]) =>
      html`<option key=${path} value=${path} label=${[...types].map((type) => TYPES[type]).join(' or ')}></option>`)}</datalist>
    <${Problem} error=${error} />
    <div class="line">
      <button class="primary">${draft.scan ? 'Scan' : 'Query'}</button>
      <button type="button" onClick=${() => change({ filters: [...draft.filters,
        { name: '', operator: '=', type: '', value: '' }] })}>Add filter</button>
      ${JSON.stringify(draft) !== JSON.stringify(EVERYTHING) && html`<button type="button" class="quiet"
        onClick=${() => setDraft({ ...EVERYTHING, scan: draft.scan })}>Clear</button>`}
    </div>
  </form>`;
}

/**
 * @param {{ name: string, type: string, term: Term | undefined, isHash: boolean,
 *   onChange: (term: Term) => void }} props
 */
function KeyTerm({ name, type, term, isHash, onChange }) {
  const now = term ?? { name, operator: '=', type, value: '' };
  const operators = type === 'N'
    ? Object.fromEntries(Object.entries(KEY_OPERATORS).filter(([each]) => each !== 'begins_with'))
    : KEY_OPERATORS;
  return html`<div class="term">
    <span class="name">${name}</span>
    ${isHash ? html`<span class="muted">equal to</span>` : html`<${Choice} hidden label=${`Condition for ${name}`}
      options=${operators} value=${now.operator}
      onChange=${(/** @type {string} */ operator) => onChange({ ...now, operator })} />`}
    <${Value} label=${name} term=${now} type=${type} onChange=${onChange}
      hint=${isHash ? 'Partition key value' : 'Any value'} />
  </div>`;
}

/** @param {{ term: Term, attributes: Attributes, onChange: (term: Term | undefined) => void }} props */
function Filter({ term, attributes, onChange }) {
  const type = term.type || suggestedType(term, attributes);
  const fitting = fittingTypes(term, attributes);
  const isMismatch = needsValue(term.operator) && fitting.length > 0 && !fitting.includes(type);
  const rename = (/** @type {string} */ name) =>
    onChange({ ...term, name, type: attributes.has(pathOf(name, attributes)) ? '' : term.type });
  return html`<div class="term">
    <input class="name" value=${term.name} placeholder="Attribute or path" aria-label="Filter attribute" list="attributes"
      autocomplete="off" spellcheck=${false} onInput=${(/** @type {any} */ event) => rename(event.target.value)} />
    <${Choice} hidden label="Filter condition" options=${OPERATORS} value=${term.operator}
      onChange=${(/** @type {string} */ operator) => onChange({ ...term, operator })} />
    ${needsValue(term.operator) && html`
      <${Choice} hidden label="Value type" options=${FILTER_TYPES} value=${type}
        onChange=${(/** @type {string} */ chosen) => onChange({ ...term, type: chosen })} />
      <${Value} label="Filter value" term=${term} type=${type} onChange=${onChange} />`}
    <button type="button" class="quiet" aria-label="Remove filter" onClick=${() => onChange(undefined)}>✕</button>
    ${isMismatch && html`<p class="not-known" role="status">To match the sampled values of ${term.name}, choose the type ${
      fitting.map((each) => FILTER_TYPES[each]).join(' or ')}.</p>`}
  </div>`;
}

/** @param {{ label: string, term: Term, type: string, hint?: string, onChange: (term: Term) => void }} props */
function Value({ label, term, type, hint, onChange }) {
  const input = (/** @type {'value' | 'upper'} */ member, /** @type {string} */ name) => html`<input
    value=${term[member] ?? ''} placeholder=${hint ?? ''} aria-label=${name} spellcheck=${false}
    inputmode=${type === 'N' ? 'decimal' : undefined}
    onInput=${(/** @type {any} */ event) => onChange({ ...term, [member]: event.target.value })} />`;
  return term.operator === 'between'
    ? html`${input('value', `${label}, from`)} <span class="muted">and</span> ${input('upper', `${label}, to`)}`
    : input('value', label);
}
