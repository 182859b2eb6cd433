// Plays a lesson in-process, then uses the trace to find each step's time interval, fill in its placeholders and check
// its claims. The page later replays the same run on Web Workers.

import { type LabTime, labTime, nodeId } from '../../base/ids';
import { LabError, thrownMessage } from '../../base/lab-error';
import { type PathLocator, pathText } from '../../base/text/locator';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { captureRun, type Run, type RunSelection } from '../../lab/runs/run-file';
import { settingsFrom } from '../../protocol/settings';
import { evaluate, toBoolean } from '../formulas/evaluate';
import { type Expression, parseExpression } from '../formulas/expression';
import type { FormulaScope } from '../formulas/scope';
import { interpolate } from '../formulas/template';
import { formatForError } from '../formulas/values';
import { type Lesson, type LessonStep, mergedConfig } from './lesson';
import { Player, toLessonStopError } from './play-actions';
import { splitTermLinks, type TextSpan } from './term-links';

export interface NarratedLesson {
  readonly run: Run;
  /** Comparison runs: the same commands under other settings. */
  readonly beside: readonly { readonly title: string; readonly run: Run }[];
  readonly steps: readonly NarratedStep[];
  readonly try: string;
}

export interface NarratedStep {
  /** Start of the step, exclusive. */
  readonly from: LabTime;
  /** End of the step, inclusive; equal to `from` for a step without actions. */
  readonly to: LabTime;
  readonly say: string;
  readonly more: string | undefined;
  /** The step's texts, split at explicit glossary links. Undefined if the lesson links its terms automatically. */
  readonly spans: Readonly<Record<'say' | 'more', readonly TextSpan[]>> | undefined;
  readonly ask: NarratedQuestion | undefined;
  readonly show: NarratedShow | undefined;
  /** One message for each false claim. */
  readonly wrong: readonly string[];
}

export type NarratedShow = Omit<NonNullable<LessonStep['show']>, 'node' | 'request'> &
  Pick<RunSelection, 'node' | 'request'>;

export interface NarratedQuestion {
  readonly question: string;
  readonly answers: readonly string[];
  /** Index of the answer that the trace confirms. */
  readonly right: number;
  readonly because: string;
  /** Label of the button that plays the step. */
  readonly go: string | undefined;
  readonly show: NarratedShow | undefined;
}

/** Rejects with LabError `lesson-stops` if a step cannot run. */
export async function narrateLesson(lesson: Lesson, where: PathLocator = pathText): Promise<NarratedLesson> {
  const lab = await create(lesson.config, { seed: lesson.seed });
  const others: ObservableLab[] = [];
  try {
    const player = new Player(lab);
    const ends = await playSteps(lesson.steps, player, where);
    const run = await captureRun(lab, lesson.title);
    for (const { config } of lesson.beside)
      others.push(
        await replay({ ...run, settings: settingsFrom(mergedConfig(lesson.config, config)), trace: undefined }),
      );
    const beside = new Map(lesson.beside.map(({ title }, i) => [title, (others[i] ?? lab).trace]));
    const scopeOfStep = (i: number): FormulaScope => ({
      trace: lab.trace,
      from: ends[i] ?? labTime(0),
      to: ends[i + 1] ?? labTime(0),
      names: player.names,
      beside,
    });
    return {
      run,
      beside: await Promise.all(
        lesson.beside.map(async ({ title }, i) => ({ title, run: await captureRun(others[i] ?? lab, title) })),
      ),
      steps: lesson.steps.map((step, i) => narrateStep(step, scopeOfStep(i), hasExplicitTermLinks(lesson))),
      try: interpolate(lesson.try, scopeOfStep(lesson.steps.length - 1)),
    };
  } finally {
    for (const each of [lab, ...others]) await each.close();
  }
}

/** Version 2 lessons mark glossary links explicitly, and version 3 lessons may. Others are linked automatically. */
const hasExplicitTermLinks = ({ version, steps }: Lesson): boolean =>
  version === 2 ||
  (version === 3 && steps.some(({ say, more = '' }) => splitTermLinks(say + more).some((span) => 'term' in span)));

