// For each view: the pure function that computes its model, the captions that it can draw, and how it follows them.
// This loads with the views, so the start-up scripts must not import it.
import { parseStage, type Stage } from '../../base/view-names';
import type { ViewChange } from '../../lab/runs/run-file';
import type { Beat, BeatTopic } from '../../trace/story/beat';
import type { Subject } from '../state/story-store';
import { gossipModel } from './gossip/gossip-model';
import { merkleModel } from './merkle/merkle-model';
import { messagesModel } from './messages/messages-model';
import { ringModel } from './ring/scene/ring-model';
import { storageModel } from './storage/storage-model';
import { trafficModel } from './traffic/traffic-model';
import { createModelSelector } from './versions/key-model';

interface ViewRules {
  /** The function that the view's component calls. */
  readonly model: (...inputs: never[]) => unknown;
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
}

const everything = () => true;

export const VIEWS = {
  ring: { model: ringModel, draws: everything },
  traffic: {
    model: trafficModel,
    // The plot has a mark for each request and a band for each fault, but shows no single key's replicas.
    draws: ({ topic, key }) =>
      ['traffic', 'request', 'fault', 'failure-detection'].includes(topic) || (topic === 'ring' && key === undefined),
  },
  messages: {
    model: messagesModel,
    draws: ({ topic, request }, hasDetails) =>
      hasDetails || request !== undefined || !['hint', 'failure-detection', 'anti-entropy'].includes(topic),
    pictureOf: 'request',
    subjectOf: ({ request, topic }) => (request !== undefined || topic === 'read-repair' ? { request } : undefined),
  },
  versions: {
    model: createModelSelector,
    draws: everything,
    pictureOf: 'key',
  },
  gossip: {
    model: gossipModel,
    draws: everything,
    mechanism: 'gossip',
    describesNode: true,
    subjectOf: ({ statement, topic }, { node }) => {
      const suspect = statement.kind === 'node-suspected' ? statement.suspects[0] : 'of' in statement && statement.of;
      return topic === 'failure-detection' && suspect !== node ? { node: undefined, peer: undefined } : undefined;
    },
  },
  merkle: {
    model: merkleModel,
    draws: everything,
    mechanism: 'anti-entropy',
    pictureOf: 'range',
    describesNode: true,
    subjectOf: ({ subject }) => (subject?.view === 'merkle' ? { range: subject.range, pair: subject.pair } : undefined),
  },
  storage: {
    model: storageModel,
    draws: everything,
    mechanism: 'storage',
    pictureOf: 'node',
    describesNode: true,
    subjectOf: ({ onlyIn, nodes: [node] }) => (onlyIn === 'storage' ? { node } : undefined),
  },
} as const satisfies Record<Stage, ViewRules>;

/** A run file can name a view that this release lacks. The Ring stands in for it. */
export const rulesOf = (stage: string | undefined): ViewRules => VIEWS[parseStage(stage) ?? 'ring'];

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
