// Chooses the key moments of a story from its steps. A request gets at most three: what was sent, what went wrong on
// the way, and the outcome. A moment depends only on the steps up to its own instant, so a replay has the moments of
// the live run.
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, RequestId } from '#base/ids.ts';
import { isSampleRequest } from '../facts/sample-writes';
import type { RequestView } from '../views/views';
import type { Beat, BeatTopic } from './beat';
import { momentText, putValueIn, type Telling } from './moment-text';
import { involvesSiblings, isOneOf, isOutcome, isSetback, type Kinds, SETBACKS } from './step-kinds';

/** It has the id and the position of the step at which it is shown. */
export interface KeyMoment extends Beat, Telling {
  /** The steps whose statements make up its text. */
  readonly parts: readonly Beat[];
  /** When the messages set off that lead up to it, if no caption describes them. */
  readonly leadInAt: LabTime | undefined;
}

type Requests = ReadonlyMap<RequestId, RequestView>;

const MAX_PER_REQUEST = 3;
/** Messages that were sent longer before a moment do not lead up to it. */
const MAX_LEAD_IN_US = 50_000;

const EXPLANATIONS: Kinds = ['stale-read-explained', 'read-went-back', 'quorum-explained', 'merge-failed'];
/** These follow a request's outcome even if it has had all its moments. */
const CONSEQUENCES: Kinds = ['write-duplicated', 'conflict-accepted', 'changes-dropped'];
/** With one of these, a request has left its coordinator. */
const DEPARTURES: Kinds = ['write-stored', 'read-sent', 'newest-sent', 'request-queued'];
/** With one of these, a forwarded write has not found its coordinator. */
const FAILED_FORWARDS: Kinds = ['message-lost', 'coordinator-silent', 'replica-rejected'];
/** The picture shows these steps, and the next moment says what came of them. */
const SILENT: Kinds = [
  'write-acknowledged',
  'read-answered',
  'message-lost',
  'hint-retried',
  'hint-sent',
  'read-repair-sent',
  'merkle-roots-differ',
  'merkle-keys-found',
  'merkle-repaired',
  'merkle-overtaken',
  'merkle-abandoned',
  'log-replayed',
  'stream-started',
];

/** Whether the step is a key moment only in the view of its mechanism, or never. */
export const isSilent = (step: Beat): boolean =>
  isOneOf(SILENT, step) || (step.statement.kind === 'replica-repaired' && step.statement.isUnchanged);

/** Every step of the `mechanism` that the stage draws is a moment. */
export function keyMoments(steps: readonly Beat[], requests: Requests, mechanism?: BeatTopic): readonly KeyMoment[] {
  const chooser = new Chooser(requests, mechanism);
  for (const [position, step] of steps.entries()) chooser.consider(step, steps[position + 1]);
  return chooser.moments;
}

interface Progress {
  /** The request's steps so far. */
  readonly steps: Beat[];
  readonly moments: KeyMoment[];
}

class Chooser {
  readonly moments: KeyMoment[] = [];
  private readonly progress = new Map<RequestId, Progress>();
  /** The steps since the last moment. */
  private untold: Beat[] = [];
  /** The hints on their way, by recipient and key. */
  private readonly hints = new Map<string, Beat>();
  /** The wordings that have been used, and the conflicts that have been explained. */
  private readonly told = new Set<string>();
  private lastKey: string | undefined;

  constructor(
    private readonly requests: Requests,
    private readonly mechanism: BeatTopic | undefined,
  ) {}

  consider(step: Beat, next: Beat | undefined): void {
    const { statement, topic, request, key } = step;
    this.untold.push(step);
    if (statement.kind === 'hint-sent') this.hints.set(`${statement.owner} ${key}`, step);
    if (this.isSetUp(step) || isOvertaken(step, next)) return;

    if (step.onlyIn !== undefined || topic === this.mechanism) this.tell('step', [step]);
    else if (statement.kind === 'siblings-explained') this.explainSiblings(step);
    else if (request !== undefined && topic !== 'traffic' && topic !== 'read-repair')
      this.followRequest(request, step, next);
    else if (statement.kind === 'replica-repaired' || statement.kind === 'siblings-stored') this.repair(step);
    else if (statement.kind === 'hint-deleted') this.closeHint(`${statement.owner} ${key}`, step);
    else if (!isSilent(step)) this.tell('step', [step]);
  }

