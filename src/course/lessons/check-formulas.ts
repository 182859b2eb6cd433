// Validates a lesson's formulas and placeholders at load time: each must parse and refer only to names defined earlier.
import { thrownMessage } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import type { RejectAt } from '#base/text/parse-file.ts';
import { isReservedName, parseExpression } from '../formulas/expression';
import { parseTemplate } from '../formulas/template';
import type { Action } from './lesson-actions';
import type { Lesson, LessonStep } from './lesson-schema';
import type { LessonTask } from './task-schema';

type Path = readonly PropertyKey[];

export function checkFormulas({ steps, try: last }: Pick<Lesson, 'steps' | 'try'>, reject: RejectAt): void {
  const check = new FormulaValidator(reject);
  for (const [i, step] of steps.entries()) check.checkStep(step, ['steps', i]);
  if (last !== undefined) check.checkTemplate(last, ['try']);
}

class FormulaValidator {
  readonly #names = new Set<string>();
  readonly #reject: RejectAt;

  constructor(reject: RejectAt) {
    this.#reject = reject;
  }

  checkStep(step: LessonStep, path: Path): void {
    const { scene, setup, task, captions, ask, do: actions, say, more, show, confirm } = step;
    const taskPath = [...path, task?.isChecked ? 'task' : 'act'];
    if (scene !== undefined) this.#names.clear();
    for (const [i, { name }] of task?.controls.entries() ?? [])
      this.#declareName(name, [...taskPath, 'controls', i, 'name']);
    this.#checkNestedTemplates(scene?.config, [...path, 'scene', 'config']);
    this.#checkActions(setup, [...path, 'setup']);
    for (const [i, control] of task?.controls.entries() ?? []) {
      this.checkTemplate(control.label, [...taskPath, 'controls', i, 'label']);
      this.#checkActions(control.do, [...taskPath, 'controls', i, 'do']);
    }
    if (ask !== undefined) this.checkTemplate(ask.question, [...path, 'ask', 'question']);
    this.#checkShow(ask?.show, [...path, 'ask', 'show']);
    this.#checkActions(actions, [...path, 'do']);
    if (task !== undefined) this.#checkTask(task, taskPath);
    const known = new Set([...this.#names, 'beat']);
    for (const [kind, text] of Object.entries(captions ?? {}))
      this.#rejectOnError(() => parseTemplate(String(text), known), [...path, 'captions', kind]);
    ask?.answers.forEach(({ answer, why, if: condition }, i) => {
      this.#checkNestedTemplates(why, [...path, 'ask', 'answers', i, 'why']);
      this.checkTemplate(answer, [...path, 'ask', 'answers', i, 'answer']);
      this.#checkFormula(condition, [...path, 'ask', 'answers', i, 'if']);
    });
    if (ask?.because !== undefined) this.checkTemplate(ask.because, [...path, 'ask', 'because']);
    this.checkTemplate(say, [...path, 'say']);
    if (more !== undefined) this.checkTemplate(more, [...path, 'more']);
    for (const [i, claim] of confirm.entries()) this.#checkFormula(claim, [...path, 'confirm', i]);
    this.#checkShow(show, [...path, 'show']);
  }

  #checkTask({ prompt, note, hints, goal, when, misses, briefs = [] }: LessonTask, path: Path): void {
    this.#checkNestedTemplates({ prompt, note, hints }, path);
    if (goal !== undefined) this.#checkFormula(goal, [...path, 'goal']);
    if (when !== undefined) this.#checkFormula(when, [...path, 'when']);
    for (const [i, brief] of briefs.entries())
      if (brief.if !== undefined) this.#checkFormula(brief.if, [...path, 'briefs', i, 'if']);
    misses.forEach((miss, i) => {
      this.#checkFormula(miss.if, [...path, 'misses', i, 'if']);
      this.checkTemplate(miss.say, [...path, 'misses', i, 'say']);
    });
  }

  #checkShow(show: LessonStep['show'], path: Path): void {
    if (show?.key !== undefined) this.checkTemplate(show.key, [...path, 'key']);
    if (show?.node !== undefined) this.checkTemplate(show.node, [...path, 'node']);
    for (const [i, part] of show?.highlight?.entries() ?? []) this.checkTemplate(part, [...path, 'highlight', i]);
    if (show?.request !== undefined && !this.#names.has(show.request))
      this.#reject([...path, 'request'], unknownResultMessage(show.request, this.#names));
    if (show?.stage === 'waterfall' && show.request === undefined)
      this.#reject([...path, 'stage'], 'a waterfall shows one request: name it in the "request" field');
  }

  checkTemplate(text: string, path: Path): void {
    this.#rejectOnError(() => parseTemplate(text, this.#names), path);
  }

  #checkFormula(text: string, path: Path): void {
    this.#rejectOnError(() => parseExpression(text, this.#names), path);
  }

  #checkActions(actions: readonly Action[], path: Path): void {
    for (const [i, action] of actions.entries()) this.#checkAction(action, [...path, i]);
  }

  #checkAction(action: Action, path: Path): void {
    switch (action.kind) {
      case 'until':
      case 'stopIf':
        this.#checkFormula(action.formula, [...path, action.kind]);
        return;
      case 'at':
      case 'advance':
        return;
      case 'let':
        this.#checkFormula(action.formula, [...path, 'let', action.name]);
        this.#declareName(action.name, [...path, 'let', action.name]);
        return;
      case 'repeat':
        if (typeof action.rounds === 'string') this.#checkFormula(action.rounds, [...path, 'each']);
        this.#names.add('i');
        this.#checkActions(action.actions, [...path, 'do']);
        this.#names.delete('i');
        return;
      case 'step':
        this.#checkNestedTemplates(action.step, path);
        if (
          'context' in action.step &&
          typeof action.step.context === 'string' &&
          !this.#names.has(action.step.context)
        )
          this.#reject([...path, 'context'], unknownResultMessage(action.step.context, this.#names));
        if ('as' in action.step && action.step.as !== undefined) this.#declareName(action.step.as, [...path, 'as']);
    }
  }

  #checkNestedTemplates(given: unknown, path: Path): void {
    if (typeof given === 'string') this.checkTemplate(given, path);
    if (typeof given !== 'object' || given === null) return;
    for (const [field, one] of Object.entries(given))
      this.#checkNestedTemplates(one, [...path, Array.isArray(given) ? Number(field) : field]);
  }

  #declareName(name: string, path: Path): void {
    if (!/^[A-Za-z_]\w*$/.test(name))
      this.#reject(path, `'${name}' is not a valid name: use letters, digits and _, and do not start with a digit`);
    if (name === 'i' || isReservedName(name)) this.#reject(path, `'${name}' is a reserved name: choose another name`);
    this.#names.add(name);
  }

  #rejectOnError(read: () => unknown, path: Path): void {
    try {
      read();
    } catch (thrown) {
      this.#reject(path, thrownMessage(thrown));
    }
  }
}

const unknownResultMessage = (name: string, names: ReadonlySet<string>): string =>
  `no earlier step has the name '${name}'${didYouMean(name, [...names]) || `: give it "as": ${JSON.stringify(name)}`}`;
