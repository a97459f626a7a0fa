// Shows the current query or scan as a code sample.

import { html, useState } from './vendor/preact.js';
import { LANGUAGES } from './code.js';
import { Dialog } from './parts.js';

/** @param {{ request: import('./code.js').Request, onClose: () => void }} props */
export function Code({ request, onClose }) {
  const [language, setLanguage] = useState('AWS CLI');
  const [copied, setCopied] = useState(false);
  const text = LANGUAGES[language](request, location.origin);
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  };
  return html`<${Dialog} wide title="Code sample" onClose=${onClose}>
    <div class="tabs" role="group" aria-label="Language">${Object.keys(LANGUAGES).map((each) =>
      html`<button key=${each} type="button" aria-pressed=${each === language} onClick=${() => {
        setLanguage(each);
        setCopied(false);
      }}>${each}</button>`)}</div>
    <pre class="code" tabindex="0">${text}</pre>
    <div class="actions">
      <span role="status" class="muted">${copied ? 'Copied.' : ''}</span>
      ${isSecureContext && html`<button type="button" class="primary" onClick=${copy}>Copy</button>`}
    </div>
  </${Dialog}>`;
}
