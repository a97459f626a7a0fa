// The console's entry point: the session, the table list, and the view that the URL selects.

import { html, render, useEffect, useState } from './vendor/preact.js';
import * as api from './api.js';
import { AllBackups } from './backup-list.js';
import { HealthBadge } from './cluster/health.js';
import { ClusterMap } from './cluster/map.js';
import { Overview } from './cluster/overview.js';
import { SlowRequests } from './cluster/slow.js';
import { Verification } from './cluster/verification.js';
import { amount } from './format.js';
import { Problem, useWork } from './parts.js';
import { hasTestControls, usePermissions } from './permissions.js';
import { usePoll } from './poll.js';
import { Requests } from './requests.js';
import { linkTo, useRoute } from './route.js';
import { SignIn } from './sign-in.js';
import { Starting } from './starting.js';
import { Statement } from './statement.js';
import { TableForm } from './table-form.js';
import { TableView } from './table-view.js';
import { Finder, Tables, matching } from './tables.js';
import { TestControls } from './test-controls.js';
import { Theme } from './theme.js';
import { dictionary } from './values.js';

/** @typedef {import('./api.js').Session} Session */

const OPERATOR_PAGES = { overview: 'Overview', cluster: 'Cluster', slow: 'Slow requests', verification: 'Verification',
  backups: 'Backups' };

const TEST_PAGES = { sql: 'PartiQL', requests: 'Requests', test: 'Test controls' };

const VIEWS = dictionary(Object.entries({ overview: Overview, cluster: ClusterMap, verification: Verification,
  slow: SlowRequests, requests: Requests, test: TestControls, backups: AllBackups, sql: Statement, new: TableForm }));

/** The server waits up to four seconds for a health verdict. */
const STATUS_TIMEOUT_MILLIS = 6000;

/** The number of tables in the sidebar. */
const LISTED_MAX = 100;

function Browser() {
  const session = useWork();
  const load = () => session.run(() => api.session());
  useEffect(() => {
    load();
    return api.onSignedOut(load);
  }, []);
  const leaving = useWork();
  const signOut = () => leaving.write(async () => session.show(await api.signOut()));
  if (leaving.busy || leaving.error) {
    return html`<main class="lonely">${leaving.busy ? html`<p class="muted" role="status">Signing out…</p>`
      : html`<div class="card"><h1>You are still signed in</h1>
        <p>The server has not ended your session, so anyone who uses this browser can return to it.</p>
        <${Problem} error=${leaving.error} />
        <div class="actions"><button type="button" class="primary" onClick=${signOut}>Sign out</button></div></div>`}</main>`;
  }
  const known = /** @type {Session | undefined} */ (session.result);
  if (!known && session.error instanceof api.ServiceError && session.error.type === api.STARTING) {
    return html`<${Starting} onStarted=${load} />`;
  }
  if (!known) {
    return html`<main class="lonely">
      ${session.error ? html`<${Problem} error=${session.error} />` : html`<p class="muted loading">Loading…</p>`}
    </main>`;
  }
  return known.keys && !known.user
    ? html`<${SignIn} session=${known} onSignedIn=${session.show} />`
    : html`<${Shell} session=${known} onSignOut=${signOut} />`;
}

