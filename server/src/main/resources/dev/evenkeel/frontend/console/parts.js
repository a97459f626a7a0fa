// Components and hooks that several views share.

import { html, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from './vendor/preact.js';
import { amount, capitalized, recent, withLocalTimes } from './format.js';

/**
 * The state of an asynchronous task, and the functions that control it.
 *
 * @template T
 * @typedef {object} Work
 * @property {boolean} busy
 * @property {Error | undefined} error
 * @property {T | undefined} result
 * @property {(work: (signal: AbortSignal) => Promise<T>) => Promise<void>} run aborts any previous task first
 * @property {(work: (signal: AbortSignal) => Promise<T>) => Promise<void>} write like `run`, for a change. Aborting a
 *   request does not undo it, so this does nothing while the previous change is in progress.
 * @property {() => void} stop
 * @property {(result: T | undefined) => void} show replaces the result
 */

/** @template T @returns {Work<T>} */
export function useWork() {
  const [state, setState] = useState(
    /** @type {{ busy: boolean, error?: Error, result?: T }} */ ({ busy: false }));
  const running = useRef(/** @type {AbortController | undefined} */ (undefined));
  const stop = useCallback(() => running.current?.abort(), []);
  useEffect(() => stop, []);
  const run = useCallback(async (/** @type {(signal: AbortSignal) => Promise<T>} */ work) => {
    running.current?.abort();
    const mine = new AbortController();
    running.current = mine;
    setState((before) => ({ busy: true, result: before.result }));
    try {
      const result = await work(mine.signal);
      if (running.current === mine) {
        setState({ busy: false, result });
      }
    } catch (error) {
      if (running.current === mine) {
        const stopped = mine.signal.aborted;
        setState((before) => ({ busy: false, result: before.result,
          error: stopped ? undefined : /** @type {Error} */ (error) }));
      }
    }
  }, []);
  const isWriting = useRef(false);
  const write = useCallback(async (/** @type {(signal: AbortSignal) => Promise<T>} */ work) => {
    if (!isWriting.current) {
      isWriting.current = true;
      await run(work);
      isWriting.current = false;
    }
  }, []);
  const show = useCallback((/** @type {T | undefined} */ result) =>
    setState((before) => ({ ...before, result })), []);
  return { busy: state.busy, error: state.error, result: state.result, run, write, stop, show };
}

/**
 * Holds an editable draft that resets when its initial value changes. It does not use an effect, because an effect
 * runs after rendering and would discard anything typed in between.
 *
 * @template T
 * @param {T} start compared by its JSON
 * @returns {[T, (value: T) => void]}
 */
export function useDraft(start) {
  const key = JSON.stringify(start);
  // A draft must not come back when an earlier value returns, as it does with the Back button.
  const visit = useMemo(() => ({}), [key]);
  const [draft, setDraft] = useState({ visit, value: start });
  return [draft.visit === visit ? draft.value : start, (value) => setDraft({ visit, value })];
}

/**
 * Shows an error with the service's own message.
 *
 * @param {{ error: Error | undefined, localTimes?: boolean }} props set `localTimes` only if the message cannot quote
 *   an item, whose values must appear unchanged
 */
export function Problem({ error, localTimes }) {
  if (!error) {
    return null;
  }
  const { type, mayHaveApplied } = /** @type {any} */ (error);
  return html`<p class="problem" role="alert">
    ${type && html`<strong>${type}</strong>`} ${localTimes ? withLocalTimes(error.message) : error.message}${
    mayHaveApplied && ' The change may have been applied; check before you repeat it.'}</p>`;
}

/**
 * A native modal dialog. It traps the focus and closes on Escape.
 *
 * @param {{ title: string, onClose: () => void, wide?: boolean, children?: any, actions?: any }} props
 */
export function Dialog({ title, onClose, wide, children, actions }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const opened = /** @type {HTMLDialogElement} */ (dialog.current);
    // A second Escape closes a dialog regardless of its handler, but only `onClose` may decide that.
    const show = () => opened.showModal();
    show();
    /** @type {HTMLElement | null} */ (opened.querySelector('textarea:not([readonly])'))?.focus();
    opened.addEventListener('close', show);
    return () => {
      opened.removeEventListener('close', show);
      opened.close();
    };
  }, []);
  const cancel = (/** @type {Event} */ event) => {
    event.preventDefault();
    onClose();
  };
  return html`<dialog ref=${dialog} class=${wide ? 'wide' : ''} aria-label=${title} onCancel=${cancel}>
    <header>
      <h2>${title}</h2>
      <button type="button" class="quiet" aria-label="Close" onClick=${onClose}>✕</button>
    </header>
    <div class="body">${children}</div>
    ${actions && html`<footer>${actions}</footer>`}
  </dialog>`;
}

/**
 * Asks for confirmation of an irreversible action.
 *
 * @param {{ title: string, action: string, confirm?: string, onClose: () => void,
 *   onConfirm: () => Promise<void>, children?: any }} props `confirm` is the text that the user must type
 */
export function Question({ title, action, confirm, onClose, onConfirm, children }) {
  const work = useWork();
  const [typed, setTyped] = useState('');
  const ready = confirm === undefined || typed === confirm;
  const act = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (ready) {
      work.write(onConfirm);
    }
  };
  return html`<${Dialog} title=${title} onClose=${onClose}>
    <form id="question" onSubmit=${act}>
      ${children}
      ${confirm !== undefined && html`<label><span>Type <strong>${confirm}</strong> to confirm</span>
        <input value=${typed} autocomplete="off" spellcheck=${false}
          onInput=${(/** @type {any} */ event) => setTyped(event.target.value)} /></label>`}
      <${Problem} error=${work.error} />
      <div class="actions">
        <button type="button" onClick=${onClose}>Cancel</button>
        <button class="danger" disabled=${!ready || work.busy}>${work.busy ? 'Working…' : action}</button>
      </div>
    </form>
  </${Dialog}>`;
}

