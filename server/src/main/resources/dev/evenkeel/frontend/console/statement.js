// The PartiQL editor: a statement, its result and its consumed capacity.

import { html, useEffect, useState } from './vendor/preact.js';
import { call } from './api.js';
import { Grid } from './grid.js';
import { count } from './format.js';
import { Problem, Question, useDraft, useWork } from './parts.js';
import { go } from './route.js';

/** The number of items per page. */
const PAGE_SIZE = 100;

/**
 * @typedef {{ statement: string, items: import('./values.js').Item[], next?: string, capacity: number }} Answer
 */

/** @param {string} statement */
const isSelect = (statement) => /^\s*select/i.test(statement);

/** @param {string} statement may start with comments */
const isDelete = (statement) => /^\s*delete/i.test(statement.replaceAll(/--[^\n]*|\/\*.*?\*\//gs, ' '));

/** @param {{ query: { statement?: string } }} props */
export function Statement({ query }) {
  const [text, setText] = useDraft(query.statement ?? '');
  const work = useWork();
  const [layout, setLayout] = useState({});
  const [isAsking, setAsking] = useState(false);
  const run = (/** @type {string} */ statement, /** @type {string | undefined} */ token) =>
    work.run(async (signal) => {
      const answer = await call('ExecuteStatement', {
        Statement: statement,
        ReturnConsumedCapacity: 'TOTAL',
        ...(isSelect(statement) && { Limit: PAGE_SIZE }),
        ...(token && { NextToken: token }),
      }, signal);
      return { statement, items: answer.Items ?? [], next: answer.NextToken,
        capacity: answer.ConsumedCapacity?.CapacityUnits ?? 0 };
    });
  // Run a statement from a link automatically only if it is read-only.
  useEffect(() => {
    if (isSelect(query.statement ?? '')) {
      run(query.statement ?? '', undefined);
    }
  }, [query.statement]);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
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
  const answer = /** @type {Answer | undefined} */ (work.error || work.busy ? undefined : work.result);
  return html`
    <h1>PartiQL</h1>
    <form class="card" onSubmit=${submit}>
      <label>Statement<textarea class="code" rows="5" value=${text} spellcheck=${false} onKeyDown=${keyed}
        placeholder=${"SELECT * FROM \"places\" WHERE country = 'PT'"}
        onInput=${(/** @type {any} */ event) => setText(event.target.value)}></textarea></label>
      <div class="line"><button class="primary" disabled=${work.busy}>Run</button>
        <span class="muted">Press Ctrl+Enter to run. A SELECT without a partition key condition scans the whole table.</span></div>
    </form>
    <${Problem} error=${work.error} />
    ${isAsking && html`<${Question} title="Delete the item?" action="Delete" onClose=${() => setAsking(false)} onConfirm=${remove}>
      <p><code>${text}</code></p><p>This cannot be undone.</p></${Question}>`}
    ${answer && html`
      ${answer.items.length > 0 || (isSelect(answer.statement) && !answer.next)
        ? html`<${Grid} items=${answer.items} keys=${[]} layout=${layout} onLayout=${setLayout} />`
        : html`<p class="card" role="status">${answer.next ? 'No matches so far. More items remain to be read.'
          : 'The statement succeeded.'}</p>`}
      <div class="pager">
        ${answer.next && html`<button type="button" disabled=${work.busy}
          onClick=${() => run(answer.statement, answer.next)}>Next →</button>`}
        <span class="muted" role="status">${answer.items.length > 0 && `${count(answer.items.length, 'item')} · `}${
          count(answer.capacity, 'capacity unit')}</span>
      </div>`}`;
}
