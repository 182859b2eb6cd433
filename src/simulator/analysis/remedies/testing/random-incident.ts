// Random scripts of the kind that a user makes by hand: a usual cluster, a few faults, and requests of two clients.
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { type Script, validateScript } from '#simulator/lab/scripts/script.ts';

const MODES: readonly object[] = [
  {},
  {},
  { hintedHandoff: false },
  { conflicts: 'last-write-wins' },
  { conflicts: 'last-write-wins', hintedHandoff: false },
  { conflicts: 'last-write-wins', hintedHandoff: false, readRepair: false, antiEntropy: false },
  { consistency: 'cp' },
  { consistency: 'ca' },
  { versioning: 'plain' },
];
const QUORUMS: readonly object[] = [
  {},
  {},
  {},
  { r: 1, w: 1 },
  { r: 1 },
  { r: 1, w: 3 },
  { n: 2 },
  { n: 1, r: 1, w: 1 },
];
const LIMITS: readonly object[] = [
  {},
  {},
  {},
  { tombstoneReap: 'grace-only', tombstoneGraceMs: 3000 },
  { clockLimit: 1 },
];

/** Returns the steps that begin a fault, and those that end it. */
function randomFault(random: RandomStream, nodes: readonly string[]): readonly [object[], object[]] {
  const node = pick(random, nodes);
  const others = nodes.filter((each) => each !== node);
  const other = pick(random, others);
  const links = (settings: object) => others.map((peer) => ({ setLink: [node, peer, settings] }));

  return pick<readonly [object[], object[]]>(random, [
    [[{ kill: node }], [{ start: node }]],
    [
      [{ kill: node }, { kill: other }],
      [{ start: node }, { start: other }],
    ],
    [[{ partition: [[node]] }], [{ heal: [] }]],
    [[{ partition: [[node, other]] }], [{ heal: [] }]],
    [[{ wipe: node }, ...pick(random, [[], [{ wipe: other }]])], []],
    [[{ setClock: [node, { offsetMs: pick(random, [-30_000, 30_000]) }] }], []],
    [links(pick(random, [{ latency: { minMs: 90, maxMs: 120 } }, { loss: 0.6 }])), []],
    [[{ setDisk: [node, { latency: 300 }] }], []],
  ]);
}

export function randomIncident(seed: number): Script {
  const random = randomStream(seed, 'incident');
  const nodes = Array.from({ length: pick(random, [3, 3, 4, 5, 5, 6]) }, (_, i) => `n${i + 1}`);
  const mode = pick(random, MODES);
  const hasRegions = nodes.length === 6 && !('consistency' in mode);
  const layout = hasRegions
    ? { nodes: nodes.map((id, i) => ({ id, dc: i < 3 ? 'east' : 'west' })), replicasPerDc: { east: 3, west: 3 } }
    : { nodes: nodes.length, ...pick(random, QUORUMS) };
  const read = hasRegions && { r: 'local_quorum' };
  const write = hasRegions && { w: pick(random, ['local_quorum', 'local_quorum', 'each_quorum']) };

  let writes = 0;
  const requests = (): object[] => {
    const sender = { via: pick(random, nodes), client: pick(random, ['ann', 'ben']) };
    const get = { get: 'k', ...sender, ...read };
    const put = { put: ['k', `v${++writes}`], ...sender, ...write };
    return pick<object[]>(random, [
      [get],
      [get],
      [put],
      [get, put],
      [get, put],
      [get, { delete: 'k', ...sender, ...write }],
    ]);
  };
  const wait = () => pick(random, [[], [{ runFor: 500 }], [{ runFor: 8000 }]]);

  const episodes = Array.from({ length: pick(random, [1, 1, 2]) }, () => {
    const [begin, end] = randomFault(random, nodes);
    return [begin, wait(), requests(), requests(), wait(), pick(random, [end, end, []]), wait(), requests()].flat();
  });
  const steps = [{ put: ['k', 'v0'], client: 'ann', ...write }, ...episodes.flat()];
  return validateScript({ config: { ...layout, ...mode, ...pick(random, LIMITS) }, seed, steps });
}