/**
 * @param {{ label: string, options: Record<string, string>, value: string, hidden?: boolean,
 *   onChange: (value: string) => void }} props `hidden`: the label is for screen readers only
 */
export function Choice({ label, options, value, onChange, hidden }) {
  const select = html`<select value=${value} aria-label=${hidden ? label : undefined}
    onChange=${(/** @type {any} */ event) => onChange(event.target.value)}>
    ${Object.entries(options).map(([name, text]) =>
      html`<option key=${name} value=${name} selected=${name === value}>${text}</option>`)}
  </select>`;
  return hidden ? select : html`<label>${label}${select}</label>`;
}

/** @param {{ label: string, value: string, onChange: (value: string) => void, [attribute: string]: any }} props */
export function Input({ label, value, onChange, ...attributes }) {
  return html`<label>${label}<input value=${value} required autocomplete="off" spellcheck=${false} ...${attributes}
    onInput=${(/** @type {any} */ event) => onChange(event.target.value)} /></label>`;
}

/** @param {{ title: string, note?: any, actions?: any, children?: any }} props */
export function Card({ title, note, actions, children }) {
  return html`<section class="card" aria-label=${title}>
    <header><h2>${title}</h2>${note && html`<span class="muted">${note}</span>`}<span class="space"></span>${actions}</header>
    ${children}
  </section>`;
}

/** @param {{ tone: string, children?: any }} props `tone` is good, warn, bad or unknown */
export const Badge = ({ tone, children }) => html`<span class="badge ${tone}">${children}</span>`;

/** @param {{ on: boolean }} props */
export const OnOff = ({ on }) => html`<${Badge} tone=${on ? 'good' : 'unknown'}>${on ? 'On' : 'Off'}</${Badge}>`;

/** Shows a message of the server with local times, and commands as code. @param {{ text: string }} props */
export const Message = ({ text }) => html`<span>${withLocalTimes(capitalized(text))
  .split(/'(evenkeel [^']*)'/)
  .map((part, at) => (at % 2 === 1 ? html`<code>${part}</code>` : part))}</span>`;

/**
 * An empty list looks like a quiet period, so this says when the records cover only a part of it.
 *
 * @param {{ millis: number | undefined, from: number, reason: string }} props `millis` is the start of the records, if
 *   it is known, and `from` is the start of the period
 */
export const RecordedSince = ({ millis, from, reason }) => (millis === undefined || millis > from)
  && html`<p class="muted"><strong>${millis ? `Recorded since ${recent(millis)}.` : 'Records may be missing.'}</strong> ${reason}</p>`;

/**
 * Splits a list into pages, so that a long one costs no more to show.
 *
 * @template T @param {T[]} all @param {number} size @returns {[T[], any]} the page, and the buttons that turn it
 */
export function usePage(all, size) {
  const [wanted, setPage] = useState(0);
  const page = Math.min(wanted, Math.max(0, Math.ceil(all.length / size) - 1));
  const end = Math.min(all.length, (page + 1) * size);
  return [all.slice(page * size, end), all.length > size && html`<div class="pager">
    <button type="button" disabled=${page === 0} onClick=${() => setPage(page - 1)}>← Previous</button>
    <button type="button" disabled=${end === all.length} onClick=${() => setPage(page + 1)}>Next →</button>
    <span class="muted" role="status">${amount(page * size + 1)}–${amount(end)} of ${amount(all.length)}</span>
  </div>`];
}

/**
 * Cells do not wrap, so a name of 255 characters would push the later columns out of sight.
 *
 * @param {any} content a string, an element or a list of them @returns {boolean}
 */
const hasLongWord = (content) => (typeof content === 'string' ? /\S{40}/.test(content)
  : Array.isArray(content) ? content.some(hasLongWord)
    : Boolean(content?.props) && hasLongWord(content.props.children));

/**
 * A table whose first cell names each row. A heading that starts with `#` marks a column of numbers.
 *
 * @param {{ label: string, headings: string[], rows: any[][], empty?: string }} props
 */
export function Table({ label, headings, rows, empty }) {
  const [shown, pager] = usePage(rows, 50);
  const style = (/** @type {number} */ at) => (headings[at].startsWith('#') ? 'number' : '');
  return rows.length === 0 ? html`<p class="muted">${empty}</p>` : html`
    <div class="scroll" role="region" aria-label=${`${label} table`} tabindex="0"><table class="plain">
      <thead><tr>${headings.map((heading, at) => html`<th scope="col" class=${style(at)}>${
        heading === '' ? html`<span class="sr">Actions</span>` : heading.replace('#', '')}</th>`)}</tr></thead>
      <tbody>${shown.map(([name, ...cells]) => html`<tr><th scope="row" class=${hasLongWord(name) ? 'long' : ''}>${name}</th>
        ${cells.map((cell, at) => html`<td class=${
          headings[at + 1] === '' ? 'row-actions' : hasLongWord(cell) ? 'long' : style(at + 1)}>${cell}</td>`)}</tr>`)}</tbody>
    </table></div>${pager}`;
}
