// Parses and runs command scripts. Lab time advances only while a step is awaited, so the trace is reproducible.

import { z } from 'zod';
import { assertUnreachable } from '#base/assert.ts';
import { fromBase64 } from '#base/base64.ts';
import { isRecord, omitUndefined } from '#base/collections.ts';
import { errorMessageOf, LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { keepsDigits } from '#base/text/json-number.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { createErrorThrower, type RejectAt, validate } from '#base/text/parse-file.ts';
import { checkQuorum, type QuorumOptions, quorumField } from '#store/protocol/quorum-levels.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { CONTEXT_SOURCE } from '../api/client-requests';
import { encodeContext } from '../api/context-token';
import type { ClientPutOptions, GetOptions, Lab, LabClient, OperationResult, OperatorResult } from '../api/lab-api';
import { isOperatorStep, namesAction, type OperatorStep, readStep, type ScriptStep } from './script-steps';

export type { ScriptStep } from './script-steps';

const MAX_STEPS = 100_000;

const scriptSchema = exactObject('field', {
  config: z.unknown().optional(),
  seed: z.int('must be a whole number of at most 15 digits').optional(),
  steps: z.array(z.unknown(), 'must be a list').max(MAX_STEPS, `may have at most ${MAX_STEPS} steps`),
});

export interface Script {
  readonly config?: unknown;
  readonly seed?: number | undefined;
  readonly steps: readonly ScriptStep[];
}

/** Parses a script file. Throws LabError `bad-script` or `bad-config` with the line, column and cause. */
export function parseScript(text: string): { readonly script: Script; readonly where: PathLocator } {
  const { value, where } = parseJsonFile(text, 'bad-script', 'Invalid script', keepsDigits);
  const script = validateScript(value, where);
  const settings = settingsFrom(script.config, 'in-process', (path) => where(['config', ...path]));
  for (const [i, step] of script.steps.entries()) {
    const error = errorMessageOf(() => checkQuorum(settings, quorumOptionsOf(step)));
    if (error !== undefined) scriptErrorThrower(where)(['steps', i], error.replace(/\.$/, ''));
  }
  return { script, where };
}

/** Tells a script, even one with a mistake, from other JSON that has `steps`, such as a recipe. */
export function looksLikeScript(given: unknown): boolean {
  if (!isRecord(given) || !('steps' in given)) return false;

  const { steps, config, seed, ...unknownFields } = given;
  const list: readonly unknown[] = Array.isArray(steps) ? steps : [steps];
  if (Object.keys(unknownFields).length === 0)
    return config !== undefined || seed !== undefined || list.length === 0 || list.some(namesAction);

  // Other data has steps with words such as `start` too, so only valid steps outweigh an unknown field.
  return list.length > 0 && list.every((step) => errorMessageOf(() => validateStep(step)) === undefined);
}

function quorumOptionsOf(step: ScriptStep): QuorumOptions | undefined {
  if ('load' in step) return step.load;
  if ('startLoad' in step) return step.startLoad;
  return 'get' in step || 'put' in step || 'delete' in step ? step : undefined;
}

/** Throws LabError `bad-script` with the location and what was expected there. */
export function validateScript(given: unknown, where: PathLocator = pathText): Script {
  const reject = scriptErrorThrower(where);
  const takes = 'a script is {config?, seed?, steps: […]}';
  const script = validate(scriptSchema, given, (path, message, field) =>
    reject(path, path.length === 0 ? takes : `${field === undefined ? '' : `${field} `}${message}; ${takes}`),
  );
  const names = new Set<string>();
  const steps = script.steps.map((each, i) => {
    const rejectStep: RejectAt = (path, message) => reject(['steps', i, ...path], message);
    const step = readStep(each, rejectStep);
    if ('context' in step && typeof step.context === 'string' && !names.has(step.context))
      return rejectStep(['context'], unknownResultMessage(step.context, [...names]));
    if ('as' in step && step.as !== undefined) names.add(step.as);
    return step;
  });
  return { ...script, steps };
}

export const validateStep = (given: unknown): ScriptStep => readStep(given, scriptErrorThrower(pathText));

const scriptErrorThrower = (where: PathLocator): RejectAt => createErrorThrower('bad-script', 'Invalid script', where);

const unknownResultMessage = (name: string, names: readonly string[]): string =>
  `the context refers to '${name}', but no earlier step has that name${didYouMean(name, names) || `: give it "as": ${JSON.stringify(name)}`}`;

export interface StepOutcome {
  readonly step: ScriptStep;
  /** The result of a get, put or delete; undefined for other steps. */
  readonly result: OperationResult | undefined;
}

/** Runs the steps in sequence. An error names the step that failed. */
export async function runScript(lab: Lab, script: Script, where: PathLocator = pathText): Promise<StepOutcome[]> {
  const named = new Map<string, OperationResult>();
  const outcomes: StepOutcome[] = [];
  for (const [i, step] of script.steps.entries()) {
    try {
      outcomes.push({ step, result: await runStep(lab, step, named) });
    } catch (thrown) {
      if (!(thrown instanceof LabError)) throw thrown;
      throw new LabError(thrown.code, `The script failed at ${where(['steps', i])}: ${thrown.message}`, {
        cause: thrown,
      });
    }
  }
  return outcomes;
}

/** Runs one step; `named` holds the results that later steps may refer to. */
export async function runStep(
  lab: Lab,
  step: ScriptStep,
  named: Map<string, OperationResult>,
): Promise<OperationResult | undefined> {
  const result = await executeStep(lab, step, named);
  if ('as' in step && step.as !== undefined && result !== undefined) named.set(step.as, result);
  return result;
}

/** Sends a put, get or delete without awaiting it; returns undefined for other steps. */
export function sendRequestStep(
  lab: Lab,
  step: ScriptStep,
  named: ReadonlyMap<string, OperationResult>,
): Promise<OperationResult> | undefined {
  if ('put' in step)
    return clientFor(lab, step).put(step.put[0], step.put[1], requestOptions(step.put[0], step, named));
  if ('get' in step) return clientFor(lab, step).get(step.get, requestOptions(step.get, step, named));
  if ('delete' in step) return clientFor(lab, step).delete(step.delete, requestOptions(step.delete, step, named));
  return undefined;
}

/** Sends a flush, compaction or repair without awaiting it. */
export function sendOperatorStep(lab: Lab, step: OperatorStep): Promise<OperatorResult> {
  if ('flush' in step) return lab.flush(step.flush);
  return 'compact' in step ? lab.compact(step.compact) : lab.repair(...step.repair);
}

async function executeStep(
  lab: Lab,
  step: ScriptStep,
  named: ReadonlyMap<string, OperationResult>,
): Promise<OperationResult | undefined> {
  if ('put' in step || 'get' in step || 'delete' in step) return sendRequestStep(lab, step, named);

  if ('load' in step) await lab.load(step.load);
  else if ('startLoad' in step) await lab.startLoad(step.startLoad);
  else if ('stopLoad' in step) await lab.stopLoad(step.stopLoad === true ? undefined : step.stopLoad);
  else if (isOperatorStep(step)) await sendOperatorStep(lab, step);
  else if ('kill' in step) await lab.kill(step.kill);
  else if ('start' in step) await lab.start(step.start);
  else if ('wipe' in step) await lab.wipe(step.wipe);
  else if ('addNode' in step) await lab.addNode(omitUndefined(step.addNode));
  else if ('removeNode' in step) await lab.removeNode(step.removeNode);
  else if ('replaceNode' in step) await lab.replaceNode(step.replaceNode[0], omitUndefined(step.replaceNode[1]));
  else if ('flipBit' in step) await lab.flipBit(...step.flipBit);
  else if ('importDisk' in step) await lab.importDisk(step.importDisk[0], fromBase64(step.importDisk[1]));
  else if ('pauseNode' in step) await lab.pauseNode(step.pauseNode);
  else if ('resumeNode' in step) await lab.resumeNode(step.resumeNode);
  else if ('setDisk' in step) await lab.setDisk(...step.setDisk);
  else if ('setClock' in step) await lab.setClock(...step.setClock);
  else if ('cut' in step) await lab.cut(step.cut[0], step.cut[1], { oneWay: step.oneWay ?? false });
  else if ('heal' in step) await lab.heal(...step.heal);
  else if ('partition' in step) await lab.partition(step.partition);
  else if ('killDatacenter' in step) await lab.killDatacenter(step.killDatacenter);
  else if ('startDatacenter' in step) await lab.startDatacenter(step.startDatacenter);
  else if ('isolateDatacenter' in step) await lab.isolateDatacenter(step.isolateDatacenter);
  else if ('healDatacenter' in step) await lab.healDatacenter(step.healDatacenter);
  else if ('setLink' in step)
    await lab.setLink(step.setLink[0], step.setLink[1], step.setLink[2], { oneWay: step.oneWay ?? false });
  else if ('message' in step) await lab.message(...step.message);
  else if ('runFor' in step) await lab.runFor(step.runFor);
  else if ('whenIdle' in step) await lab.whenIdle();
  else assertUnreachable(step);
  return undefined;
}

const clientFor = (lab: Lab, { client }: { readonly client?: string | undefined }): Lab | LabClient =>
  client === undefined ? lab : lab.client(client);

interface StepOptions extends QuorumOptions {
  readonly via?: string | undefined;
  readonly all?: true | undefined;
  readonly context?: string | Readonly<Record<string, number>> | undefined;
  readonly client?: string | undefined;
  readonly blind?: true | undefined;
}

function contextToken(
  key: string,
  { context }: StepOptions,
  named: ReadonlyMap<string, OperationResult>,
): string | undefined {
  if (context === undefined) return undefined;
  if (typeof context !== 'string')
    return encodeContext(
      key,
      Object.entries(context).map(([actor, counter]) => ({ actor, counter, timeMs: 0 })),
    );
  const from = named.get(context);
  if (from === undefined) throw new LabError('bad-script', `${unknownResultMessage(context, [...named.keys()])}.`);
  return from.context;
}

function requestOptions(
  key: string,
  step: StepOptions,
  named: ReadonlyMap<string, OperationResult>,
): ClientPutOptions & GetOptions {
  const context = contextToken(key, step, named);
  const source = typeof step.context === 'string' ? named.get(step.context)?.request : undefined;
  return {
    ...(step.via === undefined ? {} : { via: step.via }),
    ...quorumField('load', step)?.quorum,
    ...(step.all === undefined ? {} : { all: step.all }),
    ...(context === undefined ? {} : { context }),
    ...(source === undefined ? {} : { [CONTEXT_SOURCE]: source }),
    ...(step.blind === undefined || step.client === undefined ? {} : { blind: step.blind }),
  };
}

export const stepText = (step: ScriptStep): string =>
  Object.entries(step)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(' ');
