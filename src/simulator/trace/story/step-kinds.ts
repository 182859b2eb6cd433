// Which steps of the story end a request, and which are setbacks on its way.
import type { Beat } from './beat';
import type { Statement } from './statements/statement';

export type Kinds = readonly Statement['kind'][];

const OUTCOMES: Kinds = [
  'write-succeeded',
  'routine-write',
  'routine-read',
  'read-returned',
  'read-resurrected',
  'read-survivor',
  'read-reveals-write',
  'read-overlaps-write',
  'read-merged',
  'read-siblings',
  'read-stale',
  'request-failed',
  'request-unknown',
  'write-interrupted',
];
export const SETBACKS: Kinds = [
  'timed-out',
  'node-skipped',
  'replica-rejected',
  'coordinator-silent',
  'request-queued',
];

export const isOneOf = (kinds: Kinds, { statement }: Beat): boolean => kinds.includes(statement.kind);

export const isOutcome = (beat: Beat): boolean => isOneOf(OUTCOMES, beat);

export const isLoss = ({ kind }: Beat): boolean => kind === 'write-lost' || kind === 'write-discarded';

/** A lost write, or an outcome other than a plain success. */
export const isBadNews = (beat: Beat): boolean => isLoss(beat) || (isOutcome(beat) && beat.tone !== 'success');

/** Whether nobody may miss the step: an outcome, a lost write or a fault. */
export const isDecisive = (step: Beat): boolean => isOutcome(step) || isLoss(step) || step.topic === 'fault';

export const isSetback = (step: Beat): boolean => isOneOf([...SETBACKS, 'message-lost'], step);

/** Whether a write leaves a sibling, or merges siblings. */
export const involvesSiblings = (statement: Statement): boolean =>
  statement.kind === 'write-replaces' && (statement.concurrent.length > 0 || statement.replaced.length > 1);

const CONFLICTS: Kinds = [
  'conflict-accepted',
  'changes-dropped',
  'siblings-explained',
  'siblings-stored',
  'siblings-from-retry',
  'siblings-from-truncation',
  'duplicate-survives',
  'read-siblings',
  'read-survivor',
  'read-merged',
  'merge-failed',
  'write-discarded',
  'discard-explained',
];

/** Whether a caption, or any of the steps that make it up, is about concurrent writes or their merge. */
export const isAboutConcurrentWrites = (caption: Beat & { readonly parts?: readonly Beat[] }): boolean =>
  [caption, ...(caption.parts ?? [])].some((step) => isOneOf(CONFLICTS, step) || involvesSiblings(step.statement));
