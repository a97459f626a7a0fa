// The faults, the reset and the saved state of a server with test controls.

import { html, useState } from './vendor/preact.js';
import { admin } from './api.js';
import { amount, clock, recent } from './format.js';
import { Card, Choice, Input, Problem, Question, Table, useWork } from './parts.js';
import { usePoll, whenKnown } from './poll.js';
import { dictionary } from './values.js';

/** @typedef {import('./permissions.js').May} May */
/** @typedef {import('./poll.js').Polled} Polled */

/** What a client sees of each kind of fault. @type {Record<string, string>} */
const KINDS = {
  error: 'Returns InternalServerError, and changes nothing.',
  'error-after-write': 'Applies the write, and then returns InternalServerError.',
  latency: 'Delays the request.',
  throttle: 'Throttles the request.',
  unprocessed: 'Leaves every second item of a batch unprocessed.',
  conflict: 'Reports a conflict with a transaction.',
  'stale-read': 'Eventually consistent reads see the data as it is now.',
  'index-lag': 'Global secondary indexes stay as they are now.',
  'short-page': 'Ends each page after one item, with a key to continue.',
  'slow-create': 'New tables stay in the status CREATING.',
  'no-expiry': 'Expired items stay visible.',
  'failed-statement': 'Throttles every second statement of a batch.',
  reorder: 'Reverses the items of BatchGetItem.',
  'empty-page': 'GetRecords returns no records, although there are some.',
  redelivery: 'Triggers deliver each batch twice.',
  crash: 'Returns an error that SDKs do not retry.',
  'crash-after-write': 'Applies the write, and then returns an error that SDKs do not retry.',
};

/** Suggestions. Errors and latency can also strike other operations. */
const OPERATIONS = [
  'GetItem',
  'PutItem',
  'UpdateItem',
  'DeleteItem',
  'Query',
  'Scan',
  'BatchGetItem',
  'BatchWriteItem',
  'TransactGetItems',
  'TransactWriteItems',
  'ExecuteStatement',
  'GetRecords',
];

const HEADINGS = ['Kind', 'Table', 'Operation', '#Count', '#Share', '#Milliseconds', '#Struck'];

/** @param {any} fault */
const cellsOf = ({ kind, table, operation, count, fraction, millis, struck }) => [
  kind,
  table ?? 'All',
  operation ?? 'All',
  count ? amount(count) : '',
  `${amount(100 * fraction)}%`,
  millis ? amount(millis) : '',
  amount(struck),
];

/** @param {{ may: May, tables: Polled, onTables: () => void }} props */
export function TestControls({ may, tables, onTables }) {
  const faults = usePoll((signal) => admin('ListFaults', {}, signal), 1000, []);
  const clearing = useWork();
  const clear = () => clearing.write(() => admin('ClearFaults', {}).finally(faults.refresh));
  const onReset = () => {
    onTables();
    faults.refresh();
  };
  return html`<header class="title"><h1>Test controls</h1></header>
    ${(may('Reset') || may('Save')) && html`<${State} may=${may} faults=${faults} onReset=${onReset} />`}
    ${may('AddFault') && html`<${NewFault} tables=${tables.result ?? []} onAdded=${faults.refresh} />`}
    ${whenKnown(
      faults,
      ({ faults: active, ended }) => html`
      <${Card} title="Faults" note="They also strike this console's requests."
        actions=${
          may('ClearFaults') &&
          html`<button type="button" class="small" disabled=${active.length === 0}
          onClick=${clear}>Clear all</button>`
        }>
        <${Table} label="Faults" headings=${HEADINGS} empty="No faults are active." rows=${active.map(cellsOf)} />
        <${Outcome} work=${clearing} />
      </${Card}>
      ${
        ended.length > 0 &&
        html`<${Card} title="Ended faults" note="Newest first">
        <${Table} label="Ended faults" headings=${HEADINGS} rows=${ended.toReversed().map(cellsOf)} /></${Card}>`
      }`,
    )}`;
}

/**
 * The server sends each warning only once, with the response of a control.
 *
 * @param {{ work: import('./parts.js').Work<any> }} props
 */
const Outcome = ({ work }) => html`<${Problem} error=${work.error} />
  ${work.result?.warnings?.map((/** @type {string} */ text) => html`<p class="not-known" role="status">Warning: ${text}</p>`)}`;

