// The schema for commands stored in run files, share links, exercise results, the journal and swarm test plans.
import { z } from 'zod';
import { fromBase64, toBase64 } from '#base/base64.ts';
import { labTime, messageId, type NodeId, nodeId, requestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { latencySchema, linkSchema, nodeSchema, nodeSettingsOf } from '#store/protocol/settings.ts';
import { type Json, type Value, valueFrom } from '#store/protocol/value.ts';
import type { Command, LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import { fateSchema } from '../api/fault-options';
import { loadPlanSchema } from '../api/load-options';
import { readQuorumFields, writeQuorumFields } from '../api/quorum-schema';

const node = z.string().min(1).max(32).transform(nodeId);
const maybeNode = node.optional().transform((given): NodeId | undefined => given);
export const requestName = z
  .string()
  .regex(/^(r[\d.]{1,24}|load[\d.]{1,20}\/.{1,40}\/\d{1,15})$/, 'must be the name of a request: r1, r2, …')
  .transform(requestId);
export const operationName = z
  .string()
  .regex(/^op[\d.]{0,23}\d$/, 'must be the name of an operation: op1, op2, …')
  .transform(requestId);
const wholeNumber = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

/** Accepts a Uint8Array as JSON.stringify writes it: `{"0":1,"1":2}`. */
const bytesByIndex = z
  .record(z.string().regex(/^\d+$/), z.int().min(0).max(255))
  .transform((fields) => Uint8Array.from(Object.values(fields)));
const bytes = z.union([z.base64().transform(fromBase64), z.instanceof(Uint8Array), bytesByIndex]);

/** Passes parsed JSON through, because copying would drop a `__proto__` field. `valueFrom` validates it below. */
const anyJson = z.custom<Json>((given) => given !== undefined, 'must be JSON');

const value: z.ZodType<Value> = z
  .discriminatedUnion('type', [
    exactObject('field', { type: z.literal('string'), text: z.string() }),
    exactObject('field', { type: z.literal('json'), json: anyJson }),
    exactObject('field', { type: z.literal('bytes'), bytes }),
  ])
  // Applies the same validation as `lab.put`.
  .transform((given) =>
    valueFrom(given.type === 'string' ? given.text : given.type === 'json' ? given.json : given.bytes),
  );

const clock = z.array(
  exactObject('field', { actor: z.string().min(1).max(64), counter: wholeNumber, timeMs: z.number() }),
);
const context = z
  .union([z.literal('known'), exactObject('field', { answer: requestName }), clock])
  .optional()
  .transform((given) => given);

/** The length limit of a client name: forty characters of up to two UTF-16 code units each. */
const MAX_CLIENT = 80;
const requestFields = {
  request: requestName,
  key: z.string().min(1),
  client: z.string().min(1).max(MAX_CLIENT).optional(),
};
const readQuorum = exactObject('field', readQuorumFields).optional();
const writeQuorum = exactObject('field', writeQuorumFields).optional();
const clientRequest = z.discriminatedUnion('op', [
  exactObject('field', { ...requestFields, op: z.literal('get'), all: z.literal(true).optional(), quorum: readQuorum }),
  exactObject('field', { ...requestFields, op: z.literal('put'), value, context, quorum: writeQuorum }),
  exactObject('field', { ...requestFields, op: z.literal('delete'), context, quorum: writeQuorum }),
]);

const link = exactObject('field', { from: node, to: node });
const links = z.array(link).max(1_000_000);
const member = nodeSchema.transform(nodeSettingsOf);

const nodeCommandSchema = <Kind extends Command['kind']>(kind: Kind) =>
  exactObject('field', { kind: z.literal(kind), node });

const command = z.discriminatedUnion('kind', [
  exactObject('field', {
    kind: z.literal('Request'),
    request: clientRequest,
    via: maybeNode,
    meanwhile: z.literal(true).optional(),
  }),
  exactObject('field', { kind: z.literal('Flush'), operation: operationName, node }),
  exactObject('field', { kind: z.literal('Compact'), operation: operationName, node }),
  exactObject('field', { kind: z.literal('Repair'), operation: operationName, node, peer: node }),
  nodeCommandSchema('Kill'),
  nodeCommandSchema('Start'),
  nodeCommandSchema('Wipe'),
  exactObject('field', {
    kind: z.literal('Message'),
    id: z.string().min(1).max(200).transform(messageId),
    fate: fateSchema,
  }),
  nodeCommandSchema('PauseNode'),
  nodeCommandSchema('ResumeNode'),
  nodeCommandSchema('RemoveNode'),
  exactObject('field', { kind: z.literal('FlipBit'), node, store: z.enum(['wal', 'manifest', 'sst']) }),
  exactObject('field', { kind: z.literal('ImportDisk'), node, zip: z.base64() }),
  exactObject('field', { kind: z.literal('SetDisk'), node, latency: latencySchema }),
  exactObject('field', {
    kind: z.literal('SetClock'),
    node,
    offsetMs: z.number().optional(),
    driftPpm: z.number().optional(),
  }),
  exactObject('field', { kind: z.literal('AddNode'), member, seed: node, replaces: maybeNode }),
  exactObject('field', { kind: z.literal('Cut'), links }),
  exactObject('field', { kind: z.literal('Heal'), links }),
  exactObject('field', { kind: z.literal('SetLink'), links, settings: linkSchema }),
  exactObject('field', { kind: z.literal('Load'), plan: loadPlanSchema }),
  exactObject('field', { kind: z.literal('StopLoad'), load: z.string().min(1).max(30).transform(requestId) }),
]);

/** This fails to compile if the list above lacks a kind of command, whose runs could then not be opened. */
export const commandSchema = command.transform((read) =>
  restoreUndefinedFields(read as Command satisfies Pick<typeof read, 'kind'>),
);

export const loggedCommandSchema = exactObject('field', { at: wholeNumber.transform(labTime), command: commandSchema });

// Restores the undefined fields that JSON omits. The trace copies command fields, so a replay needs the same ones.
function restoreUndefinedFields(read: Command): Command {
  if (read.kind === 'SetClock') return { ...read, offsetMs: read.offsetMs, driftPpm: read.driftPpm };
  return read.kind === 'Request' ? { ...read, via: read.via } : read;
}

/** Converts a command to JSON-safe form, with bytes as base64. */
export function commandToJson({ at, command: logged }: LoggedCommand): unknown {
  if (logged.kind !== 'Request' || logged.request.op !== 'put' || logged.request.value.type !== 'bytes')
    return { at, command: logged };
  const encoded = { type: 'bytes', bytes: toBase64(logged.request.value.bytes) };
  return { at, command: { ...logged, request: { ...logged.request, value: encoded } } };
}

/** Validates the journal's commands before a replay. Throws LabError `unreadable`. */
export function checkJournal(sessions: readonly ReplaySession[]): void {
  for (const { session, commands } of sessions) {
    const i = commands.findIndex((logged) => !loggedCommandSchema.safeParse(logged).success);
    if (i !== -1)
      throw new LabError(
        'unreadable',
        `This run cannot be replayed: command ${i + 1} of session ${session} in its journal is damaged. Create a new cluster to record a new run.`,
      );
  }
}
