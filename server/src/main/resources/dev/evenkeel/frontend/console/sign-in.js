// The sign-in form, shown when the server has access keys.

import { html, useState } from './vendor/preact.js';
import { signIn } from './api.js';
import { Problem, useWork } from './parts.js';

/** @typedef {import('./api.js').Session} Session */

const LOCAL = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;

/** @param {{ session: Session, onSignedIn: (session: Session) => void }} props */
export function SignIn({ session, onSignedIn }) {
  const submit = async (/** @type {string} */ id, /** @type {string} */ secret) => onSignedIn(await signIn(id, secret));
  return html`<main class="lonely"><${KeyForm} action="Sign in" onSubmit=${submit}>
    <h1>Evenkeel</h1>
    <p class="muted">Region ${session.region}. Sign in with one of this server's access keys.</p>
  </${KeyForm}></main>`;
}

/** @param {{ action: string, onSubmit: (id: string, secret: string) => Promise<void>, children?: any }} props */
export function KeyForm({ action, onSubmit, children }) {
  const work = useWork();
  const [id, setId] = useState('');
  const [secret, setSecret] = useState('');
  const isOpen = location.protocol === 'http:' && !LOCAL.test(location.hostname);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.write(() => onSubmit(id.trim(), secret.trim()));
  };
  return html`<form class="card" onSubmit=${submit}>
      ${children}
      ${isOpen && html`<p class="problem">This connection is not encrypted, so anyone on the
        network can read your secret access key. Use a TLS proxy or an SSH tunnel:
        <code>ssh -L ${location.port || 80}:127.0.0.1:${location.port || 80} ${location.hostname}</code></p>`}
      <label>Access key ID<input value=${id} required autocomplete="off" spellcheck=${false} autofocus
        onInput=${(/** @type {any} */ event) => setId(event.target.value)} /></label>
      <label>Secret access key<input type="password" value=${secret} required autocomplete="off"
        onInput=${(/** @type {any} */ event) => setSecret(event.target.value)} /></label>
      <${Problem} error=${work.error} />
      <div class="actions"><button class="primary" disabled=${work.busy}>${action}</button></div>
    </form>`;
}
