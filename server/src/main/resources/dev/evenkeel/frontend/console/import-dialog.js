// Imports a file. The server parses it, with the code of `evenkeel import`, and nothing is written before the user has
// seen the result.

import { html, useState } from './vendor/preact.js';
import { consoleCall } from './api.js';
import { amount, count } from './format.js';
import { Grid } from './grid.js';
import { Choice, Dialog, Input, Message, Problem, useWork } from './parts.js';
import { useUnsaved } from './route.js';
import { dictionary } from './values.js';
import { writeAll } from './writing.js';

/** @typedef {import('./schema.js').Schema} Schema */
/** @typedef {{ Format: string, Decimal: string, Encoding: string, Types: Record<string, string>, NoValue: string,
  SkipUnnamed: boolean, PartialScan: boolean }} Options */
/** @typedef {{ line: number, reason: string }} Rejection */

const FILE_BYTES_MAX = 15 << 20;
const PREVIEW_ITEMS = 5;

const TYPES = { string: 'String', number: 'Number', boolean: 'Boolean', json: 'JSON', binary: 'Binary' };

const ENCODINGS = ['UTF-8', 'UTF-16', 'UTF-16LE', 'UTF-32', ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((n) => `windows-125${n}`),
  'windows-874', 'ISO-8859-1', 'ISO-8859-2', 'ISO-8859-15', 'IBM437', 'IBM850', 'x-MacRoman', 'Shift_JIS', 'windows-31j',
  'GBK', 'Big5', 'EUC-KR'];

/** @type {['SkipUnnamed' | 'PartialScan', string][]} */
const SWITCHES = [['SkipUnnamed', 'Skip unnamed columns'], ['PartialScan', 'Accept a partial scan']];

/** @type {Options} */
const DEFAULTS = { Format: 'AUTO', Decimal: '', Encoding: 'UTF-8', Types: {}, NoValue: '', SkipUnnamed: false,
  PartialScan: false };

/** The label and the choices of each option. @type {['Format' | 'Decimal' | 'Encoding', string, object][]} */
const OPTIONS = [
  ['Decimal', 'Decimal separator', { '': 'Detect', POINT: 'Point: 1,234.5', COMMA: 'Comma: 1.234,5' }],
  ['Encoding', 'Encoding', dictionary(ENCODINGS.map((name) => [name, name]))],
  ['Format', 'Objects such as {"N":"1"}', { AUTO: 'Detect', PLAIN: 'Maps', DYNAMODB: 'DynamoDB JSON' }],
];

/** Names this dialog's controls where a message names the CLI's flags. @param {string} message */
const withControls = (message) => message
  .replace(/pass --decimal [^;)]*/g, 'choose the decimal separator')
  .replace(/pass --no-value .* to leave such cells out/, 'enter such cells under "No value"')
  .replace(/(pass )?--types .*=(string|number)'?$/, "choose the column's type")
  .replace(/pass --encoding.*/, 'choose the encoding')
  .replace('pass --skip-unnamed', 'select "Skip unnamed columns"')
  .replace('pass --partial-scan', 'select "Accept a partial scan"')
  .replace(/pass --format [^;)]*/g, 'choose how objects are read');

