// `npm run bench:why`: the CPU time of the experiments for a one-minute run, in plain replays of that run.
import { findRemedies } from '../../src/analysis/remedies/find-remedies';
import { questionOf } from '../../src/analysis/remedies/question';
import { create, replay } from '../../src/lab/node-lab';
import { whyRequest } from '../../src/trace/why/why';
import { median } from './variants';

const ROUNDS = 3;
const PLAIN_REPLAYS = 5;

/** The stale read comes last, so that no experiment can end early. */
async function staleRead(nodes: number, perSecond: number) {
  const lab = await create({ nodes, r: 1, w: 3 }, { seed: 3 });
  if (perSecond > 0) await lab.startLoad({ perSecond, durationMs: 60_000 });
  const { context = '', coordinator } = await lab.put('cart', 'old');
  await lab.kill(coordinator);
  await lab.runFor(60_000);
  await lab.put('cart', 'new', { context });
  await lab.start(coordinator);
  const { request } = await lab.get('cart', { via: coordinator });

  const answer = whyRequest(lab.trace, request);
  const question = answer && (await questionOf(lab, answer));
  await lab.close();
  if (typeof question !== 'object') throw new Error('The read of the benchmark must be stale.');
  return question;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

for (const [nodes, perSecond] of [
  [5, 0],
  [18, 0],
  [5, 20],
] as const) {
  const question = await staleRead(nodes, perSecond);
  const { remedies, others } = await findRemedies(question); // also warms up the compiler
  const rounds: Record<'plain' | 'all', number>[] = [];

  for (let round = 0; round < ROUNDS; round++) {
    const start = cpuMs();
    for (let i = 0; i < PLAIN_REPLAYS; i++) await (await replay(question.run)).close();
    const middle = cpuMs();
    await findRemedies(question);
    rounds.push({ plain: (middle - start) / PLAIN_REPLAYS, all: cpuMs() - middle });
  }

  const ms = Math.round(median(rounds.map(({ all }) => all)));
  const ratio = median(rounds.map(({ all, plain }) => all / plain)).toFixed(1);
  const untried = others.filter(({ verdict }) => verdict === 'untried').length;
  console.log(
    `${nodes} nodes, ${perSecond} requests per second: ${ms} ms, or ${ratio} plain replays; ${remedies.length} remedies, ${untried} changes untried`,
  );
}
