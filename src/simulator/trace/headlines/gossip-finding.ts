// What the failure detectors of the whole cluster believe, in one line. It states beliefs and faults, and never that
// one caused the other.
import { assertUnreachable } from '#base/assert.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isDown, isResponsive } from '../facts/faults';
import { sidesOf } from '../facts/partition';
import { MAX_OBSERVERS } from '../projections/membership';
import type { GossipState } from './gossip-focus';

type Cluster = Pick<GossipState, 'view' | 'nodes'>;
type Subjects = { readonly subjects: readonly NodeId[] };

export type GossipFinding =
  | { readonly kind: 'alone' | 'none-running' | 'partition-unnoticed' }
  | { readonly kind: 'unsuspected'; readonly hasCuts: boolean }
  /** The trace does not keep every table of so large a cluster. `subjects` are marked down in those that it keeps. */
  | ({ readonly kind: 'untracked' } & Subjects)
  /** No running node on their own side suspects these stopped nodes. */
  | ({
      readonly kind: 'unnoticed';
      readonly actual: 'down' | 'paused';
      readonly isDoubtedElsewhere: boolean;
    } & Subjects)
  /** `by` counts the running nodes that believe this of the first subject. */
  | ({ readonly kind: 'suspected' | 'marked-down' | 'marked-but-running'; readonly by: number } & Subjects)
  /** These nodes are marked down, and `suspected` others are only suspected so far. */
  | ({ readonly kind: 'partly-marked'; readonly suspected: number } & Subjects)
  | { readonly kind: 'sides-marked-down'; readonly sides: number; readonly isComplete: boolean };

/** How many running nodes have each belief about one node. */
interface Doubts {
  suspected: number;
  down: number;
  /** Those on another side that have marked it down. */
  downAcross: number;
  /** Those on its own side that suspect it or have marked it down. */
  nearby: number;
  /** Those that suspect it, and hear from no peer that could confirm. */
  isolated: number;
}

const NO_DOUBTS: Readonly<Doubts> = { suspected: 0, down: 0, downAcross: 0, nearby: 0, isolated: 0 };

function countDoubts({ view }: Cluster, running: readonly NodeId[], sideOf: ReadonlyMap<NodeId, number>) {
  const bySubject = new Map<NodeId, Doubts>();
  for (const observer of running) {
    for (const [subject, { status }] of view.membership.get(observer) ?? []) {
      if (status === 'up') continue;

      const doubts = getOrInsert(bySubject, subject, () => ({ ...NO_DOUBTS }));
      doubts[status]++;
      if (sideOf.get(observer) === sideOf.get(subject)) doubts.nearby++;
      else if (status === 'down') doubts.downAcross++;
      if (status === 'suspected' && view.nodes.get(observer)?.selfDoubt) doubts.isolated++;
    }
  }
  return (subject: NodeId | undefined): Readonly<Doubts> => (subject && bySubject.get(subject)) || NO_DOUBTS;
}

