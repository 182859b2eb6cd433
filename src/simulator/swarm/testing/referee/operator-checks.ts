// Checks the statements about an operator's flush, compaction or repair.
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import type { OPERATOR_WORDINGS } from '#simulator/trace/story/statements/operator-statements.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import { rangesOf } from '#store/protocol/ring/ranges.ts';
import type { Checks, Claims, Moment } from './moment';

type Said = StatementOf<typeof OPERATOR_WORDINGS>;
type Unsuccessful = Extract<Said, { kind: 'operation-unsuccessful' }>;

const COMMAND_OF = { flush: 'Flush', compact: 'Compact', repair: 'Repair' } as const;

export const OPERATOR_CHECKS: Checks<Said> = {
  'operation-waits': (said, m) => ({
    isCommanded: commandedAt(said, m, m.described('OperationRequested')[0]?.operation) === m.at,
    isPaused: m.is(said.node, 'paused'),
  }),
  'operation-unsuccessful': (said, m) => {
    const [ended] = m.described('OperationEnded');
    const since = commandedAt(said, m, ended?.operation);
    return {
      isCommanded: since !== undefined,
      isThatOutcome: ended?.outcome === said.outcome,
      ...outcomeClaims(said, m, since ?? m.at),
    };
  },
};

const peerOf = (said: Said): NodeId | undefined => (said.action === 'repair' ? said.peer : undefined);

/** Returns the time of the operation's command, if that is the one that the statement names. */
function commandedAt(said: Said, m: Moment, operation: string | undefined): number | undefined {
  const { node, action } = said;
  return m.witness.commands.find(
    ({ command }) =>
      command.kind === COMMAND_OF[action] &&
      'operation' in command &&
      command.operation === operation &&
      command.node === node &&
      peerOf(said) === (command.kind === 'Repair' ? command.peer : undefined),
  )?.at;
}

function outcomeClaims(said: Unsuccessful, m: Moment, since: number): Claims {
  const { node, outcome } = said;
  const peer = peerOf(said);

  switch (outcome) {
    case 'nothing-to-do':
      return peer === undefined
        ? { hasNoUnflushedWrite: isMemtableEmpty(m, node) }
        : { shareNoRange: shareNoRange(m, node, peer) };
    case 'node-down':
      return { isDown: m.is(node, 'down'), endsAtOnce: since === m.at };
    case 'interrupted':
      return { stops: m.is(node, 'down') || m.events('LabOpened').length > 0 };
    case 'disk-full':
      return { isFull: m.knowledge(node).some(({ isFull }) => isFull) };
    case 'corrupt':
      return { isAbandoned: m.eventsOf(node, 'CompactionAbandoned').length > 0 };
    case 'silent':
      return { lacksAResponse: peer !== undefined && lacksAResponse(m, node, peer) };
    case 'other-ring': {
      const known = [node, peer ?? node].flatMap((each) => m.knowledge(each, since));
      return { ringsDiffer: new Set(known.map(({ configuration }) => configuration.changes.length)).size > 1 };
    }
    default:
      return assertUnreachable(outcome);
  }
}

/** A write that completes at this same instant may have followed the flush. */
function isMemtableEmpty(m: Moment, node: NodeId): boolean {
  const flushedAt = m.events('TableWritten', 0).findLast((table) => table.node === node)?.at;
  if (flushedAt === undefined) return false; // even a new node has written its metadata

  return !m.events('LogAppended', flushedAt + 1).some((append) => append.node === node && append.at < m.at);
}

const shareNoRange = (m: Moment, node: NodeId, peer: NodeId): boolean =>
  m.knowledge(node).some(({ ring }) =>
    rangesOf(ring, m.settings.n)
      .ofNode(node)
      .every(({ homeReplicas }) => !homeReplicas.includes(peer)),
  );

/** Whether the node has received no response to the last request of the round that it has just ended. */
function lacksAResponse(m: Moment, node: NodeId, peer: NodeId): boolean {
  const round = m.eventsOf(node, 'AntiEntropyEnded').find((end) => end.peer === peer && end.requested)?.round;
  const requests = (['CompareMerkle', 'ListBucket', 'ExchangeCopies'] as const).flatMap((kind) =>
    m.sent(kind, node, peer),
  );
  const responses = (['AnswerMerkle', 'AnswerBucket', 'ReturnCopies'] as const).flatMap((kind) =>
    m.received(kind, peer, node),
  );

  const steps = requests.flatMap(({ message }) => (message.round === round ? message.step : []));
  const isLast = ({ message, at }: (typeof responses)[number]) =>
    message.round === round && message.step === Math.max(...steps) && at < m.at;
  return steps.length > 0 && !responses.some(isLast);
}
