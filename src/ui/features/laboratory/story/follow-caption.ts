// Keeps the picture on the subject of its caption: the caption's key and, in a shared run, the view that was open.

import { parseStage } from '../../../../base/view-names';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { endOfRun, type Run } from '../../../../lab/runs/run-file';
import type { Beat } from '../../../../trace/story/beat';
import { isLoaded } from '../../../selectors/subject';
import { shownRun, useRuns } from '../../../state/runs';
import { useStoryStore } from '../../../state/story-store';
import { type UiState, useUiStore } from '../../../state/ui-store';
import { withoutHistoryEntry } from '../../../state/view-history';
import { keyOfCaption, viewOfBeat } from './recorded-views';
import type { StoryFeed } from './story-feed';

/** The runs in which the recipient has chosen a view of their own. */
const overridden = new WeakSet<ObservableLab>();

/** Returns a function that stops following. Lessons and exercises choose their own subjects. */
export function followCaption(lab: ObservableLab, feed: StoryFeed): () => void {
  const run = shownRun(useRuns.getState());
  if (run?.activity !== undefined) return () => undefined;

  const isShared = run?.source.shown !== undefined && run.fork === undefined;
  return new Follower(lab, feed, isShared ? run.source : undefined).connect();
}

class Follower {
  /** The caption when it was last considered, and whether it was that of the live lab. */
  private last: { readonly caption: Beat | undefined; readonly isLive: boolean } | undefined;
  private isSelecting = false;
  /** A key that the user selects together with a moment takes precedence over that moment's caption. */
  private hasUserSelected = false;

  constructor(
    private readonly lab: ObservableLab,
    private readonly feed: StoryFeed,
    private readonly shared: Run | undefined,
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
      this.follow();
    });

    // The stores change while playback handles an input, so the selection waits until that is over.
    const followSoon = () => queueMicrotask(() => isConnected && this.follow());
    const stops = [
      useStoryStore.subscribe(followSoon),
      useUiStore.subscribe((now, before) => {
        this.noteChoice(now, before);
        followSoon();
      }),
    ];
    return () => {
      isConnected = false;
      clearTimeout(start);
      for (const stop of stops) stop();
    };
  }

  private noteChoice(now: UiState, before: UiState): void {
    // Slides are drawn behind their dialog, and leave the selection as they found it.
    if (this.isSelecting || now.dialog === 'share' || this.last === undefined || !this.isShown()) return;

    if (now.selectedKey !== before.selectedKey) {
      this.hasUserSelected = true;
      this.feed.chosen = undefined;
    }
    if (now.stage !== before.stage && now.viewPosition !== 'live') {
      overridden.add(this.lab);
      this.feed.recording = undefined;
    }
  }

  private isShown(): boolean {
    const runs = useRuns.getState();
    return (shownRun(runs)?.lab ?? runs.mainLab) === this.lab;
  }

  private follow(): void {
    const { current: caption, watched } = useStoryStore.getState();
    const { viewPosition, dialog, question, explained } = useUiStore.getState();
    const { last, hasUserSelected } = this;
    const isLive = viewPosition === 'live';
    this.last = { caption, isLive };
    this.hasUserSelected = false;
    if (hasUserSelected || !this.isShown() || (dialog ?? question ?? explained ?? watched) !== undefined) return;
    if (last !== undefined && last.caption?.id === caption?.id && last.isLive === isLive) return;

    if (!isLive) this.followPast(caption, viewPosition);
    else if (last?.isLive === false) this.returnToPresent(caption);
    else if (caption !== undefined && caption.index > (last?.caption?.index ?? caption.index)) this.followLive(caption);
  }

  /** Without a selection, the Ring follows the caption by itself. A program that drives the clock keeps the selection. */
  private followLive({ key }: Beat): void {
    const { stage, selectedKey } = useUiStore.getState();
    const isNarrated = this.lab.status().transport !== 'on-demand' && !isLoaded(this.lab.trace.latest());
    if (isNarrated && stage === 'ring' && selectedKey !== undefined) this.select({ selectedKey: key ?? selectedKey });
  }

  private followPast(current: Beat | undefined, position: Exclude<UiState['viewPosition'], 'live'>): void {
    const { stage, selectedKey } = useUiStore.getState();
    const caption = current ?? useStoryStore.getState().beats[0];
    const isSharedMoment = position.at === this.shared?.shown?.at && position.playing !== true;
    const isFollowed = this.shared === undefined ? stage === 'ring' && selectedKey !== undefined : !isSharedMoment;
    if (caption !== undefined && isFollowed) this.show(caption);
  }

  private returnToPresent(caption: Beat | undefined): void {
    const { chosen } = this.feed;
    if (this.shared !== undefined && caption !== undefined) this.show(caption);
    else if (chosen !== undefined) this.select({ selectedKey: chosen.key });
  }

  private show(caption: Beat): void {
    const { recording } = this.feed;
    const isRecorded = recording !== undefined && caption.at <= recording.until;
    const view = isRecorded ? viewOfBeat(recording.views, caption, this.lab.trace) : undefined;
    this.select({
      selectedKey: keyOfCaption(caption, useStoryStore.getState().beats) ?? useUiStore.getState().selectedKey,
      ...(view && { stage: parseStage(view.stage) ?? 'ring', selectedNode: view.node }),
    });
  }

  private select(subject: Partial<UiState>): void {
    this.feed.chosen ??= { key: useUiStore.getState().selectedKey };
    this.isSelecting = true;
    withoutHistoryEntry(() => useUiStore.setState(subject));
    this.isSelecting = false;
  }
}
