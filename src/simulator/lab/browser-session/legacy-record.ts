// Parses the cluster record that the first release saved periodically in localStorage. The record is read only if no
// journal exists yet, and is then reconciled with the nodes' disks.
import { z } from 'zod';
import { type LabTime, labTime, nodeId } from '#base/ids.ts';
import type { KnownRing } from '#store/protocol/ring/configuration.ts';
import { latencySchema, linkSchema, settingsFrom } from '#store/protocol/settings.ts';
import { type AddedNode, ringChangeForAddedNode } from '../../cluster/conductor/commands/command';
import type { LegacyCluster } from '../../cluster/conductor/conductor-api';
import { type HostSnapshot, newHostSnapshot } from '../../cluster/conductor/journal/cluster-snapshot';

const clockSchema = z.object({ offsetMs: z.number(), driftPpm: z.number() });
const recordSchema = z.object({
  format: z.literal(1),
  settings: z.unknown(),
  seed: z.number().int(),
  executor: z.enum(['workers', 'in-process']),
  session: z.number().int().min(1),
  at: z.number().int().min(0),
  down: z.array(z.string()),
  paused: z.array(z.string()).default([]),
  disks: z.array(z.tuple([z.string(), latencySchema])).default([]),
  clocks: z.array(z.tuple([z.string(), clockSchema])).default([]),
  /** Nodes added after the cluster was created. */
  added: z.array(z.object({ member: z.unknown(), seed: z.string(), replaces: z.string().optional() })).default([]),
  /** Initial nodes that have left. */
  left: z.array(z.string()).default([]),
  ring: z
    .object({ changes: z.array(z.unknown()), queue: z.array(z.unknown()) })
    .loose()
    .optional(),
  links: z.array(z.object({ from: z.string(), to: z.string(), cut: z.boolean(), settings: linkSchema })),
  /** How often each node was started. */
  starts: z.array(z.tuple([z.string(), z.number().int().min(0)])),
});
type LegacyRecord = z.output<typeof recordSchema>;

/** Throws if the text is not a valid record. */
export function parseLegacyRecord(text: string): LegacyCluster {
  const record = recordSchema.parse(JSON.parse(text));
  const { seed, executor, session, links } = record;
  const settings = settingsFrom(record.settings, executor);
  const at = labTime(record.at);
  const added = record.added.map((host) => joiningHost(host as AddedNode));
  const hosts = [...settings.nodes.map(({ id }) => newHostSnapshot(id)), ...added].map((host) =>
    restoreHostSnapshot(record, host, at),
  );
  const ring = record.ring as KnownRing | undefined;
  const standing = {
    session,
    at,
    hosts,
    links: links.map(({ from, to, cut, settings: link }) => ({
      from: nodeId(from),
      to: nodeId(to),
      state: { cut, settings: link },
    })),
    ring,
    asked: added.flatMap(({ joining }) => joining?.change ?? []),
    flips: 0,
  };
  return { cluster: { settings, seed, executor }, standing };
}

const joiningHost = (added: AddedNode): HostSnapshot =>
  newHostSnapshot(added.member.id, { seed: added.seed, change: ringChangeForAddedNode(added) });

function restoreHostSnapshot(record: LegacyRecord, host: HostSnapshot, at: LabTime): HostSnapshot {
  const { node } = host;
  const entryForNode = <T>(list: readonly (readonly [string, T])[]): T | undefined =>
    list.find(([name]) => name === node)?.[1];
  const starts = entryForNode(record.starts) ?? 0;
  const clock = entryForNode(record.clocks);
  const state = (['left', 'down', 'paused'] as const).find((name) => record[name].includes(node)) ?? 'up';
  return {
    ...host,
    state,
    incarnation: starts,
    hasStored: starts > 0,
    disk: entryForNode(record.disks),
    clock: clock && { ...clock, setAt: at },
  };
}
