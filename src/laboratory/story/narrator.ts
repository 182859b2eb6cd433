// Turns a lab's trace and a choice into captions. The page, lessons, shared runs and slides differ only in these inputs.

import { shallow } from 'zustand/shallow';
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat, BeatClass } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { HeartbeatStory } from '#simulator/trace/story/heartbeat-beats.ts';
import type { Story, StoryFocus } from '#simulator/trace/story/story.ts';
import type { StoryView } from '../playback/playback';
import type { GossipChoice } from '../state/view-choices';
import type { CompactionLoader } from '../views/storage/compaction-loader';
import { isDrawnIn, rulesOf, subjectOfCaption } from '../views/view-table';
import { captionsOf, type Depth, withTrafficTotals } from './captions';
import { withFollowedHeartbeat } from './followed-heartbeat';
import { withMechanismSteps } from './mechanism-steps';
import type { OpenView } from './open-view';
import { captionsAsShown, type Recording, viewOfBeat } from './recorded-views';
import { withRepeats } from './repeats';
import { StoryReader } from './story-reader';

interface NarratorOptions {
  readonly compactions?: CompactionLoader | undefined;
  /** Follows the key of each named client's request in turn, as the page did when the user sent it. */
  readonly followsRequests?: boolean;
  /** Gives a hint a caption when it leaves. A still needs none, because its caption has the whole delivery. */
  readonly announcesHints?: boolean;
  /** The run gets no more events, so the story ends with the counts of traffic that is still running. */
  readonly isComplete?: boolean;
  /**
   * Set for slides and embeds, which have only one picture, to the end of their run. Until then, a caption that its view
   * cannot draw gets the Overview if the views were recorded, and is skipped otherwise.
   */
  readonly drawnUntil?: LabTime | undefined;
}

export interface StoryChoice {
  readonly key?: string | undefined;
  readonly open?: OpenView;
  /** If set, the captions are those of the recorded views. */
  readonly recording?: Recording | undefined;
  /** A lesson chooses its own subjects, and gets the beats as they are. */
  readonly isGuided?: boolean;
  readonly showsEveryStep?: boolean | undefined;
  /** With Details, a view can draw more kinds of caption. */
  readonly showsDetails?: boolean | undefined;
  readonly omits?: readonly BeatClass[] | undefined;
  readonly gossip?: GossipChoice | undefined;
}

/** Returns a function that computes its value again only if one of the inputs has changed. */
function remembered<T>(): (inputs: readonly unknown[], compute: (previous: T | undefined) => T) => T {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | undefined;
  return (inputs, compute) => {
    if (last === undefined || !shallow(inputs, last.inputs)) last = { inputs, value: compute(last?.value) };
    return last.value;
  };
}

const rememberedBeats = () => remembered<readonly CaptionedBeat[]>();
const byDepth = () => ({ 'key-moments': rememberedBeats(), 'every-step': rememberedBeats() });

/** A heartbeat is followed only while its node is selected. */
const followedSince = ({ gossip, open }: StoryChoice): LabTime | undefined =>
  gossip?.node === open?.node ? gossip?.since : undefined;

export class Narrator {
  private readonly reader: StoryReader;
  private readonly cache = {
    finished: remembered<void>(),
    framing: remembered<object>(),
    heartbeat: remembered<HeartbeatStory | undefined>(),
    beats: rememberedBeats(),
    outline: rememberedBeats(),
    captions: byDepth(),
    recorded: byDepth(),
  };

  constructor(
    private readonly trace: TraceLog,
    private readonly options: NarratorOptions = {},
  ) {
    this.reader = new StoryReader(trace, options.followsRequests === true);
  }

  /** Each list stays the same array until one of its beats changes. */
  narrate(choice: StoryChoice = {}): StoryView {
    const { key, open = { stage: 'ring' }, recording, isGuided = false, showsEveryStep, showsDetails } = choice;
    const { cache } = this;
    const story = this.reader.catchUp({ key, open, isGuided, recording });
    if (this.options.isComplete) cache.finished([story], () => story.finish());

    const focus = { view: open.stage, node: rulesOf(open.stage).pictureOf === 'node' ? open.node : undefined };
    const steps = isGuided ? this.beats(story, choice, focus) : this.captions(story, choice, focus, 'every-step');
    return {
      beats: isGuided || showsEveryStep ? steps : this.captions(story, choice, focus, 'key-moments'),
      steps,
      outline: this.beats(story, choice, {}, cache.outline),
      length: this.trace.length,
      source: story,
      framing: cache.framing(
        [focus.view, focus.node, showsEveryStep, showsDetails, choice.gossip, followedSince(choice)],
        () => ({}),
      ),
      isWatched: false,
      views: { rulesOf, subjectOfCaption },
    };
  }

