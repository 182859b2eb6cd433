// Keeps the story with a user who clicks ahead of it. A request may be overtaken by one action, so that a fault or a
// second client can meet it in flight. After a second action, or with a request queued behind it, it is hurried.
import type { RequestId } from '../../../../base/ids';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { isResponsive } from '../../../../trace/facts/faults';
import type { Beat } from '../../../../trace/story/beat';
import { queuedRequests } from '../../../state/request-queue';

/** The beats that get a caption although they are hurried, besides faults. The Story lists the others. */
const OUTCOME_KINDS = [
  'write-replaces',
  'hint-stored',
  'write-succeeded',
  'read-returned',
  'read-siblings',
  'read-merged',
  'read-stale',
  'request-failed',
  'request-unknown',
  'node-added',
  'ring-changed',
];
/** These get one only in a short backlog without a fault, which the picture already shows. */
const CONTEXT_KINDS = ['request-sent', 'timed-out', 'siblings-explained', 'stale-read-explained'];
const SHORT_BACKLOG = 4;
const MAX_BACKLOG = 8;

export class CatchUp {
  /** The length of the trace and its requests at the last action. */
  private last = { length: 0, requests: new Set<RequestId>() };
  private hurried: ReadonlySet<RequestId> = new Set();

  constructor(private readonly lab: ObservableLab) {}

  noteAction(): void {
    this.hurried = this.last.requests;
    this.last = { length: this.lab.trace.length, requests: new Set(this.lab.view('requests').recent.keys()) };
  }

  /** Hurries every request so far. */
  hurryAll(): void {
    this.noteAction();
    this.hurried = this.last.requests;
  }

  /** Whether the clock should run freely, to end a request that is overdue. It cannot end one at a paused node. */
  isBehind(): boolean {
    const view = this.lab.trace.latest();
    const waiting = queuedRequests(this.lab).map(({ client }): string | undefined => client);
    return [...view.requests.recent.values()].some(({ request, client, outcome, via }) => {
      const isOverdue = this.hurried.has(request) || waiting.includes(client);
      return isOverdue && outcome === 'running' && via !== 'lab' && isResponsive(view, via);
    });
  }

  isHurried({ index, request }: Beat): boolean {
    return index <= this.last.length || (request !== undefined && this.hurried.has(request));
  }

  /** Returns the unread beats that still get a caption. */
  select(unread: readonly Beat[]): readonly Beat[] {
    const { recent } = this.lab.view('requests');
    // A request that is still unanswered may never get a caption other than its first.
    const isOutcome = ({ topic, kind, request }: Beat) => {
      const isUnanswered = kind === 'request-sent' && request && recent.get(request)?.outcome === 'running';
      return isUnanswered || topic === 'fault' || OUTCOME_KINDS.includes(kind);
    };

    const decisive = unread.filter(
      (beat) => this.isHurried(beat) && (isOutcome(beat) || CONTEXT_KINDS.includes(beat.kind)),
    );
    const isShort = decisive.length <= SHORT_BACKLOG && !unread.some(({ topic }) => topic === 'fault');
    const backlog = isShort ? decisive : decisive.filter(isOutcome).slice(-MAX_BACKLOG);
    return unread.filter((beat) => !this.isHurried(beat) || backlog.includes(beat));
  }
}
