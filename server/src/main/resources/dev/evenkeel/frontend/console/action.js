// Actions that show what they would do before they do it.

import { html, useState } from './vendor/preact.js';
import { admin } from './api.js';
import { Dialog, Input, Message, Problem, useWork } from './parts.js';
import { usePoll } from './poll.js';

const NOTICE_MILLIS = 6000;

/**
 * What an action would do, in sentences. Entries that are false are omitted.
 *
 * @typedef {{ facts: (string | false)[], warnings: (string | false)[] }} Effect
 */

/**
 * @typedef {object} Plan
 * @property {string} title
 * @property {string} verb the label of the button that performs it
 * @property {(values: Record<string, string>, signal: AbortSignal) => Promise<string | Effect>} dryRun changes nothing;
 *   describes the effect, or throws the reason why the action would fail
 * @property {(values: Record<string, string>) => Promise<unknown>} perform
 * @property {Record<string, string>} [values] the initial inputs
 * @property {(field: (name: string) => object) => any} [form] the inputs; `field` returns the properties of one
 * @property {string} [confirm] the text that the user must type
 */

/**
 * The parts of a plan for an admin operation that has a `DryRun` parameter.
 *
 * @param {string} operation @param {(values: Record<string, string>) => object} body
 * @returns {Pick<Plan, 'dryRun' | 'perform'>}
 */
export const fleetOperation = (operation, body) => ({
  dryRun: async (values, signal) => (await admin(operation, { ...body(values), DryRun: true }, signal)).message,
  perform: (values) => admin(operation, body(values)),
});

/**
 * Holds the open action of a view, so that a refresh of the view does not close it.
 *
 * @param {() => void} onDone
 * @returns {[(label: string, plan: Plan) => any, any, (plan: Plan) => void]} a function that creates a button for a
 *   plan, the dialog to render, and a function that opens a plan
 */
export function useActions(onDone) {
  const [plan, setPlan] = useState(/** @type {Plan | undefined} */ (undefined));
  const close = () => setPlan(undefined);
  const [notice, setNotice] = useState('');
  const done = () => {
    setNotice(`Accepted: ${plan?.title}. The page may take a few seconds to show it.`);
    setTimeout(() => setNotice(''), NOTICE_MILLIS);
    close();
    onDone();
  };
  return [
    (label, wanted) => html`<button type="button" class="small" aria-label=${`${wanted.title}…`}
      onClick=${() => setPlan(wanted)}>${label}…</button>`,
    html`<p class="notice" role="status">${notice}</p>${plan && html`<${Action} plan=${plan} onClose=${close} onDone=${done} />`}`,
    setPlan,
  ];
}

/** @param {{ effect: string | Effect }} props */
function DryRun({ effect }) {
  const { facts, warnings } = typeof effect === 'string' ? { facts: [effect], warnings: [] } : effect;
  return html`${warnings.map((text) => text && html`<p class="warning" role="alert">${text}</p>`)}
    <div class="dry-run" role="status"><small>Dry run: nothing has changed yet</small>
      ${facts.map((text) => text && html`<${Message} text=${text} />`)}</div>`;
}

/** @param {{ plan: Plan, onClose: () => void, onDone: () => void }} props */
function Action({ plan, onClose, onDone }) {
  const [values, setValues] = useState(plan.values ?? {});
  const [typed, setTyped] = useState('');
  const dryRun = usePoll((signal) => plan.dryRun(values, signal), 0, [values]);
  const work = useWork();
  const isReady = dryRun.result !== undefined && typed === (plan.confirm ?? '') && !work.busy;
  const field = (/** @type {string} */ name) =>
    ({ value: values[name], onChange: (/** @type {string} */ value) => setValues({ ...values, [name]: value }) });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (isReady) {
      work.write(() => plan.perform(values).then(onDone));
    }
  };
  return html`<${Dialog} title=${plan.title} onClose=${onClose}><form onSubmit=${submit}>
    ${plan.form?.(field)}
    ${!dryRun.error && html`<${DryRun} effect=${dryRun.result ?? 'Checking…'} />`}
    ${plan.confirm && html`<${Input} label=${`Type ${plan.confirm} to confirm`} value=${typed} onChange=${setTyped} />`}
    <${Problem} error=${dryRun.error ?? work.error} localTimes />
    <div class="actions">
      <button type="button" onClick=${onClose}>Cancel</button>
      <button class=${plan.confirm ? 'danger' : 'primary'} aria-disabled=${!isReady}>${work.busy ? 'Working…' : plan.verb}</button>
    </div>
  </form></${Dialog}>`;
}
