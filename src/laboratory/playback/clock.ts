// Decides whether the lab's clock runs: the choice of play or pause, and the reasons to hold it.
import type { SavedPlayback } from './messages';
import type { Clock, Hold, Mode, Now, Page, Transport } from './playback';

const REST_AFTER_MS = 5 * 60_000;
const HIDDEN_REST_AFTER_MS = 60_000;

export function modeOf({ choice, holds, advancesTo }: Clock): Mode {
  if (advancesTo !== undefined) return holds.find((hold) => hold !== 'between-actions') ?? 'advancing';
  return choice === 'playing' ? (holds.at(-1) ?? 'playing') : choice;
}

export function wantedTransport(clock: Clock): Transport {
  const mode = modeOf(clock);
  if (mode === 'on-demand') return mode;
  return mode === 'playing' || mode === 'advancing' ? 'playing' : 'paused';
}

export const isRunning = (clock: Clock): boolean => wantedTransport(clock) === 'playing';

export function withHold(clock: Clock, hold: Hold, isHeld: boolean): Clock {
  if (clock.holds.includes(hold) === isHeld) return clock;
  return { ...clock, holds: isHeld ? [...clock.holds, hold] : clock.holds.filter((other) => other !== hold) };
}

export const wake = (clock: Clock, { ms }: Now): Clock => ({ ...withHold(clock, 'rest', false), inputAtMs: ms });

export const isUnattended = ({ inputAtMs }: Clock, { ms, page }: Now): boolean =>
  ms - inputAtMs >= (page.isTabHidden ? HIDDEN_REST_AFTER_MS : REST_AFTER_MS);

export const play = (clock: Clock): Clock => ({
  ...withHold(clock, 'between-actions', false),
  choice: 'playing',
  chosenBy: 'user',
  advancesTo: undefined,
});

/** A clock that waits for the next action, or for a program's next call, is already stopped and goes on doing so. */
export function pause(clock: Clock): Clock {
  const isWaiting = clock.choice === 'on-demand' || clock.holds.includes('between-actions');
  return { ...clock, advancesTo: undefined, ...(!isWaiting && { choice: 'paused', chosenBy: 'user' }) };
}

export const isPausedByUser = ({ choice, chosenBy }: Clock): boolean => choice === 'paused' && chosenBy === 'user';

/** With Wait between actions, an action starts the clock. Otherwise a user who acts in a paused lab adopts the pause. */
export function onAction(clock: Clock, { page, status }: Now): Clock {
  if (!page.waitsBetweenActions) return { ...clock, chosenBy: 'user' };
  return { ...(isPausedByUser(clock) ? clock : play(clock)), stopsAfter: status.now };
}

/** Adopts a program's `play` or `pause`. */
export function followLab(clock: Clock, { status: { transport } }: Now): Clock {
  if (clock.pendingCalls > 0 || transport === clock.transport) return clock;

  // A program that plays expects its awaited calls to end, whatever the page displays.
  const holds = transport === 'playing' ? clock.holds.filter((hold) => hold === 'hidden-embed') : clock.holds;
  return { ...clock, transport, holds, choice: transport, chosenBy: 'program', advancesTo: undefined };
}

export function followPage(clock: Clock, before: Page, now: Now): Clock {
  const { isDisplayed, position, isTabHidden, waitsBetweenActions } = now.page;
  let next = isTabHidden === before.isTabHidden ? clock : wake(clock, now);

  if (isDisplayed !== before.isDisplayed) next = withHold(wake(next, now), 'other-run', !isDisplayed);
  if ((position === 'live') !== (before.position === 'live'))
    next = withHold(wake(next, now), 'history', position !== 'live');
  if (waitsBetweenActions !== before.waitsBetweenActions)
    next = { ...withHold(next, 'between-actions', false), stopsAfter: waitsBetweenActions ? -1 : undefined };
  return next;
}

/** REQUIRES: the lab opened as `isPaused` says. A choice that the user or a program has made since then stays. */
export function restore(clock: Clock, { speed, isPaused, isAutoPaused }: SavedPlayback, { page }: Now): Clock {
  if (clock.choice !== (isPaused ? 'paused' : 'playing')) return { ...clock, usersSpeed: speed };

  const isWaiting = isAutoPaused && page.waitsBetweenActions;
  const choice = isPaused && !isAutoPaused ? 'paused' : 'playing';
  return { ...withHold(clock, 'between-actions', isWaiting), choice, chosenBy: 'user', usersSpeed: speed };
}
