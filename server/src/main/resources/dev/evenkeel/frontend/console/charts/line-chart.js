// A chart of a few values over time.

import { html } from '../vendor/preact.js';
import { amount } from '../format.js';
import { Card } from '../parts.js';
import { Plot } from './plot.js';

/**
 * @typedef {object} Line
 * @property {string} name
 * @property {string} style the classes that give it a colour and a dash pattern
 * @property {(sample: any) => number | undefined} value undefined if it is not known
 */

const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

/** @param {{ title: string, unit: string, series: import('./plot.js').Series, lines: Line[] }} props */
export function LineChart({ title, unit, series, lines }) {
  const { samples, step } = series;
  const highest = Math.max(...lines.flatMap((line) => samples.map((sample) => line.value(sample) ?? 0)), 0) || 1;
  const magnitude = 10 ** Math.floor(Math.log10(highest));
  const max = magnitude * ([1, 2, 3, 4, 6, 8].find((each) => each * magnitude >= highest) ?? 10);

  const draw = (/** @type {import('./plot.js').Area} */ { x, left, right, top, bottom }) => {
    const y = (/** @type {number} */ value) => bottom - (value / max) * (bottom - top);
    const path = (/** @type {Line} */ line) => samples.map((sample, at) => {
      const value = line.value(sample);
      const continues = samples[at - 1]?.millis === sample.millis - step && line.value(samples[at - 1]) !== undefined;
      const position = `${x(sample.millis + step / 2).toFixed(1)} ${y(value ?? 0).toFixed(1)}`;
      return value === undefined ? '' : continues ? `L${position}` : `M${position}m-2 0h2`;
    }).join('');
    return html`${[0, max / 2, max].map((value) => html`<line class="rule" x1=${left} x2=${right} y1=${y(value)} y2=${y(value)} />
      <text x=${left - 6} y=${y(value) + 4} text-anchor="end">${COMPACT.format(value)}</text>`)}
      ${lines.toReversed().map((line) => html`<path class="line-path ${line.style}" d=${path(line)} />`)}`;
  };
  const readout = (/** @type {any} */ sample) => lines.map((line) => {
    const value = sample && line.value(sample);
    return html`<span><i class=${line.style}></i>${line.name} <strong>${value === undefined ? '–' : amount(value)}</strong></span>`;
  });
  return html`<${Card} title=${title} note=${unit}>
    <${Plot} label=${`${title}, ${unit}`} series=${series} height=${150} draw=${draw} readout=${readout} />
  </${Card}>`;
}
