// The PartiQL editor: a statement, its result and its consumed capacity.

import { html, useEffect, useState } from './vendor/preact.js';
import { call, isSelect, patiently } from './api.js';
import { Grid } from './grid.js';
import { count } from './format.js';
import { Problem, Question, useDraft, useWork } from './parts.js';
import { go } from './route.js';

/** The number of items per page. */
const PAGE_SIZE = 100;

/** @typedef {import('./columns.js').Layout} Layout */
/** @typedef {import('./values.js').Item} Item */

/**
 * @typedef {object} Answer
 * @property {string} statement
 * @property {Item[]} items the page, followed by any items of later pages that the last response contained
 * @property {string} [next] the token for the items after those
 * @property {number} capacity the capacity units that this page consumed
 */

/** @param {string} statement may start with comments */
const isDelete = (statement) => /^\s*delete/i.test(statement.replaceAll(/--[^\n]*|\/\*.*?\*\//gs, ' '));

/**
 * The service filters after it reads, so a response can be empty although more items match. This reads until the page
 * is full or no items remain.
 *
 * @param {string} statement @param {Answer | undefined} before the previous page
 * @param {AbortSignal} signal @param {(answer: Answer) => void} progress @returns {Promise<Answer>}
 */
async function readPage(statement, before, signal, progress) {
  /** @type {Answer} */
  let page = { statement, items: before?.items.slice(PAGE_SIZE) ?? [], next: before?.next, capacity: 0 };
  for (let sent = 0; page.items.length < PAGE_SIZE && (page.next || (!before && sent === 0)); sent++) {
    progress(page);
    // The limit counts the items before the filter. It keeps a plain SELECT cheap, but would slow down a search.
    const request = { Statement: statement, ReturnConsumedCapacity: 'TOTAL', NextToken: page.next,
      Limit: sent === 0 && isSelect(statement) ? PAGE_SIZE : undefined };
    const send = () => call('ExecuteStatement', request, signal);
    const response = await (isSelect(statement) ? patiently(send) : send());
    page = { statement, items: [...page.items, ...response.Items ?? []], next: response.NextToken,
      capacity: page.capacity + (response.ConsumedCapacity?.CapacityUnits ?? 0) };
  }
  return page;
}

/** @param {{ query: { statement?: string } }} props */
export function Statement({ query }) {
  const [text, setText] = useDraft(query.statement ?? '');
  const work = useWork();
  const [layout, setLayout] = useState({});
  const [isAsking, setAsking] = useState(false);
  const [isWrite, setWrite] = useState(false);
  const isWriting = isWrite && work.busy;
  const run = (/** @type {string} */ statement, /** @type {Answer | undefined} */ before) => {
    work.show(undefined);
    setWrite(!isSelect(statement));
    // A write has no partial result. A stopped read keeps its last one, from which it can continue.
    return (isSelect(statement) ? work.run : work.write)((signal) =>
      readPage(statement, before, signal, (page) => page.next && work.show(page)));
  };
  // Run a statement from a link automatically only if it is read-only.
  useEffect(() => {
    if (isSelect(query.statement ?? '')) {
      run(query.statement ?? '', undefined);
    } else if (!isWriting) {
      work.stop();
      work.show(undefined);
    }
  }, [query.statement]);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (isWriting) {
      return;
    }
    if (isSelect(text) && text !== query.statement) {
      go(['sql'], { statement: text });
    } else if (isDelete(text)) {
      setAsking(true);
    } else if (text.trim() !== '') {
      run(text, undefined);
    }
  };
  const remove = () => run(text, undefined).then(() => setAsking(false));
  const keyed = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      submit(event);
    }
  };
  const answer = /** @type {Answer | undefined} */ (work.error ? undefined : work.result);
  return html`
    <h1>PartiQL</h1>
    <form class="card" onSubmit=${submit}>
      <label>Statement<textarea class="code" rows="5" value=${text} spellcheck=${false} onKeyDown=${keyed}
        placeholder=${"SELECT * FROM \"places\" WHERE country = 'PT'"}
        onInput=${(/** @type {any} */ event) => setText(event.target.value)}></textarea></label>
      <div class="line"><button class="primary" disabled=${work.busy}>${isWriting ? 'Running…' : 'Run'}</button>
        <span class="muted">Press Ctrl+Enter to run. A SELECT without a partition key condition scans the whole table.</span></div>
    </form>
    <${Problem} error=${work.error} />
    ${isAsking && html`<${Question} title="Delete the item?" action="Delete" onClose=${() => setAsking(false)} onConfirm=${remove}>
      <p><code>${text}</code></p><p>This cannot be undone.</p></${Question}>`}
    ${answer && html`<${Result} answer=${answer} busy=${work.busy} layout=${layout} onLayout=${setLayout} onStop=${work.stop}
      onNext=${() => run(answer.statement, answer)} />`}`;
}

/**
 * @param {{ answer: Answer, busy: boolean, layout: Layout, onLayout: (layout: Layout) => void, onNext: () => void,
 *   onStop: () => void }} props
 */
function Result({ answer, busy, layout, onLayout, onNext, onStop }) {
  const items = answer.items.slice(0, PAGE_SIZE);
  const hasMore = Boolean(answer.next) || answer.items.length > PAGE_SIZE;
  return html`
    ${items.length > 0 || (isSelect(answer.statement) && !hasMore)
      ? html`<${Grid} items=${items} keys=${[]} layout=${layout} onLayout=${onLayout} />`
      : html`<p class="card" role="status">${hasMore ? 'No matches so far. More items remain to be read.'
        : 'The statement succeeded.'}</p>`}
    <div class="pager">
      ${hasMore && html`<button type="button" disabled=${busy} onClick=${onNext}>Next →</button>`}
      <span class="muted" role="status">${busy && 'Reading… '}${items.length > 0 && `${count(items.length, 'item')} · `}${
        count(answer.capacity, 'capacity unit')}${!hasMore && isSelect(answer.statement) && ' · end of results'}</span>
      ${busy && html`<button type="button" onClick=${onStop}>Stop</button>`}
    </div>`;
}
