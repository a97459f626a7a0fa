// Formats numbers, sizes and times for display.

/** @param {number} bytes */
export function size(bytes) {
  if (Number.isNaN(bytes)) {
    return '? bytes';
  }
  const units = ['bytes', 'KB', 'MB', 'GB', 'TB'];
  const step = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  const scaled = bytes / 1000 ** step;
  return `${scaled.toLocaleString('en', { maximumFractionDigits: scaled < 10 && step > 0 ? 1 : 0 })} ${units[step]}`;
}

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SMALL = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });

/** @param {number} number */
export const amount = (number) => (Number.isNaN(number) ? '?' : (number >= 100 ? WHOLE : SMALL).format(number));

/** @param {number} number @param {string} one @param {string} [many] */
export const count = (number, one, many = `${one}s`) => `${amount(number)} ${number === 1 ? one : many}`;

/** Rounds up in the largest unit that gives at least two. @param {number} seconds */
export function duration(seconds) {
  const [unit, length] = Object.entries({ day: 86_400, hour: 3_600, minute: 60 }).find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  return count(Math.ceil(seconds / length), unit);
}

/** @param {string} text */
export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Turns a value such as `PAY_PER_REQUEST` into words. @param {string} constant */
export const words = (constant) => capitalized(constant.toLowerCase().replaceAll(/[_-]/g, ' '));

/** The local time of day. @param {number} millis @param {boolean} [withSeconds] */
export const clock = (millis, withSeconds = true) =>
  new Date(millis).toLocaleTimeString('en-GB', { timeStyle: withSeconds ? 'medium' : 'short' });

/** The local time as `2026-05-01 12:00:00`. @param {number | string} time in milliseconds or ISO 8601 */
export function moment(time) {
  const date = new Date(time);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' ');
}

/** The local time, with the date unless it is today. @param {number} millis */
export const recent = (millis) =>
  (new Date(millis).toDateString() === new Date().toDateString() ? clock(millis) : moment(millis));

/** Replaces the UTC times in a message of the server by local ones. @param {string} text */
export const withLocalTimes = (text) => text.replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g,
  (time) => (Number.isNaN(Date.parse(time)) ? time : moment(time)));
