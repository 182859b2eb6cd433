// Chooses the caption, and at the `auto` speed holds the live clock until each caption has been read.
import { isLargeCluster } from '../../../../base/cluster-size';
import { labTime, type NodeId } from '../../../../base/ids';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import type { Tempo } from '../../../../lab/playback/lesson-tempo';
import { isAutoSpeed, MESSAGE_SECONDS, messageSecondsOf } from '../../../../lab/playback/replay-pace';
import type { LabEvent } from '../../../../trace/events/event';
import type { Beat } from '../../../../trace/story/beat';
import { currentNodes } from '../../../context/nodes';
import { type Selected, storageNode } from '../../../selectors/subject';
import { useScreen } from '../../../session/use-screen';
import { type CaptionedBeat, type StoryNavigator, useStoryStore } from '../../../state/story-store';
import { type UiState, useUiStore, type ViewPosition } from '../../../state/ui-store';
import { pauseAsUser } from '../../../state/user-playback';
import { mainEventBefore, traceIndexOf } from '../../../state/view-at';
import { CatchUp } from './catch-up';
import { StoryFeed } from './story-feed';
import { flightTimes, followMessages, MIN_CAPTION_MS, readingMs, storyTempo } from './story-pace';

type Narration = NonNullable<Parameters<NonNullable<ObservableLab['narrate']>>[0]>;

/** Events that start no beat, so playback need not stop for them. Gossip starts beats only in its own view. */
const QUIET_KINDS = [
  'MessageSent',
  'MessageDelivered',
  'LogAppended',
  'ReadServed',
  'AntiEntropyStarted',
  'UtilisationReported',
] as const;
const GOSSIP_KINDS = ['HeartbeatRaised', 'MembershipMerged'] as const;
/** In a larger cluster, stopping after single events would slow playback too much. */
const MAX_NODES_WITH_STOPS = 12;
/** More unanswered requests than this are a crowd, for which the clock does not slow. */
const MAX_PACED_REQUESTS = 3;
/** An unread beat is skipped if the lab has moved on by this much, for example in `runFor`. */
const OUTDATED_US = 20_000;
/** For this long after a fault or its repair, its effects are awaited at `QUIET_PACE`. */
const AFTERMATH_US = 15_000_000;
const QUIET_PACE = 1;
/** The pace while a request has only its deadline left to wait for. */
const DEADLINE_PACE = 0.4;
/** The shortest interval between two updates of the story while the clock is not paced. */
const UNPACED_UPDATE_MS = 250;
/** Extends a hold that ends in a pause, so that the lab cannot run on before the pause reaches it. */
const PAUSE_MARGIN_MS = 300;
const PACING_CHOICES = ['selectedKey', 'waitsBetweenActions', 'dialog'] as const;
/** In a large cluster these replace the caption at once, because the grid already shows what they describe. */
const NEWS_KINDS = ['marked-down', 'news-spreading', 'news-complete'];
/** A replay that is further ahead of its caption has jumped. */
const MAX_LATE_CAPTIONS = 8;
/** A hurried caption gets this share of its reading time. */
const HURRIED_SHARE = 0.5;
/** The pace while the story catches up with the user. No caption holds the clock meanwhile. */
const CATCH_UP_PACE = 1;
const FOLLOWED_TOPICS: readonly Beat['topic'][] = ['request', 'hint', 'read-repair'];
const NOT_FOLLOWING = { until: labTime(0), pace: 0 };

/** How many of the user's actions a narrator has handled. The user can act before the narration has loaded. */
let handledActions = 0;

const isReplaying = (position: ViewPosition): boolean => position !== 'live' && position.playing === true;

/** In the Storage view, the selected key decides the node unless one is selected. */
const hasOtherSubject = (now: UiState, before: UiState): boolean =>
  now.stage !== before.stage ||
  now.showsEveryStep !== before.showsEveryStep ||
  now.selectedNode !== before.selectedNode ||
  (now.stage === 'storage' && now.selectedKey !== before.selectedKey);

