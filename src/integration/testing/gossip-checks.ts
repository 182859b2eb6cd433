// Checks the headlines and the finding of gossip against the injected faults and each node's own events.
import type { NodeId } from '#base/ids.ts';
import type { GossipFinding } from '#simulator/trace/headlines/gossip-finding.ts';
import type { GossipHeadline } from '#simulator/trace/headlines/gossip-headline.ts';
import type { SpreadHeadline } from '#simulator/trace/headlines/spread-headline.ts';
import { areSame, type Checks, type Claims, lastOn, startOf, type Witness } from './headline-checks';

const BELIEFS = {
  NodeSuspected: 'suspected',
  NodeDeclaredDown: 'down',
  VerdictLearned: 'down',
  NodeSeenUp: 'up',
} as const;

function beliefOf(w: Witness, observer: NodeId, subject: NodeId) {
  const start = startOf(w, observer);
  const last = w
    .events('NodeSuspected', 'NodeDeclaredDown', 'VerdictLearned', 'NodeSeenUp')
    .findLast(({ node, of, at }) => node === observer && of === subject && at >= start);
  return last === undefined ? 'up' : BELIEFS[last.kind];
}

/** The nodes that have not crashed, and that believe one of these things about the subject. */
const believers = (w: Witness, subject: NodeId, ...beliefs: readonly string[]): NodeId[] =>
  [...w.states].flatMap(([node, state]) =>
    node !== subject && state !== 'down' && beliefs.includes(beliefOf(w, node, subject)) ? node : [],
  );

const isTrusted = (w: Witness, subject: NodeId): boolean => believers(w, subject, 'suspected', 'down').length === 0;

function condition(
  { subject, actual, unreached }: GossipHeadline & { kind: 'unnoticed' | 'suspected' | 'marked-down' },
  w: Witness,
): Claims {
  const isBeyond = (node: NodeId) => w.side.includes(node) !== w.side.includes(subject);
  const beyond = [...w.states].flatMap(([node, state]) => (state === 'running' && isBeyond(node) ? node : []));
  return { state: w.states.get(subject) === actual, unreached: areSame(unreached, beyond) };
}

const recovery = ({ subject, by }: { subject: NodeId; by: NodeId }, w: Witness): Claims => ({
  isUpAgain: beliefOf(w, by, subject) === 'up' && isTrusted(w, subject),
});

const crashOf = (w: Witness, node: NodeId): number =>
  w.events('NodeKilled', 'NodeCrashed').findLast(({ subject }) => subject === node)?.at ?? 0;

const verdictOf = (w: Witness, observer: NodeId, subject: NodeId): number =>
  w.events('NodeDeclaredDown', 'VerdictLearned').findLast(({ node, of }) => node === observer && of === subject)?.at ??
  0;

const areApart = ({ side }: Witness, a: NodeId, b: NodeId): boolean => side.includes(a) !== side.includes(b);

export const GOSSIP_CHECKS: Checks<GossipHeadline, Witness> = {
  alone: (_, { states }) => ({ hasNoPeer: states.size === 1 }),
  quiet: ({ nodes }, w) => ({
    allRun: [...w.states.values()].filter((state) => state === 'running').length === nodes,
    noneIsSuspected: [...w.states.keys()].every((node) => isTrusted(w, node)),
  }),
  unsuspected: ({ subject }, w) => ({ isTrusted: isTrusted(w, subject) }),
  isolated: ({ subject, suspects }, w) => {
    const since = lastOn(w, 'SelfDoubted', subject)?.at ?? 0;
    const suspected = [...w.states.keys()].filter((node) => beliefOf(w, subject, node) === 'suspected');
    return {
      hearsNothing: since > 0 && (lastOn(w, 'MembershipMerged', subject)?.at ?? 0) <= since,
      suspects: suspects === suspected.length,
    };
  },
  unnoticed: (headline, w) => ({ ...condition(headline, w), isTrusted: isTrusted(w, headline.subject) }),
  suspected: (headline, w) => {
    const { subject, by, silentUs } = headline;
    const rise = w
      .events('MembershipMerged')
      .findLast(({ node, rose }) => node === by && rose.some(([of]) => of === subject));
    return {
      ...condition(headline, w),
      suspects: beliefOf(w, by, subject) === 'suspected',
      isSilent: (rise?.at ?? 0) <= w.now - silentUs,
    };
  },
  'marked-down': (headline, w) => ({
    ...condition(headline, w),
    by: areSame(headline.by, believers(w, headline.subject, 'down')),
    crashCameFirst:
      headline.actual !== 'down' ||
      headline.by.every((node) => verdictOf(w, node, headline.subject) >= crashOf(w, headline.subject)),
  }),
  'marked-earlier': ({ subject, by, isPartition, others, othersBelieve }, w) => {
    const crashAt = crashOf(w, subject);
    const cutAt = w.events('LinkCut').at(-1)?.at ?? w.now;
    const wasCutOff = (node: NodeId) =>
      areApart(w, node, subject) && cutAt < Math.min(crashAt, verdictOf(w, node, subject));
    return {
      isDown: w.states.get(subject) === 'down',
      by: by.every((node) => beliefOf(w, node, subject) === 'down'),
      cameFirst: by.every((node) => (isPartition ? wasCutOff(node) : verdictOf(w, node, subject) < crashAt)),
      others: others.every((node) => beliefOf(w, node, subject) === othersBelieve),
      othersCameLater: othersBelieve !== 'down' || others.every((node) => verdictOf(w, node, subject) >= crashAt),
    };
  },
  refuted: (headline, w) => ({
    ...recovery(headline, w),
    refuted: w
      .events('SuspicionRefuted')
      .some(({ node, incarnation }) => node === headline.subject && incarnation === headline.incarnation),
  }),
  restarted: (headline, w) => ({ ...recovery(headline, w), restarted: startOf(w, headline.subject) > 0 }),
  heard: recovery,
};

