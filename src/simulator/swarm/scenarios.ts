// Scripted scenarios for bugs that need lasting faults; random faults are all healed before the checks run. Each
// scenario adjusts the settings of a random plan and replaces its ring changes with scripted steps.
import { type NodeId, nodeId, usFromMs } from '#base/ids.ts';
import { logUniform, pick } from '#base/random.ts';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import { twoWayLinks } from './generate-faults';
import { missedDelete, unfinishedWrites } from './register-scenarios';
import { deadNewcomer, lastSurvivor, rivalClaimants, splitRecovery, truncatedClaimant } from './ring-scenarios';
import { joinSteps, requestStep, type Scenario, stepAt, tolerantClusterSettings } from './scenario-script';
import { smallSide } from './small-side-scenario';

/** A minority of nodes fails permanently, before or during other ring changes, and is then removed or replaced. */
const deadNodes: Scenario = {
  configure: tolerantClusterSettings,
  script({ random, settings, nodes, start, suspectUs }) {
    // If `isTight`, so many nodes die first that removing a live node would leave no majority. The claimant must then
    // put that removal back in the queue.
    const isTight = nodes.length % 2 === 1 && random.chance(0.15);
    const hasRemoval = isTight || random.chance(0.7);
    const maxDead = Math.floor((nodes.length - (hasRemoval && !isTight ? 2 : 1)) / 2);
    const deadCount = isTight ? maxDead : random.integer(1, random.chance(0.7) ? 1 : maxDead);
    const joinerDies = !isTight && random.chance(0.25);
    const [leaving, ...others] = nodes as [NodeId, ...NodeId[]];
    const staysDown = [...(joinerDies ? [nodeId('j1')] : []), ...others].slice(0, deadCount);
    const timeSoonAfterStart = (): number => start + logUniform(random, 1, 2 * suspectUs);
    const steps = [
      ...(hasRemoval ? [stepAt(start + 1, { kind: 'RemoveNode', node: leaving })] : []),
      ...(joinerDies || (!isTight && random.chance(0.4)) ? joinSteps(start, 'j1', others) : []),
      ...staysDown.flatMap((node, i) => {
        const died = isTight || random.chance(0.3) ? start : timeSoonAfterStart();
        const time = died + logUniform(random, 2, 4 * suspectUs);
        const mayShrink = nodes.length - deadCount > settings.n && random.chance(0.4);
        const fix = mayShrink ? [stepAt(time, { kind: 'RemoveNode', node })] : joinSteps(time, `s${i}`, others, node);
        return [stepAt(died, { kind: 'Kill', node }), ...fix];
      }),
    ];
    return { steps, staysDown, isQuiet: isTight || random.chance(0.3) };
  },
};

/** So many nodes fail permanently during other changes that the current or next ring has no live majority. */
const lostMajority: Scenario = {
  configure: (random, settings) =>
    random.chance(0.3) ? { nodes: random.integer(3, 4), n: 3, r: 2, w: 2 } : tolerantClusterSettings(random, settings),
  script({ random, settings, nodes, start, suspectUs }) {
    const [survivor, leaving] = nodes as [NodeId, NodeId];
    const hasRemoval = nodes.length > settings.n && random.chance(0.7);
    const candidates = nodes.slice(hasRemoval ? 2 : 1);
    const fewest = Math.ceil((candidates.length + 1) / 2);
    const staysDown = candidates.slice(0, random.chance(0.6) ? fewest : random.integer(fewest, candidates.length));
    const living = nodes.filter((node) => !staysDown.includes(node));
    // Sometimes first partition the nodes that will die, so that the survivors miss their ring changes.
    const links = twoWayLinks(living, staysDown);
    const steps = [
      ...(random.chance(0.3) ? [stepAt(start, { kind: 'Cut', links })] : []),
      ...(hasRemoval ? [stepAt(start, { kind: 'RemoveNode', node: leaving })] : []),
      ...(random.chance(0.3) ? joinSteps(start, 'j1', [random.chance(0.5) ? survivor : pick(random, staysDown)]) : []),
      ...staysDown.map((node) => stepAt(start + logUniform(random, 1, 4 * suspectUs), { kind: 'Kill', node })),
    ];
    return { steps, staysDown, isQuiet: random.chance(0.5) };
  },
};

