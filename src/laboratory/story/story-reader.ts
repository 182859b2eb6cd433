// Folds a lab's trace into a story, and keeps that up to date.

import { type LabTime, labTime } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { MAX_VIEW_CHANGES, type ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { EventOf } from '#simulator/trace/events/event.ts';
import { isSampleRequest } from '#simulator/trace/facts/sample-writes.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { SelectedReplicas } from '#simulator/trace/story/merkle-beats.ts';
import { Story } from '#simulator/trace/story/story.ts';
import { pushBounded } from '#simulator/trace/views/bounded.ts';
import { rulesOf } from '../views/view-table';
import type { OpenView } from './open-view';
import { isNarratedIn, type Recording, viewOfBeat } from './recorded-views';

/** The page keeps this many of the latest beats. */
const MAX_BEATS = 1000;

/** What decides which of many requests, repairs and rounds of gossip get beats. */
interface Interest {
  readonly key: string | undefined;
  readonly open: OpenView;
  readonly isGuided: boolean;
  readonly recording: Recording | undefined;
}

const replicasIn = ({ stage, node, range, round }: OpenView): SelectedReplicas =>
  rulesOf(stage).mechanism === 'anti-entropy' ? { node, range, round } : {};

const areSameReplicas = (a: SelectedReplicas, b: SelectedReplicas): boolean =>
  a.node === b.node && a.range === b.range && a.round === b.round;

const isSentByHand = (event: EventOf<'RequestReceived'>): boolean =>
  event.client !== undefined && !isLoadRequest(event.request) && !isSampleRequest(event);

export class StoryReader {
  private story = new Story();
  /** The range of trace indexes that the story has read, and how many changes of the view. */
  private read = { from: Number.POSITIVE_INFINITY, to: 0, views: 0 };
  private last: Interest | undefined;
  /** Each opening of the Gossip view, and each choice of a node in it, asks for one round. */
  private readonly gossipViews: ViewChange[] = [];

  /** With `followsRequests`, the story follows the key of each named client's request in turn. */
  constructor(
    private readonly trace: TraceLog,
    private readonly followsRequests: boolean,
  ) {}

  /** Reads the new events. Returns another story if it has had to start again. */
  catchUp(interest: Interest): Story {
    const { trace } = this;
    const { key, open, isGuided, recording } = interest;
    const { firstIndex, length } = trace;
    const hasOtherKey = key !== this.story.key && !(this.followsRequests && this.story.key !== undefined);

    if (this.isOutdated(interest, hasOtherKey)) {
      const keeps = (beat: Beat) => !recording || isNarratedIn(viewOfBeat(recording.views, beat, trace), beat);
      this.story = new Story(key, MAX_BEATS, { start: trace.earliestView(), keeps, followsUser: !isGuided });
      this.read = { from: firstIndex, to: firstIndex, views: 0 };
    } else if (hasOtherKey) this.story.key = key;
    if (recording === undefined || this.read.views >= recording.views.length)
      this.story.selectReplicas(replicasIn(open));

    this.noteGossipView(open);
    this.last = interest;
    const views = [...(recording?.views ?? []), ...this.gossipViews.filter(({ at }) => at >= (recording?.until ?? 0))];
    for (let index = Math.max(firstIndex, this.read.to); index < length; index = trace.nextIndex(index)) {
      const event = trace.eventAt(index);
      if (event === undefined) continue;

      this.openViewsUntil(event.at, views, recording !== undefined);
      this.story.add(event, index, trace.eventAt(index + 1));
      if (this.followsRequests && event.kind === 'RequestReceived' && isSentByHand(event)) this.story.key = event.key;
    }
    this.read.to = length;
    return this.story;
  }

  /** Whether sessions were attached or unread events dropped, or the story so far would now have other beats. */
  private isOutdated({ open, isGuided, recording }: Interest, hasOtherKey: boolean): boolean {
    const { last, read, trace } = this;
    if (last === undefined || trace.firstIndex < read.from || trace.firstIndex > read.to) return true;
    if (isGuided !== last.isGuided || recording !== last.recording) return true;

    const hasOtherReplicas = recording === undefined && !areSameReplicas(replicasIn(open), replicasIn(last.open));
    return (hasOtherKey && this.story.dependsOnKey) || (hasOtherReplicas && this.story.dependsOnReplicas);
  }

  private noteGossipView(open: OpenView): void {
    const before = this.last?.open;
    if (rulesOf(open.stage).mechanism !== 'gossip' || (before?.stage === open.stage && before.node === open.node))
      return;

    const at = labTime(before === undefined ? 0 : this.trace.lastAt + 1);
    if (this.gossipViews.length === MAX_VIEW_CHANGES) this.read.views = Math.max(0, this.read.views - 1);
    pushBounded(this.gossipViews, { at, stage: open.stage, node: open.node }, MAX_VIEW_CHANGES);
  }

  private openViewsUntil(at: LabTime, views: readonly ViewChange[], isRecorded: boolean): void {
    for (let view = views[this.read.views]; view && view.at <= at; view = views[++this.read.views]) {
      const { mechanism } = rulesOf(view.stage);
      if (mechanism === 'gossip') this.story.narrateGossip(view.node);
      if (!isRecorded) continue;

      this.story.selectReplicas(replicasIn(view));
      if (mechanism === 'anti-entropy') this.story.key = view.key ?? this.story.key;
    }
  }
}