/** A fault that is still unnoticed comes first, and then the suspicions and verdicts. */
export function gossipFinding(cluster: Cluster): GossipFinding {
  const { view, nodes } = cluster;
  if (nodes.length === 1) return { kind: 'alone' };

  // Before its first event, a node has not failed.
  const hasStopped = (node: NodeId) => view.nodes.has(node) && !isResponsive(view, node);
  const running = nodes.filter((node) => !hasStopped(node));
  if (running.length === 0) return { kind: 'none-running' };

  const allSides = sidesOf(nodes, view);
  const sideOf = new Map(allSides.flatMap((side, i) => side.map((node) => [node, i] as const)));
  const doubtsOf = countDoubts(cluster, running, sideOf);
  const marked = nodes.filter((node) => doubtsOf(node).down > 0);
  if (nodes.length > MAX_OBSERVERS) return { kind: 'untracked', subjects: marked };

  const isDoubted = (node: NodeId) => doubtsOf(node) !== NO_DOUBTS;
  const runningSides = new Set(running.map((node) => sideOf.get(node)));
  const unnoticed = nodes
    .filter(hasStopped)
    .filter((node) => (runningSides.has(sideOf.get(node)) ? doubtsOf(node).nearby === 0 : !isDoubted(node)));
  if (unnoticed.length > 0) {
    const down = unnoticed.filter((node) => isDown(view, node));
    const subjects = down.length > 0 ? down : unnoticed;
    const actual = down.length > 0 ? 'down' : 'paused';
    return { kind: 'unnoticed', subjects, actual, isDoubtedElsewhere: subjects.some(isDoubted) };
  }
  if (runningSides.size > 1 && !running.some(isDoubted)) return { kind: 'partition-unnoticed' };

  const sides = allSides.map((side) => side.filter((node) => !hasStopped(node))).filter(({ length }) => length > 0);
  if (sides.filter((side) => side.some((node) => doubtsOf(node).downAcross > 0)).length > 1) {
    const isComplete = sides.every((side) =>
      side.every((node) => doubtsOf(node).downAcross === running.length - side.length),
    );
    return { kind: 'sides-marked-down', sides: sides.length, isComplete };
  }

  // An isolated node's suspicions never end, so they must not hide the others' verdicts.
  const suspected = nodes.filter((node) => isDoubted(node) && doubtsOf(node).down === 0);
  const confirmable = suspected.filter((node) => doubtsOf(node).suspected > doubtsOf(node).isolated);
  if (confirmable.length > 0 && marked.length > 0)
    return { kind: 'partly-marked', subjects: marked, suspected: suspected.length };
  if (suspected.length > 0 && marked.length === 0)
    return { kind: 'suspected', subjects: suspected, by: doubtsOf(suspected[0]).suspected };
  if (marked.length === 0) return { kind: 'unsuspected', hasCuts: view.links.cut.size > 0 };

  const kind = marked.some(hasStopped) ? 'marked-down' : 'marked-but-running';
  return { kind, subjects: marked, by: doubtsOf(marked[0]).down };
}

const MAX_NAME_CHARACTERS = 10;

/** Such as `n1 is`, `n1 and n2 are` or `5 nodes are`. */
function subjectsAre({ subjects }: Subjects): string {
  const names = joinWithAnd(subjects.slice(0, 2));
  const areNamed = subjects.length <= 2 && names.length <= MAX_NAME_CHARACTERS;
  return `${areNamed ? names : countOf(subjects.length, 'node')} ${subjects.length === 1 ? 'is' : 'are'}`;
}

export function gossipFindingText(finding: GossipFinding): string {
  switch (finding.kind) {
    case 'alone':
      return 'A single node has no peers';
    case 'none-running':
      return 'No node is running';
    case 'unsuspected':
      return finding.hasCuts ? 'No node is suspected, despite the cut' : 'All nodes consider each other up';
    case 'untracked':
      return finding.subjects.length === 0
        ? 'Too many nodes to check every table'
        : `At least ${subjectsAre(finding)} marked down`;

    case 'partition-unnoticed':
      return 'No node has noticed the partition yet';
    case 'unnoticed': {
      const fault = `${subjectsAre(finding)} ${finding.actual}`;
      if (!finding.isDoubtedElsewhere) return `${fault}, but not suspected yet`;
      return `${fault}${finding.subjects.length === 1 ? '; its side has not noticed' : ', unnoticed nearby'}`;
    }

    case 'suspected':
    case 'marked-down': {
      const belief = `${subjectsAre(finding)} ${finding.kind === 'suspected' ? 'suspected' : 'marked down'}`;
      return finding.subjects.length === 1 ? `${belief} by ${countOf(finding.by, 'node')}` : belief;
    }
    case 'partly-marked':
      return `${subjectsAre(finding)} marked down; ${finding.suspected} suspected`;
    case 'marked-but-running':
      return `${subjectsAre(finding)} running, but marked down`;
    case 'sides-marked-down':
      if (!finding.isComplete) return `Nodes on ${finding.sides === 2 ? 'both' : 'several'} sides are marked down`;
      return `Each side has marked the ${finding.sides === 2 ? 'other' : 'others'} down`;
    default:
      return assertUnreachable(finding);
  }
}
