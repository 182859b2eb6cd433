// Keeps a story up to date with a lab's trace.

import { getOrInsert } from '../../../../base/collections';
import type { LabTime } from '../../../../base/ids';
import { isLoadRequest } from '../../../../base/load-request-ids';
import type { ViewChange } from '../../../../lab/runs/run-file';
import type { EventOf } from '../../../../trace/events/event';
import type { TraceLog } from '../../../../trace/log/trace-log';
import type { Beat, BeatClass } from '../../../../trace/story/beat';
import { isFillWrite } from '../../../../trace/story/fill-writes';
import { Story, type StoryFocus } from '../../../../trace/story/story';
import type { CaptionedBeat } from '../../../state/story-store';
import { captionsOf, type Depth } from './captions';
import { captionsAsShown, isNarratedIn, viewOfBeat } from './recorded-views';

/** The page keeps this many of the latest beats. */
const MAX_BEATS = 1000;

/** The views that were open in a run, up to its end. */
interface Recording {
  readonly views: readonly ViewChange[];
  readonly until: LabTime;
  /** How far the run has been replayed, if it may still be loading. */
  readonly reached?: () => LabTime;
}

const isSentByHand = (event: EventOf<'RequestReceived'>): boolean =>
  event.client !== undefined && !isLoadRequest(event.request) && !isFillWrite(event);

export class StoryFeed {
  /** If set, the captions are those of the recorded views. REQUIRES: it is set before the first `catchUp`, or unset. */
  recording: Recording | undefined;
  /** The user's own key, while the selection follows the captions. Those must not change with the selection in turn. */
  chosen: { readonly key: string | undefined } | undefined;
  /** Follows the key of each named client's request in turn, as the page did when the user sent it. */
  followsRequests = false;
  omits: readonly BeatClass[] = [];
  story = new Story(undefined, MAX_BEATS, { keeps: (beat) => this.wasShown(beat) });
  /** The range of trace indexes that the story has read. */
  private read = { from: 0, to: 0 };
  private cached: { readonly id: string; readonly story: Story; readonly beats: readonly Beat[] } | undefined;
  private readonly captioned = new Map<Depth, { source: readonly Beat[]; id: string; captions: readonly Beat[] }>();
  private readonly recorded = new Map<Depth, { story: Story; id: string; captions: readonly Beat[] }>();

  constructor(private readonly trace: TraceLog) {}

  /** Reads the new events. Starts again if sessions were attached or unread events dropped, or another key matters. */
  catchUp(selectedKey: string | undefined): void {
    const key = this.chosen === undefined ? selectedKey : this.chosen.key;
    const { trace } = this;
    const { firstIndex, length } = trace;
    const hasOtherKey = key !== this.story.key && !(this.followsRequests && this.story.key !== undefined);
    if (firstIndex < this.read.from || firstIndex > this.read.to || (hasOtherKey && this.story.dependsOnKey)) {
      this.story = new Story(key, MAX_BEATS, { start: trace.earliestView(), keeps: (beat) => this.wasShown(beat) });
      this.read = { from: firstIndex, to: firstIndex };
    } else if (hasOtherKey) this.story.key = key;
    for (let index = Math.max(firstIndex, this.read.to); index < length; index = trace.nextIndex(index)) {
      const event = trace.eventAt(index);
      if (event !== undefined) this.story.add(event, index, trace.eventAt(index + 1));
      if (this.followsRequests && event?.kind === 'RequestReceived' && isSentByHand(event)) this.story.key = event.key;
    }
    this.read.to = length;
  }

  /** Returns the same array until a beat or the view changes, or a write that has no caption yet is stored. */
  captions(focus: StoryFocus, depth: Depth = 'key-moments'): readonly CaptionedBeat[] {
    if (this.recording === undefined) return this.captionsInView(focus, depth);

    const { until } = this.recording;
    const recorded = this.recordedCaptions(this.recording, depth);
    if (this.trace.lastAt < until) return recorded;
    return [...recorded, ...this.captionsInView(focus, depth).filter(({ at }) => at >= until)];
  }

  private recordedCaptions({ views: all, until, reached }: Recording, depth: Depth): readonly CaptionedBeat[] {
    const { story, trace } = this;
    const views = all.filter(({ at }, i) => i === 0 || at <= (reached?.() ?? until));
    const id = `${views.length} ${trace.firstIndex} ${trace.indexAfter(until - 1)}`;
    const known = this.recorded.get(depth);
    if (known?.story === story && known.id === id) return known.captions;

    const byView = new Map<string, readonly CaptionedBeat[]>();
    const captions = captionsAsShown(views, trace, ({ stage, node }) =>
      getOrInsert(byView, `${stage} ${node}`, () =>
        this.captionsInView({ view: stage, node }, depth).filter(({ at }) => at < until),
      ),
    );
    this.recorded.set(depth, { story, id, captions });
    return captions;
  }

  /** Whether a background beat must outlast the gossip that follows it. */
  private wasShown(beat: Beat): boolean {
    if (this.recording === undefined) return beat.onlyIn !== 'gossip';
    return isNarratedIn(viewOfBeat(this.recording.views, beat, this.trace), beat);
  }

  private captionsInView(focus: StoryFocus, depth: Depth): readonly CaptionedBeat[] {
    const source = this.beats(focus);
    const { recent } = this.trace.latest().requests;
    const last = source.at(-1)?.request;
    const id = `${focus.view} ${last !== undefined && recent.get(last)?.minted === undefined}`;

    const known = this.captioned.get(depth);
    if (known?.source === source && known.id === id) return known.captions;
    const captions = captionsOf(source, recent, focus.view, depth);
    this.captioned.set(depth, { source, id, captions });
    return captions;
  }

  /** Returns the same array until one of its beats changes. Beats whose events were dropped are left out. */
  beats(focus: StoryFocus): readonly Beat[] {
    const { story, cached } = this;
    const { firstIndex } = this.trace;
    const id = [story.revision, focus.view, focus.node, firstIndex, this.omits].join();
    if (cached?.story === story && cached.id === id) return cached.beats;
    const isOmitted = ({ topic, statement }: Beat) => this.omits.includes(topic) || this.omits.includes(statement.kind);
    const beats = story.beats(focus).filter((beat) => beat.index > firstIndex && !isOmitted(beat));
    const isSame = cached?.beats.length === beats.length && beats.every((beat, i) => beat === cached.beats[i]);
    this.cached = { id, story, beats: isSame ? cached.beats : beats };
    return this.cached.beats;
  }
}