/** @param {{ may: May, faults: Polled, onReset: () => void }} props */
function State({ may, faults, onReset }) {
  const work = useWork();
  const [isAsking, setAsking] = useState(false);
  /** @param {string} operation @param {string} done */
  const run = (operation, done) => {
    work.show(undefined);
    return work.write(async () => ({ ...(await admin(operation, {})), done: `${done} at ${clock(Date.now())}.` }));
  };
  const reset = async () => {
    await run('Reset', 'Reset');
    setAsking(false);
    onReset();
  };
  return html`<${Card} title="Save and reset">
    ${whenKnown(faults, ({ savedMillis }) =>
      savedMillis
        ? html`<p><strong>Saved state from ${recent(savedMillis)}.</strong>${' '}
      A reset deletes all data, and loads the saved tables, items and triggers.</p>`
        : html`<p><strong>No state is saved.</strong> A reset deletes all data, and loads any files of <code>--init</code>.</p>`,
    )}
    <div class="toolbar">
      ${may('Save') && html`<button type="button" disabled=${work.busy} onClick=${() => run('Save', 'Saved')}>Save current state</button>`}
      ${may('Reset') && html`<button type="button" class="danger" disabled=${work.busy} onClick=${() => setAsking(true)}>Reset…</button>`}
      <span class="muted" role="status">${/** @type {any} */ (work.result)?.done}</span>
    </div>
    <${Outcome} work=${work} />
    ${
      isAsking &&
      html`<${Question} title="Reset the server?" action="Reset" onClose=${() => setAsking(false)} onConfirm=${reset}>
      <p>This deletes all tables, even those with deletion protection, and all backups, IAM users and faults. It then
        loads the saved or initial state. This cannot be undone.</p></${Question}>`
    }
  </${Card}>`;
}

/** @param {{ tables: string[], onAdded: () => void }} props */
function NewFault({ tables, onAdded }) {
  const [draft, setDraft] = useState(
    /** @type {Record<string, string>} */ ({
      kind: 'error',
      table: '',
      operation: '',
      count: '',
      percent: '',
      millis: '',
    }),
  );
  const work = useWork();
  const field = (/** @type {string} */ name) => ({
    value: draft[name],
    required: false,
    onChange: (/** @type {string} */ value) => setDraft({ ...draft, [name]: value }),
  });
  const number = (/** @type {string} */ text, scale = 1) => (text === '' ? undefined : Number(text) / scale);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.write(() =>
      admin('AddFault', {
        Kind: draft.kind,
        TableName: draft.table || undefined,
        Operation: draft.operation || undefined,
        Count: number(draft.count),
        Fraction: number(draft.percent, 100),
        Millis: number(draft.millis),
      }).then(onAdded),
    );
  };
  const isDelay = ['latency', 'slow-create'].includes(draft.kind);
  return html`<${Card} title="New fault"><form onSubmit=${submit}>
    <div class="fault">
      <${Choice} label="Kind" options=${dictionary(Object.keys(KINDS).map((kind) => [kind, kind]))} ...${field('kind')} />
      <${Input} label="Table" placeholder="All" list="tables" ...${field('table')} />
      <${Input} label="Operation" placeholder="All on items" list="operations" ...${field('operation')} />
      <${Input} label="Count" placeholder="No limit" type="number" min="1" ...${field('count')} />
      <${Input} label="Share (%)" placeholder="100" type="number" min="0" max="100" step="any" ...${field('percent')} />
      <${Input} label=${isDelay ? 'Delay (ms)' : 'Duration (ms)'} type="number" min="1" ...${field('millis')}
        required=${draft.kind === 'latency'} placeholder=${draft.kind === 'latency' ? '' : 'No limit'} />
    </div>
    <datalist id="tables">${tables.map((name) => html`<option key=${name} value=${name}></option>`)}</datalist>
    <datalist id="operations">${OPERATIONS.map((name) => html`<option key=${name} value=${name}></option>`)}</datalist>
    <${Problem} error=${work.error} />
    <div class="toolbar"><button class="primary" disabled=${work.busy}>Add fault</button>
      <span class="muted">${KINDS[draft.kind]}</span></div>
  </form></${Card}>`;
}
