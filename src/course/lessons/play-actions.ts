// Runs a lesson's actions on an in-process lab, and records the request and variable names that they define.

import { type LabTime, labTime, nodeId, requestId } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { runStep, sendOperatorStep, sendRequestStep } from '#simulator/lab/scripts/script.ts';
import { isOperatorStep, readStep, type ScriptStep } from '#simulator/lab/scripts/script-steps.ts';
import { holds } from '../formulas/claims';
import { evaluate, toBoolean } from '../formulas/evaluate';
import { parseExpression } from '../formulas/expression';
import { BEGINNING, type Binding, type FormulaScope, NOW } from '../formulas/scope';
import { interpolateDeep } from '../formulas/template';
import { type Action, MAX_REPEATS } from './lesson-actions';
import { type Control, type ControlValue, isActionControl, type Move } from './task-schema';

/** Bounds of the polling interval of an `until` action. The interval grows with the time waited. */
const POLL_INTERVAL_MS = { least: 0.5, most: 10 };

export class Player {
  readonly names = new Map<string, Binding>();
  readonly #results = new Map<string, OperationResult>();
  readonly #lab: ObservableLab;
  /** Requests to await at the end of the step. */
  readonly #pending: { readonly as: string | undefined; readonly answer: Promise<OperationResult> }[] = [];
  /** Number of requests sent, used to predict the lab's sequential request ids. */
  #requestCount = 0;
  #from: LabTime = BEGINNING;

  /** REQUIRES: a new lab that no other code sends requests to. */
  constructor(lab: ObservableLab) {
    this.#lab = lab;
  }

