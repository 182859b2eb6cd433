// Plays random histories of client requests, faults and ring changes. Every choice depends only on the seed and the
// cluster state, so a history is the same in-process and on Web Workers.
import { LabError } from '#base/lab-error.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { runStep, type ScriptStep } from '#simulator/lab/scripts/script.ts';

interface Preset {
  readonly keys: readonly string[];
  readonly steps: number;
  readonly weights: Readonly<Partial<Record<keyof typeof ACTIONS, number>>>;
  /** The number of joins, leaves and replacements to attempt, at random steps. */
  readonly ringChanges: number;
  /** `killOrStart` keeps at most this many nodes down. */
  readonly maxDown?: number;
  /** If set, requests overlap, go through random nodes and cross slow links. REQUIRES: the lab is paused. */
  readonly concurrent?: true;
  /** Lab time to wait after the final heal. If omitted, faults are not healed and rejected actions are ignored. */
  readonly healMs?: number;
  /** Rounds of reading every key after healing. */
  readonly finalReads?: number;
}

const KEYS = ['cart:alice', 'cart:bob', 'session:9', 'user:1', 'user:2', 'user:3'];

const faults: Preset = {
  keys: KEYS.slice(0, 4),
  steps: 40,
  weights: {
    put: 31,
    delete: 4,
    get: 15,
    killOrStart: 10,
    cut: 12,
    healLink: 4,
    heal: 2,
    partition: 4,
    lossyLink: 4,
    wait: 14,
  },
  ringChanges: 0,
  maxDown: 2,
  healMs: 30_000,
};

export const PRESETS = {
  /** Crashes and network faults. Nothing is read at the end, so the replicas must converge without read repair. */
  faults,
  ringChanges: { ...faults, keys: KEYS, ringChanges: 5, healMs: 60_000, finalReads: 2 },
  /** Histories for the linearizability check. */
  concurrent: {
    keys: ['x', 'y'],
    steps: 100,
    weights: { get: 102, put: 51, delete: 17, cut: 5, partition: 5, lossyLink: 5, heal: 10, killOrStart: 5 },
    ringChanges: 0,
    maxDown: 1,
    concurrent: true,
    healMs: 20_000,
    finalReads: 1,
  },
  /** Everything a user can do, including combinations that lose data. */
  chaos: {
    keys: KEYS.slice(0, 3),
    steps: 40,
    weights: {
      ...{ update: 20, putAll: 15, clientPut: 4, delete: 4, wait: 16, singleStep: 6 },
      ...{ kill: 8, start: 12, pause: 2, resume: 4, skewClock: 2, changeRing: 4 },
      ...{ wipe: 3, flipBit: 3, importDisk: 1, slowDisk: 2, message: 6, cut: 6, heal: 6, lossyLink: 3 },
    },
    ringChanges: 0,
  },
} satisfies Record<string, Preset>;

interface Turn {
  readonly lab: ObservableLab;
  readonly preset: Pick<Preset, 'keys' | 'maxDown' | 'concurrent'>;
  readonly random: RandomStream;
  readonly run: (step: ScriptStep) => Promise<unknown>;
  /** Two different nodes. */
  readonly a: string;
  readonly b: string;
  readonly key: string;
  /** A value that is unique to this step. */
  readonly value: string;
  /** The name of the last read of `key`, whose context the write uses; undefined for a blind write. */
  readonly context: string | undefined;
  readonly via: string | undefined;
}

const nodesOf = (lab: ObservableLab) => [...lab.view('nodes').keys()];
const downNodesOf = (lab: ObservableLab): string[] =>
  nodesOf(lab).filter((node) => lab.view('nodes').get(node)?.state !== 'live');

function ignoreRejection(error: unknown): void {
  if (!(error instanceof LabError)) throw error;
}