/** @param {{ schema: Schema, onClose: () => void, onDone: () => void }} props */
export function Import({ schema, onClose, onDone }) {
  const [file, setFile] = useState(/** @type {File | undefined} */ (undefined));
  const [options, setOptions] = useState(DEFAULTS);
  // A file that stops has no preview, so the column that its error names needs a control of its own.
  const [doubtful, setDoubtful] = useState('');
  const reading = useWork();
  const writing = useWork();
  useUnsaved(writing.busy, 'Stop the import? The items that are already written stay.');
  const [progress, setProgress] = useState(/** @type {{ done: number, rejections: Rejection[] } | null} */ (null));
  const parse = (/** @type {File | undefined} */ chosen, /** @type {Options} */ wanted) => {
    setFile(chosen);
    setOptions(wanted);
    setDoubtful('');
    reading.run(async (signal) => {
      if (chosen && chosen.size > FILE_BYTES_MAX) {
        throw new Error("The file has more than 15 MB. Load it with 'evenkeel import'.");
      }
      const NoValue = wanted.NoValue.split(/\s+/).filter(Boolean);
      const head = `${JSON.stringify({ Table: schema.description, ...wanted, NoValue })}\n`;
      return chosen && consoleCall('parse', new Blob([head, chosen]), signal)
        .catch((error) => {
          setDoubtful(/ in column '(.*)'; pass /s.exec(error.message)?.[1] ?? '');
          throw new Error(withControls(error.message));
        });
    });
  };
  const parsed = /** @type {any} */ (reading.error ? undefined : reading.result);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    /** @type {Rejection[]} */
    const rejections = [];
    setProgress({ done: 0, rejections });
    writing.write((signal) => writeAll(schema.table,
      parsed.items.map((/** @type {any} */ each) => ({ PutRequest: { Item: each.item } })), {
        signal,
        onProgress: (done) => setProgress({ done, rejections }),
        onRejected: (at, reason) => rejections.push({ line: parsed.items[at].line, reason }),
      }));
  };
  if (progress) {
    const { done, rejections } = progress;
    return html`<${Dialog} wide title=${`Import into ${schema.table}`} onClose=${writing.busy ? writing.stop : onDone}>
      <progress max=${parsed.items.length} value=${done} aria-label="Import progress"></progress>
      <p role="status">Imported ${amount(done - rejections.length)} of ${count(parsed.items.length, 'item')}${
        writing.busy ? '…' : done < parsed.items.length ? '. The import has stopped; up to 25 more may be written.' : '.'}</p>
      <${Rejections} total=${parsed.rejected + rejections.length} listed=${[...rejections, ...parsed.rejections]} />
      <${Problem} error=${writing.error} />
      <div class="actions"><button type="button" class="primary" onClick=${writing.busy ? writing.stop : onDone}>${
        writing.busy ? 'Stop' : 'Done'}</button></div>
    </${Dialog}>`;
  }
  const setType = (/** @type {string} */ name, /** @type {string} */ type) =>
    parse(file, { ...options, Types: { ...options.Types, [name]: type } });
  return html`<${Dialog} wide title=${`Import into ${schema.table}`} onClose=${onClose}><form onSubmit=${submit}>
    <label>File (JSON, JSON Lines, DynamoDB JSON or CSV, optionally gzipped; up to 15 MB)<input type="file"
      onChange=${(/** @type {any} */ event) => parse(event.target.files[0], { ...options, Types: {}, SkipUnnamed: false, PartialScan: false })} /></label>
    <div class="columns wide">${OPTIONS.map(([name, label, choices]) => html`<${Choice} label=${label} options=${choices}
      value=${options[name]} onChange=${(/** @type {string} */ value) => parse(file, { ...options, [name]: value })} />`)}</div>
    <div class="columns wide">
      <${Input} label="No value (separate with spaces)" placeholder="N/A -" required=${false} value=${options.NoValue}
        onChange=${(/** @type {string} */ value) => parse(file, { ...options, NoValue: value })} />
      ${SWITCHES.map(([name, label]) => html`<label key=${name} class="check"><input type="checkbox" checked=${options[name]}
        onChange=${() => parse(file, { ...options, [name]: !options[name] })} />${label}</label>`)}
    </div>
    <${Problem} error=${reading.error} />
    ${reading.error && doubtful && !schema.types[doubtful] && html`<${Choice} label=${`Type of ${doubtful}`} value=""
      options=${{ '': 'Choose…', ...TYPES }} onChange=${(/** @type {string} */ type) => setType(doubtful, type)} />`}
    ${parsed && html`<${Preview} schema=${schema} parsed=${parsed} onType=${setType} />`}
    <div class="actions">
      <button type="button" onClick=${onClose}>Cancel</button>
      <button class="primary" disabled=${!parsed?.items.length || reading.busy}>Import</button>
    </div>
  </form></${Dialog}>`;
}

/** @param {{ schema: Schema, parsed: any, onType: (column: string, type: string) => void }} props */
function Preview({ schema, parsed, onType }) {
  const [layout, setLayout] = useState({});
  const columns = parsed.columns.filter((/** @type {any} */ column) => !schema.types[column.name]);
  return html`
    <p role="status"><strong>${count(parsed.items.length, 'item')}.</strong>
      ${parsed.repeated > 0 && ` The last item of each key wins over ${count(parsed.repeated, 'earlier one')}.`}
      ${' '}Items in the table with the same keys are replaced.</p>
    <small class="note" tabindex="0">Read as ${withControls(parsed.note)}.</small>
    ${columns.length > 0 && html`<div class="columns">${columns.map((/** @type {any} */ { name, type }) =>
      html`<${Choice} key=${name} label=${`Type of ${name}`} options=${TYPES} value=${type.toLowerCase()}
        onChange=${(/** @type {string} */ chosen) => onType(name, chosen)} />`)}</div>`}
    ${parsed.warnings.map((/** @type {string} */ warning) =>
      html`<p class="not-known"><${Message} text=${withControls(warning)} /></p>`)}
    <${Rejections} total=${parsed.rejected} listed=${parsed.rejections} />
    <${Grid} keys=${schema.keys} layout=${layout} onLayout=${setLayout}
      items=${parsed.items.slice(0, PREVIEW_ITEMS).map((/** @type {any} */ each) => each.item)} />`;
}

/** @param {{ total: number, listed: Rejection[] }} props */
function Rejections({ total, listed }) {
  return total > 0 && html`<div class="problem rejections" role="alert" tabindex="0">
    <p>${count(total, 'line is', 'lines are')} rejected:</p>
    <ul>${listed.slice(0, 1000).map(({ line, reason }) => html`<li>Line ${line}: ${withControls(reason)}</li>`)}</ul>
  </div>`;
}
