// The console's entry point: the session, the table list, and the view that the URL selects.

import { html, render, useEffect, useState } from './vendor/preact.js';
import * as api from './api.js';
import { Problem, useWork } from './parts.js';
import { linkTo, useRoute } from './route.js';
import { SignIn } from './sign-in.js';
import { Statement } from './statement.js';
import { TableForm } from './table-form.js';
import { Overview } from './overview.js';
import { TableView } from './table-view.js';

/** @typedef {import('./api.js').Session} Session */

const THEMES = ['light dark', 'light', 'dark'];
const THEME_NAMES = ['system', 'light', 'dark'];

function Browser() {
  const session = useWork();
  const load = () => session.run(() => api.session());
  useEffect(() => {
    load();
    return api.onSignedOut(load);
  }, []);
  const known = /** @type {Session | undefined} */ (session.result);
  if (!known) {
    return html`<main class="lonely"><${Problem} error=${session.error} /></main>`;
  }
  return known.keys && !known.user
    ? html`<${SignIn} session=${known} onSignedIn=${session.show} />`
    : html`<${Shell} session=${known} onSignedOut=${session.show} />`;
}

/** @param {{ session: Session, onSignedOut: (session: Session) => void }} props */
function Shell({ session, onSignedOut }) {
  const route = useRoute();
  const tables = useWork();
  const [open, setOpen] = useState(false);
  const list = () => tables.run(() =>
    api.listAll('ListTables', {}, 'LastEvaluatedTableName', 'ExclusiveStartTableName', 'TableNames'));
  useEffect(() => {
    list();
  }, []);
  useEffect(() => setOpen(false), [route]);
  const names = /** @type {string[] | undefined} */ (tables.result);
  return html`
    <a class="skip" href="#main" onClick=${skip}>Skip to content</a>
    <header class="top">
      <button type="button" class="quiet menu" aria-expanded=${open} aria-controls="tables"
        onClick=${() => setOpen(!open)}>☰ <span class="sr">Tables</span></button>
      <a class="brand" href="#/"><${Mark} /> Evenkeel</a>
      <span class="region">${session.region}</span>
      <span class="space"></span>
      <${Theme} />
      ${session.user && html`<button type="button" class="quiet" title=${`Signed in as ${session.user}`}
        onClick=${async () => onSignedOut(await api.signOut())}>Sign out</button>`}
    </header>
    <div class="frame">
      <nav id="tables" class=${open ? 'open' : ''} aria-label="Tables">
        <${TableList} names=${names} chosen=${route.path[0] === 'table' ? route.path[1] : ''} />
        <${Problem} error=${tables.error} />
      </nav>
      <main id="main" tabindex="-1"><${View} route=${route} names=${names} onTables=${list} /></main>
    </div>`;
}

/** @param {Event} event */
function skip(event) {
  event.preventDefault();
  document.getElementById('main')?.focus();
}

/** @param {{ route: import('./route.js').Route, names: string[] | undefined, onTables: () => void }} props */
function View({ route, names, onTables }) {
  const [kind, name, tab] = route.path;
  if (kind === 'table' && name) {
    return html`<${TableView} key=${name} name=${name} tab=${tab ?? 'items'} query=${route.query}
      onTables=${onTables} />`;
  }
  if (kind === 'sql') {
    return html`<${Statement} query=${route.query} />`;
  }
  if (kind === 'new') {
    return html`<${TableForm} onTables=${onTables} />`;
  }
  return html`<${Overview} names=${names} />`;
}

/** @param {{ names: string[] | undefined, chosen: string }} props */
function TableList({ names, chosen }) {
  const [wanted, setWanted] = useState('');
  const shown = (names ?? []).filter((name) => name.toLowerCase().includes(wanted.toLowerCase()));
  return html`
    <div class="nav-actions">
      <a class="button primary" href="#/new">Create table</a>
      <a class="button" href="#/sql">PartiQL</a>
    </div>
    ${(names?.length ?? 0) > 7 && html`<input type="search" placeholder="Find a table" aria-label="Find a table"
      value=${wanted} onInput=${(/** @type {any} */ event) => setWanted(event.target.value)} />`}
    <ul>${shown.map((name) => html`<li key=${name}>
      <a href=${linkTo(['table', name])} aria-current=${name === chosen ? 'page' : undefined}>${name}</a>
    </li>`)}</ul>
    ${names && shown.length === 0 && html`<p class="muted">${names.length === 0
      ? 'No tables yet.' : 'No matching tables.'}</p>`}`;
}

function Theme() {
  const [at, setAt] = useState(0);
  useEffect(() => {
    document.documentElement.style.colorScheme = THEMES[at];
  }, [at]);
  return html`<button type="button" class="quiet" title=${`Theme: ${THEME_NAMES[at]}`}
    aria-label=${`Theme: ${THEME_NAMES[at]}`} onClick=${() => setAt((at + 1) % THEMES.length)}>◐</button>`;
}

function Mark() {
  return html`<svg class="mark" viewBox="0 0 24 24" aria-hidden="true">
    <path d="M12 2v11M12 3l6 9h-6M4 15h16l-3 5H7z" fill="none" stroke="currentColor" stroke-width="2"
      stroke-linejoin="round" stroke-linecap="round" /></svg>`;
}

render(html`<${Browser} />`, /** @type {HTMLElement} */ (document.getElementById('app')));
