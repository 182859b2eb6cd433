// Scenarios that threaten the agreement on the ring: recovery without a majority, a claimant that forgets an epoch,
// and a join that is dropped.
import { type NodeId, nodeId, usFromMs } from '#base/ids.ts';
import { logUniform } from '#base/random.ts';
import { killAndStart, twoWayLinks } from './generate-faults';
import type { PlanStep } from './plan';
import { joinSteps, type Scenario, stepAt, tolerantClusterSettings } from './scenario-script';

/** The second removal of a dead node abandons it. */
const abandonSteps = (time: number, nodes: readonly NodeId[]): PlanStep[] =>
  [...nodes, ...nodes].map((node) => stepAt(time, { kind: 'RemoveNode', node }));

/** The only member that survives is leaving the ring. */
export const lastSurvivor: Scenario = {
  configure: (random) => ({ nodes: random.integer(4, 5), n: 3, r: 2, w: 2 }),
  script({ random, nodes, start, suspectUs }) {
    const [leaving, first, ...others] = nodes as [NodeId, NodeId, ...NodeId[]];
    const steps = [
      // The removal stays in progress, because it waits for a new owner that is down.
      stepAt(start, { kind: 'Kill', node: first }),
      stepAt(start, { kind: 'RemoveNode', node: leaving }),
      ...others.map((node) => stepAt(start + random.integer(1, suspectUs), { kind: 'Kill', node })),
    ];
    return { steps, staysDown: [first, ...others], isQuiet: random.chance(0.7) };
  },
};

/** A majority replaces the nodes behind a partition, then dies and is abandoned while both sides still run. */
export const splitRecovery: Scenario = {
  configure: () => ({ nodes: 5, n: 3, r: 2, w: 2 }),
  script({ random, nodes, start, suspectUs }) {
    const cutOff = nodes.slice(0, random.integer(1, 2));
    const staysDown = nodes.slice(cutOff.length);
    const isolatedJoin = (time: number, id: string, seeds: readonly NodeId[], replaces: NodeId): PlanStep[] => [
      ...joinSteps(time, id, seeds, replaces),
      stepAt(time, { kind: 'Cut', links: twoWayLinks([nodeId(id)], cutOff) }),
    ];
    const joined = [...cutOff.map((_, i) => `j${i}`), ...staysDown.map((_, i) => `s${i}`)].map(nodeId);
    const died = start + random.integer(2 * suspectUs, 8 * suspectUs);
    const abandoned = died + random.integer(1, 2 * suspectUs);
    const steps = [
      stepAt(start, { kind: 'Cut', links: twoWayLinks(cutOff, staysDown) }),
      ...cutOff.flatMap((node, i) => isolatedJoin(start + (i + 1) * suspectUs, `j${i}`, staysDown, node)),
      ...staysDown.map((node) => stepAt(died, { kind: 'Kill', node })),
      ...staysDown.flatMap((node, i) => isolatedJoin(abandoned, `s${i}`, [nodeId('j0')], node)),
      ...abandonSteps(abandoned, staysDown),
      stepAt(abandoned + random.integer(suspectUs, 8 * suspectUs), {
        kind: 'Heal',
        links: twoWayLinks(cutOff, joined),
      }),
    ];
    return { steps, staysDown, isQuiet: random.chance(0.7) };
  },
};

/** The claimant loses the end of its log just after it has written an epoch, and another change follows. */
export const truncatedClaimant: Scenario = {
  configure: (random) => ({ nodes: random.integer(5, 6), n: 3, r: 2, w: 2 }),
  script({ random, settings, nodes, start, suspectUs }) {
    const node = settings.nodes[0]?.id as NodeId;
    const [first, second] = nodes.filter((one) => one !== node) as [NodeId, NodeId];
    const roundTripUs = usFromMs(2 * settings.link.latency.maxMs + 4 * settings.disk.maxMs);
    const killed = start + random.integer(1, 3 * roundTripUs);
    const restarted = killed + logUniform(random, 1000, suspectUs);
    const offset = random.integer(0, 9999) / 10_000;
    const cuts = Array.from(
      { length: random.integer(1, 3) },
      (_, i): PlanStep => ({
        at: killed,
        node,
        disk: { kind: 'Damage', store: 'wal', how: 'truncated', chunk: i === 0 ? 0.9999 : offset, offset },
      }),
    );
    const steps = [
      ...(random.chance(0.7) ? [stepAt(start, { kind: 'RemoveNode', node: first })] : joinSteps(start, 'j1', [node])),
      stepAt(killed, { kind: 'Kill', node }),
      ...cuts,
      stepAt(restarted, { kind: 'Start', node }),
      stepAt(restarted, { kind: 'RemoveNode', node: second }),
    ];
    return { steps, mayLose: [node], isQuiet: random.chance(0.7) };
  },
};

