// Crashes a node in a cluster of another size, to compare how fast the news spreads there.
import { nodeId } from '#base/ids.ts';
import { create } from '../../lab/node-lab';
import type { Settings } from '../../trace/events/event';
import type { SpreadCurve } from '../../trace/facts/news-spread';
import { NewsHistory } from '../../trace/log/news-history';

export interface ReferenceSpread extends SpreadCurve {
  readonly nodes: number;
}

const VICTIM = nodeId('n7');
/** The run gives up after this many gossip intervals. */
const MAX_ROUNDS = 60;

/** Single runs differ by about as much as a tenfold growth adds. */
const RUNS = 5;

/**
 * Returns the median run of a cluster with one region, and the gossip settings and links of `settings`. REQUIRES: at
 * least seven nodes.
 */
export async function referenceSpread(nodes: number, settings: Settings): Promise<ReferenceSpread> {
  const runs: ReferenceSpread[] = [];
  for (let seed = 1; seed <= RUNS; seed++) runs.push(await crashOneNode(nodes, settings, seed));

  const timeOf = ({ completeUs }: ReferenceSpread) => completeUs ?? Number.MAX_SAFE_INTEGER;
  return runs.sort((a, b) => timeOf(a) - timeOf(b))[(RUNS - 1) / 2] as ReferenceSpread;
}

async function crashOneNode(nodes: number, settings: Settings, seed: number): Promise<ReferenceSpread> {
  const { gossipIntervalMs, fanout, suspectAfterMs, confirmations, link } = settings;
  const lab = await create(
    { nodes, gossipIntervalMs, fanout, suspectAfterMs, confirmations, link, antiEntropy: false },
    { seed },
  );
  const history = new NewsHistory(lab.trace, VICTIM);
  const spread = () => history.seek(lab.trace.length);

  await lab.runFor(gossipIntervalMs);
  await lab.kill(VICTIM);
  for (let round = 0; round < MAX_ROUNDS && spread().completeUs === undefined; round++)
    await lab.runFor(gossipIntervalMs);

  const { points, completeUs } = spread();
  await lab.close();
  return { nodes, points, completeUs };
}