  /** Processes all events at the current lab time and returns that time. */
  async processCurrentEvents(): Promise<LabTime> {
    await this.#lab.runFor(0.001);
    return labTime(this.#lab.now() - 1);
  }

  /** Plays one lesson step and returns its end time. */
  async play(actions: readonly Action[], from: LabTime): Promise<LabTime> {
    this.#from = from;
    for (const action of actions) {
      if (action.kind === 'stopIf' && holds(action.formula, this.#currentScope())) break;
      await this.#playAction(action);
    }
    if (actions.at(-1)?.kind === 'at') return labTime(this.#lab.now() - 1);
    if (actions.at(-1)?.kind === 'advance') return this.processCurrentEvents();
    for (const { as, answer } of this.#pending.splice(0)) await this.#recordResult(as, answer);
    return actions.length === 0 ? from : this.processCurrentEvents();
  }

  /** Plays the actions of the controls that the move uses. Returns their end time, or undefined if there are none. */
  async playMove(move: Move, controls: readonly Control[], from: LabTime): Promise<LabTime | undefined> {
    let end: LabTime | undefined;
    for (const control of controls.filter(isActionControl)) {
      const value = Object.hasOwn(move, control.name) ? move[control.name] : undefined;
      if (value === undefined) continue;
      this.names.set(control.name, { kind: 'value', value });
      const fault = this.#faultFor(control, value);
      if (fault !== undefined) await runStep(this.#lab, fault, this.#results);
      end = await this.play(control.do, from);
      if (control.do.length === 0) end = await this.processCurrentEvents();
    }
    return end;
  }

  /** Returns the script step that toggles the tapped node or link. */
  #faultFor({ type }: Control, value: ControlValue): ScriptStep | undefined {
    const { nodes, links } = this.#lab.trace.latest();
    const [a = '', b = ''] = [value].flat().map(String);
    if (type === 'crash') return nodes.get(nodeId(a))?.state === 'live' ? { kill: a } : { start: a };
    if (type === 'cut') return links.cut.has(`${a}>${b}`) ? { heal: [a, b] } : { cut: [a, b] };
    return undefined;
  }

  async #recordResult(as: string | undefined, answer: Promise<OperationResult>): Promise<void> {
    const result = await answer;
    if (as !== undefined) this.#results.set(as, result);
  }

  async #playAction(action: Action): Promise<void> {
    switch (action.kind) {
      case 'step': {
        const step = readStep(withFlatGroups(interpolateDeep(action.step, this.#currentScope())), (_path, message) => {
          throw new LabError('bad-lesson', `${message}.`);
        });
        this.#bindResultName(step);
        const shown = 'context' in step ? this.#pending.find(({ as }) => as === step.context) : undefined;
        if (shown?.as !== undefined) await this.#recordResult(shown.as, shown.answer);
        if (!action.begin) await runStep(this.#lab, step, this.#results);
        else if (isOperatorStep(step)) void markHandled(sendOperatorStep(this.#lab, step));
        else this.#beginRequest(step);
        return;
      }

      case 'at':
        await this.#lab.runFor(Math.max(0, action.ms - this.#lab.now() / 1000));
        return;
      case 'advance':
        await this.#lab.runFor(action.ms);
        return;
      case 'stopIf':
        return;
      case 'until':
        return this.#runUntil(action.formula, action.withinMs);

      case 'let': {
        const expression = parseExpression(action.formula, new Set(this.names.keys()));
        const to = await this.processCurrentEvents();
        this.names.set(action.name, { kind: 'let', expression, from: this.#from, to });
        return;
      }
      case 'repeat':
        for (const i of this.#itemsOf(action.rounds)) {
          this.names.set('i', { kind: 'value', value: i });
          for (const inner of action.actions) await this.#playAction(inner);
        }
        this.names.delete('i');
    }
  }

  #itemsOf(rounds: number | string): readonly unknown[] {
    if (typeof rounds === 'number') return Array.from({ length: rounds }, (_, i) => i + 1);
    const items = evaluate(parseExpression(rounds, new Set(this.names.keys())), this.#currentScope());
    if (Array.isArray(items) && items.length <= MAX_REPEATS) return items;
    throw new LabError('bad-lesson', `each needs a list of at most ${MAX_REPEATS} items: ${rounds}.`);
  }

  #bindResultName(step: ScriptStep): void {
    if (!('put' in step || 'get' in step || 'delete' in step)) return;
    this.#requestCount += 1;
    if (step.as !== undefined)
      this.names.set(step.as, { kind: 'request', request: requestId(`r${this.#requestCount}`) });
  }

  #beginRequest(step: ScriptStep): void {
    const answer = sendRequestStep(this.#lab, step, this.#results);
    if (answer === undefined) return;
    this.#pending.push({ as: 'as' in step ? step.as : undefined, answer: markHandled(answer) });
  }

  async #runUntil(formula: string, withinMs: number): Promise<void> {
    const expression = parseExpression(formula, new Set(this.names.keys()));
    for (let waited = 0; !toBoolean(evaluate(expression, this.#currentScope()));) {
      if (waited >= withinMs)
        throw new LabError(
          'lesson-stops',
          `after ${withinMs / 1000} s of lab time the condition is still false: ${formula}.`,
        );
      const interval = Math.min(POLL_INTERVAL_MS.most, Math.max(POLL_INTERVAL_MS.least, waited / 50));
      await this.#lab.runFor(interval);
      waited += interval;
    }
  }

  #currentScope(): FormulaScope {
    return { trace: this.#lab.trace, from: this.#from, to: NOW, names: this.names, beside: new Map() };
  }
}

/** Suppresses an unhandled rejection without awaiting the promise, which would advance the clock. */
function markHandled<T>(promise: Promise<T>): Promise<T> {
  Promise.prototype.then.call(promise, undefined, () => undefined);
  return promise;
}

/** Lets a group of a partition name a list control, as in `[["{side}"]]`. */
function withFlatGroups(step: unknown): unknown {
  if (typeof step !== 'object' || step === null || !('partition' in step) || !Array.isArray(step.partition))
    return step;
  return { ...step, partition: step.partition.map((group: unknown) => [group].flat(2)) };
}

/** Wraps a LabError in a `lesson-stops` error that names the place in the lesson. Other errors pass through. */
export function toLessonStopError(place: string, thrown: unknown): unknown {
  if (!(thrown instanceof LabError)) return thrown;
  return new LabError('lesson-stops', `The lesson stops at ${place}: ${thrownMessage(thrown)}`, { cause: thrown });
}
