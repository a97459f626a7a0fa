// The capacity of tables and global indexes: on-demand, or provisioned with read and write capacity units.

import { html } from './vendor/preact.js';
import { amount } from './format.js';
import { Choice, Input } from './parts.js';

/**
 * Capacity units as typed. They have no default, because a guess can throttle a table.
 *
 * @typedef {{ reads: string, writes: string }} Units
 */

const MODES = { PAY_PER_REQUEST: 'On-demand', PROVISIONED: 'Provisioned' };

/** @param {any} description */
export const modeOf = (description) => description.BillingModeSummary?.BillingMode ?? 'PROVISIONED';

/** @param {any} description */
export const isOnDemand = (description) => modeOf(description) === 'PAY_PER_REQUEST';

/** @param {any} described a table or a global index @returns {Units} empty in on-demand mode */
export const unitsOf = ({ ProvisionedThroughput }) => ({
  reads: String(ProvisionedThroughput?.ReadCapacityUnits || ''),
  writes: String(ProvisionedThroughput?.WriteCapacityUnits || ''),
});

/** The request parameter for a table or a global index. @param {Units} units */
export const provisioned = ({ reads, writes }) =>
  ({ ProvisionedThroughput: { ReadCapacityUnits: Number(reads), WriteCapacityUnits: Number(writes) } });

/** @param {Units} units */
export const unitsText = ({ reads, writes }) => `${amount(Number(reads))} RCU and ${amount(Number(writes))} WCU`;

/** @param {string} name of the index @param {Units} index @param {Units} table @returns {string | false} */
export const indexWarning = (name, index, table) => Number(index.writes) < Number(table.writes)
  && `The index ${name} has less write capacity than its table. If it runs out, all writes to the table are throttled.`;

/** @param {{ value: string, onChange: (mode: string) => void }} props */
export const ModeChoice = (props) => html`<${Choice} label="Capacity mode" options=${MODES} ...${props} />`;

/** @param {{ legend?: string, value: Units, onChange: (changed: Partial<Units>) => void }} props */
export function UnitsInput({ legend, value, onChange }) {
  const input = (/** @type {keyof Units} */ member, /** @type {string} */ label) => html`<${Input} label=${label}
    type="number" min="1" value=${value[member]} onChange=${(/** @type {string} */ text) => onChange({ [member]: text })} />`;
  return html`<fieldset class="units">${legend && html`<legend>${legend}</legend>`}
    ${input('reads', 'Read capacity units')}${input('writes', 'Write capacity units')}</fieldset>`;
}
