// Plays a lesson in-process, then uses the trace to find each step's time interval, fill in its placeholders and check
// its claims. The page later replays the same run on Web Workers.

import { addTime, type LabTime, labTime, type NodeId, nodeId } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import type { TextSpan } from '#base/text/text-span.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import type { TimedCaption } from '#simulator/lab/playback/lesson-tempo.ts';
import { captureRun, type Run, type RunSelection } from '#simulator/lab/runs/run-file.ts';
import { ITEM_SEPARATOR } from '#simulator/trace/facts/item-changes.ts';
import { wordCount } from '#simulator/trace/story/statements/wording.ts';
import { isDecisive, isOneOf, type Kinds } from '#simulator/trace/story/step-kinds.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { checkClaim, holds } from '../formulas/claims';
import { type FormulaScope, viewAtEnd } from '../formulas/scope';
import { interpolate } from '../formulas/template';
import type { Lesson, LessonStep } from './lesson';
import { type BriefResults, type NarratedTask, narrateTask, type Render } from './narrate-task';
import { Player, toLessonStopError } from './play-actions';
import { controlBindings, mergedConfig, sceneConfig, sceneRange } from './scene-config';
import { describeHints, describeResponses, resultChangeText, type StepResult, stepResultOf } from './step-result';
import type { Move } from './task-schema';
import { splitTermLinks } from './term-links';

export interface NarratedLesson {
  /** The run of the last scene. */
  readonly run: Run;
  /** Comparison runs: the same commands under other settings. */
  readonly beside: readonly { readonly title: string; readonly run: Run }[];
  readonly steps: readonly NarratedStep[];
  readonly try: string | undefined;
}

export interface NarratedStep {
  /** The run that contains the step. The steps of one scene share this object. */
  readonly run: Run;
  /** The learner's moves in that run, by step. Its other tasks were played with their solutions. */
  readonly moves: ReadonlyMap<number, readonly Move[]>;
  /** Start of the step, exclusive, after its set-up. */
  readonly from: LabTime;
  /** End of the step, inclusive; equal to `from` for a step without actions. */
  readonly to: LabTime;
  readonly say: string;
  readonly more: string | undefined;
  /** The step's texts, split at explicit glossary links. Undefined if the lesson links its terms automatically. */
  readonly spans: Readonly<Record<'say' | 'more', readonly TextSpan[]>> | undefined;
  readonly ask: NarratedQuestion | undefined;
  readonly task: NarratedTask | undefined;
  readonly problem: LessonStep['problem'];
  readonly captions: readonly TimedCaption[];
  readonly show: NarratedShow | undefined;
  readonly result: StepResult;
  /** What the step's last requests return, for the author. */
  readonly responses: readonly string[];
  /** How many hints the step hands off and leaves waiting, for the author. */
  readonly hints: readonly string[];
  /** One message for each false claim. */
  readonly wrong: readonly string[];
}

export type NarratedShow = Omit<NonNullable<LessonStep['show']>, 'node' | 'request' | 'hide' | 'highlight'> &
  Partial<Record<'hide' | 'highlight', readonly DiagramPart[] | undefined>> &
  Pick<RunSelection, 'node' | 'request'>;

export type NarratedQuestion = Readonly<ReturnType<typeof narrateQuestion>>;

/** Plays every task with its solution. Rejects with LabError `lesson-stops` if a step cannot run. */
export async function narrateLesson(lesson: Lesson, where: PathLocator = pathText): Promise<NarratedLesson> {
  let played = await playScene(lesson, { last: sceneRange(lesson, 0)[1], where });
  while (played.steps.length < lesson.steps.length) {
    const next = await playScene(lesson, { last: sceneRange(lesson, played.steps.length)[1], where });
    played = { ...next, steps: [...played.steps, ...next.steps] };
  }
  return played;
}

/**
 * Plays the task of step `index` with the learner's moves, which are given by step. Returns that step and, if its goal
 * is met, the rest of its scene. If the goal is missed with one of the task's other seeds, returns that run instead.
 */