/** In each of two partitions, both sides replace a node, so that claimants compete. Two disks may be wiped at once. */
export const rivalClaimants: Scenario = {
  // With W = N, a replacement needs data only from the node that it replaces, so either side could complete it.
  // A `cp` read writes its value back to R replicas, so that value survives two wipes only with R = 3.
  configure: (_, { consistency }) => ({ nodes: 5, n: 3, r: consistency === 'cp' ? 3 : 2, w: 3 }),
  script({ random, nodes, start, suspectUs }) {
    const mayLose = random.chance(0.5) ? nodes.slice(3) : [];
    const steps = mayLose.map((node) => stepAt(start, { kind: 'Wipe', node }));
    const hosts = [...nodes];
    let time = start + random.integer(0, suspectUs);
    for (const round of [0, 1]) {
      const [first, second, ...others] = random.sample(hosts, hosts.length) as [NodeId, NodeId, ...NodeId[]];
      const minority = [first, second];
      const majority = others;
      for (const [i, side] of [minority, majority].entries()) {
        const id = nodeId(`j${round}${i}`);
        steps.push(...joinSteps(time, id, side, side[0]));
        side.push(id);
        hosts.push(id);
      }
      const links = twoWayLinks(minority, majority);
      const healed = time + random.integer(suspectUs, 4 * suspectUs);
      steps.push(stepAt(time, { kind: 'Cut', links }), stepAt(healed, { kind: 'Heal', links }));
      time = healed + logUniform(random, 1, suspectUs);
    }
    return { steps, mayLose, isQuiet: random.chance(0.7) };
  },
};

/**
 * A node dies while it joins, and is removed or replaced. Its replacement may die too. While the join is being dropped,
 * the dead node may return, and the claimant may crash or be cut off.
 */
export const deadNewcomer: Scenario = {
  configure: (random, settings) =>
    random.chance(0.2) ? { nodes: random.integer(3, 4), n: 3, r: 2, w: 2 } : tolerantClusterSettings(random, settings),
  script({ random, settings, nodes, start, suspectUs }) {
    const roundTripUs = usFromMs(2 * settings.link.latency.maxMs + 4 * settings.disk.maxMs);
    const newcomers = (random.chance(0.2) ? ['j1', 'j2'] : ['j1']).map(nodeId);
    const isReplaced = random.chance(0.4);
    const steps = joinSteps(start, 'j1', nodes);
    // If two nodes join without their data, `cp` waits until the second returns or both are abandoned.
    const staysDown = random.chance(0.4) ? newcomers : [];

    let removed = start;
    const timeDuringDrop = (): number => removed + random.integer(0, 5 * roundTripUs);
    for (const [i, node] of newcomers.entries()) {
      const died = removed + random.integer(1, roundTripUs);
      removed = died + (random.chance(0.7) ? 3 * suspectUs : logUniform(random, 1, 3 * suspectUs));
      steps.push(stepAt(died, { kind: 'Kill', node }));

      if (isReplaced || i + 1 < newcomers.length) steps.push(...joinSteps(removed, `j${i + 2}`, nodes, node));
      else steps.push(stepAt(removed, { kind: 'RemoveNode', node }));

      if (!staysDown.includes(node)) steps.push(stepAt(timeDuringDrop(), { kind: 'Start', node }));
    }

    const claimant = settings.nodes[0]?.id as NodeId;
    const others = nodes.filter((node) => node !== claimant);
    const failed = timeDuringDrop();
    const recovered = failed + random.integer(suspectUs, 6 * suspectUs);
    if (random.chance(0.3)) {
      steps.push(...killAndStart(claimant, failed, recovered));
    } else if (random.chance(0.4)) {
      const links = twoWayLinks([claimant, ...newcomers], others);
      steps.push(stepAt(failed, { kind: 'Cut', links }), stepAt(recovered, { kind: 'Heal', links }));
    }

    if (nodes.length > 4 && random.chance(0.25))
      steps.push(stepAt(random.integer(start, removed), { kind: 'RemoveNode', node: others[0] as NodeId }));
    return { steps, staysDown, isQuiet: random.chance(0.5) };
  },
};
