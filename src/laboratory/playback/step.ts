// Playback as a pure function. Each step catches up with the present, applies its input, and then decides in turn on the
// caption, the queue, the picture, the holds and the pace.

import { assertUnreachable } from '#base/assert.ts';
import { isAutoSpeed } from '#simulator/lab/playback/replay-pace.ts';
import { hasWorkUnderWay } from '#simulator/trace/facts/request-progress.ts';
import { isBadNews } from '#simulator/trace/story/step-kinds.ts';
import { mainEventBefore } from '../state/view-at';
import * as captions from './caption';
import { choose, expireChoice } from './choice';
import * as clocks from './clock';
import type { Effect, Input } from './messages';
import { isAboutOtherKey } from './narrated';
import * as paces from './pace';
import { followPicture, MAX_PICTURE_WAIT_MS } from './picture-wait';
import {
  type Action,
  type Caption,
  hasEnded,
  isReplaying,
  type Narration,
  NOT_FOLLOWING,
  type Now,
  type Playback,
  type Turn,
  type Wait,
} from './playback';
import * as queues from './queue';

const AUTOMATIC_INPUTS: readonly Input['kind'][] = ['Tick', 'TransportSet', 'ActionEnded', 'Choose'];

export function step(state: Playback, input: Input, now: Now): { state: Playback; effects: readonly Effect[] } {
  if (input.kind === 'EventsArrived') {
    const queue = input.events.reduce(queues.noteEvent, state.queue);
    const steppedTo = state.page.position === 'live' ? undefined : state.steppedTo;
    return { state: { ...state, queue, steppedTo, pace: paces.noteEvents(state, input.events, now) }, effects: [] };
  }

  const transition = new Transition(state, now);
  transition.catchUp(input);
  transition.apply(input);
  transition.chooseCaption();
  transition.followPlayhead(state);
  transition.advanceQueue();
  transition.followChoice(state);
  transition.decideHolds();
  transition.sendPace();
  transition.sendTransport(input.kind === 'Play' || input.kind === 'Toggle');
  return transition;
}

/** Collects the next state and the effects of one step. */
class Transition {
  readonly state: { -readonly [Part in keyof Playback]: Playback[Part] };
  readonly effects: Effect[] = [];
  private readonly isPaced: boolean;

  constructor(
    before: Playback,
    private readonly now: Now,
  ) {
    this.state = { ...before };
    this.isPaced = paces.isPaced(before.pace, now);
  }

  catchUp({ kind }: Input): void {
    const { state, now } = this;
    if (kind === 'TransportSet') state.clock = { ...state.clock, pendingCalls: state.clock.pendingCalls - 1 };
    if (!AUTOMATIC_INPUTS.includes(kind)) state.clock = clocks.wake(state.clock, now);
    if (now.page.stage !== state.page.stage) state.pace = paces.markSeen(state.pace, now);

    state.clock = clocks.followPage(clocks.followLab(state.clock, now), state.page, now);
    state.caption = captions.followStory(state, now);
    Object.assign(state, followPicture(state, now));
    state.page = now.page;
    state.story = now.story;
  }

  apply(input: Exclude<Input, { kind: 'EventsArrived' }>): void {
    const { state, now } = this;
    switch (input.kind) {
      case 'Tick':
      case 'UserActive':
      case 'TransportSet':
        break;

      case 'Play':
        state.clock = clocks.play(state.clock);
        break;
      case 'PlayOn':
        state.clock = { ...clocks.play(state.clock), stopsAfter: undefined };
        break;
      case 'Pause':
        state.clock = clocks.pause(state.clock);
        break;
      case 'Toggle':
        this.toggle();
        break;
      case 'SetSpeed':
        state.clock = { ...state.clock, usersSpeed: input.speed };
        this.effects.push(input);
        break;
      case 'Hold':
      case 'Release':
        state.clock = clocks.withHold(state.clock, input.reason, input.kind === 'Hold');
        break;
      case 'Restore':
        state.clock = clocks.restore(state.clock, input.saved, now);
        break;

      case 'Act':
        this.enqueue(input.id, input.turn);
        break;
      case 'ActionEnded':
        this.endAction(input.id);
        break;
      case 'DropAction':
        state.queue = { ...state.queue, actions: state.queue.actions.filter(({ id }) => id !== input.id) };
        break;
      case 'ActNow':
        this.actNow();
        break;
      case 'AwaitRepair':
        this.awaitRepair();
        break;
      case 'GiveUp': {
        const isAwaited = (action: Action) => action.client === input.client && action.state === 'sent';
        state.queue = queues.changeActions(state.queue, isAwaited, { state: 'given-up' });
        break;
      }

      case 'Pin':
        state.caption = { ...state.caption, pinned: input };
        break;
      case 'Stepped':
        state.steppedTo = input.event;
        break;
      case 'SeekCaption':
        state.clock = clocks.pause(state.clock);
        state.caption = { ...state.caption, isSeeking: true };
        break;
      case 'ShowNextCaption':
        this.showNextCaption();
        break;
      case 'Choose':
        state.choice = choose(state, input.changes);
        break;
      default:
        assertUnreachable(input);
    }
  }