  /** Sample writes only prepare what the user wants to see. */
  private isSetUp({ request, topic }: Beat): boolean {
    return topic === 'hint' && isSampleRequest((request && this.requests.get(request)) ?? {});
  }

  private followRequest(request: RequestId, step: Beat, next: Beat | undefined): void {
    const { steps, moments } = getOrInsert(this.progress, request, () => ({ steps: [], moments: [] }));
    const isAnswered = steps.some(isOutcome);
    steps.push(step);
    const [sent = step] = steps;

    if (isOutcome(step)) moments.push(this.tellOutcome(step, steps));
    else if (moments.length === 0 && sent.statement.kind === 'request-sent') {
      if (this.isStillSending(request, steps, next)) return;
      const parts = [sent, ...steps.filter(isForwarding), ...mostTelling(steps), ...creationIn(steps)];
      moments.push(this.tell('sent', [...new Set(parts)], step));
    } else if (isAnswered) {
      const hasRoom = moments.length < MAX_PER_REQUEST;
      if (step.statement.kind === 'hint-stored' && hasRoom)
        moments.push(this.tell('hint-kept', [...timeoutBefore(step, steps), step]));
      else if (isOneOf(CONSEQUENCES, step) || (isOneOf(EXPLANATIONS, step) && hasRoom))
        moments.push(this.tell('step', [step]));
    } else if (moments.length < MAX_PER_REQUEST - 1) {
      const isExpected = step.kind === 'timed-out' && moments.some(({ parts }) => parts.some(isSetback));
      if (isSurprising(step) || (isOneOf(SETBACKS, step) && !isExpected)) moments.push(this.tell('step', [step]));
    }
  }

  /**
   * A write leaves a moment after it was received, once the coordinator has stored it. Its first caption waits for
   * that, also if the write is forwarded to another coordinator.
   */
  private isStillSending(request: RequestId, steps: readonly Beat[], next: Beat | undefined): boolean {
    const isForwarded = steps.some(isForwarding);
    const hasLeft = steps.some((step) => isOneOf(DEPARTURES, step) || (isForwarded && isOneOf(FAILED_FORWARDS, step)));
    const { op, outcome, mintedAt } = this.requests.get(request) ?? {};
    if (next === undefined) return !hasLeft && op !== 'get' && outcome === 'running' && mintedAt === undefined;

    if (next.request !== request || next.topic !== 'request' || isOutcome(next)) return false;
    if (next.at === steps.at(-1)?.at) return true;

    // A write that began as routine has no step for its storing, but got its caption then.
    const seeksCoordinator = isForwarded && (mintedAt === undefined || mintedAt >= next.at);
    return !hasLeft && (seeksCoordinator || isOneOf(['write-replaces', 'write-stored'], next));
  }

  private tellOutcome(outcome: Beat, steps: readonly Beat[]): KeyMoment {
    if (outcome.statement.kind !== 'write-succeeded') return this.tell('outcome', [outcome]);

    const sent = [...steps.filter((step) => isOneOf(['request-sent'], step)), ...creationIn(steps)];
    const hints = steps.filter((step) => isOneOf(['hint-stored'], step));
    return this.tell('outcome', [...sent, ...hints, outcome]);
  }

  /** New siblings are a moment of their own, unless a request's first caption has explained them. */
  private explainSiblings(step: Beat): void {
    if (!conflictsOf(step).some((conflict) => this.told.has(conflict))) this.tell('step', [step]);
  }

  private repair(step: Beat): void {
    const { statement, topic, key, nodes } = step;
    if (isSilent(step)) return;

    const hint = topic === 'hint' ? this.hints.get(`${nodes[0]} ${key}`) : undefined;
    if (hint === undefined) this.tell(statement.kind === 'replica-repaired' ? 'repaired' : 'step', [step]);
    else {
      this.hints.delete(`${nodes[0]} ${key}`);
      this.tell('hint-delivered', [hint, step]);
    }
  }

  /** A hint that changed nothing has had no caption, and would leave the picture without one. */
  private closeHint(id: string, step: Beat): void {
    if (this.hints.delete(id)) this.tell('step', [step]);
  }

