// A scenario in which a few nodes of a large cluster are cut off and must find each other to serve requests (rule 48).
import { logUniform, pick } from '#base/random.ts';
import { cutBetween, killAndStart } from './generate-faults';
import { requestStep, type Scenario } from './scenario-script';

const REQUESTS = 60;
const KEYS = 20;
/** The `suspectAfterMs` periods for which the side is cut off: from before gossip notices until well after. */
const PERIODS = 3;

export const smallSide: Scenario = {
  configure(random, { link, disk }) {
    const nodes = Math.round(logUniform(random, 24, 200));
    const [n, r, w] = pick(random, [
      [3, 2, 2],
      [3, 2, 2],
      [3, 1, 3],
      [2, 2, 2],
      [5, 3, 3],
    ] as const);
    const replicaTimeoutMs = Math.ceil(2 * link.latency.maxMs + 3 * disk.maxMs) + 10;

    return {
      ...{ nodes, n, r, w, consistency: 'ap', hintedHandoff: true, partitions: 256, tokensPerNode: 4 },
      // Gossip is most of the cost of a large cluster, so the run should take few rounds of it.
      ...{ gossipIntervalMs: 1000, fanout: 3, suspectAfterMs: 5000, antiEntropy: false },
      replicaTimeoutMs,
      requestTimeoutMs: replicaTimeoutMs * pick(random, [4, 10, 10, 15]),
    };
  },

  script({ random, settings, nodes, start, suspectUs }) {
    const size = pick(random, [settings.w, settings.w, settings.w + 1, random.integer(1, 12)]);
    const side = nodes.slice(0, size);
    const end = start + PERIODS * suspectUs;
    const cut = cutBetween([side, nodes.slice(size)], start, end, random.chance(0.8));

    // A search must also notice that a node which it found has failed, and that it has returned.
    const failsAt = random.integer(start, start + suspectUs);
    const restart = random.chance(0.4) ? killAndStart(pick(random, side), failsAt, failsAt + suspectUs / 2) : [];

    const requests = Array.from({ length: REQUESTS }, (_, i) => {
      const op = random.chance(0.5) ? 'get' : { put: `small side value ${i}` };
      const key = `small side key ${random.integer(1, KEYS)}`;
      return requestStep(random.integer(start, end), `side${i}`, key, op, pick(random, side));
    });

    return { steps: [...cut, ...restart, ...requests], isQuiet: random.chance(0.6) };
  },
};
