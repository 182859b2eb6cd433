// Publishes what the caption puts on display. In a shared run, it also opens the view that was recorded with the caption.

import { shallow } from 'zustand/shallow';
import { parseStage } from '../../../../base/view-names';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { endOfRun, type Run } from '../../../../lab/runs/run-file';
import type { Beat } from '../../../../trace/story/beat';
import { playbackOf } from '../../../playback/store';
import { isLoaded, subjectOfCaption } from '../../../selectors/subject';
import { formOf } from '../../../state/clients';
import { shownRun, useRuns } from '../../../state/runs';
import { releaseSubject, useStoryStore } from '../../../state/story-store';
import { type UiState, useUiStore } from '../../../state/ui-store';
import { useViewChoices } from '../../../state/view-choices';
import { withoutHistoryEntry } from '../../../state/view-history';
import { viewOfBeat } from './recorded-views';
import type { StoryFeed } from './story-feed';

/** The runs in which the recipient has chosen a view of their own. */
const overridden = new WeakSet<ObservableLab>();

/** Returns a function that stops following. A lesson chooses its own subjects, and an exercise its own key. */
export function followCaption(lab: ObservableLab, feed: StoryFeed): () => void {
  const run = shownRun(useRuns.getState());
  if (run?.activity === 'exercise') return new Follower(lab, feed, undefined, false).connect();
  if (run?.activity !== undefined) return () => undefined;

  const isShared = run?.source.shown !== undefined && run.fork === undefined;
  return new Follower(lab, feed, isShared ? run.source : undefined, true).connect();
}

