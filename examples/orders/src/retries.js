// The SDK repeats a write whose response was an error, although the write may have been applied.
const { randomUUID } = require('node:crypto');
const { IS_NEW, claim, get, holds, put, remove } = require('./table.js');

/** @type {Record<'buggy' | 'fixed', (id: string, charge: () => void) => Promise<void>>} */
const payOnce = {
  // The retry meets its own idempotency key, and nobody is charged.
  async buggy(id, charge) {
    if (await holds(put(`payment#${id}`, {}, IS_NEW))) {
      charge();
    }
  },
  async fixed(id, charge) {
    if (await claim(`payment#${id}`)) {
      charge();
    }
  },
};

/** @type {(version: number) => object} */
const hasVersion = (version) => ({ ConditionExpression: 'version = :v', ExpressionAttributeValues: { ':v': version } });

/** @type {Record<'buggy' | 'fixed', (account: string, points: number) => Promise<void>>} */
const addPoints = {
  // The retry fails its own version check, so the loop adds the points again.
  async buggy(account, points) {
    for (let isDone = false; !isDone;) {
      const old = (await get(account)) ?? {};
      const next = { points: old.points + points, version: old.version + 1 };
      isDone = await holds(put(account, next, hasVersion(old.version)));
    }
  },
  async fixed(account, points) {
    const id = randomUUID();
    for (let isDone = false; !isDone;) {
      const { applied = [], ...old } = (await get(account)) ?? {};
      const next = { points: old.points + points, version: old.version + 1, applied: [...applied.slice(-99), id] };
      isDone = applied.includes(id) || (await holds(put(account, next, hasVersion(old.version))));
    }
  },
};

/** @type {Record<'buggy' | 'fixed', (day: string) => Promise<void>>} */
const closeDay = {
  // The retry finds the lock taken, and nobody ever releases it.
  async buggy(day) {
    if (await holds(put('lock', {}, IS_NEW))) {
      await put(day, { isClosed: true });
      await remove('lock');
    }
  },
  async fixed(day) {
    if (await claim('lock')) {
      await put(day, { isClosed: true });
      await remove('lock');
    }
  },
};

module.exports = { payOnce, addPoints, closeDay };