  private toggle(): void {
    const { state } = this;
    const { position, hasGuests } = this.now.page;
    if (position === 'live') {
      state.clock = clocks.isRunning(state.clock) ? clocks.pause(state.clock) : clocks.play(state.clock);
      return;
    }

    // Students wait while the lab is paused, so their teacher's Play goes on beyond the end of the history.
    if (hasGuests && !isReplaying(position)) state.clock = clocks.play(state.clock);
    this.effects.push({ kind: 'SetReplay', isPlaying: !isReplaying(position) });
  }

  private enqueue(id: number, turn: Turn): void {
    const { state, now } = this;
    const clock = clocks.onAction(state.clock, now);
    const queue = queues.inheritRequests(state.queue, now);

    // While the lab is not playing, the user or a program has chosen the moment of a fault.
    const isMomentChosen = clock.choice !== 'playing' && queues.nextAction(queue, now) === undefined;
    const actsAtOnce = turn.kind === 'immediate' || (turn.kind !== 'request' && isMomentChosen);

    const message = actsAtOnce ? undefined : queues.rejectionOf(queue, turn);
    if (message !== undefined) {
      this.effects.push({ kind: 'RejectAction', id, message });
      return;
    }

    // Between actions, a repair runs only if the user chooses that. So a request asks, and a fault goes ahead.
    const { waitsBetweenActions, isCovered } = now.page;
    const asks = waitsBetweenActions && turn.kind === 'request' && !isCovered;
    const skipsRepair = turn.skipsRepair === true || (waitsBetweenActions && turn.kind === 'change');
    const action: Action = { ...turn, id, state: 'queued', asks, skipsRepair };
    state.clock = clock;
    state.queue = { ...queue, actions: [...queue.actions, action] };
    if (actsAtOnce) this.start(action);
  }

  private start({ id }: Action): void {
    const { state, now } = this;
    if (id === undefined) return;

    state.queue = queues.changeActions(state.queue, (action) => action.id === id, { state: 'sent' });
    state.pace = { ...state.pace, follow: NOT_FOLLOWING };
    if (state.clock.advancesTo === 'next-action') state.clock = { ...state.clock, advancesTo: undefined };

    if (this.isPaced && clocks.isRunning(state.clock)) state.caption = captions.overtake(state.caption, now);
    else if (!state.caption.isSeeking) state.caption = captions.skipToEnd(now);
    this.effects.push({ kind: 'StartAction', id });
  }

  private endAction(id: number): void {
    const { state, now } = this;
    const isBatch = state.queue.actions.some((action) => action.id === id && action.kind === 'batch');
    state.queue = queues.changeActions(state.queue, (action) => action.id === id, { state: 'answered' });
    state.caption = captions.catchUp(state.caption, now);
    if (isBatch) state.queue = queues.inheritRequests(state.queue, now); // they are answered, but may not be over
  }

  private actNow(): void {
    const { state, now } = this;
    const action = state.queue.wait?.action;
    if (action === undefined || queues.requestBefore(state.queue, action) !== undefined) return;

    state.clock = clocks.onAction(state.clock, now);
    this.start(action);
  }

  private awaitRepair(): void {
    const { state, now } = this;
    if (state.queue.wait?.after !== 'repair') return;

    state.clock = clocks.onAction(state.clock, now);
    if (state.clock.choice === 'paused') state.clock = { ...state.clock, advancesTo: 'next-action' };
  }

