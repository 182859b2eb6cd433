// For each view: the captions that it can draw, and how it follows them.
// This loads with the views, so the start-up scripts must not import it.
import { parseStage, type Stage } from '../../base/view-names';
import type { ViewChange } from '../../lab/runs/run-file';
import type { Beat, BeatTopic } from '../../trace/story/beat';
import type { SelectedReplicas } from '../../trace/story/merkle-beats';
import { type Selected, storageNode } from '../selectors/subject';
import type { Subject } from '../state/story-store';
import { NOW, type ViewChoices } from '../state/view-choices';
import type { Moment } from './common/moment';

interface ViewRules {
  /** The part of the user's selection that decides the view's captions, and that a shared run records. */
  readonly selectionOf?: (
    selected: Selected & ViewChoices & Pick<ViewChange, 'figure'>,
    cluster: Pick<Moment, 'view' | 'nodes' | 'settings'>,
  ) => Subject & SelectedReplicas & Pick<ViewChange, 'figure'>;
  /** Whether the view can illustrate the beat. Any other beat is in Story, but is no key moment in this view. */
  readonly draws: (beat: Beat, hasDetails: boolean) => boolean;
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

const everything = () => true;

const VIEW_RULES: Readonly<Record<Stage, ViewRules>> = {
  ring: { selectionOf: ({ figure }) => ({ figure }), draws: everything },
  traffic: {
    // The plot has a mark for each request and a band for each fault, but shows no single key's replicas.
    draws: ({ topic, key }) =>
      ['traffic', 'request', 'fault', 'failure-detection'].includes(topic) || (topic === 'ring' && key === undefined),
  },
  messages: {
    draws: ({ topic, request }, hasDetails) =>
      hasDetails || request !== undefined || !['hint', 'failure-detection', 'anti-entropy'].includes(topic),
    pictureOf: 'request',
    subjectOf: ({ request, topic }) => (request !== undefined || topic === 'read-repair' ? { request } : undefined),
  },
  versions: {
    selectionOf: ({ key }, { view }) => ({ key: view.versions.has(key ?? '') ? key : undefined }),
    draws: everything,
    pictureOf: 'key',
  },
  gossip: {
    selectionOf: ({ node, gossip }) => ({ node, peer: gossip?.node === node ? gossip?.peer : undefined }),
    draws: everything,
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
    draws: everything,
    mechanism: 'anti-entropy',
    pictureOf: 'range',
    inspects: true,
    describesNode: true,
    subjectOf: ({ subject }) => (subject?.view === 'merkle' ? { range: subject.range, pair: subject.pair } : undefined),
  },
  storage: {
    selectionOf: (selected, cluster) => ({ node: storageNode(cluster, selected, false) }),
    draws: everything,
    mechanism: 'storage',
    pictureOf: 'node',
    inspects: true,
    describesNode: true,
    subjectOf: ({ onlyIn, nodes: [node] }) => (onlyIn === 'storage' ? { node } : undefined),
  },
};

/** A run file can name a view that this release lacks. The Overview stands in for it. */
export const rulesOf = (stage: string | undefined): ViewRules => VIEW_RULES[parseStage(stage) ?? 'ring'];

/**
 * Returns what the picture of a caption is about, in place of the selection. The page, links and slides all use this.
 * `view` is the open view. If it was recorded, its subjects are those of the run's author.
 */
export function subjectOfCaption(
  caption: Beat,
  captions: readonly Beat[],
  view: Omit<ViewChange, 'at'> & { readonly isRecorded?: boolean },
): Subject {
  const { node, peer, range, pair, stage, isRecorded } = view;

  // A caption that names no key, such as a crash, keeps the user's last key. In a recording, it may take the first.
  const withKeys = captions.filter(
    (each) => each.onlyIn === undefined && each.topic !== 'traffic' && keyNamedBy(each) !== undefined,
  );
  const earlier = withKeys.findLast(({ index }) => index <= caption.index) ?? (isRecorded ? withKeys[0] : undefined);
  const key = keyNamedBy(caption) ?? (earlier && keyNamedBy(earlier));

  return {
    ...(key !== undefined && { key }),
    ...(isRecorded && { node, peer, range, pair }),
    ...rulesOf(stage).subjectOf?.(caption, view),
  };
}

export const keyNamedBy = ({ key, subject }: Beat): string | undefined =>
  key ?? (subject?.view === 'merkle' ? subject.key : undefined);
