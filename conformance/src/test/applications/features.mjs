// Helpers for JavaScript applications to report which client features work, one line per feature.
import { inspect } from "node:util";

function say(...words) {
  console.log(words.map((word) => String(word).replace(/\s+/g, " ")).join("\t"));
}

/** Describes an error and its cause. */
function reason(error) {
  const text = `${error.name}: ${error.message}`;
  const cause = error.cause ?? error.context?.err;
  return cause ? `${text} < ${reason(cause)}` : text;
}

/** Runs a check, and reports either that the feature works or why it failed. */
export async function feature(name, work) {
  try {
    await work();
    say("ok", name);
  } catch (error) {
    say("error", name, reason(error));
  }
}

/** Reports that the client does not support these features. */
export function none(why, ...names) {
  names.forEach((name) => say("none", name, why));
}

/** Collects the items from all pages of an asynchronous iterator. */
export async function all(pages, items = (page) => page.Items) {
  const found = [];
  for await (const page of pages) {
    found.push(...items(page));
  }
  return found;
}

const PATIENCE_MS = 120_000;
const PAUSE_MS = 20;

/** Polls until the result matches, because data derived from items is eventually consistent. */
export async function eventually(ask, wanted) {
  const end = Date.now() + PATIENCE_MS;
  for (;;) {
    const answer = await ask();
    if (wanted(answer)) {
      return answer;
    }
    if (Date.now() > end) {
      throw new Error(`still ${inspect(answer)}`);
    }
    await new Promise((resume) => setTimeout(resume, PAUSE_MS));
  }
}