  /** At the `auto` speed, the beat's messages travel while its caption is read. */
  private showNextCaption(): void {
    const { state, now } = this;
    const [beat, following] = captions.unreadBeats(state.caption, now);
    state.caption = { ...state.caption, isSeeking: false };
    if (beat === undefined) return;

    state.choice = { view: state.choice.view };
    this.setLiveCaption(captions.show(state.caption, beat, now));
    if (this.isPaced && beat.messages.length > 0 && following === undefined && !clocks.isRunning(state.clock))
      state.clock = { ...state.clock, advancesTo: 'end-of-caption' };
  }

  private setLiveCaption(caption: Caption): void {
    const { state, now } = this;
    if (caption.current !== undefined && caption.current !== state.caption.current)
      state.pace = paces.followBeat(state.pace, caption.current, now);
    state.caption = caption;
  }

  /** The wait through which the clock hurries, if there is one. */
  private get hurriedWait(): Wait | undefined {
    const { clock, queue } = this.state;
    const isFree = clocks.isRunning(clock) && clock.advancesTo !== 'end-of-caption';
    return isFree && queue.wait?.phase !== 'stuck' ? queue.wait : undefined;
  }

  private get captioning(): captions.Captioning {
    if (!clocks.isRunning(this.state.clock)) return 'stopped';
    if (!this.isPaced) return 'trailing';
    return this.hurriedWait === undefined ? 'paced' : 'hurried';
  }

  chooseCaption(): void {
    const { state, now } = this;
    const { position } = now.page;
    if (now.story === undefined) return;

    if (state.pictureWait?.isHolding) {
      this.effects.push({ kind: 'Wake', atMs: state.pictureWait.sinceMs + MAX_PICTURE_WAIT_MS });
      if (isReplaying(position)) return;
    }

    if (position !== 'live') state.caption = captions.choosePastCaption(state.caption, position, now);
    else if (!now.story.isWatched && state.clock.advancesTo !== 'end-of-caption')
      this.setLiveCaption(captions.chooseLiveCaption(state.caption, this.captioning, now));
  }

  followPlayhead(before: Playback): void {
    const { state, now } = this;
    const { position } = now.page;
    const hasMoved = position !== before.page.position;
    const hasJumped = hasMoved && !(isReplaying(position) && isReplaying(before.page.position));
    if (position === 'live' || now.story === undefined) {
      state.tempo = undefined;
      if (hasMoved) state.steppedTo = undefined;
      return;
    }

    const isNew = hasJumped || before.story === undefined;
    if (isNew) state.tempo = isReplaying(position) ? now.story.timeReplay?.(position) : undefined;

    // A position with an index was reached by stepping, unless it is that of a beat. That depends on the view.
    const { index } = position;
    const { current } = state.caption;
    if (isNew || current !== before.caption.current)
      state.steppedTo = index === undefined || index === current?.index ? undefined : mainEventBefore(now, index);
  }

  followChoice(before: Playback): void {
    const { state, now } = this;
    const following = now.story?.following;
    if (following === undefined) return;

    state.choice = expireChoice(state, before);

    // The clock does not wait for a caption about another key, unless it is bad news.
    const { current, readAtMs } = state.caption;
    const isAwaited = now.page.position === 'live' && readAtMs > now.ms && current !== undefined;
    if (isAwaited && !isBadNews(current) && isAboutOtherKey(state, following.choices)) {
      state.caption = { ...state.caption, readAtMs: now.ms };
      this.effects.push({ kind: 'Wake', atMs: now.ms });
    }
  }

  advanceQueue(): void {
    const { state, now } = this;
    state.queue = queues.withoutFinished(state.queue, now);
    if (state.queue.actions.length === 0 && state.queue.wait === undefined) return;

    const wait = this.startDueActions() ?? this.stuckWait();
    state.queue = { ...state.queue, wait };

    // The request asks once. Whatever starts the clock again lets it wait for the repair.
    if (wait?.after === 'repair' && wait.action.asks) {
      state.queue = queues.changeActions(state.queue, ({ id }) => id === wait.action.id, { asks: false });
      state.clock = clocks.withHold(state.clock, 'between-actions', now.page.waitsBetweenActions);
    }
  }

  /** Returns the wait of the first action that is not due. */
  private startDueActions(): Wait | undefined {
    const { state, now } = this;
    for (let action = queues.nextAction(state.queue, now); action; action = queues.nextAction(state.queue, now)) {
      const after = queues.obstacleTo(action, state.queue, now);
      if (after !== undefined) return { action, after, phase: 'hurrying' };
      this.start(action);
    }
    return undefined;
  }