const ACTIONS = {
  get: ({ run, key, via }) => run({ get: key, as: key, via }),
  put: ({ run, key, value, context, via }) => run({ put: [key, value], context, via }),
  delete: ({ run, key, context, via }) => run({ delete: key, context, via }),
  update: ({ run, key, value }) => run({ get: key, as: key }).then(() => run({ put: [key, value], context: key })),
  putAll: ({ run, preset, random }) =>
    Promise.all(preset.keys.map((key) => run({ put: [key, random.integer(1, 999)] }))),
  clientPut: ({ run, key, value }) => run({ put: [key, value], client: 'ann' }),
  kill: ({ run, a }) => run({ kill: a }),
  start: ({ run, a }) => run({ start: a }),
  async killOrStart({ run, lab, preset, a }) {
    const down = downNodesOf(lab);
    if (down.includes(a)) await run({ start: a });
    else if (down.length < (preset.maxDown ?? 0)) await run({ kill: a });
  },
  pause: ({ run, a }) => run({ pauseNode: a }),
  resume: ({ run, a }) => run({ resumeNode: a }),
  skewClock: ({ run, random, a }) => run({ setClock: [a, { offsetMs: random.integer(-900, 900) }] }),
  changeRing({ run, lab, random, a }) {
    const options = { capacity: lab.config.placement === 'consistent-hash' ? 1 : random.integer(1, 2) };
    const changes: ScriptStep[] = [{ addNode: options }, { removeNode: a }, { replaceNode: [a, options] }];
    return run(pick(random, changes)).catch(ignoreRejection);
  },
  wipe: ({ run, a }) => run({ wipe: a }),
  flipBit: ({ run, random, a }) => run({ flipBit: [a, pick(random, ['log', 'table'])] }),
  slowDisk: ({ run, random, a }) => run({ setDisk: [a, { latency: random.integer(1, 9) }] }),
  async importDisk({ lab, a, b }) {
    await lab.kill(a);
    await lab.importDisk(a, await lab.exportDisk(b));
    await lab.start(a);
  },
  message({ run, lab, random }) {
    const [id = ''] = random.sample([...lab.view('messages').inFlight.keys()], 1);
    return run({ message: [id, pick(random, ['deliver', 'drop', 'duplicate', { delayMs: 20 }])] });
  },
  cut: ({ run, random, a, b }) => run({ cut: [a, b], oneWay: random.chance(0.3) }),
  partition: ({ run, lab, random }) => run({ partition: [random.sample(nodesOf(lab), random.integer(1, 3))] }),
  lossyLink: ({ run, preset, a, b }) =>
    run({ setLink: [a, b, { loss: 0.2, duplicate: 0.3, ...(preset.concurrent && { latency: [2, 60] }) }] }),
  healLink: ({ run, a, b }) => run({ heal: [a, b] }),
  heal: ({ run }) => run({ heal: [] }),
  wait: ({ run, random }) => run({ runFor: random.integer(1, random.chance(0.3) ? 8000 : 300) }),
  async singleStep({ lab, random }) {
    for (let left = random.integer(1, 9); left > 0; left--) await lab.step();
  },
} satisfies Record<string, (turn: Turn) => Promise<unknown>>;

const SLOW_LINKS = 8;

/** Returns the result of every client request. */
export async function playRandomHistory(lab: ObservableLab, seed: number, preset: Preset): Promise<OperationResult[]> {
  const { keys, steps, weights, ringChanges, concurrent, healMs } = preset;
  const random = randomStream(seed, 'history');
  const bag = Object.entries(weights).flatMap(([name, weight]) => Array(weight).fill(name) as (keyof typeof ACTIONS)[]);
  const changeAt = random.sample([...Array(steps).keys()], ringChanges);
  const twoNodes = () => random.sample<string>(nodesOf(lab), 2) as [string, string];
  const reads = new Map<string, OperationResult>();
  const results: (OperationResult | Promise<OperationResult | undefined> | undefined)[] = [];
  const run = async (step: ScriptStep): Promise<void> => {
    const result = runStep(lab, step, reads);
    results.push(concurrent && ('get' in step || 'put' in step || 'delete' in step) ? result : await result);
  };
  for (let i = 0; concurrent && i < SLOW_LINKS; i++)
    await run({ setLink: [...twoNodes(), { latency: [1, 90] }], oneWay: true });
  for (let i = 0; i < steps; i++) {
    for (const action of [...(changeAt.includes(i) ? ['changeRing' as const] : []), pick(random, bag)]) {
      const [a, b] = twoNodes();
      const key = pick(random, keys);
      const context = !concurrent && reads.has(key) && random.chance(0.6) ? key : undefined;
      const done = ACTIONS[action]({
        lab,
        preset,
        random,
        run,
        a,
        b,
        key,
        value: `${key} ${i}`,
        context,
        via: concurrent && a,
      });
      await (healMs === undefined ? done.catch(ignoreRejection) : done);
    }
    if (concurrent) await lab.runFor(random.chance(0.95) ? random.integer(0, 30) : random.integer(500, 4000));
  }
  for (const step of healingSteps(lab, preset)) await run(step);
  return (await Promise.all(results)).filter((result) => result !== undefined);
}

function* healingSteps(
  lab: ObservableLab,
  { keys, concurrent, healMs, finalReads = 0 }: Preset,
): Generator<ScriptStep> {
  if (healMs === undefined) return;
  yield { heal: [] };
  // Concurrent histories keep their lossy links, so they may never become idle. Skip the link reset and `whenIdle`.
  const nodes = concurrent ? [] : nodesOf(lab);
  const settle: ScriptStep[] = concurrent ? [] : [{ whenIdle: true }];
  for (const [i, a] of nodes.entries())
    for (const b of nodes.slice(i + 1)) yield { setLink: [a, b, { loss: 0, duplicate: 0 }] };
  for (const node of downNodesOf(lab)) yield { start: node };
  yield* [{ runFor: healMs }, ...settle];
  for (let round = 0; round < finalReads; round++)
    yield* [...keys.map((key) => ({ get: key })), { runFor: 3000 }, ...settle];
}