export async function narrateAttempt(
  lesson: Lesson,
  index: number,
  moves: ReadonlyMap<number, readonly Move[]>,
): Promise<readonly NarratedStep[]> {
  const [first, last] = sceneRange(lesson, index);
  const play = async (options: Partial<SceneOptions>) =>
    (await playScene(lesson, { last: index, moves, where: pathText, ...options })).steps.slice(index - first);
  const attempt = await play({});
  if (!attempt[0]?.task?.verdict?.isMet) return attempt;
  const seeds = lesson.steps[index]?.task?.seeds ?? 1;
  for (let seedOffset = 1; seedOffset < seeds; seedOffset++) {
    const [step] = await play({ seedOffset });
    if (step?.task === undefined || step.task.verdict?.isMet) continue;
    const text = `${step.task.verdict?.text ?? ''} This is run ${seedOffset + 1} of ${seeds} with random delays. The earlier ones passed by luck.`;
    return [{ ...step, task: { ...step.task, verdict: { isMet: false, text } } }];
  }
  if (last === index) return attempt;
  // If the later steps do not fit the learner's solution, they continue from the lesson's own.
  const continued = await play({ last }).catch((thrown: unknown) =>
    thrown instanceof LabError ? attempt : Promise.reject(thrown),
  );
  return continued.slice(1).every(({ wrong }) => wrong.length === 0) ? continued : attempt;
}

/** Plays only step `index`, with one design. Resolves to undefined unless its task has briefs. */
export async function playDesign(lesson: Lesson, index: number, design: Move): Promise<BriefResults | undefined> {
  const { steps } = await playScene(lesson, { last: index, moves: new Map([[index, [design]]]), where: pathText });
  return steps.at(-1)?.task?.results;
}

interface SceneOptions {
  /** The scene is played from its first step to this one. */
  readonly last: number;
  /** The learner's moves, by step. Other tasks are played with their solutions. */
  readonly moves?: ReadonlyMap<number, readonly Move[]>;
  readonly seedOffset?: number;
  readonly where: PathLocator;
}

async function playScene(
  lesson: Lesson,
  { last, moves, seedOffset = 0, where }: SceneOptions,
): Promise<NarratedLesson> {
  const [first] = sceneRange(lesson, last);
  const movesIn = (i: number) => moves?.get(i) ?? lesson.steps[i]?.task?.solution ?? [];
  const seed = (lesson.steps[first]?.scene?.seed ?? lesson.seed) + seedOffset;
  const lab = await create(sceneConfig(lesson, first, movesIn(first)), { seed });
  const others: ObservableLab[] = [];

  try {
    const player = new Player(lab);
    const played: PlayedStep[] = [];
    const start = await player.processCurrentEvents();
    for (const [i, step] of [...lesson.steps.entries()].slice(first, last + 1)) {
      try {
        played.push(await playStep(step, movesIn(i), player, played.at(-1)?.to ?? start));
      } catch (thrown) {
        throw toLessonStopError(where(['steps', i, 'do']), thrown);
      }
    }

    const run = await captureRun(lab, lesson.title);
    for (const { config } of lesson.beside)
      others.push(
        await replay({ ...run, settings: settingsFrom(mergedConfig(lesson.config, config)), trace: undefined }),
      );

    const beside = new Map(lesson.beside.map(({ title }, i) => [title, (others[i] ?? lab).trace]));
    const scopeOf = ({ from, to, names }: PlayedStep): FormulaScope => ({ trace: lab.trace, from, to, names, beside });
    const end = moves === undefined && last === lesson.steps.length - 1 ? played.at(-1) : undefined;
    return {
      run,
      beside: await Promise.all(
        lesson.beside.map(async ({ title }, i) => ({ title, run: await captureRun(others[i] ?? lab, title) })),
      ),
      steps: played.map((step) => ({
        run,
        moves: moves ?? new Map(),
        ...narrateStep(step, scopeOf(step), !step.step.literal && lesson.hasExplicitTermLinks),
      })),
      try: end && lesson.try && interpolate(lesson.try, scopeOf(end)),
    };
  } finally {
    for (const each of [lab, ...others]) await each.close();
  }
}