/** The node that accepted a change fails permanently before it has propagated the change. */
const deadContact: Scenario = {
  configure(random, settings) {
    // With as many nodes as partitions, no node can join until another is removed.
    const full = { nodes: 8, placement: 'equal-partitions', partitions: 8 } as const;
    return { ...tolerantClusterSettings(random, settings), ...(random.chance(0.25) ? full : {}) };
  },
  script({ random, settings, nodes, start }) {
    const isFull = settings.placement === 'equal-partitions' && settings.partitions === nodes.length;
    const isRemoval = nodes.length > 5 && (isFull || random.chance(0.4));
    const contact = (isRemoval || random.chance(0.3) ? settings.nodes[0]?.id : nodes[0]) as NodeId;
    const [other, ...rest] = nodes.filter((node) => node !== contact) as [NodeId, ...NodeId[]];
    const died = start + (random.chance(0.3) ? 0 : logUniform(random, 1, usFromMs(2 * settings.gossipIntervalMs)));
    const steps = [
      ...(random.chance(0.6) ? [stepAt(start, { kind: 'Cut', links: twoWayLinks([contact], [other, ...rest]) })] : []),
      ...(isRemoval
        ? [stepAt(start, { kind: 'RemoveNode', node: other })]
        : joinSteps(start, 'j1', [contact], random.chance(0.3) ? other : undefined)),
      ...(isFull ? joinSteps(start, 'j2', rest) : []),
      stepAt(died, { kind: 'Kill', node: contact }),
    ];
    return { steps, staysDown: [contact], isQuiet: random.chance(0.5) };
  },
};

/** Round trips take several gossip intervals. Meanwhile the claimant may fail, and wiped nodes start elections. */
const slowLinks: Scenario = {
  configure(random) {
    const minMs = random.integer(150, 500);
    const maxMs = minMs + random.integer(0, 200);
    const replicaTimeoutMs = 2 * maxMs + 50;
    return {
      ...{ nodes: random.integer(5, 6), n: 5, r: 3, w: 3, fanout: 1, gossipIntervalMs: 100 },
      link: { latency: { minMs, maxMs } },
      replicaTimeoutMs,
      requestTimeoutMs: 3 * replicaTimeoutMs,
      suspectAfterMs: 1200 + 4 * maxMs,
      antiEntropyIntervalMs: 12 * replicaTimeoutMs,
    };
  },
  script({ random, settings, nodes, start, suspectUs }) {
    const [leaving, ...others] = nodes as [NodeId, ...NodeId[]];
    const claimant = settings.nodes[0]?.id as NodeId;
    const timeDuringChange = (): number => start + random.integer(0, usFromMs(12 * settings.link.latency.maxMs));
    const wiped = timeDuringChange();
    const mayLose = nodes.slice(0, 2);
    const killed = timeDuringChange();
    const failover = [
      stepAt(killed, { kind: 'Kill', node: claimant }),
      stepAt(killed + random.integer(suspectUs, 4 * suspectUs), { kind: 'Start', node: claimant }),
    ];
    const steps = [
      ...joinSteps(start, 'j1', others, leaving),
      ...(random.chance(0.5) ? joinSteps(timeDuringChange(), 'j2', others) : []),
      ...(random.chance(0.6) ? failover : []),
      ...mayLose.map((node) => stepAt(wiped, { kind: 'Wipe', node })),
    ];
    return { steps, mayLose, isQuiet: random.chance(0.5) };
  },
};

