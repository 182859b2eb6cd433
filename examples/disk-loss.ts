// Measures how long a wiped node takes to recover its keys. Run with `npm run example -- examples/disk-loss.ts [keys]`.
import { create } from '#simulator/lab/node-lab.ts';

const KEYS = Number(process.argv[2] ?? 1000);
const WIPED = 'n2';

for (const nodes of [3, 5]) {
  await using lab = await create({ nodes }, { seed: 1 });
  const keyCountOf = (name: string): number => [...lab.view('nodes')].find(([node]) => node === name)?.[1].keys ?? 0;
  for (let i = 0; i < KEYS; i++) await lab.put(`key ${i}`, i);
  const keysBeforeWipe = keyCountOf(WIPED);
  await lab.wipe(WIPED);
  await lab.start(WIPED);
  const from = lab.now();
  while (keyCountOf(WIPED) < keysBeforeWipe) await lab.runFor(20);
  const seconds = ((lab.now() - from) / 1e6).toFixed(1);
  console.log(`${nodes} nodes: ${keysBeforeWipe} of ${KEYS} keys are back after ${seconds} s of lab time`);
}
