// Keeps a story up to date with a lab's trace.

import { getOrInsert } from '../../../../base/collections';
import { type LabTime, labTime } from '../../../../base/ids';
import { isLoadRequest } from '../../../../base/load-request-ids';
import { MAX_VIEW_CHANGES, type ViewChange } from '../../../../lab/runs/run-file';
import type { EventOf } from '../../../../trace/events/event';
import type { TraceLog } from '../../../../trace/log/trace-log';
import type { Beat, BeatClass } from '../../../../trace/story/beat';
import type { CaptionedBeat } from '../../../../trace/story/captioned-beat';
import type { SelectedReplicas } from '../../../../trace/story/merkle-beats';
import { isSampleRequest } from '../../../../trace/story/sample-writes';
import { Story, type StoryFocus } from '../../../../trace/story/story';
import { pushBounded } from '../../../../trace/views/bounded';
import type { CompactionLoader } from '../../../views/storage/compaction-loader';
import { isDrawnIn, rulesOf } from '../../../views/view-table';
import { captionsOf, type Depth, withTrafficTotals } from './captions';
import { withMechanismSteps } from './mechanism-steps';
import type { OpenView } from './open-view';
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

interface ChosenBeats {
  readonly id: string;
  readonly story: Story;
  readonly beats: readonly Beat[];
}

const replicasIn = ({ stage, node, range, round }: OpenView): SelectedReplicas =>
  rulesOf(stage).mechanism === 'anti-entropy' ? { node, range, round } : {};

const isSentByHand = (event: EventOf<'RequestReceived'>): boolean =>
  event.client !== undefined && !isLoadRequest(event.request) && !isSampleRequest(event);

export class StoryFeed {
  /** If set, the captions are those of the recorded views. */
  recording: Recording | undefined;
  /** False in a lesson, which chooses its own subjects. */
  followsUser = true;
  /** Follows the key of each named client's request in turn, as the page did when the user sent it. */
  followsRequests = false;
  /** With Details, a view can draw more kinds of caption. */
  hasDetails = false;
  /** Gives a hint a caption when it leaves. A still needs none, because its caption has the whole delivery. */
  announcesHints = false;
  /**
   * Set for slides and embeds, which have only one picture, to the end of their run. Until then, a caption that its view
   * cannot draw gets the Overview if the views were recorded, and is skipped otherwise.
   */
  drawnUntil: LabTime | undefined;
  omits: readonly BeatClass[] = [];
  story = new Story();
  /** The range of trace indexes that the story has read, how many changes of the view, and with which choices. */
  private read = { from: Number.POSITIVE_INFINITY, to: 0, views: 0, mode: '', replicas: '' };
  /** Each opening of the Gossip view, and each choice of a node in it, asks for one round. */
  private readonly gossipViews: ViewChange[] = [];
  private open: OpenView | undefined;
  private cached: ChosenBeats | undefined;
  private outlined: ChosenBeats | undefined;
  private readonly captioned = new Map<Depth, { source: readonly Beat[]; id: string; captions: readonly Beat[] }>();
  private readonly recorded = new Map<Depth, { story: Story; id: string; captions: readonly Beat[] }>();

  constructor(
    private readonly trace: TraceLog,
    private readonly compactions?: CompactionLoader,
  ) {}

  /** Reads the new events. Starts again if sessions were attached or unread events dropped, or the selection matters. */
  catchUp(key: string | undefined, open: OpenView = { stage: 'ring' }): void {
    const { trace, recording, followsUser } = this;
    const { firstIndex, length } = trace;
    const mode = `${followsUser} ${recording !== undefined}`;
    const replicas = JSON.stringify(recording === undefined ? replicasIn(open) : {});
    const hasOtherKey = key !== this.story.key && !(this.followsRequests && this.story.key !== undefined);
    const isOutdated = (hasOtherKey || replicas !== this.read.replicas) && this.story.dependsOnSelection;

    if (firstIndex < this.read.from || firstIndex > this.read.to || mode !== this.read.mode || isOutdated) {
      const keeps = (beat: Beat) => this.wasShown(beat);
      this.story = new Story(key, MAX_BEATS, { start: trace.earliestView(), keeps, followsUser });
      this.read = { from: firstIndex, to: firstIndex, views: 0, mode, replicas };
    } else if (hasOtherKey) this.story.key = key;
    this.read.replicas = replicas;
    if (recording === undefined || this.read.views >= recording.views.length)
      this.story.selectReplicas(replicasIn(open));

    this.noteGossipView(open);
    const views = [...(recording?.views ?? []), ...this.gossipViews.filter(({ at }) => at >= (recording?.until ?? 0))];
    for (let index = Math.max(firstIndex, this.read.to); index < length; index = trace.nextIndex(index)) {
      const event = trace.eventAt(index);
      if (event === undefined) continue;

      this.openViewsUntil(event.at, views);
      this.story.add(event, index, trace.eventAt(index + 1));
      if (this.followsRequests && event.kind === 'RequestReceived' && isSentByHand(event)) this.story.key = event.key;
    }
    this.read.to = length;
  }

