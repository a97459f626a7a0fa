// A table's capacity mode: on-demand, or provisioned with read and write capacity units.

import { html } from './vendor/preact.js';
import { Choice } from './parts.js';

/** @typedef {{ mode: string, reads: string, writes: string }} CapacityDraft */

const MODES = { PAY_PER_REQUEST: 'On-demand', PROVISIONED: 'Provisioned' };

export const STARTING_CAPACITY = { mode: 'PAY_PER_REQUEST', reads: '5', writes: '5' };

/** The capacity parameters of CreateTable and UpdateTable. @param {CapacityDraft} capacity */
export const capacityOf = ({ mode, reads, writes }) => ({
  BillingMode: mode,
  ...(mode === 'PROVISIONED' && {
    ProvisionedThroughput: { ReadCapacityUnits: Number(reads), WriteCapacityUnits: Number(writes) },
  }),
});

/** @param {{ value: CapacityDraft, onChange: (value: CapacityDraft) => void }} props */
export function Capacity({ value, onChange }) {
  const units = (/** @type {'reads' | 'writes'} */ member, /** @type {string} */ label) => html`<label>${label}
    <input type="number" min="1" value=${value[member]} required
      onInput=${(/** @type {any} */ event) => onChange({ ...value, [member]: event.target.value })} /></label>`;
  return html`<div class="line">
    <${Choice} label="Capacity mode" options=${MODES} value=${value.mode}
      onChange=${(/** @type {string} */ mode) => onChange({ ...value, mode })} />
    ${value.mode === 'PROVISIONED' && html`${units('reads', 'Read capacity units')} ${units('writes', 'Write capacity units')}`}
  </div>`;
}
