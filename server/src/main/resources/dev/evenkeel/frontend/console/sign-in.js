// Asks for an access key where the server has some.

import { html, useState } from './vendor/preact.js';
import { signIn } from './api.js';
import { Problem, useWork } from './parts.js';

/** @typedef {import('./api.js').Session} Session */

const LOCAL = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;

/** @param {{ session: Session, onSignedIn: (session: Session) => void }} props */
export function SignIn({ session, onSignedIn }) {
  const work = useWork();
  const [id, setId] = useState('');
  const [secret, setSecret] = useState('');
  const isOpen = location.protocol === 'http:' && !LOCAL.test(location.hostname);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    work.run(async () => onSignedIn(await signIn(id.trim(), secret.trim())));
  };
  return html`<main class="lonely">
    <form class="card" onSubmit=${submit}>
      <h1>Evenkeel</h1>
      <p class="muted">Region ${session.region}. Sign in with an access key of this server.</p>
      ${isOpen && html`<p class="problem">This page came over an unencrypted connection: whoever listens on the
        network can read the secret. Open it through a proxy with TLS, or through a tunnel:
        <code>ssh -L ${location.port || 80}:127.0.0.1:${location.port || 80} ${location.hostname}</code></p>`}
      <label>Access key id<input value=${id} required autocomplete="off" spellcheck=${false} autofocus
        onInput=${(/** @type {any} */ event) => setId(event.target.value)} /></label>
      <label>Secret<input type="password" value=${secret} required autocomplete="off"
        onInput=${(/** @type {any} */ event) => setSecret(event.target.value)} /></label>
      <${Problem} error=${work.error} />
      <div class="actions"><button class="primary" disabled=${work.busy}>Sign in</button></div>
    </form>
  </main>`;
}
