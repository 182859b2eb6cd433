// Schema for the sessions (page loads) in a run file. Each has the cluster state at its start and, per disk, a snapshot
// or how far to replay it. The state is validated but not transformed, because the trace copies its fields.
import { z } from 'zod';
import { fromBase64, toBase64 } from '#base/base64.ts';
import { exactObject, issueText } from '#base/text/exact-object.ts';
import { latencySchema } from '#store/protocol/settings.ts';
import type { ReplayDisk, ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import { commandToJson, loggedCommandSchema, operationName } from './command-schema';

const count = z.int().min(0);
const name = z.string().min(1).max(32);
const share = z.number().min(0).max(1);
const member = exactObject('field', {
  id: name,
  capacity: count.min(1).max(64),
  rack: name.optional(),
  dc: name.optional(),
  tokens: z.array(z.int()).max(64).optional(),
});
const join = { member, isDropped: z.literal(true).optional() };
const change = z.discriminatedUnion('kind', [
  exactObject('field', { kind: z.literal('add'), ...join }),
  exactObject('field', { kind: z.literal('remove'), node: name }),
  exactObject('field', { kind: z.literal('replace'), node: name, ...join }),
]);
const changes = z.array(change).max(10_000);

const host = exactObject('field', {
  node: name,
  state: z.enum(['up', 'paused', 'down', 'left']),
  incarnation: count,
  hasStored: z.boolean(),
  hasLostData: z.boolean(),
  isAbandoned: z.literal(true).optional(),
  disk: latencySchema.optional(),
  clock: exactObject('field', { offsetMs: z.number(), driftPpm: z.number(), setAt: count }).optional(),
  joining: exactObject('field', { seed: name, change }).optional(),
});

const link = exactObject('field', {
  from: name,
  to: name,
  state: exactObject('field', {
    cut: z.boolean(),
    settings: exactObject('field', { latency: latencySchema, loss: share, duplicate: share }),
  }),
});

const names = z.array(name).max(10_000);
const ring = exactObject('field', {
  term: count,
  epoch: count,
  claimant: name,
  changes,
  change: change.optional(),
  queue: changes,
  extras: exactObject('field', {
    unfilled: names.optional(),
    abandoned: names.optional(),
    expired: count.optional(),
    hasSuspended: z.literal(true).optional(),
  }).optional(),
});

const operationFields = { operation: operationName, subject: name };
const operation = z.discriminatedUnion('action', [
  exactObject('field', { ...operationFields, action: z.enum(['flush', 'compact']) }),
  exactObject('field', { ...operationFields, action: z.literal('repair'), peer: name }),
]);

const standing = exactObject('field', {
  session: count,
  at: count,
  hosts: z.array(host).min(1).max(100_000),
  links: z.array(link).max(1_000_000),
  ring: ring.optional(),
  recovery: ring.optional(),
  highestTerm: count.optional(),
  asked: changes,
  operations: z.array(operation).max(1_000_000).optional(),
  flips: count,
});

const reach = exactObject('field', {
  session: count,
  start: count,
  from: count,
  until: count,
  events: count,
  commands: count,
  flips: count.optional(),
});

/** A base64 disk snapshot. Validated by decoding it, because zod's base64 regex cannot handle several megabytes. */
const diskSnapshot = z.string().transform((text, context) => {
  try {
    return fromBase64(text);
  } catch {
    context.addIssue('must be base64');
    return z.NEVER;
  }
});

const sessionSchema = exactObject('field', {
  session: count,
  standing: standing.optional(),
  disks: z.array(exactObject('field', { node: name, reach: reach.optional(), copy: diskSnapshot.optional() })),
  commands: z.array(loggedCommandSchema).max(1_000_000).default([]),
});

/** All sessions of a run. The last session's commands are stored separately. */
export const sessionsSchema = z
  .array(z.unknown())
  .min(1)
  .max(100_000)
  .transform((given, context): readonly ReplaySession[] =>
    given.flatMap((one, i) => {
      const read = sessionSchema.safeParse(one);
      if (read.success)
        return { ...(one as ReplaySession), disks: read.data.disks as ReplayDisk[], commands: read.data.commands };
      for (const issue of read.error.issues) {
        context.addIssue({ code: 'custom', message: issueText(issue), path: [i, ...issue.path] });
      }
      return [];
    }),
  );

export const sessionToJson = ({ session, standing, disks, commands }: ReplaySession): unknown => ({
  session,
  standing,
  disks: disks.map(({ node, reach, copy }) => ({ node, reach, copy: copy && toBase64(copy) })),
  ...(commands.length === 0 ? {} : { commands: commands.map(commandToJson) }),
});
