// Repeats Jepsen's 2013 Riak experiment (docs/comparison.md).
// Run with `npm run example -- examples/jepsen-riak.ts [numbers] [seed]`.
import { EXPERIMENTS } from './jepsen/experiments';
import { type Counts, runSetWorkload } from './jepsen/set-workload';

const [total = 2000, seed = 1] = process.argv.slice(2).map(Number);
if (!Number.isInteger(total) || total < 20 || total > 10_000 || !Number.isInteger(seed)) {
  console.error('Usage: jepsen-riak.ts [numbers to add, 20 to 10000] [integer seed]');
  process.exit(2);
}

const formatCounts = ({ acknowledged, present, lost }: Counts): string =>
  `${acknowledged} acknowledged, ${present} present, ${lost} lost (${((100 * lost) / acknowledged).toFixed(1)} %)`;

for (const { title, published, ...setup } of EXPERIMENTS) {
  const measured = formatCounts(await runSetWorkload(setup, total, seed));
  console.log(
    `${title}\n  Ringside:  ${measured}\n  Riak 2013: ${published ? formatCounts(published) : 'not reported'}`,
  );
}
