// The statements in the closing lines of `--check`, and their texts.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { type CheckReason, GRACE_ONLY_PURGE, reasonText } from '../../checks/trace-model/check-reasons';
import { obstacleText } from '../../trace/story/anomaly-text';
import {
  type LateAttempt,
  type LostWrite,
  lateAttemptText,
  lostWriteText,
} from '../../trace/story/statements/fate-statements';
import type { StatementOf, Wording } from '../../trace/story/statements/terms';
import { type AttemptEnd, endText } from '../../trace/story/statements/traffic-statements';
import { nodesText } from '../../trace/story/statements/wording';
import { awaitedOwnersText } from '../../trace/text/ring-text';
import type { RequestRecord } from '../../trace/views/views';

const MAX_EXAMPLES = 3;

export type RequestName = Pick<RequestRecord, 'request' | 'op' | 'key'>;

/** A write that the views no longer have is named by its request. */
export type KeyLoss = { readonly key: string } & (
  | (LostWrite & { readonly request: RequestId | undefined; readonly at: LabTime | undefined })
  | { readonly fate: 'beyond-guarantee'; readonly request: RequestId | undefined; readonly reason: CheckReason }
);

/** A wording with several texts is a line for each. */
const WORDINGS = {
  'writes-lost': ({ writes }: { writes: readonly KeyLoss[] }) =>
    examples('Lost', writes, (write) =>
      write.fate === 'beyond-guarantee'
        ? `${write.key}: write ${write.request} is lost: ${reasonText(write.reason)}.`
        : `${write.key}: ${lostWriteText(write)}`,
    ),
  'attempts-late': ({ attempts }: { attempts: readonly (LateAttempt & { readonly key: string })[] }) =>
    examples('Late', attempts, (attempt) => `${attempt.key}: an attempt to write ${lateAttemptText(attempt, 'took')}.`),
  'values-resurrected': ({ keys }: { keys: readonly string[] }) =>
    examples(
      'Resurrected',
      keys,
      (key) => `a deleted value of ${key} came back, because ${reasonText(GRACE_ONLY_PURGE)}.`,
    ),
  /** `earlier` is the acknowledged write that a stale read missed, or else the read behind which it went back. */
  'reads-miss': (miss: {
    isStale: boolean;
    reads: readonly (RequestName & { earlier: RequestId; isRight?: true })[];
  }) =>
    examples(miss.isStale ? 'Stale' : 'Went backwards', miss.reads, (read) => {
      if (read.isRight)
        return `${nameOf(read)} returned no value, which is right, although no responder had the tombstone of ${read.earlier}.`;
      return miss.isStale
        ? `${nameOf(read)} missed the acknowledged write ${read.earlier}.`
        : `${nameOf(read)} missed a version that get ${read.earlier} had returned.`;
    }),

  'requests-unanswered': (group: {
    requests: readonly RequestName[];
    cause: Pick<RequestRecord, 'via' | 'obstacle'> | undefined;
  }) => `Unanswered: ${groupText(group.requests)}: ${group.cause ? obstacleText(group.cause) : 'the run ended first'}.`,
  'requests-unsuccessful': (group: {
    requests: readonly RequestName[];
    label: 'Timed out' | 'Cut short' | 'Unknown' | 'Failed';
    end: AttemptEnd;
    /** `end` is that of the first request. The others differ in their nodes or counts. */
    isExample: boolean;
    isLastRejected: boolean;
    unknown: number;
    /** How many of the writes some node stored. */
    applied: number;
    /** For a single write: the nodes that store it at the end. */
    storedOn: readonly NodeId[];
  }) => {
    const truth = group.applied > 0 ? ` In fact ${group.applied} reached a disk.` : '';
    const doubt =
      group.unknown > 0 ? ` For ${countOf(group.unknown, 'write')}, the client cannot know the outcome.${truth}` : '';
    const note = group.storedOn.length > 0 ? ` It took effect, and is stored on ${nodesText(group.storedOn)}.` : doubt;
    const earlier = group.isLastRejected ? 'an earlier attempt had an unknown outcome, and the last one failed: ' : '';
    return `${group.label}: ${groupText(group.requests)}: ${group.isExample ? 'for the first, ' : ''}${earlier}${endText(group.end)}.${note}`;
  },

  'handoff-waits': ({ owners }: { owners: readonly NodeId[] }) => `Waiting: ${awaitedOwnersText(owners)}.`,

  'check-failed': ({ check, isUndecided }: { check: string; isUndecided: boolean }) =>
    `${isUndecided ? 'Inconclusive' : 'Violated'}: ${check}.`,
  'not-checkable': ({ reason }: { reason: CheckReason }) => `Inconclusive: ${reasonText(reason)}.`,
  'no-violation': ({ unanswered, requests, isClean }: { unanswered: number; requests: number; isClean: boolean }) => {
    if (unanswered > 0)
      return `Inconclusive: ${unanswered} of ${countOf(requests, 'request')} never got a response. Among the others, no guarantee was violated.`;
    return isClean
      ? 'No lost write, failed request or stale read was found, and no guarantee was violated.'
      : 'No guarantee that applies to these settings and faults was violated.';
  },
};

export type SummaryStatement = StatementOf<typeof WORDINGS>;

export const summaryLines = (statement: SummaryStatement): readonly string[] =>
  [(WORDINGS[statement.kind] as (fields: SummaryStatement) => Wording)(statement)].flat();

const nameOf = ({ op, request, key }: RequestName): string =>
  key === undefined ? `request ${request}` : `${op} ${request} of ${key}`;

function groupText([first, ...others]: readonly RequestName[]): string {
  const rest = others.length > 0 ? ` and ${countOf(others.length, 'other request')}` : '';
  return `${first && nameOf(first)}${rest}`;
}

function examples<Item>(label: string, items: readonly Item[], textOf: (item: Item) => string): readonly string[] {
  const rest = items.length > MAX_EXAMPLES ? [`${items.length - MAX_EXAMPLES} more.`] : [];
  return [...items.slice(0, MAX_EXAMPLES).map(textOf), ...rest].map((text) => `${label}: ${text}`);
}
