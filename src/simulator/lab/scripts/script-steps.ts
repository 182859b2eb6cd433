// The schema and usage text of each script step.

import { z } from 'zod';
import { isRecord } from '#base/collections.ts';
import { errorMessageOf } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { type RejectAt, validate } from '#base/text/parse-file.ts';
import { checkKey, type Json, valueFrom } from '#store/protocol/value.ts';
import { parseDurationMs } from '../api/arguments';
import { parseClientName } from '../api/client-requests';
import { clockPatchSchema, diskPatchSchema, fateSchema, linkPatchSchema } from '../api/fault-options';
import { loadOptionsSchema } from '../api/load-options';
import { readQuorumFields, writeQuorumFields } from '../api/quorum-schema';

const node = z.string();
const oneWay = z.boolean().optional();
const via = node.optional();
/** The name of an earlier result whose context this step uses, or a clock such as `{ "n1": 2 }`. */
const context = z
  .union(
    [
      z.string(),
      z.record(
        z.string().min(1).max(64),
        z
          .int()
          .min(1)
          .max(2 ** 32),
      ),
    ],
    'must be the name of an earlier result, or a clock such as {"n1": 2}',
  )
  .optional();
const blind = z.literal(true).optional();
/** Names this step's result. */
const as = z.string().optional();

/** Wraps a Lab API validator as a schema, so that invalid arguments are rejected before the script runs. */
const validatedBy = (check: (given: unknown) => unknown) =>
  z.unknown().superRefine((given, reject) => {
    const message = errorMessageOf(() => check(given));
    if (message !== undefined) reject.addIssue({ code: 'custom', message: message.replace(/\.$/, '') });
  });

/** The named client that sends the request. It writes with its last context unless `blind` is set. */
const client = (validatedBy(parseClientName) as z.ZodType<string>).optional();
const key = validatedBy(checkKey) as z.ZodType<string>;
const value = validatedBy(valueFrom) as z.ZodType<Json>;

const addOptions = exactObject('field', {
  id: z.string().optional(),
  capacity: z.number().optional(),
  rack: z.string().optional(),
  dc: z.string().optional(),
  tokens: z.array(z.number()).readonly().optional(),
  seed: node.optional(),
});

/** Each step has exactly one of these keywords, plus that keyword's options. */
const STEPS = {
  put: exactObject('field', { put: z.tuple([key, value]), via, client, blind, context, as, ...writeQuorumFields }),
  get: exactObject('field', { get: key, via, all: z.literal(true).optional(), client, as, ...readQuorumFields }),
  delete: exactObject('field', { delete: key, via, client, blind, context, as, ...writeQuorumFields }),
  load: exactObject('field', { load: loadOptionsSchema }),
  startLoad: exactObject('field', { startLoad: loadOptionsSchema }),
  stopLoad: exactObject('field', { stopLoad: z.union([z.literal(true), z.string()]) }),
  flush: exactObject('field', { flush: node }),
  compact: exactObject('field', { compact: node }),
  repair: exactObject('field', { repair: z.tuple([node, node]) }),
  kill: exactObject('field', { kill: node }),
  start: exactObject('field', { start: node }),
  wipe: exactObject('field', { wipe: node }),
  flipBit: exactObject('field', { flipBit: z.tuple([node, z.enum(['log', 'manifest', 'table'])]) }),
  importDisk: exactObject('field', { importDisk: z.tuple([node, z.base64()]) }),
  addNode: exactObject('field', { addNode: addOptions }),
  removeNode: exactObject('field', { removeNode: node }),
  replaceNode: exactObject('field', { replaceNode: z.tuple([node, addOptions]) }),
  pauseNode: exactObject('field', { pauseNode: node }),
  resumeNode: exactObject('field', { resumeNode: node }),
  setDisk: exactObject('field', { setDisk: z.tuple([node, diskPatchSchema]) }),
  setClock: exactObject('field', { setClock: z.tuple([node, clockPatchSchema]) }),
  cut: exactObject('field', { cut: z.tuple([node, node]), oneWay }),
  heal: exactObject('field', { heal: z.union([z.tuple([]), z.tuple([node]), z.tuple([node, node])]) }),
  partition: exactObject('field', { partition: z.array(z.array(node)) }),
  killDatacenter: exactObject('field', { killDatacenter: z.string() }),
  startDatacenter: exactObject('field', { startDatacenter: z.string() }),
  isolateDatacenter: exactObject('field', { isolateDatacenter: z.string() }),
  healDatacenter: exactObject('field', { healDatacenter: z.string() }),
  setLink: exactObject('field', { setLink: z.tuple([node, node, linkPatchSchema]), oneWay }),
  message: exactObject('field', { message: z.tuple([z.string(), fateSchema]) }),
  runFor: exactObject('field', { runFor: validatedBy(parseDurationMs) as z.ZodType<number> }),
  whenIdle: exactObject('field', { whenIdle: z.literal(true) }),
} as const;