const isReachable = (w: Witness, node: NodeId): boolean => w.states.get(node) === 'running' && !w.side.includes(node);

function informed(
  headline: SpreadHeadline & { kind: 'known-down' | 'believed-down' | 'still-marked' },
  w: Witness,
): Claims {
  const { subject } = headline;
  const audience = [...w.states].filter(([node, state]) => node !== subject && state !== 'down');
  return {
    informed: headline.informed === believers(w, subject, 'down').length,
    audience: headline.audience === audience.length,
  };
}

export const SPREAD_CHECKS: Checks<SpreadHeadline, Witness> = {
  'all-running': ({ nodes }, w) => ({
    allRun: [...w.states.values()].filter((state) => state === 'running').length === nodes,
  }),
  'crash-unnoticed': ({ subject, agoUs }, w) => ({
    isDown: w.states.get(subject) === 'down',
    crashedThen: w.events('NodeKilled').findLast((kill) => kill.subject === subject)?.at === w.now - agoUs,
    isNotMarked: believers(w, subject, 'down').length === 0,
  }),
  'silence-unnoticed': ({ subject }, w) => ({
    isUnreachable: !isReachable(w, subject),
    isNotMarked: believers(w, subject, 'down').length === 0,
  }),
  'known-down': (headline, w) => ({ ...informed(headline, w), isDown: w.states.get(headline.subject) === 'down' }),
  'believed-down': informed,
  'still-marked': (headline, w) => ({ ...informed(headline, w), isRunning: isReachable(w, headline.subject) }),
};

const runningIn = ({ states }: Witness): NodeId[] =>
  [...states.keys()].filter((node) => states.get(node) === 'running');

const doubters = (w: Witness, subject: NodeId): NodeId[] =>
  runningIn(w).filter((node) => beliefOf(w, node, subject) !== 'up');

const markedDown = (w: Witness): NodeId[] =>
  [...w.states.keys()].filter((subject) => runningIn(w).some((node) => beliefOf(w, node, subject) === 'down'));

function believed(belief: string, { subjects, by }: Extract<GossipFinding, { by: number }>, w: Witness): Claims {
  const counts = subjects.map((subject) => runningIn(w).filter((node) => beliefOf(w, node, subject) === belief).length);
  return { isBelieved: !counts.includes(0), by: counts[0] === by };
}

export const FINDING_CHECKS: Checks<GossipFinding, Witness> = {
  alone: (_, { states }) => ({ hasNoPeer: states.size === 1 }),
  'none-running': (_, w) => ({ noneRuns: runningIn(w).length === 0 }),
  untracked: (_, { states }) => ({ isLarge: states.size > 512 }),
  unsuspected: ({ hasCuts }, w) => ({
    noneIsDoubted: [...w.states.keys()].every((node) => doubters(w, node).length === 0),
    hasCuts: hasCuts === w.side.length > 0,
  }),
  'partition-unnoticed': (_, w) => ({
    isPartitioned: w.side.length > 0,
    noneIsDoubted: runningIn(w).every((node) => doubters(w, node).length === 0),
  }),
  unnoticed: ({ subjects, actual, isDoubtedElsewhere }, w) => ({
    state: subjects.every((subject) => w.states.get(subject) === actual),
    isUnnoticed: subjects.every((subject) =>
      doubters(w, subject).every((node) => isDoubtedElsewhere && areApart(w, node, subject)),
    ),
  }),
  suspected: (finding, w) => ({ ...believed('suspected', finding, w), noneIsMarked: markedDown(w).length === 0 }),
  'partly-marked': ({ subjects, suspected }, w) => ({
    subjects: areSame(subjects, markedDown(w)),
    suspected:
      [...w.states.keys()].filter((node) => doubters(w, node).length > 0).length === subjects.length + suspected,
  }),
  'marked-down': (finding, w) => believed('down', finding, w),
  'marked-but-running': (finding, w) => ({
    ...believed('down', finding, w),
    areRunning: finding.subjects.every((node) => w.states.get(node) === 'running'),
  }),
  'sides-marked-down': ({ isComplete }, w) => {
    const pairs = runningIn(w).flatMap((by) => runningIn(w).flatMap((of) => (areApart(w, by, of) ? { by, of } : [])));
    const marked = pairs.filter(({ by, of }) => beliefOf(w, by, of) === 'down');
    return {
      onBothSides: new Set(marked.map(({ of }) => w.side.includes(of))).size === 2,
      isComplete: isComplete === (marked.length === pairs.length),
    };
  },
};
