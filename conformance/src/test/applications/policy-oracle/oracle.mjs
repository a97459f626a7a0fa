// Reads one simulation per line from the given file, and prints one result per line.
import { readFileSync } from 'node:fs';
import { runSimulation } from '@cloud-copilot/iam-simulate';

for (const line of readFileSync(process.argv[2], 'utf8').trim().split('\n')) {
  const response = await runSimulation(JSON.parse(line), {});
  console.log(response.overallResult ?? JSON.stringify(response.errors));
}
