// A beat is a few trace events with one cause, and one sentence that says who did what and why.
import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { Stage } from '#base/view-names.ts';
import type { HeartbeatTrail } from '../facts/heartbeat-trail';
import type { TracedRead } from '../headlines/read-steps';
import type { beatKindOf, Statement } from './statements/statement';

export type BeatTopic =
  | 'fault'
  | 'request'
  | 'traffic'
  | 'hint'
  | 'read-repair'
  | 'failure-detection'
  | 'gossip'
  | 'anti-entropy'
  | 'ring'
  | 'storage';

/** The kind that a statement gives its beat, or that of a step which the page adds for one view. */
type BeatKind =
  ReturnType<typeof beatKindOf> | 'view-opened' | 'gossip-continues' | 'compaction-merging' | 'key-merged';

/** Selects beats by their topic or their kind of statement. */
export type BeatClass = BeatTopic | Statement['kind'];

/** An anti-entropy round, and how far it has come: the level of the tree that it has just compared, or a later step. */
export interface RoundSubject {
  readonly view: 'merkle';
  readonly round: string;
  readonly range: string;
  /** The first node started the round. */
  readonly pair: readonly [NodeId, NodeId];
  readonly step: number | 'keys-found' | 'key-stored' | 'ended';
  /** The differing key that the story follows, once it has chosen one. */
  readonly key?: string | undefined;
}

/** A get or a compaction in one node's engine. */
export type EngineSubject = { readonly view: 'storage'; readonly node: NodeId } & (
  | { readonly operation: 'read'; readonly read: TracedRead; readonly step: number }
  /** A number counts the keys that have been merged. */
  | { readonly operation: 'compaction'; readonly step: number | 'ended' }
);

/** A round of gossip, or one heartbeat of `sender` and how far it has come. */
interface GossipSubject {
  readonly view: 'gossip';
  readonly sender: NodeId;
  readonly trail?: HeartbeatTrail;
  /** Whether the trail ends with this beat. */
  readonly isLast?: boolean;
}

/** The mechanism that a beat describes, and its step. The view draws exactly this while the beat is the caption. */
export type BeatSubject = RoundSubject | EngineSubject | GossipSubject;

export interface Beat {
  /** Increases in the order in which beats begin. A beat keeps its id when later events extend it. */
  readonly id: number;
  /** What happened, such as `hint-sent`. Lessons use it to replace a caption. */
  readonly kind: BeatKind;
  readonly topic: BeatTopic;
  /** What the beat says, and what its `detail` adds. Both texts are made from these alone. */
  readonly statement: Statement;
  readonly details: readonly Statement[];
  /** At most 20 words. */
  readonly text: string;
  /** `failure` is drawn red, `waiting` (or stale) amber and `success` green. */
  readonly tone: 'neutral' | 'failure' | 'waiting' | 'success';
  /** The playhead position at which the beat has happened: its time, and the number of trace events applied. */
  readonly at: LabTime;
  readonly index: number;
  /** The trace indexes of the events that the sentence describes, ascending. */
  readonly events: readonly number[];
  /** The nodes that take part, the acting node first. */
  readonly nodes: readonly NodeId[];
  /** The messages that the beat sends. They travel while its caption is shown. */
  readonly messages: readonly MessageId[];
  readonly key?: string | undefined;
  readonly request?: RequestId | undefined;
  /** The id of the version whose fate the beat states, such as `n1:2`. */
  readonly version?: string | undefined;
  /** More for readers who want it: a new version's clock, an anomaly's cause or a period's other counts. */
  readonly detail?: string | undefined;
  /** Routine background work, which is narrated only while the stage shows this view. */
  readonly onlyIn?: Stage | undefined;
  /** It would interrupt the mechanism that this view is narrating. */
  readonly exceptIn?: Stage | undefined;
  readonly subject?: BeatSubject | undefined;
}

export const trailOf = (beat: Beat | undefined): HeartbeatTrail | undefined =>
  beat?.subject?.view === 'gossip' ? beat.subject.trail : undefined;

/** Returns the key that a picture of the beat must show, if there is one. */
export const keyNamedBy = ({ key, subject }: Beat): string | undefined =>
  key ?? (subject?.view === 'merkle' ? subject.key : undefined);
