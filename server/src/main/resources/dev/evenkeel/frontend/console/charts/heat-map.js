// The load on each partition over time, at its place in the key space.

import { html } from '../vendor/preact.js';
import { amount } from '../format.js';
import { Plot } from './plot.js';

/** The load at which each colour starts, in percent. The scale is fixed, so that a light load never looks hot. */
const LEVELS = [0, 1, 5, 20, 50, 80];

/** A partition serves 3,000 RCU or 1,000 WCU per second. @param {any} partition @returns {number} in percent */
export const loadOf = ({ readUnits = 0, writeUnits = 0 }) => Math.max(readUnits / 30, writeUnits / 10);

/** @param {{ series: import('./plot.js').Series }} props */
export function HeatMap({ series }) {
  const { samples, step } = series;

  const draw = (/** @type {import('./plot.js').Area} */ { x, left, right, top, bottom }) => {
    const y = (/** @type {number} */ position) => top + position * (bottom - top);
    // One path for each level keeps the document small. Hotter cells are drawn last, so a narrow one stays visible.
    const paths = LEVELS.map(() => '');
    for (const { millis, partitions } of samples) {
      const [start, end] = [Math.round(x(millis)), Math.round(x(millis + step))];
      for (const partition of partitions) {
        const level = LEVELS.findLastIndex((from) => loadOf(partition) >= from);
        const height = Math.max(2, Math.round(y(partition.to)) - Math.round(y(partition.from)) - 1);
        paths[level] += `M${start} ${Math.round(y(partition.from))}H${end}v${height}H${start}z`;
      }
    }
    return html`${[0, 0.25, 0.5, 0.75, 1].map((position) => html`
      <text x=${left - 6} y=${y(position) + 4} text-anchor="end">${Math.min(0xffff, position * 0x10000).toString(16).padStart(4, '0')}</text>`)}
      ${paths.map((path, at) => html`<path class=${`heat-${at + 1}`} d=${path} />`)}
      <rect class="rule" x=${left} y=${top} width=${right - left} height=${bottom - top} />`;
  };
  const readout = (/** @type {any} */ sample) => {
    const [hottest] = (sample?.partitions ?? [])
      .toSorted((/** @type {any} */ a, /** @type {any} */ b) => loadOf(b) - loadOf(a));
    return html`<span class="scale">${LEVELS.map((from, at) => html`${from}<i class=${`heat-${at + 1}`}></i>`)}100% of a partition's limit</span>
      <span class="muted">Each band is a partition.</span>
      ${hottest && html`<span>Busiest: partition ${hottest.partition} at <strong>${amount(loadOf(hottest))}%</strong></span>`}`;
  };
  return html`<${Plot} label="Load by key range" series=${series} height=${240} draw=${draw} readout=${readout} />`;
}
