// Stores the current view in the URL, so that a link reopens it.

import { useLayoutEffect, useState } from './vendor/preact.js';
import { parseJson } from './values.js';

/**
 * @typedef {object} Route
 * @property {string[]} path
 * @property {Record<string, any>} query values are JSON
 */

/** @returns {Route} */
function current() {
  const [path, query] = location.hash.replace(/^#\/?/, '').split('?', 2);
  return {
    path: path.split('/').filter((step) => step !== '').map(decoded),
    query: Object.fromEntries([...new URLSearchParams(query ?? '')].map(
      ([name, value]) => [name, parsed(value)])),
  };
}

/** @param {string} step */
function decoded(step) {
  try {
    return decodeURIComponent(step);
  } catch {
    return step;
  }
}

/** @param {string} value */
function parsed(value) {
  try {
    return parseJson(value);
  } catch {
    return undefined;
  }
}

/** @param {string[]} path @param {Record<string, any>} [query] undefined values are omitted */
export function linkTo(path, query = {}) {
  const parameters = new URLSearchParams(Object.entries(query)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [name, JSON.stringify(value)]));
  const behind = parameters.size > 0 ? `?${parameters}` : '';
  return `#/${path.map(encodeURIComponent).join('/')}${behind}`;
}

/** @param {string[]} path @param {Record<string, any>} [query] */
export function go(path, query) {
  location.hash = linkTo(path, query);
}

/** The question of each view that has unsaved changes or unfinished work. @type {string[]} */
const questions = [];

/** Asks before the user leaves the view or the page. @param {boolean} hasChanges @param {string} [question] */
export function useUnsaved(hasChanges, question = 'Discard your changes?') {
  useLayoutEffect(() => {
    if (!hasChanges) {
      return undefined;
    }
    const ask = (/** @type {Event} */ event) => event.preventDefault();
    questions.push(question);
    addEventListener('beforeunload', ask);
    return () => {
      questions.splice(questions.indexOf(question), 1);
      removeEventListener('beforeunload', ask);
    };
  }, [hasChanges]);
}

/** @returns {Route} */
export function useRoute() {
  const [route, setRoute] = useState(current);
  useLayoutEffect(() => {
    const follow = (/** @type {HashChangeEvent} */ event) => {
      if (questions.length === 0 || confirm(questions[0])) {
        setRoute(current());
      } else {
        history.pushState(null, '', event.oldURL);
      }
    };
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return route;
}
