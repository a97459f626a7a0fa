// What line charts and heat maps share: the time axis, the events and the cursor.

import { html, useLayoutEffect, useRef, useState } from '../vendor/preact.js';
import { clock } from '../format.js';
import { Message, RecordedSince } from '../parts.js';

/** @typedef {{ millis: number, kind: string, message: string }} ClusterEvent */

/**
 * @typedef {object} Series samples at a fixed step
 * @property {number} from
 * @property {number} to
 * @property {number} step
 * @property {any[]} samples each has `millis`, its start; a step that was not measured has none
 * @property {ClusterEvent[]} events
 * @property {number} [eventsSinceMillis] earlier events may be missing
 */

/** @typedef {{ x: (millis: number) => number, left: number, right: number, top: number, bottom: number }} Area */

/** Shapes, so that the kinds do not differ by colour alone. @type {Record<string, string>} */
const SYMBOLS = { lost: '▼', back: '▲', split: '◆', rollout: '●' };

const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 180, 360, 720];
const TICK_PIXELS = 70;

/** A chart that is not laid out has a width of zero, which is less than its margins. */
const WIDTH_MIN = 100;

/** @returns {[{ current: HTMLElement | null }, number]} */
function useWidth() {
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  const [width, setWidth] = useState(300);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(Math.max(WIDTH_MIN, entry.contentRect.width)));
    observer.observe(/** @type {HTMLElement} */ (element.current));
    return () => observer.disconnect();
  }, []);
  return [element, width];
}

/**
 * The pointer or the arrow keys select a sample, whose values appear below the plot. By default it is the latest.
 *
 * @param {{ label: string, series: Series, height: number, draw: (area: Area) => any,
 *   readout: (sample: any) => any }} props
 */
export function Plot({ label, series, height, draw, readout }) {
  const { from, to, step, samples } = series;
  const [element, width] = useWidth();
  const [cursor, setCursor] = useState(/** @type {number | undefined} */ (undefined));
  const [left, right, top, bottom] = [48, width - 6, 16, height - 20];
  const x = (/** @type {number} */ millis) => left + ((millis - from) / (to - from)) * (right - left);
  const at = cursor === undefined ? samples.length - 1 : samples.findIndex((each) => each.millis === cursor);
  const point = (/** @type {PointerEvent} */ event) => {
    const offset = event.clientX - /** @type {Element} */ (event.currentTarget).getBoundingClientRect().left;
    setCursor(Math.floor((from + ((offset - left) / (right - left)) * (to - from)) / step) * step);
  };
  const move = (/** @type {KeyboardEvent} */ event) => {
    const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: samples.length - 1 }[event.key];
    if (next !== undefined && samples[next]) {
      event.preventDefault();
      setCursor(samples[next].millis);
    }
  };
  const tick = 60_000 * (TICK_MINUTES.find((each) => x(from + each * 60_000) - left > TICK_PIXELS) ?? 1440);
  const ticks = Array.from({ length: Math.ceil((to - from) / tick) },
    (_, each) => (Math.ceil(from / tick) + each) * tick);
  return html`<div class="plot" ref=${element} tabindex="0" role="group" onKeyDown=${move} onBlur=${() => setCursor(undefined)}
    aria-label=${`${label}. Use the left and right arrow keys to read the values.`}>
    <svg width="100%" height=${height} aria-hidden="true" onPointerMove=${point} onPointerLeave=${() => setCursor(undefined)}>
      ${gaps(series).map(([start, end]) => html`<rect class="gap" x=${x(start)} y=${top} width=${x(end) - x(start)} height=${bottom - top} />
        ${x(end) - x(start) > 70 && html`<text x=${x((start + end) / 2)} y=${top + 20} text-anchor="middle">No data</text>`}`)}
      ${draw({ x, left, right, top, bottom })}
      ${ticks.filter((each) => x(each) < width - 18).map((each) =>
        html`<text x=${x(each)} y=${height - 4} text-anchor="middle">${clock(each, false)}</text>`)}
      ${series.events.filter((event) => event.millis >= from).map((event) =>
        html`<g class="event ${event.kind}" transform=${`translate(${x(Math.min(to, event.millis))})`}>
          <title>${clock(event.millis)} ${event.message}</title><line y1=${top - 3} y2=${bottom} />
          <text y=${top - 5} text-anchor="middle">${SYMBOLS[event.kind]}</text></g>`)}
      ${cursor !== undefined && at >= 0 && html`<line class="cursor" transform=${`translate(${x(cursor + step / 2)})`} y1=${top} y2=${bottom} />`}
    </svg>
    <p class="legend" aria-live=${cursor === undefined ? 'off' : 'polite'}>${readout(samples[at])}
      <time class="muted">${samples[at] ? clock(samples[at].millis + step) : ''}</time></p>
  </div>`;
}

/** The periods without a sample. @param {Series} series @returns {number[][]} */
function gaps({ from, to, step, samples }) {
  const starts = [from, ...samples.map((sample) => sample.millis + step)];
  return starts.map((start, at) => [start, samples[at]?.millis ?? to]).filter(([start, end]) => start < end);
}

/** Lists the events that the plots mark, latest first. @param {{ series: Series }} props */
export function Events({ series }) {
  const events = series.events.filter((event) => event.millis >= series.from).reverse();
  return html`<${RecordedSince} millis=${series.eventsSinceMillis} from=${series.from}
    reason="Only the latest events are kept, and a restart of all nodes loses them." />
    ${events.length === 0 ? html`<p class="muted">No events are recorded for this period.</p>` : html`<ol class="events" tabindex="0" aria-label="Events, latest first">${events.map((event) => html`<li>
      <span class="event ${event.kind}" aria-hidden="true">${SYMBOLS[event.kind]}</span>
      <time class="muted">${clock(event.millis)}</time><${Message} text=${event.message} /></li>`)}</ol>`}`;
}