type StepKeyword = keyof typeof STEPS;

export type ScriptStep = z.output<(typeof STEPS)[StepKeyword]>;

export type OperatorStep = z.output<(typeof STEPS)['flush' | 'compact' | 'repair']>;

export const isOperatorStep = (step: ScriptStep): step is OperatorStep =>
  'flush' in step || 'compact' in step || 'repair' in step;

const LOAD_FIELDS = Object.keys(loadOptionsSchema.shape)
  .map((field) => `${field}?`)
  .join(', ');

const USAGE: Readonly<Record<StepKeyword, string>> = {
  put: '[key, value], with optional via, w, pw, client, blind, context and as',
  get: 'a key, with optional via, r, pr, all, client and as',
  delete: 'a key, with optional via, w, pw, client, blind, context and as',
  load: `{${LOAD_FIELDS}}`,
  startLoad: `{${LOAD_FIELDS}}`,
  stopLoad: 'true, or the name of a load',
  flush: 'a node',
  compact: 'a node',
  repair: '[node, node]',
  kill: 'a node',
  start: 'a node',
  wipe: 'a node',
  flipBit: '[node, "log"], or "manifest" or "table"',
  importDisk: '[node, base64 of a zip]',
  addNode: '{id?, capacity?, rack?, dc?, tokens?, seed?}',
  removeNode: 'a node',
  replaceNode: '[node, {id?, capacity?, rack?, dc?, tokens?, seed?}]',
  pauseNode: 'a node',
  resumeNode: 'a node',
  setDisk: '[node, {latency}]',
  setClock: '[node, {offsetMs?, driftPpm?}]',
  cut: '[node, node], with optional oneWay',
  heal: '[], [node] or [node, node]',
  partition: 'groups of nodes, [["n1", "n2"], ["n3"]]',
  killDatacenter: 'a datacenter',
  startDatacenter: 'a datacenter',
  isolateDatacenter: 'a datacenter',
  healDatacenter: 'a datacenter',
  setLink: '[node, node, {latency?, loss?, duplicate?}], with optional oneWay',
  message: '[id, "deliver"], or "drop", "duplicate" or {"delayMs": 20}',
  runFor: 'milliseconds of lab time',
  whenIdle: 'true',
};

const KEYWORDS = Object.keys(STEPS) as StepKeyword[];

/** True if `given` names an action, whether or not its arguments are valid. */
export const namesAction = (given: unknown): boolean => isRecord(given) && KEYWORDS.some((word) => word in given);

export function readStep(given: unknown, reject: RejectAt): ScriptStep {
  if (!isRecord(given)) return reject([], 'a step must be an object, such as {"kill": "n1"}');
  const fields = Object.keys(given);
  const words = KEYWORDS.filter((word) => fields.includes(word));
  const [word, second] = words;
  if (word === undefined) return rejectUnknownStep(fields, reject);
  if (second !== undefined)
    return reject([second], `a step must have one action, but this one has ${words.join(' and ')}`);
  const takes = `${word} takes ${USAGE[word]}`;
  return validate(STEPS[word], given, (path, message, field, { code }) => {
    if (code === 'custom') return reject(path, message);
    return reject(path, field === word ? takes : `${field === undefined ? '' : `${field} `}${message}; ${takes}`);
  });
}

const OPTION_FIELDS: readonly string[] = ['via', 'client', 'blind', 'context', 'as', 'oneWay', 'r', 'w', 'pr', 'pw'];

function rejectUnknownStep(fields: readonly string[], reject: RejectAt): never {
  const word = fields.find((field) => !OPTION_FIELDS.includes(field));
  const all = `a step is one of ${KEYWORDS.join(', ')}`;
  if (word === undefined) return reject([], `this step has no action; ${all}`);
  const suggestion = didYouMean(word, KEYWORDS);
  return reject([word], `there is no step '${word}'${suggestion === '' ? `; ${all}` : suggestion}`);
}
