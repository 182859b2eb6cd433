// Queries shared by the whole-cluster tests.
import type { NodeId } from '#base/ids.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

/** Returns a message for each violation of the guarantees that the settings provide. */
export const violationsOf = (lab: ObservableLab): string[] =>
  failedVerdicts(checkRun(lab.events())).flatMap(({ violations }) => violations.map(({ message }) => message));

/** Returns the sorted names of the nodes that store the key. */
export const holdersOf = (lab: ObservableLab, key: string): string[] =>
  [...(lab.view('versions').get(key)?.holders.keys() ?? [])].sort();

/** Returns the key's three home replicas and two fallbacks in a five-node cluster. */
export function extendedPreferenceList(
  lab: ObservableLab,
  key: string,
): readonly [NodeId, NodeId, NodeId, NodeId, NodeId] {
  const ring = ringOf(lab.config);
  return ring.walk(ring.tokenOf(key)) as unknown as ReturnType<typeof extendedPreferenceList>;
}

/** Returns the events of one kind at or after `from`. */
export const eventsOf = <Kind extends LabEvent['kind']>(lab: ObservableLab, kind: Kind, from = 0): EventOf<Kind>[] =>
  lab.events({ kind }).filter((event): event is EventOf<Kind> => event.kind === kind && event.at >= from);

export const membersOf = (lab: ObservableLab): NodeId[] => lab.view('ring').members.map(({ id }) => id);

/** Settings in which the extended preference list of the key `k` is n1, n2, n3 and so on. */
export const orderedRing = (size: number): SettingsInput => ({
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, tokens: [10 * (i + 1)] })),
  tokenRange: [0, 999],
  keyTokens: { k: 5 },
});
