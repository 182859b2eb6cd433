// Parses a lesson step's actions: script steps plus `begin` (send without waiting), `until`, `at`, `advance`,
// `let`, `repeat`, `each` and `stopIf`.

import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { pathText } from '#base/text/locator.ts';
import { type RejectAt, validate } from '#base/text/parse-file.ts';
import { isOperatorStep, readStep, type ScriptStep } from '#simulator/lab/scripts/script-steps.ts';

export const MAX_REPEATS = 1000;

const formula = z.string().min(1).max(300);
const untilSchema = exactObject('field', {
  until: formula,
  withinMs: z.number().positive().max(3_600_000).default(60_000),
});
const atSchema = exactObject('field', { at: z.number().min(0) });
const advanceSchema = exactObject('field', { advance: z.number().min(0).max(3_600_000) });
const letSchema = exactObject('field', { let: z.record(z.string(), formula) });
const repeatSchema = exactObject('field', {
  repeat: z.int().min(1).max(MAX_REPEATS),
  do: z.array(z.unknown()).min(1),
});
const eachSchema = exactObject('field', { each: formula, do: z.array(z.unknown()).min(1) });
const stopSchema = exactObject('field', { stopIf: formula });
const beginSchema = exactObject('field', { begin: z.unknown() });

export type Action =
  /** With `begin`, the next action runs immediately. A request is then awaited at the end of the step. */
  | { readonly kind: 'step'; readonly begin: boolean; readonly step: ScriptStep }
  /** Advances to this lab time. As the last action, it ends the step even with requests in flight. */
  | { readonly kind: 'at'; readonly ms: number }
  /** Like `at`, but relative to the current time. */
  | { readonly kind: 'advance'; readonly ms: number }
  | { readonly kind: 'until'; readonly formula: string; readonly withinMs: number }
  /** Skips the rest of the list if the formula is true. */
  | { readonly kind: 'stopIf'; readonly formula: string }
  | { readonly kind: 'let'; readonly name: string; readonly formula: string }
  /** `i` counts the rounds from 1, or takes each item of the list that a formula gives. */
  | { readonly kind: 'repeat'; readonly rounds: number | string; readonly actions: readonly Action[] };

/** Parses a list of actions. `reject` is called for an invalid one, with its JSON path relative to the list. */
export const readActions = (given: readonly unknown[], reject: RejectAt): readonly Action[] =>
  given.flatMap((one, i) => readAction(one, (path, message) => reject([i, ...path], message)));

function readAction(given: unknown, reject: RejectAt): readonly Action[] {
  const fields = typeof given === 'object' && given !== null ? given : {};
  if ('until' in fields) {
    const { until, withinMs } = validateFields(untilSchema, given, reject);
    return [{ kind: 'until', formula: until, withinMs }];
  }
  if ('at' in fields) return [{ kind: 'at', ms: validateFields(atSchema, given, reject).at }];
  if ('advance' in fields) return [{ kind: 'advance', ms: validateFields(advanceSchema, given, reject).advance }];
  if ('stopIf' in fields) return [{ kind: 'stopIf', formula: validateFields(stopSchema, given, reject).stopIf }];
  if ('let' in fields)
    return Object.entries(validateFields(letSchema, given, reject).let).map(([name, text]) => ({
      kind: 'let',
      name,
      formula: text,
    }));
  if ('repeat' in fields || 'each' in fields) {
    const loop = validateFields('repeat' in fields ? repeatSchema : eachSchema, given, reject);
    const rounds = 'repeat' in loop ? loop.repeat : loop.each;
    return [{ kind: 'repeat', rounds, actions: readRepeatBody(loop.do, reject) }];
  }
  if ('begin' in fields) {
    const step = readStep(validateFields(beginSchema, given, reject).begin, (path, message) =>
      reject(['begin', ...path], message),
    );
    if (!('put' in step || 'get' in step || 'delete' in step || isOperatorStep(step)))
      reject(
        ['begin'],
        'begin accepts only put, get, delete, flush, compact or repair; other actions take effect immediately',
      );
    return [{ kind: 'step', begin: true, step }];
  }
  return [{ kind: 'step', begin: false, step: readStep(given, reject) }];
}

function readRepeatBody(given: readonly unknown[], reject: RejectAt): readonly Action[] {
  const actions = readActions(given, (path, message) => reject(['do', ...path], message));
  const nested = actions.findIndex(({ kind }) => kind === 'repeat' || kind === 'stopIf');
  return nested === -1 ? actions : reject(['do', nested], `${actions[nested]?.kind} cannot be nested`);
}

const validateFields = <Schema extends z.ZodType>(schema: Schema, given: unknown, reject: RejectAt): z.output<Schema> =>
  validate(schema, given, (path, message, field) =>
    reject(path, field === undefined ? message : `${pathText(path)} ${message}`),
  );