class Follower {
  /** The caption when it was last considered, and whether it was that of the live lab. */
  private last: { readonly caption: Beat | undefined; readonly isLive: boolean } | undefined;
  private isOpeningView = false;
  /** A key that the user selects together with a moment takes precedence over that moment's caption. */
  private hasUserSelected = false;
  /** In the live lab, only captions after this trace index can take the place of the selected key. */
  private selectedAt = Number.POSITIVE_INFINITY;
  /** A key that was typed, until no request is being narrated. */
  private typed: string | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly lab: ObservableLab,
    private readonly feed: StoryFeed,
    private readonly shared: Run | undefined,
    private readonly followsKeys: boolean,
  ) {}

  connect(): () => void {
    const { shared, feed, lab } = this;
    if (shared?.shown?.views !== undefined && !overridden.has(lab))
      feed.recording = { views: shared.shown.views, until: endOfRun(shared), reached: () => lab.now() };
    feed.followsRequests = shared?.shown?.fromStart === true;

    // Opening a run goes on to restore its selection in the same task. That is no choice of the user.
    let isConnected = false;
    const start = setTimeout(() => {
      isConnected = true;
      this.selectedAt = lab.trace.length;
      this.follow();
    });

    // The stores change while playback handles an input, so the subject waits until that is over.
    const followSoon = () => queueMicrotask(() => isConnected && this.follow());
    const stops = [
      useStoryStore.subscribe((now, before) => {
        if (now.subject.key === undefined && before.subject.key !== undefined) this.selectedAt = lab.trace.length;
        followSoon();
      }),
      useUiStore.subscribe((now, before) => {
        this.noteChoice(now, before);
        followSoon();
      }),
      useViewChoices.subscribe((now, before) => {
        if (now.gossip !== before.gossip && now.gossip !== undefined) releaseSubject('node', 'peer');
        if (now.merkle !== before.merkle && now.merkle !== undefined) releaseSubject('range', 'pair');
        if (now.merkle !== before.merkle && now.merkle?.round !== undefined) this.leaveRecording();
      }),
    ];
    return () => {
      isConnected = false;
      clearTimeout(start);
      clearTimeout(this.timer);
      for (const stop of stops) stop();
      useStoryStore.setState({ subject: {}, typedKey: undefined });
    };
  }

  private noteChoice(now: UiState, before: UiState): void {
    // Slides are drawn behind their dialog, and leave the page as they found it.
    if (this.isOpeningView || now.dialog === 'share' || this.last === undefined || !this.isShown()) return;

    const { key } = formOf(now, now.client);
    if (this.followsKeys && key !== formOf(before, before.client).key) this.typed = key;
    if (now.selectedNode !== before.selectedNode) releaseSubject('node', 'peer');
    if (
      now.selectedKey !== before.selectedKey ||
      (now.selectedRequest ?? before.selectedRequest) !== before.selectedRequest
    ) {
      this.hasUserSelected = true;
      this.selectedAt = this.lab.trace.length;
      this.typed = undefined;
      releaseSubject('key', 'range', 'pair');
    }
    if (now.stage !== before.stage) {
      releaseSubject('node', 'peer', 'range', 'pair');
      if (now.viewPosition !== 'live') this.leaveRecording();
    }
  }

  private leaveRecording(): void {
    overridden.add(this.lab);
    this.feed.recording = undefined;
  }

  private isShown(): boolean {
    const runs = useRuns.getState();
    return (shownRun(runs)?.lab ?? runs.mainLab) === this.lab;
  }

  private follow(): void {
    const { current, beats, watched } = useStoryStore.getState();
    const { viewPosition, dialog, question, explained } = useUiStore.getState();
    const { last, hasUserSelected } = this;
    const isLive = viewPosition === 'live';
    if (dialog === 'share' || !this.isShown()) return;

    this.last = { caption: current, isLive };
    this.hasUserSelected = false;
    const isNew = last === undefined || last.caption?.id !== current?.id || last.isLive !== isLive;
    const caption = isLive ? current : (current ?? beats[0]);
    if (isNew && !hasUserSelected && (question ?? explained ?? watched) === undefined) {
      if (isLive && last?.isLive === false) this.selectedAt = this.lab.trace.length;
      this.show(caption, isLive && last?.isLive !== false);
    }
    this.showTypedKey();
  }

  /** `staysLive` is false after a jump. */
  private show(caption: Beat | undefined, staysLive: boolean): void {
    const { shared, lab, feed } = this;
    const { beats, subject: before } = useStoryStore.getState();
    const { stage, selectedKey, selectedNode, viewPosition: position } = useUiStore.getState();
    const isSharedMoment = position !== 'live' && position.at === shared?.shown?.at && position.playing !== true;
    const isRecorded = shared !== undefined && !staysLive && !isSharedMoment;

    const { recording } = feed;
    const hasView = caption !== undefined && isRecorded && recording !== undefined && caption.at <= recording.until;
    const recorded = hasView ? viewOfBeat(recording.views, caption, lab.trace) : undefined;
    if (recorded !== undefined) this.open(parseStage(recorded.stage) ?? 'ring');

    // Without a selection, each view finds a key by itself. A program that drives the clock keeps the selection.
    const isNarrated = lab.status().transport !== 'on-demand' && !isLoaded(lab.trace.latest());
    const isOwn = position === 'live' ? isNarrated : !isSharedMoment;
    const from = position === 'live' && !isRecorded ? this.selectedAt : Number.NEGATIVE_INFINITY;
    const takesKey = this.followsKeys && (isRecorded || (isOwn && selectedKey !== undefined));
    const named = takesKey ? beats.filter(({ index }) => index > from) : [];

    const view = { ...(recorded ?? { stage, node: selectedNode }), isRecorded };
    const { key, ...rest } = caption === undefined ? {} : subjectOfCaption(caption, named, view);
    const subject = named.length > 0 && key !== undefined && (caption?.index ?? 0) > from ? { key, ...rest } : rest;
    if (!shallow(subject, before)) useStoryStore.setState({ subject });
    if (caption?.key !== undefined || position !== 'live') useStoryStore.setState({ typedKey: undefined });
  }

  private open(stage: UiState['stage']): void {
    this.isOpeningView = true;
    withoutHistoryEntry(() => useUiStore.setState({ stage }));
    this.isOpeningView = false;
  }

  private showTypedKey(): void {
    const { typed, lab } = this;
    clearTimeout(this.timer);
    if (typed === undefined || useUiStore.getState().viewPosition !== 'live') return;

    const { current, beats } = useStoryStore.getState();
    const request = current?.request && lab.trace.latest().requests.recent.get(current.request);
    if (request && (request.outcome === 'running' || beats.at(-1)?.id !== current?.id)) return;

    const unreadMs = request ? playbackOf(lab).state.caption.readAtMs - performance.now() : 0;
    if (unreadMs > 0) this.timer = setTimeout(() => this.showTypedKey(), unreadMs);
    else {
      this.typed = undefined;
      useStoryStore.setState({ typedKey: typed || undefined });
    }
  }
}
