const assert = require('node:assert/strict');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { test } = require('node:test');
const { configureSdk, start } = require('evenkeel');

test('the order service', async (suite) => {
  const functions = createServer(async (request, response) => {
    try {
      for (const record of (await json(request)).Records) {
        await trigger.handle(record);
      }
      response.end();
    } catch {
      response.writeHead(500).end();
    }
  });
  await once(functions.listen(0, '127.0.0.1').unref(), 'listening');
  const evenkeel = await start({
    init: 'template.yaml',
    args: ['--functions', `OnOrder=http://127.0.0.1:${functions.address().port}`],
  });
  suite.after(() => evenkeel.stop());
  suite.beforeEach(() => evenkeel.reset());
  configureSdk(evenkeel.endpoint);
  const { cases, trigger } = require('./cases.js');
  const { get, put } = require('../src/table.js');

  for (const [name, [twins, , run]] of Object.entries(cases)) {
    await suite.test(`passes the fix for ${name}`, async (t) => t.diagnostic(await run(twins.fixed)));
  }

  await suite.test('gets no advice for the fixes', async () => {
    const { findings, report } = await evenkeel.advice();
    assert.equal(findings, 0, report);
  });

  for (const [name, [twins, expected, run]] of Object.entries(cases)) {
    await suite.test(`finds ${name}`, async (t) => {
      const report = await run(twins.buggy).catch((error) => error.message);
      assert.match(report, new RegExp(`^(Fault sweep|Race) failed.*${expected}[:\\n]`, 's'));
      if (process.env.REPORTS) {
        t.diagnostic(report);
      }
    });
  }

  await suite.test("runs under a function's role", async () => {
    await put('order');
    await evenkeel.asRole('ShowOrder', async () => {
      assert.ok(await get('order'));
      await assert.rejects(put('order'), { name: 'AccessDeniedException' });
    });
  });

  await suite.test('rejects a misspelt option', () =>
    assert.rejects(
      evenkeel.sweep(() => put('order'), { chekc: () => false }),
      /no option 'chekc'/,
    ),
  );
});