/**
 * A node is removed while down, and returns after its keys have been deleted and purged. Size limits are tiny. Under
 * last-write-wins, it also holds writes that no other node has seen, and clients read through it as it returns.
 */
const longAbsence: Scenario = {
  configure: (random, { consistency }) => ({
    ...(random.chance(0.25) ? { nodes: 3, n: 2, r: 1, w: 2 } : { nodes: random.integer(4, 5), n: 3, r: 2, w: 2 }),
    ...{ conflicts: 'siblings', versioning: 'dotted', clockLimit: 100, readRepair: true },
    ...{ tombstoneReap: random.chance(0.8) ? 'confirmed' : 'grace-only', tombstoneGraceMs: random.integer(100, 2000) },
    ...(random.chance(0.5) && consistency !== 'cp' ? { conflicts: 'last-write-wins' } : {}),
  }),
  script({ random, settings, nodes, start, suspectUs }) {
    const [absent, ...others] = nodes as [NodeId, ...NodeId[]];
    const keys = Array.from({ length: 12 }, (_, i) => `old ${i}`);
    const requestUs = usFromMs(2 * settings.requestTimeoutMs);
    const isLww = settings.conflicts === 'last-write-wins';
    const removed = start + (isLww ? 2 : 1) * requestUs;
    const deleted = removed + 3 * suspectUs;
    const purged = deleted + 2 * requestUs + usFromMs(settings.tombstoneGraceMs) + 6 * suspectUs;
    // The absent node must discard its data if its peers evict their purge records. Allow that only if the settings
    // tolerate a disk loss. Otherwise (N = 2), replace all its peers, to test that new owners inherit those records.
    const mayExpire = toleratedDiskLosses(settings, true) > 0;
    const returned = purged + (mayExpire ? 0 : 2 * suspectUs);
    const absence = [
      ...keys.flatMap((key, i) => [
        requestStep(start, `put${i}`, key, { put: key }),
        requestStep(deleted, `get${i}`, key, 'get'),
        requestStep(deleted + requestUs, `delete${i}`, key, 'delete'),
      ]),
      stepAt(removed, { kind: 'Kill', node: absent }),
    ];
    if (settings.tombstoneReap === 'grace-only') {
      // With `grace-only`, the absent node stays a member. The others restart and forget which keys they purged. The
      // absent node then returns and resurrects the deleted values.
      const restarts = others.flatMap((node) => [
        stepAt(purged, { kind: 'Kill', node }),
        stepAt(purged, { kind: 'Start', node }),
      ]);
      return { steps: [...absence, ...restarts], isQuiet: random.chance(0.5) };
    }
    const steps = [
      ...absence,
      stepAt(removed, { kind: 'RemoveNode', node: absent }),
      ...(mayExpire ? [] : others.flatMap((node) => joinSteps(purged, `${node}b`, others, node))),
      stepAt(returned, { kind: 'Start', node: absent }),
    ];
    if (isLww) {
      const links = twoWayLinks([absent], others);
      const unseen = [
        stepAt(start + requestUs, { kind: 'Cut', links }),
        ...keys.flatMap((key, i) => [
          { ...requestStep(start + requestUs, `unseen${i}`, key, { put: `unseen ${i}`, w: 1 }, absent), client: 98 },
          ...(i % 2 === 0 ? [requestStep(returned, `back${i}`, key, 'get', absent)] : []),
        ]),
        stepAt(removed, { kind: 'Heal', links }),
      ];
      const isQuiet = random.chance(0.5);

      // Fast clocks give the deletes higher timestamps than the writes that follow their purge.
      const offsetMs = random.chance(0.5) ? 3_600_000 : 0;
      const skews = others.flatMap((node) => [
        stepAt(deleted, { kind: 'SetClock', node, offsetMs, driftPpm: 0 }),
        stepAt(deleted + 2 * requestUs, { kind: 'SetClock', node, offsetMs: 0, driftPpm: 0 }),
      ]);
      const rewrites = keys
        .slice(keys.length / 2)
        .map((key, i) => requestStep(returned + i * requestUs, `again${i}`, key, { put: `again ${i}` }));
      return { steps: [...steps, ...unseen, ...skews, ...rewrites], isQuiet };
    }
    const small = { unownedKeys: random.integer(1, 4), scanRecords: random.integer(1, 4) };
    const limits = mayExpire ? { ...small, purgedKeys: random.integer(1, 3) } : small;
    return { steps, limits, mayLose: mayExpire ? [absent] : [], isQuiet: random.chance(0.5) };
  },
};

