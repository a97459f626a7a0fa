// Runs the test runner on two failing files, and reads its output. Jest and Vitest both use this file.
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');

const FAILING = `
const { DynamoDB } = require('@aws-sdk/client-dynamodb');
test('passes', () => require('evenkeel').connect().fault('error', { table: 'places', operation: 'Query' }));
test('fails', async () => expect(await new DynamoDB({}).scan({ TableName: 'places' })).toBe(0));
`;

test('the runner prints warnings, the requests of a failure, and the advice', () => {
  const runner = process.env.VITEST ? 'vitest' : 'jest';
  const directory = fs.mkdtempSync(`${require('node:os').tmpdir()}/evenkeel-nested-`);
  const variables = Object.entries(process.env).filter(([name]) => !/^(JEST|VITEST)/.test(name));
  try {
    fs.cpSync('tables', `${directory}/tables`, { recursive: true });
    fs.writeFileSync(`${directory}/tables/places.csv`, 'city\nPorto\nPorto\n');
    fs.symlinkSync(fs.realpathSync('node_modules'), `${directory}/node_modules`);
    ['package.json', `${runner}.config.js`].forEach((name) => fs.copyFileSync(name, `${directory}/${name}`));
    ['a', 'b'].forEach((name) => fs.writeFileSync(`${directory}/${name}.test.js`, FAILING));
    const { output } = spawnSync(process.execPath, [`node_modules/.bin/${runner}`, '--maxWorkers=2'], {
      cwd: directory,
      env: { ...Object.fromEntries(variables), CI: 'true' },
    });
    const count = (text) => output.join('').split(text).length - 1;
    expect(
      ['replaced an earlier item', 'places never struck', 'Scan places: OK', 'Costliest tests'].map(count),
    ).toEqual([1, 2, 2, 1]);
  } finally {
    fs.rmSync(directory, { recursive: true });
  }
}, 240_000);
