// The referee runs a plan, and checks every statement of its story, its `--check` report and its answers to "why?"
// against what happened. It gets the statements from the product, but none of the facts.

import { isLoadRequest } from '#base/load-request-ids.ts';
import { STAGES } from '#base/view-names.ts';
import { reasonText } from '#simulator/checks/trace-model/check-reasons.ts';
import { loadOverrides } from '#simulator/cluster/node/custom-function/load.ts';
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import { type CheckReport, checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { summaryLines } from '#simulator/lab/guarantees/summary-statements.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { recordsIn } from '#simulator/trace/projections/all-records.ts';
import { collectOperations } from '#simulator/trace/projections/client-operations.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { keyMoments } from '#simulator/trace/story/key-moments.ts';
import { momentText } from '#simulator/trace/story/moment-text.ts';
import { wordingsOf } from '#simulator/trace/story/statements/statement.ts';
import { firstThatFits } from '#simulator/trace/story/statements/wording.ts';
import { Story } from '#simulator/trace/story/story.ts';
import { diagnose } from '#simulator/trace/why/diagnosis.ts';
import { repeatOf } from '#simulator/trace/why/repeat.ts';
import { whyKey, whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';
import { type Finding, newFinding } from '../../finding';
import type { Plan } from '../../plan';
import { observePlan, type PlanOutcome } from '../../run-plan';
import { CHECKS, type Said } from './all-checks';
import { commonClaims } from './common-checks';
import { type Claims, Moment, Truth } from './moment';
import { silenceClaims } from './silence';
import { Witness } from './witness';

// A plan runs synchronously, so the sandbox for custom functions must be ready.
await loadOverrides();

/** The key that the story follows. */
const SELECTED_KEY = 'k1';
const MAX_QUESTIONS = 6;

export interface Ruling {
  readonly outcome: PlanOutcome;
  /** Each finding's `check` names the kind of statement and the claim that is false. */
  readonly findings: readonly Finding[];
  /** The kinds of statement that were checked. */
  readonly checked: readonly string[];
}

/** A statement, the moment that it is about, and how it is worded where it is shown. */
export interface Utterance {
  readonly statement: Said;
  readonly moment: Moment;
  readonly word: (statement: Said) => string;
}

export function falseClaimsOf(statement: Said, moment: Moment): readonly string[] {
  const check = CHECKS[statement.kind] as (statement: Said, moment: Moment) => Claims;
  return untrue({ ...commonClaims(statement, moment), ...check(statement, moment) });
}

const untrue = (claims: Claims): readonly string[] => Object.keys(claims).filter((claim) => claims[claim] !== true);

/** Plays the plan, and returns everything that Ringside says about it. */
export function hearPlan(plan: Plan) {
  const witness = new Witness();
  const outcome = observePlan(plan, witness);
  const { settings, events } = outcome;
  const end = new Moment(new Truth(settings, events, witness, outcome.isIdle), plan.healAt);

  const session = events.slice(events.findLastIndex(({ kind }) => kind === 'LabOpened'));
  const report = checkLab({ events: (filter) => (filter?.from === 0 ? events : session) });
  const trace = new TraceLog();
  trace.append(events);

  const utterances = [
    ...storyOf(events, trace, end),
    ...reportOf(report, end),
    ...answersOf(trace, end),
    ...labelsOf(trace, end),
  ];
  return { outcome, report, end, utterances };
}

export function refereePlan(plan: Plan): Ruling {
  const { outcome, report, end, utterances } = hearPlan(plan);

  const findings = utterances.flatMap(({ statement, moment, word }) => {
    const claims = [...falseClaimsOf(statement, moment), ...(word(statement).endsWith('…') ? ['isNotCutOff'] : [])];
    return claims.map((claim) => newFinding(`${statement.kind}: ${claim}`, moment.at, word(statement)));
  });

  if (!report.statements.some(({ kind }) => kind === 'not-checkable'))
    for (const claim of untrue(silenceClaims(report, collectOperations(outcome.events), end)))
      findings.push(newFinding(`silence: ${claim}`, end.at, report.summary.join(' ')));

  return { outcome, findings, checked: [...new Set(utterances.map(({ statement }) => statement.kind))] };
}

const utterance = <Kind extends Said>(
  statement: Kind,
  moment: Moment,
  word: (statement: Kind) => string,
): Utterance => ({
  statement,
  moment,
  word: word as Utterance['word'],
});

function storyOf(events: readonly LabEvent[], trace: TraceLog, end: Moment): readonly Utterance[] {
  const story = new Story(SELECTED_KEY, undefined, { followsUser: true });
  story.narrateGossip(undefined);
  for (const [index, event] of events.entries()) story.add(event, index, events[index + 1]);
  story.finish();
  const momentOf = ({ at, key, request, events: indexes }: Beat) =>
    end.with({ at, key, request, events: indexes.flatMap((index) => events[index] ?? []) });

  const inAnyView = new Set(STAGES.flatMap((view) => story.beats({ view })));
  const steps = [...inAnyView].flatMap((beat) => [
    utterance(beat.statement, momentOf(beat), (said) => firstThatFits(wordingsOf(said))),
    ...beat.details.map((detail) => utterance(detail, momentOf(beat), (said) => wordingsOf(said)[0] ?? '')),
  ]);

  // A key moment words the statements of several steps in its own way.
  const reworded = keyMoments(story.beats(), trace.latest().requests.recent).filter(({ form }) => form !== 'step');
  const parts = reworded.flatMap((keyMoment) => {
    const statements = keyMoment.parts.map(({ statement }) => statement);
    return keyMoment.parts.map((part, i) =>
      utterance(part.statement, momentOf(part), (said) => momentText(keyMoment, statements.with(i, said))),
    );
  });
  return [...steps, ...parts];
}

const reportOf = ({ explained, statements }: CheckReport, end: Moment): readonly Utterance[] => [
  ...explained
    .flatMap(({ reasons }) => reasons)
    .map(({ reason, violation }) =>
      utterance(reason, end.with({ key: violation?.key, request: violation?.request }), reasonText),
    ),
  ...statements.map((statement) => utterance(statement, end, (said) => summaryLines(said).join(' '))),
];

/** Asks why for a spread of the requests that went wrong and of the others, and for the first keys. */
function answersOf(trace: TraceLog, end: Moment): readonly Utterance[] {
  const spread = <Item>(items: readonly Item[]) =>
    items.filter((_, i) => i % Math.ceil(items.length / MAX_QUESTIONS) === 0);
  const { records } = recordsIn(trace.events());
  const isOdd = ({ outcome, missed, wentBack }: (typeof records)[number]) =>
    outcome !== 'ok' || (missed ?? wentBack) !== undefined;
  const asked = [...spread(records.filter(isOdd)), ...spread(records.filter((record) => !isOdd(record)))];

  const keys = [...end.truth.recordsByKey.keys()].slice(0, MAX_QUESTIONS / 2);
  const answers = [...asked.map(({ request }) => whyRequest(trace, request)), ...keys.map((key) => whyKey(trace, key))];
  return answers.flatMap((answer) => {
    if (answer === undefined || answer.gap === 'untraced') return [];

    const diagnosis = diagnose(answer);
    const statement = {
      kind: 'why',
      ...answer,
      diagnosis,
      repeat: repeatOf(trace.latest(), answer, diagnosis),
    } as const;
    return utterance(statement, end, (said) => answerLines(said).join('\n'));
  });
}

/** A line's label is recomputed at every playhead position, so it is judged halfway and at the end. */
function labelsOf(trace: TraceLog, end: Moment): readonly Utterance[] {
  return [Math.round(trace.lastAt / 2), trace.lastAt].flatMap((at) => {
    const view = trace.at(at);
    return [...view.requests.recent.values()].flatMap((request) => {
      const anomaly = isLoadRequest(request.request) ? undefined : anomalyOf(request, view);
      if (anomaly === undefined) return [];

      const moment = end.with({ at, key: request.key, request: request.request });
      return utterance(
        { kind: 'label', is: anomaly.kind, label: anomaly.label } as const,
        moment,
        ({ label }) => label,
      );
    });
  });
}
