// What the experiments need to know about an answer to "why?".
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { ObservableLab } from '../../lab/api/lab-api';
import { branchOf, withoutReloads } from '../../lab/runs/branch';
import type { Run } from '../../lab/runs/run-file';
import { isCutEitherWay, isResponsive } from '../../trace/facts/faults';
import { ringWaitCause } from '../../trace/facts/ring-wait';
import { fateOfVersion } from '../../trace/facts/write-fate';
import type { FactView } from '../../trace/views/views';
import { type Answer, fatedWrites, hasAnomaly, type RequestSummary } from '../../trace/why/answer';
import { type Diagnosis, diagnose } from '../../trace/why/diagnosis';
import { type Repeat, repeatOf } from '../../trace/why/repeat';

/** A node that the client could have contacted, and whether it reached most of the home replicas. */
interface Entry {
  readonly node: NodeId;
  readonly reachesMajority: boolean;
}

export interface Question {
  readonly answer: Answer;
  readonly diagnosis: Diagnosis | undefined;
  /** What it would do to repeat the write that did not have its effect. */
  readonly repeat: Repeat | undefined;
  /** The question about the stale get that caused the siblings. It has no `run` of its own. */
  readonly staleRead: Omit<Question, 'run'> | undefined;
  /** The best other entry node, and the best of those that were cut off from the client's. */
  readonly otherEntry: Entry | undefined;
  readonly otherSide: Entry | undefined;
  /** Whether a link was cut when the request was sent. */
  readonly hasCuts: boolean;
  /** The nodes that were down or paused then. */
  readonly stopped: readonly NodeId[];
  /** The nodes that were being removed or replaced then, and the stopped nodes that this waited for. */
  readonly leaving: readonly { readonly node: NodeId; readonly change: 'removal' | 'replacement' }[];
  readonly awaited: readonly NodeId[];
  /** The nodes that had the write that a read missed. */
  readonly holders: readonly NodeId[];
  readonly run: Run;
  readonly request: RequestId;
  /** The time of the response, or up to which a write's fate is followed. */
  readonly at: LabTime;
  /** Whether a script named the response behind each context. A program passes only the context. */
  readonly namesContexts?: boolean;
  /** The digests of the values that a get returned, which an unchanged replay must return too. */
  readonly digests: readonly (string | undefined)[];
  readonly hasSucceeded: boolean;
  /** The quorum of the read, and the smallest of the writes that the answer is about. */
  readonly r: number | undefined;
  readonly w: number | undefined;
}

/** The replays go on for at least this long, to show what a change costs later requests. */
export const MIN_AFTERMATH_US = 10_000_000;

/**
 * Resolves to undefined if nothing went wrong with the request, and to a message if it cannot be replayed. A lost write
 * is followed until `until`.
 */
export async function questionOf(
  lab: ObservableLab,
  answer: Answer,
  until: LabTime = lab.now(),
): Promise<Question | string | undefined> {
  const { request: summary } = answer;
  if (summary === undefined || !hasAnomaly(answer)) return undefined;

  const followsFate = summary.op !== 'get' && summary.outcome === 'ok' && fatedWrites(answer).length > 0;
  const end = followsFate ? Math.min(lab.now(), until + MIN_AFTERMATH_US) : lab.now();
  const facts = factsOf(lab.trace, answer, summary);

  try {
    const run = withoutReloads(await branchOf(lab, end as LabTime));
    return { ...facts, run, at: followsFate ? until : answer.at };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return `No remedy was tried. ${thrown.message}`;
  }
}

function factsOf(trace: ObservableLab['trace'], answer: Answer, summary: RequestSummary): Omit<Question, 'run'> {
  const { writes, values, at } = answer;
  const { request, op, outcome, missed, quorum } = summary;
  const relevant = writes.filter(({ version }) => !missed || version.id === missed.version.id);
  const [smallest] = relevant.flatMap((write) => write.quorum?.needed ?? []).sort((a, b) => a - b);
  const quorums = op === 'get' ? { r: quorum?.needed, w: smallest } : { r: undefined, w: quorum?.needed };

  const diagnosis = diagnose(answer);
  const repeat = repeatOf(trace.latest(), answer, diagnosis);
  const read = diagnosis?.kind === 'stale-context' ? diagnosis.read : undefined;
  const staleRead = read?.request && factsOf(trace, read, read.request);

  const view = trace.at(at - summary.tookUs);
  const entry = diagnosis?.kind === 'entry-down' ? diagnosis.nodes[0] : summary.via;
  const entries = otherEntriesOf(view, answer, entry);
  return {
    ...{ answer, diagnosis, repeat, staleRead, request, at, ...quorums },
    hasSucceeded: outcome === 'ok',
    digests: values.map(({ digest }) => digest),
    otherEntry: entries[0],
    otherSide: entries.find(({ node }) => entry && isCutEitherWay(view, entry, node)),
    hasCuts: view.links.cut.size > 0,
    stopped: [...view.nodes.keys()].filter((node) => !isResponsive(view, node)),
    leaving: leavingNodes(view),
    awaited: ringWaitCause(view)?.down ?? [],
    holders: fateOfVersion(view, answer.key, missed?.version.id ?? '')?.holders ?? [],
  };
}

const leavingNodes = ({ ring }: FactView): Question['leaving'] =>
  ring.leaving.map((node) => ({
    node,
    change: ring.added.some(({ replaces }) => replaces === node) ? 'replacement' : 'removal',
  }));

/** Prefers a node that reaches more home replicas, then one in the client's datacenter, then a home replica. */
function otherEntriesOf(view: FactView, { rows }: Answer, entry: NodeId | undefined): readonly Entry[] {
  const home = rows.flatMap(({ node, isHome }) => (isHome ? node : []));
  const ownDc = entry && view.nodes.get(entry)?.dc;
  return [...new Set([...home, ...view.ring.members.map(({ id }) => id)])]
    .filter((node) => node !== entry && isResponsive(view, node) && !view.ring.removed.has(node))
    .map((node) => ({
      node,
      reached: home.filter((replica) => isResponsive(view, replica) && !isCutEitherWay(view, node, replica)).length,
      isLocal: view.nodes.get(node)?.dc === ownDc,
    }))
    .sort((a, b) => b.reached - a.reached || Number(b.isLocal) - Number(a.isLocal))
    .map(({ node, reached }) => ({ node, reachesMajority: 2 * reached > home.length }));
}