const passingKinds = (): readonly LabEvent['kind'][] =>
  useUiStore.getState().stage === 'gossip' ? QUIET_KINDS : [...QUIET_KINDS, ...GOSSIP_KINDS];

export class Narrator implements StoryNavigator {
  private readonly feed: StoryFeed;
  private catchUp: CatchUp;
  /** The captions, and the same story with every step. */
  private beats: readonly CaptionedBeat[] = [];
  private steps: readonly Beat[] = [];
  private current: Beat | undefined;
  /** The ids of the beats that have been shown or skipped. */
  private readIds: ReadonlySet<number> = new Set();
  private shownAtMs = Number.NEGATIVE_INFINITY;
  /** The wall-clock time until which the current caption holds the clock. */
  private readAtMs = 0;
  private follow = NOT_FOLLOWING;
  /** The time of the last step whose messages have been followed. */
  private followedAt = -1;
  /** What must end before the narrator pauses the lab: the current beat, or all that an action caused. */
  private pauseAfter: { readonly what: 'beat' | 'action'; readonly since: number } | undefined;
  /** Set while the paused lab is moved beat by beat, so that beats of one instant are shown in turn. */
  private isStepping = false;
  /** The position that `goTo` chose for a beat. Several beats can share their last event. */
  private pinned: { readonly position: ViewPosition; readonly beat: Beat } | undefined;
  private programRequests: string[] = [];
  /** The end of the trace when it last gained an event for which the conductor stops. */
  private seen = { at: labTime(0), length: 0 };
  private lastSent: string | undefined;
  private updatedAtMs = Number.NEGATIVE_INFINITY;
  private isUpdateScheduled = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly lab: ObservableLab) {
    this.feed = new StoryFeed(lab.trace);
    this.catchUp = new CatchUp(lab);
  }

  /** Starts narrating. Returns a function that stops it and releases the clock. */
  connect(): () => void {
    const { lab } = this;
    const update = () => this.update();
    document.addEventListener('visibilitychange', update);
    const stops = [
      lab.on('events', (events) => this.onEvents(events)),
      lab.on('status', () => this.updateSoon()),
      useUiStore.subscribe((now, before) => this.onChoice(now, before)),
      useStoryStore.subscribe(({ actions, watched }, before) => {
        if (watched !== before.watched) this.onWatch(watched !== undefined);
        if (actions.started > before.actions.started) this.onAction();
        else if (actions !== before.actions) this.update();
      }),
    ];
    this.skipToEnd();
    if (useStoryStore.getState().actions.started > handledActions) this.onAction();
    else this.update();
    useStoryStore.setState({ navigator: this, tempo: this.tempoFrom(useUiStore.getState().viewPosition) });
    return () => {
      for (const stop of stops) stop();
      document.removeEventListener('visibilitychange', update);
      clearTimeout(this.timer);
      this.send(undefined);
      useStoryStore.setState({
        navigator: undefined,
        beats: [],
        steps: [],
        current: undefined,
        steppedTo: undefined,
        tempo: undefined,
      });
    };
  }

  latestBeats(): readonly Beat[] {
    this.refresh();
    return this.beats;
  }

  goTo(beat: Beat): void {
    const next = this.steps.find(({ at }) => at > beat.at)?.at ?? this.lab.now();
    const flights = flightTimes(beat, this.lab.trace).filter((us) => us > 0);
    const halfway = flights.length === 0 ? 0 : Math.floor(Math.min(...flights, next - beat.at) / 2);
    const position = { at: labTime(beat.at + halfway), index: beat.index };
    this.pinned = { position, beat };
    useUiStore.getState().goTo(position);
  }

  neighbour(direction: -1 | 1): Beat | undefined {
    const { beats, current } = this;
    const position = beats.findIndex(({ id }) => id === current?.id);
    if (position !== -1 || current === undefined) return beats[position + direction];

    // The caption is a step that the user has selected in the Story.
    const isLater = ({ index, id }: Beat) => (index - current.index || id - current.id) > 0;
    return direction === 1 ? beats.find(isLater) : beats.findLast((beat) => !isLater(beat));
  }

  async showNext(advance: (hasBeat: () => boolean) => Promise<void>): Promise<void> {
    const hasBeat = () => {
      this.refresh();
      return this.unread().length > 0;
    };
    this.pauseAfter = undefined;
    if (this.lab.status().transport !== 'paused') await pauseAsUser(this.lab);
    this.isStepping = true;
    if (!hasBeat()) await advance(hasBeat);
    const [beat] = this.unread();
    if (beat === undefined) return;
    this.show(beat);
    const glides = beat.messages.length > 0 && this.unread().length === 0 && isAutoSpeed(this.lab.status().speed);
    if (glides) this.pauseAfter = { what: 'beat', since: this.lab.now() };
    this.update();
    if (glides && this.lastSent !== undefined) await this.lab.play();
    else this.pauseAfter = undefined;
  }

  private onEvents(events: readonly LabEvent[]): void {
    const isByUser = useStoryStore.getState().actions.pending > 0;
    for (const event of events) {
      if (event.kind === 'RequestReceived' && !isByUser)
        this.programRequests = [...this.programRequests.slice(-1), event.request];
    }
    const passes = passingKinds();
    if (events.some(({ kind }) => !passes.includes(kind))) this.markSeen();
    if (useStoryStore.getState().steppedTo !== undefined) useStoryStore.setState({ steppedTo: undefined });
    this.updateSoon();
  }

  private markSeen(): void {
    this.seen = { at: this.lab.trace.lastAt, length: this.lab.trace.length };
  }

  private onChoice(now: UiState, before: UiState): void {
    if (now.stage !== before.stage) this.markSeen();
    if (now.waitsBetweenActions !== before.waitsBetweenActions)
      this.pauseAfter = now.waitsBetweenActions ? { what: 'action', since: -1 } : undefined;
    const position = now.viewPosition;
    const previous = before.viewPosition;
    if (position !== previous) {
      if (!(isReplaying(position) && isReplaying(previous)))
        useStoryStore.setState({ steppedTo: undefined, tempo: this.tempoFrom(position) });
      if (position === 'live') this.skipToEnd();
      else if (!isReplaying(previous) && position.at === this.lab.trace.beginsAt) this.current = undefined; // start over
    } else if (hasOtherSubject(now, before)) {
      // Background beats of the new view that are already past must not be narrated now.
      this.refresh(before);
      const unread = new Set(this.unread().map(({ id }) => id));
      this.refresh();
      this.markRead(({ id }) => !unread.has(id));
      if (!this.beats.some(({ id }) => id === this.current?.id))
        this.current = this.beats.findLast(({ id }) => this.readIds.has(id));
    } else if (PACING_CHOICES.every((choice) => now[choice] === before[choice])) return;
    this.update();
  }

  private tempoFrom(position: ViewPosition): Tempo | undefined {
    if (position === 'live' || !isReplaying(position)) return undefined;

    const tempo = storyTempo(this.beats, position.at, this.lab.now());
    return { after: (us, seconds) => tempo.after(us, (seconds * MESSAGE_SECONDS) / this.messageSeconds()) };
  }

  private messageSeconds(): number {
    return messageSecondsOf(this.lab.status().speed);
  }

  /** The run's beats and a watched request's have separate ids, so the caption cannot carry over. */
  private onWatch(isWatching: boolean): void {
    this.current = undefined;
    if (isWatching) return; // the move of the playhead follows
    this.skipToEnd();
    this.update();
  }

  private onAction(): void {
    const { waitsBetweenActions } = useUiStore.getState();
    handledActions = useStoryStore.getState().actions.started;
    if (this.lastSent !== undefined && this.lab.status().transport === 'playing') {
      this.catchUp.hurry();
      if (this.current !== undefined)
        this.readAtMs = Math.min(this.readAtMs, this.shownAtMs + this.captionMs(this.current));
    } else this.skipToEnd();

    this.pauseAfter = waitsBetweenActions ? { what: 'action', since: this.lab.now() } : undefined;
    useStoryStore.setState({ steppedTo: undefined });
    // Resume only after the action's command is queued, so that no lab time passes before it.
    if (waitsBetweenActions) setTimeout(() => void this.lab.play().catch(() => undefined)); // failures appear in the status
    this.update();
  }

  private markRead(isRead: (beat: Beat, position: number) => boolean): void {
    const read = this.beats.filter((beat, position) => this.readIds.has(beat.id) || isRead(beat, position));
    this.readIds = new Set(read.map(({ id }) => id));
  }

  private skipToEnd(): void {
    this.refresh();
    this.current = this.beats.at(-1);
    this.markRead(() => true);
    this.catchUp = new CatchUp(this.lab);
    this.readAtMs = 0;
    this.shownAtMs = Number.NEGATIVE_INFINITY;
    this.isStepping = false;
  }

  private refresh({ selectedKey, selectedNode, stage, showsEveryStep }: UiState = useUiStore.getState()): void {
    const { watched } = useStoryStore.getState();
    if (watched !== undefined) {
      this.beats = watched.beats;
      this.steps = watched.beats;
      return;
    }

    const { story } = this.feed;
    const { current, beats } = this;
    this.feed.catchUp(selectedKey);
    const isLesson = useScreen.getState().guide !== undefined; // the picture must follow the lesson's own captions
    const node = stage === 'storage' ? this.storageNode({ node: selectedNode, key: selectedKey }, isLesson) : undefined;
    const focus = { view: stage, node };
    this.steps = isLesson ? this.feed.beats(focus) : this.feed.captions(focus, 'every-step');
    this.beats = isLesson || showsEveryStep ? this.steps : this.feed.captions(focus);
    if (story === this.feed.story) this.current = this.beats.find(({ id }) => id === current?.id) ?? current;
    else {
      // The story was read again, with other ids. If the history before a reload has arrived, its last writes are news.
      const reload = this.beats.findLast(({ kind }) => kind === 'reloaded');
      const isNews = ({ kind, at }: Beat) =>
        kind === 'write-interrupted' && at === reload?.at && !beats.some((old) => old.kind === kind && old.at === at);
      this.current = this.beats.findLast(({ index }) => index <= (current?.index ?? Number.POSITIVE_INFINITY));
      this.readIds = new Set();
      this.markRead((beat) => beat.at <= (this.current?.at ?? 0) && !isNews(beat));
    }
  }

  private storageNode(selected: Selected, isLesson: boolean): NodeId | undefined {
    const { lab } = this;
    return storageNode(
      { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config },
      selected,
      isLesson,
    );
  }

  private unread(): readonly Beat[] {
    const unread = this.catchUp.select(this.beats.filter(({ id }) => !this.readIds.has(id)));
    const recent = unread.filter(
      (beat) =>
        this.lab.now() - beat.at <= OUTDATED_US || beat.kind === 'write-interrupted' || this.catchUp.isHurried(beat),
    );
    return recent.length > 0 ? recent : unread.slice(-1);
  }

  private captionMs(beat: Beat): number {
    if (beat.kind === 'news-spreading') return MIN_CAPTION_MS;

    const isHurried = this.catchUp.isHurried(beat) && useUiStore.getState().viewPosition === 'live';
    return Math.max(MIN_CAPTION_MS, (isHurried ? HURRIED_SHARE : 1) * readingMs(beat));
  }

  private show(beat: Beat): void {
    const shown = this.beats.indexOf(beat);
    this.current = beat;
    this.markRead((_, position) => position <= shown);
    this.shownAtMs = performance.now();
    this.readAtMs = this.shownAtMs + this.captionMs(beat);
    this.follow = followMessages(beat, this.lab.trace, this.messageSeconds()) ?? this.follow;
  }

  private updateSoon(): void {
    const waitMs = this.updatedAtMs + UNPACED_UPDATE_MS - performance.now();
    if (this.lastSent !== undefined || this.pauseAfter !== undefined || waitMs <= 0) this.update();
    else if (!this.isUpdateScheduled) {
      this.isUpdateScheduled = true;
      this.wakeIn(waitMs);
    }
  }

  private wakeIn(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.update(), ms);
  }

  private update(): void {
    clearTimeout(this.timer);
    this.isUpdateScheduled = false;
    this.updatedAtMs = performance.now();
    this.refresh();
    const position = useUiStore.getState().viewPosition;
    const isPaced = position === 'live' && this.canPace();
    if (position === 'live' && useStoryStore.getState().watched !== undefined) return; // watching begins or ends

    const isRushing =
      isPaced && this.lab.status().transport === 'playing' && !this.isStepping && this.catchUp.isBehind();
    if (isRushing) this.catchUp.hurry();
    if (position === 'live') this.chooseLiveCaption(isPaced);
    else this.choosePastCaption(position);
    if (isPaced && !isRushing) this.followLatestStep();

    const { beats, steps, current } = this;
    const shown = useStoryStore.getState();
    if (shown.beats !== beats || shown.steps !== steps || shown.current !== current)
      useStoryStore.setState({ beats, steps, current });
    if (position === 'live') this.pauseIfFinished();
    this.send(isPaced ? this.narration(isRushing) : undefined);
  }

  /** The picture plays the messages of a request, a hint or a read repair, even if no caption describes them. */
  private followLatestStep(): void {
    const step = this.steps.findLast(({ messages }) => messages.length > 0);
    if (step === undefined || step.at <= this.followedAt) return;

    this.followedAt = step.at;
    if (FOLLOWED_TOPICS.includes(step.topic) && step.kind !== 'hint-retried' && !this.catchUp.isHurried(step))
      this.follow = followMessages(step, this.lab.trace, this.messageSeconds()) ?? this.follow;
  }

  /** A program's awaited calls, crowds of requests and the read behind the Resolve dialog are not slowed. */
  private canPace(): boolean {
    const open = this.feed.story.unansweredRequests;
    const isCrowded =
      this.feed.story.hasTraffic || open.size > MAX_PACED_REQUESTS || this.programRequests.some((id) => open.has(id));
    const isHidden = document.hidden || useUiStore.getState().dialog === 'resolve';
    const { speed, transport } = this.lab.status();
    return isAutoSpeed(speed) && transport !== 'on-demand' && this.lab.narrate !== undefined && !isCrowded && !isHidden;
  }

  private chooseLiveCaption(isPaced: boolean): void {
    const { transport } = this.lab.status();
    const unread = this.unread();
    const isPlaying = transport === 'playing';
    if (isPlaying && this.pauseAfter?.what !== 'beat') this.isStepping = false;
    const isNews =
      NEWS_KINDS.includes(unread.at(-1)?.kind ?? '') &&
      isLargeCluster(this.lab.config.nodes.length) &&
      this.feed.story.isInProgress(this.lab.now()) !== 'request';
    const beat = isPaced && isPlaying && !isNews ? unread[0] : unread.at(-1);
    const dueMs = !isPlaying || isNews ? 0 : isPaced ? this.readAtMs : this.shownAtMs + MIN_CAPTION_MS;
    // A pause keeps the caption that is being read, unless the lab is then moved by other means.
    const isKept = this.isStepping || (transport === 'paused' && beat?.at === this.pausedAt());
    if (beat !== undefined && !isKept && performance.now() >= dueMs) this.show(beat);

    const nextMs = (isPaced ? this.readAtMs : this.shownAtMs + MIN_CAPTION_MS) - performance.now();
    if (nextMs > 0) this.wakeIn(nextMs + 1);
  }

  private pausedAt(): number | undefined {
    return this.current !== undefined && this.lab.trace.lastAt === this.current.at ? this.current.at : undefined;
  }

  private choosePastCaption(position: Exclude<ViewPosition, 'live'>): void {
    const { beats, current, pinned } = this;
    const index = traceIndexOf(this.lab, position);
    const latest = beats.findLast((beat) => beat.index <= index);
    // A position with an index was reached by stepping, unless it is that of a beat.
    const exact =
      position.index === undefined ? undefined : [...this.steps, ...beats].findLast((beat) => beat.index === index);
    const isStep = position.index !== undefined && exact === undefined;
    const steppedTo = isStep ? mainEventBefore(this.lab, index) : undefined;
    if (useStoryStore.getState().steppedTo !== steppedTo) useStoryStore.setState({ steppedTo });
    if (pinned?.position === position) this.current = pinned.beat;
    else if (position.playing !== true || latest === undefined) this.current = exact ?? latest;
    else if (this.isBehind(latest)) this.show(this.neighbour(1) ?? latest);
    else if (current?.at !== latest.at) this.show(beats.find(({ at }) => at === latest.at) ?? latest);
    else if (current !== latest && performance.now() >= this.readAtMs) this.show(this.neighbour(1) ?? latest);
  }

  /** Whether a narrated replay has passed the instant of its caption. Even after a late frame, it skips no caption. */
  private isBehind(latest: Beat): boolean {
    const passed = this.beats.filter(({ at }) => (this.current?.at ?? latest.at) < at && at <= latest.at).length;
    return isAutoSpeed(this.lab.status().speed) && passed > 0 && passed <= MAX_LATE_CAPTIONS;
  }

  private isActionOver(): boolean {
    const now = this.lab.now();
    const isBusy = this.feed.story.hasTraffic || this.feed.story.isInProgress(now) !== undefined;
    const hasRun = this.lab.trace.lastAt >= (this.pauseAfter?.since ?? 0) || now > (this.pauseAfter?.since ?? 0);
    return hasRun && !isBusy && now >= this.follow.until && useStoryStore.getState().actions.pending === 0;
  }

  private pauseIfFinished(): void {
    const { pauseAfter } = this;
    if (pauseAfter === undefined || this.lab.status().transport !== 'playing') return;
    const isRead = this.lastSent === undefined || (performance.now() >= this.readAtMs && this.unread().length === 0);
    if (!isRead || (pauseAfter.what === 'action' && !this.isActionOver())) return;
    this.pauseAfter = undefined;
    this.readAtMs = performance.now() + PAUSE_MARGIN_MS;
    void pauseAsUser(this.lab).catch(() => undefined); // a failure appears in the lab's status
  }

  /** The least pace between two beats. It is 0 if the plain `auto` speed is fast enough. */
  private quietPace(): number {
    const step = this.steps.at(-1);
    const now = this.lab.now();
    if (this.feed.story.isInProgress(now) === 'request')
      return step?.kind === 'timed-out' && step.messages.length === 0 ? DEADLINE_PACE : 0;
    const change = this.beats.findLast(({ topic }) => topic === 'fault' || topic === 'ring');
    const isAftermath = change !== undefined && now - change.at < AFTERMATH_US;
    return isAftermath && this.pauseAfter === undefined ? QUIET_PACE : 0;
  }

  private narration(isRushing: boolean): Narration {
    const { lab, pauseAfter } = this;
    const hasStops = lab.config.nodes.length <= MAX_NODES_WITH_STOPS;
    const stops = { seenAt: this.seen.at, passes: hasStops ? passingKinds() : undefined };
    if (isRushing) return { ...stops, holdMs: 0, glides: true, follow: NOT_FOLLOWING, minPace: CATCH_UP_PACE };

    const isQueued = this.unread().length > 0;
    const endsInPause = pauseAfter !== undefined && (pauseAfter.what === 'beat' || this.isActionOver());
    // Without stops, a caption that held the clock would freeze an epidemic just after the moment that it describes.
    const holds = this.current?.kind !== 'news-spreading';
    const leftMs = holds ? Math.max(0, this.readAtMs - performance.now()) : 0;
    return {
      ...stops,
      holdMs: leftMs + (isQueued || endsInPause ? PAUSE_MARGIN_MS : 0),
      glides: !isQueued,
      follow: this.follow,
      minPace: hasStops ? this.quietPace() : 0,
    };
  }

  /** Sends the narration if it has changed, or if the conductor is waiting for the page to see an event. */
  private send(narration: Narration | undefined): void {
    const id =
      narration &&
      JSON.stringify({
        ...narration,
        seen: this.seen,
        holdMs: narration.holdMs > 0 && [this.readAtMs, this.pauseAfter],
      });
    if (id === this.lastSent) return;
    this.lastSent = id;
    this.lab.narrate?.(narration).catch(() => undefined); // a closed or failed lab reports that in its status
  }
}