/** A disk accepts small commits but not the large values that clients, hints and repair keep sending. */
const nearlyFullDisk: Scenario = {
  configure: () => ({}),
  script({ random, nodes, start, suspectUs }) {
    const node = nodes[0] as NodeId;
    const bytes = random.integer(1000, 6000);
    const puts = Array.from({ length: 6 }, (_, i) =>
      requestStep(start + i * suspectUs, `large${i}`, `large ${i}`, { put: `${i} ${'x'.repeat(2 * bytes)}` }),
    );
    return { steps: [{ at: start, node, disk: { kind: 'NearlyFull', bytes } }, ...puts], isQuiet: random.chance(0.5) };
  },
};

/** In `cp`, a coordinator is paused and replaced mid-write. A replica is then wiped and forgets that ring change. */
const forgottenRing: Scenario = {
  configure: (random, { suspectAfterMs }) => ({
    ...{ consistency: 'cp', conflicts: 'siblings', replication: 'peer-to-peer' },
    ...{ nodes: random.integer(3, 4), n: 3, r: 2, w: 2, disk: { minMs: 1, maxMs: random.integer(1, 5) } },
    ...{ replicaTimeoutMs: 4 * suspectAfterMs, requestTimeoutMs: 4 * suspectAfterMs + 1 },
  }),
  script({ random, settings, nodes, start, suspectUs }) {
    const [coordinator, wiped, ...others] = nodes as [NodeId, NodeId, ...NodeId[]];
    const { minMs, maxMs } = settings.link.latency;
    const roundTripUs = usFromMs(2 * maxMs + 8 * settings.disk.maxMs);
    const paused = start + random.integer(usFromMs(2 * minMs), roundTripUs);
    const resumed = paused + 3 * suspectUs;
    const steps = [
      ...[0, 1, 2].flatMap((i) => [
        requestStep(start, `put${i}`, `moved ${i}`, { put: `moved ${i}` }, coordinator),
        ...[1, 2].map((turn) =>
          requestStep(resumed + turn * roundTripUs, `get${i}-${turn}`, `moved ${i}`, 'get', others[0]),
        ),
      ]),
      stepAt(paused, { kind: 'PauseNode', node: coordinator }),
      ...joinSteps(paused, 'j1', others, coordinator),
      stepAt(resumed, { kind: 'Wipe', node: wiped }),
      stepAt(resumed, { kind: 'ResumeNode', node: coordinator }),
    ];
    return { steps, mayLose: [wiped], isQuiet: random.chance(0.6) };
  },
};

export const SCENARIOS = {
  'dead-nodes': deadNodes,
  'dead-contact': deadContact,
  'slow-links': slowLinks,
  'long-absence': longAbsence,
  'nearly-full-disk': nearlyFullDisk,
  'forgotten-ring': forgottenRing,
  'lost-majority': lostMajority,
  'last-survivor': lastSurvivor,
  'split-recovery': splitRecovery,
  'truncated-claimant': truncatedClaimant,
  'rival-claimants': rivalClaimants,
  'missed-delete': missedDelete,
  'unfinished-writes': unfinishedWrites,
  'small-side': smallSide,
  'dead-newcomer': deadNewcomer,
};

export type ScenarioName = keyof typeof SCENARIOS;
export const SCENARIO_NAMES = Object.keys(SCENARIOS) as readonly ScenarioName[];