/** Returns the start time of the first step, followed by the end time of each step. */
async function playSteps(
  steps: readonly LessonStep[],
  player: Player,
  where: PathLocator,
): Promise<readonly LabTime[]> {
  const ends = [await player.processCurrentEvents()];
  for (const [i, step] of steps.entries()) {
    try {
      ends.push(await player.play(step.do, ends[i] ?? labTime(0)));
    } catch (thrown) {
      throw toLessonStopError(where(['steps', i, 'do']), thrown);
    }
  }
  return ends;
}

function narrateStep(
  { say, more, ask, show, confirm }: LessonStep,
  scope: FormulaScope,
  hasLinks: boolean,
): NarratedStep {
  const wrong: string[] = [];
  const render = (text: string, at = scope): string => {
    try {
      return interpolate(text, at);
    } catch (thrown) {
      wrong.push(`${thrownMessage(thrown)}, in “${text}”`);
      return text;
    }
  };
  for (const claim of confirm) wrong.push(...checkClaim(claim, scope));
  const question = ask && narrateQuestion(ask, scope, render, wrong);
  const renderSpans = (text: string): readonly TextSpan[] =>
    (hasLinks ? splitTermLinks(text) : [{ text }]).map((span) => ({ ...span, text: render(span.text) }));
  const spans = { say: renderSpans(say), more: renderSpans(more ?? '') };
  return {
    from: scope.from,
    to: scope.to,
    say: plainText(spans.say),
    more: more && plainText(spans.more),
    spans: hasLinks ? spans : undefined,
    ask: question,
    show: show && resolveShow(show, scope, render),
    wrong,
  };
}

const plainText = (spans: readonly TextSpan[]): string => spans.map(({ text }) => text).join('');

type Render = (text: string, at?: FormulaScope) => string;

function narrateQuestion(
  { question, answers, because, go, show }: NonNullable<LessonStep['ask']>,
  scope: FormulaScope,
  render: Render,
  wrong: string[],
): NarratedQuestion {
  const right = answers.flatMap(({ if: condition }, i) => (checkClaim(condition, scope).length === 0 ? [i] : []));
  if (right.length !== 1)
    wrong.push(
      `“${question}” has ${right.length} correct answers but needs exactly one: ${answers.map(({ if: condition }) => condition).join('; ')}`,
    );
  return {
    question: render(question, { ...scope, to: scope.from }),
    answers: answers.map(({ answer }) => render(answer)),
    right: right[0] ?? -1,
    because: render(because),
    go: go && render(go),
    show: show && resolveShow(show, scope, (text) => render(text, { ...scope, to: scope.from })),
  };
}

function resolveShow(
  { key, node, request, highlight, ...rest }: NonNullable<LessonStep['show']>,
  { names }: FormulaScope,
  render: Render,
): NarratedShow {
  const named = request === undefined ? undefined : names.get(request);
  return {
    ...rest,
    highlight: highlight?.map((part) => render(part)),
    key: key && render(key),
    node: node === undefined ? undefined : nodeId(render(node)),
    request: named?.kind === 'request' ? named.request : undefined,
  };
}

/** Returns an empty list if the claim holds, otherwise the reason it fails. */
function checkClaim(claim: string, scope: FormulaScope): readonly string[] {
  try {
    const expression = parseExpression(claim, new Set(scope.names.keys()));
    return toBoolean(evaluate(expression, scope)) ? [] : [`${claim}${actualValueText(expression, scope)}`];
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return [`${claim}: ${thrownMessage(thrown)}`];
  }
}

function actualValueText(expression: Expression, scope: FormulaScope): string {
  if (expression.type !== 'BinaryExpression' || ['and', 'or'].includes(expression.operator)) return ': it is false';
  return `: the left side is ${formatForError(evaluate(expression.left, scope))}`;
}