  /** Returns the view that was open during the beat, if that is part of the recording. */
  recordedView(recording: Recording | undefined, beat: CaptionedBeat): ViewChange | undefined {
    const view = recording && beat.at <= recording.until ? viewOfBeat(recording.views, beat, this.trace) : undefined;
    if (view === undefined || this.options.drawnUntil === undefined || isDrawnIn(view, beat)) return view;
    return { at: view.at, stage: 'ring' };
  }

  private captions(story: Story, choice: StoryChoice, focus: StoryFocus, depth: Depth): readonly CaptionedBeat[] {
    const { trace } = this;
    const inView = (view: StoryFocus) => this.captionsInView(story, choice, view, depth);
    if (choice.recording === undefined) return inView(focus);

    const { views: all, until, reached } = choice.recording;
    const views = all.filter(({ at }, i) => i === 0 || at <= (reached?.() ?? until));
    const events = [trace.firstIndex, trace.indexAfter(until - 1)];
    const inputs = [story, views.length, choice.showsDetails, ...events, this.options.compactions?.revision];
    const recorded = this.cache.recorded[depth](inputs, () => {
      const byView = new Map<string, readonly CaptionedBeat[]>();
      return captionsAsShown(views, trace, ({ stage, node }) =>
        getOrInsert(byView, `${stage} ${node}`, () => inView({ view: stage, node }).filter(({ at }) => at < until)),
      );
    });
    return trace.lastAt < until ? recorded : [...recorded, ...inView(focus).filter(({ at }) => at >= until)];
  }

  private captionsInView(story: Story, choice: StoryChoice, focus: StoryFocus, depth: Depth) {
    const { compactions, drawnUntil, announcesHints } = this.options;
    const { recording, showsDetails = false } = choice;
    const beats = this.beats(story, choice, focus);
    const { recent } = this.trace.latest().requests;
    const last = beats.at(-1)?.request;
    // A write's caption changes when it is stored, which needs no new beat.
    const isUnstored = last !== undefined && recent.get(last)?.minted === undefined;
    const skipsUntil = (recording === undefined ? drawnUntil : undefined) ?? Number.NEGATIVE_INFINITY;

    const inputs = [beats, story.key, focus.view, skipsUntil, showsDetails, isUnstored, compactions?.revision];
    return this.cache.captions[depth](inputs, () => {
      const view = { stage: focus.view ?? 'ring', node: focus.node };
      const isNarrated = (beat: Beat) => rulesOf(view.stage).narrates?.(beat, showsDetails) ?? true;
      const all = captionsOf(beats, recent, focus.view, depth, announcesHints ? this.trace : undefined);
      const narrated = depth === 'every-step' ? all : withTrafficTotals(all, story.key).filter(isNarrated);
      const drawn = narrated.filter((beat) => beat.at > skipsUntil || isDrawnIn(view, beat));
      return withRepeats(withMechanismSteps(drawn, compactions));
    });
  }

  private heartbeatStory(
    story: Story,
    node: NodeId | undefined,
    since: LabTime | undefined,
  ): HeartbeatStory | undefined {
    return this.cache.heartbeat([story, node, since], () =>
      node === undefined || since === undefined ? undefined : new HeartbeatStory(this.trace, { node, since }),
    );
  }

  /** Beats whose events were dropped are left out. */
  private beats(story: Story, choice: StoryChoice, focus: StoryFocus, remember = this.cache.beats) {
    const { firstIndex } = this.trace;
    const { omits } = choice;
    const gossip = focus.view === 'gossip' ? choice.gossip : undefined;
    const followed = gossip && this.heartbeatStory(story, gossip.node, followedSince(choice))?.beats();

    const inputs = [story, story.revision, focus.view, focus.node, firstIndex, omits, gossip, followed];
    return remember(inputs, (previous) => {
      const isOmitted = ({ topic, statement }: Beat) => omits?.includes(topic) || omits?.includes(statement.kind);
      const all = gossip ? withFollowedHeartbeat(story.beats(focus), followed, gossip) : story.beats(focus);
      const beats = all.filter((beat) => beat.index > firstIndex && !isOmitted(beat));
      return previous !== undefined && shallow(previous, beats) ? previous : beats;
    });
  }
}