interface PlayedStep extends Pick<FormulaScope, 'from' | 'to' | 'names'>, Pick<NarratedTask, 'moves' | 'playFrom'> {
  readonly step: LessonStep;
}

/** Plays the step's set-up, then the learner's moves, then its actions. A task's actions wait for the first move. */
async function playStep(step: LessonStep, moves: readonly Move[], player: Player, start: LabTime): Promise<PlayedStep> {
  const { task } = step;
  for (const [name, binding] of controlBindings(task, moves)) player.names.set(name, binding);
  // Playing an empty set-up would wait for the requests that the previous step left in progress.
  const from = step.setup.length === 0 ? start : await player.play(step.setup, start);
  let playFrom = from;
  let to = from;
  for (const move of moves) {
    const end = await player.playMove(move, task?.controls ?? [], from);
    [playFrom, to] = end === undefined ? [from, to] : [to, end];
  }
  if (task === undefined || (step.do.length > 0 && moves.length > 0)) to = await player.play(step.do, from);
  return { step, moves, from, playFrom, to, names: new Map(player.names) };
}

function narrateStep(played: PlayedStep, scope: FormulaScope, hasLinks: boolean): Omit<NarratedStep, 'run' | 'moves'> {
  const { say, more, ask, show, confirm, captions = {} } = played.step;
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
  const result = stepResultOf(scope);
  const change = ask?.result && resultChangeText(ask.result, result);
  if (change !== undefined) wrong.push(change);
  const task = played.step.task && narrateTask(played.step.task, played, scope, render);
  if (task !== undefined && !task.verdict?.isMet)
    wrong.push(`the moves do not meet the goal: ${task.verdict?.text ?? '“when” is false'}`);
  const renderSpans = (text: string): readonly TextSpan[] =>
    (hasLinks ? splitTermLinks(text) : [{ text }]).map((span) => ({ ...span, text: render(span.text) }));
  const shown = show && resolveShow(show, scope, render);
  const spans = { say: renderSpans(say), more: renderSpans(more ?? '') };
  return {
    from: scope.from,
    to: scope.to,
    say: plainText(spans.say),
    more: more && plainText(spans.more),
    spans: hasLinks ? spans : undefined,
    ask: question,
    task,
    problem: played.step.problem,
    captions: scope.beside.size > 0 ? [] : narrateCaptions(captions, shown, scope, render),
    show: shown,
    result,
    responses: describeResponses(result),
    hints: describeHints(result),
    wrong,
  };
}

const plainText = (spans: readonly TextSpan[]): string => spans.map(({ text }) => text).join('');

function narrateQuestion(
  { question, answers, because = '', go, show }: NonNullable<LessonStep['ask']>,
  scope: FormulaScope,
  render: Render,
  wrong: string[],
) {
  const right = answers.flatMap(({ if: condition }, i) => (holds(condition, scope) ? [i] : []));
  if (right.length !== 1)
    wrong.push(
      `“${question}” has ${right.length} correct answers but needs exactly one: ${answers.map(({ if: condition }) => condition).join('; ')}`,
    );

  const texts = answers.map(({ answer }) => render(answer));
  return {
    question: render(question, { ...scope, to: scope.from }),
    answers: texts,

    /** The words of the answers that are stored values or nodes, which a translator must leave alone. */
    dataWords: dataWordsIn(texts, scope),

    /** Index of the answer that the trace confirms. */
    right: right[0] ?? -1,
    because: render(because),

    /** Why each answer is wrong, where the lesson says so. */
    whys: answers.map(({ why }) => why && render(why)),

    /** Label of the button that plays the step. */
    go: go && render(go),
    show: show && resolveShow(show, scope, (text) => render(text, { ...scope, to: scope.from })),
  };
}