  private stuckWait(): Wait | undefined {
    const [action] = queues.queuedActions(this.state.queue);
    const after = action && queues.requestBefore(this.state.queue, action);
    return action && after && { action, after, phase: 'stuck' };
  }

  private get isCaptionRead(): boolean {
    const { state, now } = this;
    if (!this.isPaced) return true;
    return now.ms >= state.caption.readAtMs && captions.unreadBeats(state.caption, now).length === 0;
  }

  private get isIdle(): boolean {
    const { state, now } = this;
    return !queues.isBusy(state.queue, now) && !hasWorkUnderWay(now.trace.latest(), now.status.now);
  }

  /** With Wait between actions, whether all that the last action caused has happened. */
  private get isActionOver(): boolean {
    const { clock, pace } = this.state;
    const { status, trace } = this.now;
    if (clock.stopsAfter === undefined) return false;

    const hasRun = trace.lastAt >= clock.stopsAfter || status.now > clock.stopsAfter;
    return hasRun && status.now >= pace.follow.until && this.isIdle;
  }

  private get mayRest(): boolean {
    const { page, status } = this.now;
    if (!clocks.isUnattended(this.state.clock, this.now) || page.hasProgram || page.hasGuests) return false;
    return isAutoSpeed(status.speed) && this.isIdle;
  }

  decideHolds(): void {
    const { state, now } = this;
    if (this.captioning === 'paced') state.pace = paces.followLatestStep(state, now);

    const { advancesTo } = state.clock;
    const hasArrived =
      advancesTo === 'end-of-caption'
        ? !this.isPaced || now.ms >= state.caption.readAtMs
        : advancesTo === 'next-action' && state.queue.wait === undefined;
    if (hasArrived) state.clock = { ...state.clock, advancesTo: undefined };

    const mode = clocks.modeOf(state.clock);
    if (mode === 'playing' && this.isActionOver && this.isCaptionRead)
      state.clock = { ...clocks.withHold(state.clock, 'between-actions', true), stopsAfter: undefined };
    else if (mode === 'playing' && this.mayRest && this.isCaptionRead)
      state.clock = clocks.withHold(state.clock, 'rest', true);
    else if (mode === 'rest') state.clock = clocks.withHold(state.clock, 'rest', this.mayRest);

    const isHidden = state.clock.holds.includes('hidden-embed');
    if (isHidden ? isReplaying(now.page.position) : state.clock.isReplayHeld) {
      state.clock = { ...state.clock, isReplayHeld: isHidden };
      this.effects.push({ kind: 'SetReplay', isPlaying: !isHidden });
    }
  }

  private narration(): Narration | undefined {
    const { state, now, hurriedWait: wait } = this;
    if (wait !== undefined) return paces.hurriedNarration(state.pace, wait, now);
    if (!this.isPaced) return paces.plainNarration(state.pace, now);

    const endsInPause = clocks.modeOf(state.clock) !== 'playing' || this.isActionOver;
    return paces.pacedNarration(state, endsInPause, now);
  }

  /** Sends the narration if it has changed, or if the conductor is waiting for the page to see an event. */
  sendPace(): void {
    const { state, now, hurriedWait: wait } = this;
    const narration = this.narration();
    const isInteractive = this.isPaced || wait !== undefined;
    const hold = narration?.holdMs ? [state.caption.readAtMs, clocks.modeOf(state.clock), wait?.action.id] : 0;
    const sentId = narration && JSON.stringify({ ...narration, holdMs: hold, seen: isInteractive && state.pace.seen });

    if (sentId !== state.pace.sentId) this.effects.push({ kind: 'Narrate', narration });
    state.pace = { ...state.pace, sentId, isInteractive };

    const atMs = captions.dueAtMs(state.caption, this.captioning);
    if (atMs > now.ms) this.effects.push({ kind: 'Wake', atMs });
  }

  /** Comes after `StartAction`, so that a clock which starts for an action does not run before it. */
  sendTransport(reportsError: boolean): void {
    const { clock } = this.state;
    const transport = clocks.wantedTransport(clock);
    if (transport === clock.transport || transport === 'on-demand' || hasEnded(this.now.status)) return;

    this.state.clock = { ...clock, transport, pendingCalls: clock.pendingCalls + 1 };
    this.effects.push({ kind: 'SetTransport', transport, reportsError });
  }
}