  private tell(form: Telling['form'], parts: readonly Beat[], shownAt = parts.at(-1) as Beat): KeyMoment {
    const mechanism = `${form} ${parts[0]?.kind}`;
    const telling = { form, isFirst: !this.told.has(mechanism), isNewKey: shownAt.key !== this.lastKey };
    for (const each of [mechanism, ...parts.flatMap(conflictsOf)]) this.told.add(each);
    if (form !== 'step' && form !== 'hint-kept') this.lastKey = shownAt.key;

    const statements = parts.map(({ statement }) => statement);
    const together = form === 'sent' ? this.untold.filter(({ request }) => request === shownAt.request) : [shownAt];
    const moment: KeyMoment = {
      ...shownAt,
      ...telling,
      ...(form === 'sent' && { kind: 'request-sent', tone: 'neutral' }),
      parts,
      text: form === 'step' ? shownAt.text : momentText(telling, statements),
      nodes: [...new Set([...together, ...parts].flatMap(({ nodes }) => nodes))],
      messages: together.flatMap(({ messages }) => messages),
      leadInAt: form === 'sent' ? forwardingLeadIn(parts, shownAt) : this.leadInOf(shownAt),
    };
    this.moments.push(moment);
    this.untold = [];
    return moment;
  }

  private leadInOf({ at, key, request, statement }: Beat): LabTime | undefined {
    const isRoutine = statement.kind === 'routine-write' || statement.kind === 'routine-read';
    if (isRoutine) return request && this.requests.get(request)?.startedAt;

    const leads = (step: Beat) => step.key === key && step.messages.length > 0 && at - step.at < MAX_LEAD_IN_US;
    return this.untold.find((step) => step.at < at && leads(step))?.at;
  }
}

/** One write can flush a memtable and run a whole compaction. The engine can be inspected only after all of that. */
const isOvertaken = (step: Beat, next: Beat | undefined): boolean =>
  isOneOf(['memtable-flushed', 'compaction-started'], step) &&
  next?.at === step.at &&
  isOneOf(['compaction-started', 'compaction-ended'], next);

const isForwarding = ({ statement }: Beat): boolean => statement.kind === 'request-forwarded';

const forwardingLeadIn = (parts: readonly Beat[], { at }: Beat): LabTime | undefined =>
  parts.find((step) => isForwarding(step) && step.at < at)?.at;

const isSurprising = ({ statement }: Beat): boolean => involvesSiblings(statement);

/** Returns the steps that a request's first caption adds to what was sent. */
function mostTelling(steps: readonly Beat[]): readonly Beat[] {
  const discards = ({ statement }: Beat) => statement.kind === 'write-stored' && statement.keeps !== undefined;
  const ranking = [isSurprising, discards, isSetback, (step: Beat) => isOneOf(DEPARTURES, step)];
  const [best] = ranking.flatMap((matches) => steps.find(matches) ?? []);
  if (best === undefined) return [];

  const isCut = best.statement.kind === 'message-lost' && best.statement.because === 'cut';
  const stored = steps.find(({ statement }) => statement.kind === 'write-stored' && !statement.isUncertain);
  return isCut && stored !== undefined ? [stored, best] : [best];
}

/** A long value has its name only from the step that creates its version. */
function creationIn(steps: readonly Beat[]): readonly Beat[] {
  const stored = steps.find(({ statement }) => statement.kind === 'write-stored');
  const [before, after] = [steps[0], stored].map((step) => step && putValueIn([step.statement]));
  return stored === undefined || before === after ? [] : [stored];
}

function timeoutBefore({ statement: hint }: Beat, steps: readonly Beat[]): readonly Beat[] {
  const isOfOwner = ({ statement }: Beat) =>
    hint.kind === 'hint-stored' && statement.kind === 'timed-out' && statement.silent.includes(hint.owner);
  return steps.filter(isOfOwner).slice(0, 1);
}

/** Names the pairs of concurrent versions that a step explains. */
function conflictsOf({ statement, key }: Beat): readonly string[] {
  const pair = (a: string | undefined, b: string | undefined) => `${[a, b].toSorted().join()} ${key}`;
  if (statement.kind === 'siblings-explained') return [pair(statement.later.id, statement.unseen.id)];
  return statement.kind === 'write-replaces' ? statement.concurrent.map(({ id }) => pair(statement.value.id, id)) : [];
}
