// The referee runs a plan, and checks every statement of its story and its `--check` report against what happened. It
// gets the statements from the product, but none of the facts.
import { loadOverrides } from '../../../cluster/node/custom-function/load';
import type { LabEvent } from '../../../cluster/wire/lab-event';
import { checkLab } from '../../../lab/guarantees/check-report';
import { collectOperations } from '../../../trace/projections/client-operations';
import type { Beat } from '../../../trace/story/beat';
import { Story } from '../../../trace/story/story';
import { type Finding, newFinding } from '../../finding';
import type { Plan } from '../../plan';
import { observePlan, type PlanOutcome } from '../../run-plan';
import { CHECKS, type Said } from './all-checks';
import { type Claims, Moment, Truth } from './moment';
import { silenceClaims } from './silence';
import { Witness } from './witness';

// A plan runs synchronously, so the sandbox for custom functions must be ready.
await loadOverrides();

/** The key that the story follows. */
const SELECTED_KEY = 'k1';

export interface Ruling {
  readonly outcome: PlanOutcome;
  /** Each finding's `check` names the kind of statement and the claim that is false. */
  readonly findings: readonly Finding[];
  /** The kinds of statement that were checked. */
  readonly checked: readonly string[];
}

function claimsOf(statement: Said, moment: Moment): Claims {
  return (CHECKS[statement.kind] as (statement: Said, moment: Moment) => Claims)(statement, moment);
}

export function refereePlan(plan: Plan): Ruling {
  const witness = new Witness();
  const outcome = observePlan(plan, witness);
  const { settings, events } = outcome;
  const truth = new Truth(settings, events, witness, outcome.isIdle);

  const findings: Finding[] = [];
  const checked = new Set<string>();
  const judge = (kind: string, claims: Claims, { at }: Moment, text: string): void => {
    checked.add(kind);
    for (const [claim, isTrue] of Object.entries(claims))
      if (isTrue !== true) findings.push(newFinding(`${kind}: ${claim}`, at, text));
  };

  for (const beat of allBeats(events)) {
    const { at, key, request, text, detail = '' } = beat;
    const moment = new Moment(truth, at, { key, request, events: beat.events.flatMap((index) => events[index] ?? []) });
    judge(beat.statement.kind, { isNotCutOff: !text.endsWith('…') }, moment, text);
    for (const statement of [beat.statement, ...beat.details])
      judge(statement.kind, claimsOf(statement, moment), moment, `${text} ${detail}`);
  }

  const end = new Moment(truth, plan.healAt);
  const session = events.slice(events.findLastIndex(({ kind }) => kind === 'LabOpened'));
  const report = checkLab({ events: (filter) => (filter?.from === 0 ? events : session) });
  for (const { verdict, reasons } of report.explained) {
    for (const { reason, violation } of reasons) {
      const moment = end.with({ key: violation?.key, request: violation?.request });
      judge(reason.kind, claimsOf(reason, moment), moment, `${verdict.check}: ${verdict.because}`);
    }
  }

  const summary = report.summary.join(' ');
  for (const statement of report.statements) judge(statement.kind, claimsOf(statement, end), end, summary);
  if (!report.statements.some(({ kind }) => kind === 'not-checkable'))
    judge('silence', silenceClaims(report, collectOperations(events), end), end, summary);

  return { outcome, findings, checked: [...checked] };
}

/** Returns the beats that any view would show. */
function allBeats(events: readonly LabEvent[]): ReadonlySet<Beat> {
  const story = new Story(SELECTED_KEY);
  for (const [index, event] of events.entries()) story.add(event, index, events[index + 1]);
  story.finish();

  return new Set(['gossip', 'merkle', 'storage'].flatMap((view) => story.beats({ view })));
}
