// The cluster changes made before the browser is killed, and the state expected after a restart.
import type { Lab, RingsideGlobal } from '#simulator/lab/api/lab-api.ts';

/** The user-visible state of a cluster. */
export interface ClusterSnapshot {
  readonly nodes: Readonly<Record<string, string>>;
  readonly members: readonly string[];
  /** The cut links, one entry per direction, such as `n1>n2`. */
  readonly cut: readonly string[];
  readonly settings: { readonly r: number; readonly seed: number };
  readonly values: Readonly<Record<string, readonly unknown[]>>;
}

interface Change {
  act(lab: RingsideGlobal): Promise<unknown>;
  after(before: ClusterSnapshot): ClusterSnapshot;
  /** The values a key may hold if the change is interrupted; '' means no value. */
  readonly writes: readonly string[];
}

const KEYS = ['k0', 'k1', 'k2', 'k3', 'k4', 'k5'] as const;

const sameSiblingsForAllKeys = (siblings: readonly unknown[]): ClusterSnapshot['values'] =>
  Object.fromEntries(KEYS.map((key) => [key, siblings]));

const nodeNames = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);
const allLive = (names: readonly string[]): ClusterSnapshot['nodes'] =>
  Object.fromEntries(names.map((name) => [name, 'live']));

/** The default cluster after the first write to every key. */
export const BEFORE: ClusterSnapshot = {
  nodes: allLive(nodeNames(5)),
  members: nodeNames(5),
  cut: [],
  settings: { r: 2, seed: 1 },
  values: sameSiblingsForAllKeys(['first']),
};

export const CHANGES = {
  joined: {
    act: (lab) => lab.addNode(),
    after: (before) => ({ ...before, nodes: allLive(nodeNames(6)), members: nodeNames(6) }),
    writes: ['first'],
  },
  left: {
    act: (lab) => lab.removeNode('n5'),
    after: (before) => ({ ...before, nodes: allLive(nodeNames(4)), members: nodeNames(4) }),
    writes: ['first'],
  },
  killed: {
    act: (lab) => lab.kill('n3'),
    after: (before) => ({ ...before, nodes: { ...before.nodes, n3: 'dead' } }),
    writes: ['first'],
  },
  paused: {
    act: (lab) => lab.pauseNode('n4'),
    after: (before) => ({ ...before, nodes: { ...before.nodes, n4: 'paused' } }),
    writes: ['first'],
  },
  cut: {
    act: (lab) => lab.cut('n1', 'n2'),
    after: (before) => ({ ...before, cut: ['n1>n2', 'n2>n1'] }),
    writes: ['first'],
  },
  // Checks that a wiped node gets a new actor ID. With its old one, older versions would supersede its new writes.
  wiped: {
    act: async (lab) => {
      await lab.wipe('n3');
      await overwriteAllKeys(lab, 'second', 'n3');
      await overwriteAllKeys(lab, 'third', 'n1');
      await lab.wipe('n3');
    },
    after: (before) => ({ ...before, values: sameSiblingsForAllKeys(['third']) }),
    writes: ['first', 'second', 'third'],
  },
  replaced: {
    act: async (lab) => {
      const next = await lab.create({ nodes: 7, r: 1 }, { seed: 9 });
      await overwriteAllKeys(next, 'new');
    },
    after: () => ({
      nodes: allLive(nodeNames(7)),
      members: nodeNames(7),
      cut: [],
      settings: { r: 1, seed: 9 },
      values: sameSiblingsForAllKeys(['new']),
    }),
    writes: ['', 'new'],
  },
} satisfies Record<string, Change>;

export type ChangeName = keyof typeof CHANGES;

/** Overwrites every key, using the context of a fresh read. */
export async function overwriteAllKeys(lab: Lab, value: string, via?: string): Promise<void> {
  const through = via === undefined ? {} : { via };
  for (const key of KEYS) {
    const { context } = await lab.get(key);
    const known = context === undefined ? {} : { context };
    const { outcome, reason } = await lab.put(key, value, { ...through, ...known });
    if (outcome !== 'ok') throw new Error(`put ${key} ${value}: ${reason}`);
  }
}

/** Returns the cluster state after pending joins, leaves and repairs finish. */
export async function takeSnapshot(lab: Lab): Promise<ClusterSnapshot> {
  await lab.runFor(20_000);
  await lab.whenIdle();
  const nodes = [...lab.view('nodes').values()].map(({ node, state, paused }) => [node, paused ? 'paused' : state]);
  const values: Record<string, readonly unknown[]> = {};
  for (const key of KEYS) values[key] = (await lab.get(key)).siblings ?? [];
  return {
    nodes: Object.fromEntries(nodes),
    members: lab.view('ring').members.map(({ id }) => id),
    cut: [...lab.view('links').cut.keys()].sort(),
    settings: { r: lab.config.r, seed: lab.seed },
    values,
  };
}
