// For each view: the captions that it can draw, and how it follows them.
// This loads with the views, so the start-up scripts must not import it.
import { parseStage, type Stage } from '#base/view-names.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { Beat, BeatTopic } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import type { SelectedReplicas } from '#simulator/trace/story/merkle-beats.ts';
import { isAboutConcurrentWrites, isLoss, isOneOf, isSetback, type Kinds } from '#simulator/trace/story/step-kinds.ts';
import type { Subject } from '../playback/playback';
import { type Selected, storageNode } from '../selectors/subject';
import { NOW, type ViewChoices } from '../state/view-choices';
import type { Moment } from './common/moment';

interface ViewRules {
  /** The part of the user's selection that decides the view's captions, and that a shared run records. */
  readonly selectionOf?: (
    selected: Selected & ViewChoices & Pick<ViewChange, 'figure'>,
    cluster: Pick<Moment, 'view' | 'nodes' | 'settings'>,
  ) => Subject & SelectedReplicas & Pick<ViewChange, 'figure'>;
  /** Whether the view's picture shows what the caption says. Slides and embeds have no other picture beside it. */
  readonly draws: (caption: CaptionedBeat, selected: Subject) => boolean;
  /** Whether the beat is a key moment while the view is open. By default, all are. Any other beat is only in Story. */
  readonly narrates?: (beat: Beat, hasDetails: boolean) => boolean;
  /** Every step of this topic is a key moment. */
  readonly mechanism?: BeatTopic;
  /** The part of the selection with which the view shows another picture altogether. */
  readonly pictureOf?: keyof Subject;
  /** What a caption puts on display besides its key. `selected` is what the view would show otherwise. */
  readonly subjectOf?: (caption: Beat, selected: Subject) => Subject | undefined;
  /** Set if choosing a node here chooses the picture, and does not ask for the node's card. */
  readonly describesNode?: true;
  /** Set if the view has no picture until it has inspected the nodes. */
  readonly inspects?: true;
}

/** The graph has a key's versions and the nodes that store them, but no links, timers or hints. */
function drawsInGraph(caption: CaptionedBeat): boolean {
  const { key, topic, parts = [caption] } = caption;
  if (key === undefined || topic === 'ring' || topic === 'storage') return false;
  if (isAboutConcurrentWrites(caption) || isLoss(caption)) return true;
  return !parts.some((step) => isSetback(step) || isOneOf(OFF_THE_GRAPH, step));
}

const OFF_THE_GRAPH: Kinds = [
  'request-forwarded',
  'read-sent',
  'request-failed',
  'request-unknown',
  'hint-stored',
  'hint-sent',
  'hint-deleted',
  'hint-dropped',
];

/** An engine shows the writes that it logs, and its own crash and recovery, but no links, timers or hints. */
function drawsInEngine(caption: CaptionedBeat, { node }: Subject): boolean {
  const { topic, nodes, statement, parts = [caption] } = caption;
  if (parts.some((step) => isSetback(step) || step.kind === 'hint-stored')) return false;

  const isOwn = node === undefined || nodes.includes(node);
  const isWrite = statement.kind === 'write-succeeded' || statement.kind === 'routine-write';
  return topic === 'storage' || (isOwn && (isWrite || (topic === 'fault' && !statement.kind.startsWith('link-'))));
}

const VIEW_RULES: Readonly<Record<Stage, ViewRules>> = {
  ring: { selectionOf: ({ figure }) => ({ figure }), draws: () => true },
  traffic: {
    // The plot has a mark for each request and a band for each fault, but shows no single key's replicas.
    draws: ({ topic }) => ['traffic', 'request', 'fault'].includes(topic),
    narrates: ({ topic, key }) =>
      ['traffic', 'request', 'fault', 'failure-detection'].includes(topic) || (topic === 'ring' && key === undefined),
  },
  messages: {
    draws: ({ topic, request }) => topic !== 'traffic' && (request !== undefined || topic === 'read-repair'),
    narrates: ({ topic, request }, hasDetails) =>
      hasDetails || request !== undefined || !['hint', 'failure-detection', 'anti-entropy'].includes(topic),
    pictureOf: 'request',
  },
  versions: {
    selectionOf: ({ key }, { view }) => ({ key: view.versions.has(key ?? '') ? key : undefined }),
    draws: drawsInGraph,
    pictureOf: 'key',
  },
  gossip: {
    selectionOf: ({ node, gossip }) => ({ node, peer: gossip?.node === node ? gossip?.peer : undefined }),
    draws: ({ topic }) => ['gossip', 'failure-detection', 'fault'].includes(topic),
    mechanism: 'gossip',
    describesNode: true,
    subjectOf: ({ statement, topic }, { node }) => {
      const suspect = statement.kind === 'node-suspected' ? statement.suspects[0] : 'of' in statement && statement.of;
      return topic === 'failure-detection' && suspect !== node ? { node: undefined, peer: undefined } : undefined;
    },
  },
  merkle: {
    // The current state of a chosen range gives way to that range's rounds.
    selectionOf: ({ node, key, merkle: { round, range, pair } = {} }) => ({
      node,
      key,
      range,
      pair,
      round: round === NOW && range ? undefined : round,
    }),
    draws: ({ topic }) => topic === 'anti-entropy',
    mechanism: 'anti-entropy',
    pictureOf: 'range',
    inspects: true,
    describesNode: true,
    subjectOf: ({ subject }) => (subject?.view === 'merkle' ? { range: subject.range, pair: subject.pair } : undefined),
  },
  storage: {
    selectionOf: (selected, cluster) => ({ node: storageNode(cluster, selected, false) }),
    draws: drawsInEngine,
    mechanism: 'storage',
    pictureOf: 'node',
    inspects: true,
    describesNode: true,
    subjectOf: ({ onlyIn, nodes: [node] }) => (onlyIn === 'storage' ? { node } : undefined),
  },
};

/** A run file can name a view that this release lacks. The Overview stands in for it. */
export const rulesOf = (stage: string | undefined): ViewRules => VIEW_RULES[parseStage(stage) ?? 'ring'];

/** A caption that introduces a view is always about that view. */
export const isDrawnIn = (view: Omit<ViewChange, 'at'>, caption: CaptionedBeat): boolean =>
  caption.kind === 'view-opened' || caption.onlyIn === view.stage || rulesOf(view.stage).draws(caption, view);

const VIEW_OF_TOPIC: Partial<Record<BeatTopic, Stage>> = {
  traffic: 'traffic',
  gossip: 'gossip',
  'failure-detection': 'gossip',
  'anti-entropy': 'merkle',
  storage: 'storage',
};

/** Returns the view that draws the caption best. */
export const viewDrawing = ({ topic }: Beat): Stage => VIEW_OF_TOPIC[topic] ?? 'ring';

/**
 * Returns the nodes and the range that the picture of a caption is about, in place of the selection. The page, links and
 * slides all use this. `view` is the open view. If it was recorded, its subjects are those of the run's author.
 */
export function subjectOfCaption(
  caption: Beat,
  view: Omit<ViewChange, 'at'> & { readonly isRecorded?: boolean },
): Subject {
  const { node, peer, range, pair, stage, isRecorded } = view;
  return { ...(isRecorded && { node, peer, range, pair }), ...rulesOf(stage).subjectOf?.(caption, view) };
}
