// The page of a node that is starting or waiting for a quorum, and so has neither sessions nor operations.

import { html, useEffect, useState } from './vendor/preact.js';
import { STARTING, session } from './api.js';
import { Message } from './parts.js';
import { usePoll, whenKnown } from './poll.js';
import { KeyForm } from './sign-in.js';

/** @param {{ onStarted: () => void }} props */
export function Starting({ onStarted }) {
  const [key, setKey] = useState(/** @type {{ id: string, secret: string } | undefined} */ (undefined));
  const polled = usePoll(
    () =>
      session(key).then(
        () => ({ hasStarted: true }),
        (error) => (error.type === STARTING ? error.members : Promise.reject(error)),
      ),
    2000,
    [key],
  );
  useEffect(() => {
    if (polled.result?.hasStarted) {
      onStarted();
    }
  }, [polled.result?.hasStarted]);
  const readWith = async (/** @type {string} */ id, /** @type {string} */ secret) => setKey({ id, secret });
  return html`<main class="lonely">
    <section class="card verdict bad" aria-label="Health">
      <h1 class="figure">This node is not serving</h1>
      ${whenKnown(polled, ({ problems = [] }) => problems.map((/** @type {string} */ text) => html`<p role="status"><${Message} text=${text} /></p>`))}
      <p class="muted">If other nodes are stopped, start them with their data directories. The console opens automatically.</p>
    </section>
    ${
      polled.result?.needsKey &&
      html`<${KeyForm} action="Show missing nodes" onSubmit=${readWith}>
      <p class="muted">Enter an access key to see which nodes are missing. IAM users' keys need a quorum.</p>
      ${key && html`<p class="problem" role="alert">This node cannot verify the key, or the key may not read the status.</p>`}
    </${KeyForm}>`
    }
  </main>`;
}
