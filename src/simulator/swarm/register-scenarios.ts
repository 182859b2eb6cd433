// Scenarios in which a `cp` majority includes a replica that knows less than the others.
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { twoWayLinks } from './generate-faults';
import { requestStep, type Scenario, stepAt } from './scenario-script';

const REGISTER: SettingsInput = {
  ...{ consistency: 'cp', conflicts: 'siblings', replication: 'peer-to-peer' },
  ...{ nodes: 3, n: 3, r: 2, w: 2 },
};

const KEYS = Array.from({ length: 6 }, (_, i) => `register ${i}`);

/** One replica misses a delete, a second purges its tombstone, and the third is down until the key is written again. */
export const missedDelete: Scenario = {
  configure: (random, { requestTimeoutMs }) => ({
    ...REGISTER,
    tombstoneReap: 'grace-only',
    tombstoneGraceMs: requestTimeoutMs + random.integer(100, 2000),
  }),
  script({ random, settings, nodes, start, suspectUs }) {
    const [absent, purger, keeper] = nodes as [NodeId, NodeId, NodeId];
    const requestUs = usFromMs(settings.requestTimeoutMs);
    const purged = start + 4 * requestUs + usFromMs(settings.tombstoneGraceMs) + suspectUs;
    const rewritten = purged + suspectUs;
    const steps = [
      stepAt(start, { kind: 'Kill', node: absent }),
      ...KEYS.flatMap((key, i) => [
        requestStep(start, `put${i}`, key, { put: `old ${i}` }, purger),
        requestStep(start + requestUs, `delete${i}`, key, 'delete', purger),
        // A blind write, because the delete's context would give it a high enough counter.
        { ...requestStep(rewritten, `again${i}`, key, { put: `new ${i}` }, absent), client: 98 },
        requestStep(rewritten + requestUs, `get${i}`, key, 'get', keeper),
      ]),
      stepAt(start + 2 * requestUs, { kind: 'Kill', node: keeper }),
      ...(random.chance(0.5) ? [stepAt(purged, { kind: 'Kill', node: purger })] : []),
      ...[purger, absent].map((node) => stepAt(purged, { kind: 'Start', node })),
      stepAt(rewritten + requestUs - 1, { kind: 'Start', node: keeper }),
    ];
    return { steps, isQuiet: random.chance(0.6) };
  },
};

/** Writes reach only their coordinator. Later requests see them there, and then the other replicas are read alone. */
export const unfinishedWrites: Scenario = {
  configure: (random) => ({ ...REGISTER, antiEntropy: random.chance(0.3) }),
  script({ random, settings, nodes, start, suspectUs }) {
    const [coordinator, ...others] = nodes as [NodeId, NodeId, NodeId];
    const links = twoWayLinks([coordinator], others);
    const requestUs = usFromMs(settings.requestTimeoutMs);
    const roundTripUs = usFromMs(2 * settings.link.latency.maxMs + 4 * settings.disk.maxMs);
    const cut = start + requestUs + roundTripUs;
    const seen = cut + requestUs + suspectUs;
    const steps = [
      ...KEYS.flatMap((key, i) => [
        requestStep(start, `put${i}`, key, { put: `old ${i}` }, coordinator),
        requestStep(cut - random.integer(1, roundTripUs), `again${i}`, key, { put: `new ${i}` }, coordinator),
        requestStep(seen, `see${i}`, key, random.chance(0.7) ? { put: `stale ${i}` } : 'get', coordinator),
        requestStep(seen + 3 * roundTripUs, `get${i}`, key, 'get', others[0]),
      ]),
      stepAt(cut, { kind: 'Cut', links }),
      stepAt(cut + requestUs, { kind: 'Heal', links }),
      stepAt(seen + random.integer(1, 2 * roundTripUs), { kind: 'Cut', links }),
      stepAt(seen + 3 * roundTripUs + requestUs, { kind: 'Heal', links }),
    ];
    return { steps, isQuiet: random.chance(0.6) };
  },
};