function dataWordsIn(texts: readonly string[], scope: FormulaScope): readonly string[] {
  const { nodes, versions } = viewAtEnd(scope);
  const values = [...versions.values()].flatMap((key) =>
    [...key.versions.values()].flatMap(({ value }) => value ?? []),
  );
  const items = values.flatMap(({ preview }) => preview.replaceAll('"', '').split(ITEM_SEPARATOR));
  const data = new Set([...nodes.keys(), ...items]);

  return texts.flatMap((text) => text.split(' ')).filter((word) => data.has(word.replace(/^“|[”,]+$/g, '')));
}

function resolveShow(
  { key, node, request, highlight, hide, ...rest }: NonNullable<LessonStep['show']>,
  { names }: FormulaScope,
  render: Render,
): NarratedShow {
  const named = request === undefined ? undefined : names.get(request);
  return {
    ...rest,
    // An unknown name matches nothing. `unknownPartWarnings` reports it.
    hide: hide as readonly DiagramPart[] | undefined,
    highlight: highlight?.map((part) => render(part) as DiagramPart),
    key: key && render(key),
    node: node === undefined ? undefined : nodeId(render(node)),
    request: named?.kind === 'request' ? named.request : undefined,
  };
}

/**
 * By kind of beat, or `*` for all other kinds: the author's text, or whether to show the generated one. A text under a
 * kind of event captions each such event, for movements that the story only samples, such as gossip.
 */
type CaptionRules = Readonly<Record<string, string | boolean>>;

/** A lesson explains these in its own words, when it has introduced contexts. */
const ON_REQUEST = ['write-replaces', 'conflict-accepted', 'changes-dropped', 'outdated-stored'];

interface Focus {
  readonly key?: string | undefined;
  readonly node?: NodeId | undefined;
  readonly stage?: string | undefined;
  readonly hide?: readonly string[] | undefined;
}

const HINT_RESULTS: Kinds = ['hint-stored', 'hint-deleted', 'hint-dropped', 'hint-destroyed'];

function narrateCaptions(
  rules: CaptionRules,
  show: Focus | undefined,
  scope: FormulaScope,
  render: Render,
): readonly TimedCaption[] {
  const { trace, from, to } = scope;
  if (to === from || show?.hide?.includes('caption')) return [];
  const captions: TimedCaption[] = [];
  const events = trace.events({ to });
  // If the author captions every round of gossip, the story's samples would repeat some.
  const beats = beatsOf(events, { key: show?.key, node: show?.node, view: show?.stage }).filter(
    ({ topic }) => topic !== 'gossip' || typeof rules.HeartbeatRaised !== 'string',
  );
  const captionedEvents = events
    .filter(({ kind }) => typeof rules[kind] === 'string')
    .map((event) => ({ ...event, tone: 'neutral' as const, text: '' }));
  for (const beat of [...beats, ...captionedEvents].sort((a, b) => a.at - b.at)) {
    const rule = rules[beat.kind] ?? (ON_REQUEST.includes(beat.kind) ? false : (rules['*'] ?? true));
    if (beat.at <= from || rule === false) continue;
    const names = new Map(scope.names).set('beat', { kind: 'value', value: beat });
    const text = rule === true ? beat.text : render(rule, { ...scope, names });
    const previous = captions.at(-1);
    if (text === previous?.text) continue;
    // Beats of one instant get a microsecond each, so that the playhead alone determines the caption.
    const at = labTime(Math.min(to, Math.max(beat.at, addTime(previous?.at ?? from, 1))));
    const seconds = Math.max(1.2, 0.4 + 0.2 * wordCount(text));
    const isResult = 'statement' in beat && (isDecisive(beat) || isOneOf(HINT_RESULTS, beat));
    captions.push({ at, kind: beat.kind, tone: beat.tone, text, seconds, isResult });
  }
  return captions;
}