  private noteGossipView(open: OpenView): void {
    const before = this.open;
    this.open = open;
    if (rulesOf(open.stage).mechanism !== 'gossip' || (before?.stage === open.stage && before.node === open.node))
      return;

    const at = labTime(before === undefined ? 0 : this.trace.lastAt + 1);
    if (this.gossipViews.length === MAX_VIEW_CHANGES) this.read.views = Math.max(0, this.read.views - 1);
    pushBounded(this.gossipViews, { at, stage: open.stage, node: open.node }, MAX_VIEW_CHANGES);
  }

  private openViewsUntil(at: LabTime, views: readonly ViewChange[]): void {
    for (let view = views[this.read.views]; view && view.at <= at; view = views[++this.read.views]) {
      const { mechanism } = rulesOf(view.stage);
      if (mechanism === 'gossip') this.story.narrateGossip(view.node);
      if (this.recording === undefined) continue;

      this.story.selectReplicas(replicasIn(view));
      if (mechanism === 'anti-entropy') this.story.key = view.key ?? this.story.key;
    }
  }

  /** Returns the same array until a beat or the view changes, or a write that has no caption yet is stored. */
  captions(focus: StoryFocus, depth: Depth = 'key-moments'): readonly CaptionedBeat[] {
    if (this.recording === undefined) return this.captionsInView(focus, depth);

    const { until } = this.recording;
    const recorded = this.recordedCaptions(this.recording, depth);
    if (this.trace.lastAt < until) return recorded;
    return [...recorded, ...this.captionsInView(focus, depth).filter(({ at }) => at >= until)];
  }

  /** Returns the view that was open during the beat, if that is part of the recording. */
  recordedView(beat: CaptionedBeat): ViewChange | undefined {
    const { recording, trace } = this;
    const view = recording && beat.at <= recording.until ? viewOfBeat(recording.views, beat, trace) : undefined;
    if (view === undefined || this.drawnUntil === undefined || isDrawnIn(view, beat)) return view;
    return { at: view.at, stage: 'ring' };
  }

  private recordedCaptions({ views: all, until, reached }: Recording, depth: Depth): readonly CaptionedBeat[] {
    const { story, trace } = this;
    const views = all.filter(({ at }, i) => i === 0 || at <= (reached?.() ?? until));
    const id = `${views.length} ${this.hasDetails} ${trace.firstIndex} ${trace.indexAfter(until - 1)} ${this.compactions?.revision}`;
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

  /** Whether a background beat must outlast the many that follow it. */
  private wasShown(beat: Beat): boolean {
    if (this.recording === undefined) return true;
    return isNarratedIn(viewOfBeat(this.recording.views, beat, this.trace), beat);
  }

  private captionsInView(focus: StoryFocus, depth: Depth): readonly CaptionedBeat[] {
    const source = this.beats(focus);
    const { recent } = this.trace.latest().requests;
    const last = source.at(-1)?.request;
    const { key } = this.story;
    const skipsUntil = (this.recording === undefined ? this.drawnUntil : undefined) ?? Number.NEGATIVE_INFINITY;
    const id = `${key} ${focus.view} ${skipsUntil} ${this.hasDetails} ${last !== undefined && recent.get(last)?.minted === undefined} ${this.compactions?.revision}`;

    const known = this.captioned.get(depth);
    if (known?.source === source && known.id === id) return known.captions;

    const view = { stage: focus.view ?? 'ring', node: focus.node };
    const isNarrated = (beat: Beat) => rulesOf(view.stage).narrates?.(beat, this.hasDetails) ?? true;
    const all = captionsOf(source, recent, focus.view, depth, this.announcesHints ? this.trace : undefined);
    const told = depth === 'every-step' ? all : withTrafficTotals(all, key).filter(isNarrated);
    const drawn = told.filter((beat) => beat.at > skipsUntil || isDrawnIn(view, beat));
    const captions = withMechanismSteps(drawn, this.compactions);
    this.captioned.set(depth, { source, id, captions });
    return captions;
  }

  /** Returns the same array until one of its beats changes. Beats whose events were dropped are left out. */
  beats(focus: StoryFocus): readonly Beat[] {
    this.cached = this.choose(focus, this.cached);
    return this.cached.beats;
  }

  /** Like `beats`, without those that only one view narrates. */
  outline(): readonly Beat[] {
    this.outlined = this.choose({}, this.outlined);
    return this.outlined.beats;
  }

  private choose(focus: StoryFocus, cached: ChosenBeats | undefined): ChosenBeats {
    const { story } = this;
    const { firstIndex } = this.trace;
    const id = [story.revision, focus.view, focus.node, firstIndex, this.omits].join();
    if (cached?.story === story && cached.id === id) return cached;
    const isOmitted = ({ topic, statement }: Beat) => this.omits.includes(topic) || this.omits.includes(statement.kind);
    const beats = story.beats(focus).filter((beat) => beat.index > firstIndex && !isOmitted(beat));
    const isSame = cached?.beats.length === beats.length && beats.every((beat, i) => beat === cached.beats[i]);
    return { id, story, beats: isSame ? cached.beats : beats };
  }
}