/** @param {{ session: Session, onSignOut: () => void }} props */
function Shell({ session, onSignOut }) {
  const route = useRoute();
  const tables = usePoll((signal) =>
    api.listAll('ListTables', {}, 'LastEvaluatedTableName', 'ExclusiveStartTableName', 'TableNames', signal), 0, []);
  const status = usePoll((signal) =>
    api.status(AbortSignal.any([signal, AbortSignal.timeout(STATUS_TIMEOUT_MILLIS)])), 5000, []);
  const isTestServer = usePoll(hasTestControls, 0, []);
  const [open, setOpen] = useState(false);
  useEffect(() => setOpen(false), [route]);
  // Other clients create tables too, and listing thousands of them is too costly to repeat on a timer.
  useEffect(() => {
    const [page, name] = route.path;
    if (tables.error || (tables.result && (!page || (page === 'table' && !tables.result.includes(name))))) {
      tables.refresh();
    }
    if (isTestServer.error) {
      isTestServer.refresh();
    }
  }, [status.result?.state, route.path[0], route.path[1]]);
  return html`
    <a class="skip" href="#main" onClick=${skip}>Skip to content</a>
    <header class="top">
      <button type="button" class="quiet menu" aria-expanded=${open} aria-controls="sidebar"
        onClick=${() => setOpen(!open)}>☰ <span class="sr">Menu</span></button>
      <a class="brand" href="#/"><${Mark} /> Evenkeel</a>
      <span class="region">${session.region}</span>
      <${HealthBadge} status=${status} />
      <span class="space"></span>
      <${Theme} />
      ${session.user && html`<button type="button" class="quiet" title=${`Signed in as ${session.user}`}
        onClick=${onSignOut}>Sign out</button>`}
    </header>
    <div class="frame">
      <nav id="sidebar" class=${open ? 'open' : ''} aria-label="Main">
        ${(isTestServer.result !== undefined || isTestServer.error) && html`<${Links} path=${route.path}
          names=${tables.result ?? []} isTestServer=${isTestServer.result === true} />`}
      </nav>
      <main id="main" tabindex="-1"><${View} route=${route} tables=${tables} status=${status} /></main>
    </div>`;
}

/** @param {Event} event */
function skip(event) {
  event.preventDefault();
  document.getElementById('main')?.focus();
}

/** @typedef {import('./poll.js').Polled} Polled */

/** @param {{ route: import('./route.js').Route, tables: Polled, status: Polled }} props */
function View({ route: { path, query }, tables, status }) {
  const may = usePermissions();
  const [page, name, tab] = path;
  if (page === 'table' && name) {
    return html`<${TableView} key=${name} name=${name} tab=${tab} query=${query} status=${status} onTables=${tables.refresh} />`;
  }
  const view = VIEWS[page];
  return html`<${view ?? Tables} query=${query} may=${may} status=${status} tables=${tables} onTables=${tables.refresh} />`;
}

/**
 * A test server's users mostly work with tables, and a cluster's users mostly watch it.
 *
 * @param {{ path: string[], names: string[], isTestServer: boolean }} props
 */
function Links({ path: [shown = '', table], names, isTestServer }) {
  /** @param {Record<string, string>} labels by page @param {string} [style] */
  const pages = (labels, style = '') => html`<ul class="pages ${style}">${Object.entries(labels).map(([page, label]) =>
    html`<li key=${page}><a href=${`#/${page}`} aria-current=${page === shown ? 'page' : undefined}>${label}</a></li>`)}</ul>`;
  const tables = html`${pages({ '': 'Tables' })}<${TableList} names=${names} chosen=${shown === 'table' ? table : ''} />`;
  return isTestServer ? html`${tables}${pages(TEST_PAGES)}${pages(OPERATOR_PAGES, 'apart')}`
    : html`${pages({ ...OPERATOR_PAGES, sql: 'PartiQL' })}${tables}`;
}

/** @param {{ names: string[], chosen: string }} props */
function TableList({ names, chosen }) {
  const [wanted, setWanted] = useState('');
  const found = matching(names, wanted);
  return html`<div class="table-list">
    <${Finder} names=${names} value=${wanted} onChange=${setWanted} />
    <ul>${found.slice(0, LISTED_MAX).map((name) => html`<li key=${name}>
      <a href=${linkTo(['table', name])} aria-current=${name === chosen ? 'page' : undefined}>${name}</a>
    </li>`)}</ul>
    ${found.length > LISTED_MAX && html`<p class="muted">and ${amount(found.length - LISTED_MAX)} more</p>`}
  </div>`;
}

function Mark() {
  return html`<svg class="mark" viewBox="0 0 24 24" aria-hidden="true">
    <path d="M12 2v11M12 3l6 9h-6M4 15h16l-3 5H7z" fill="none" stroke="currentColor" stroke-width="2"
      stroke-linejoin="round" stroke-linecap="round" /></svg>`;
}

const app = /** @type {HTMLElement} */ (document.getElementById('app'));
app.replaceChildren();
render(html`<${Browser} />`, app);
