// The page's actions while it shows the other ending of What if. The player moves through that ending's history,
// and every other action first flips to the user's cluster and then acts there.

import { type ActionSlots, type Actions, createActions } from '../actions/actions';
import { PAUSED_TOAST, playbackActions } from '../actions/playback-actions';
import { toast } from '../browser/toast';
import { playHistory } from '../playback/replay';
import { useUiStore } from '../state/ui-store';
import type { OtherEnding } from '../state/what-if';
import { WATCH_ONLY } from './other-ending';

const ACTED_ON_MINE = 'This action goes to My cluster. Flip to What if to replay it there too.';
const AT_THE_END = 'This ending stops here. Flip to My cluster to go on.';

export function otherEndingActions(ending: OtherEnding, slots: ActionSlots, leave: () => void): Actions {
  const afterLeaving = Object.entries(createActions(ending.basis.own, slots)).map(([name, act]) => [
    name,
    (...given: never[]) => {
      leave();
      toast(ACTED_ON_MINE, { id: 'what-if' });
      return (act as (...given: never[]) => unknown)(...given);
    },
  ]);

  const playback = playbackActions(ending.lab);
  const inHistory = (act: () => Promise<void>, atTheEnd: () => unknown) => async () =>
    void (useUiStore.getState().viewPosition === 'live' ? atTheEnd() : await act());
  const sayEnd = () => toast(AT_THE_END, { id: PAUSED_TOAST });
  // These name a message or a moment that the user's cluster does not have.
  const refuse = async () => void toast(WATCH_ONLY, { id: PAUSED_TOAST });

  return {
    ...(Object.fromEntries(afterLeaving) as Actions),
    ...playback,
    togglePlay: inHistory(playback.togglePlay, () => playFromDifference(ending)),
    nextBeat: inHistory(playback.nextBeat, sayEnd),
    step: inHistory(playback.step, sayEnd),
    meddle: refuse,
    branchHere: refuse,
    takeOver: refuse,
  };
}

/** Plays from the first request that differs, or else from the beginning. */
function playFromDifference({ lab, differences }: OtherEnding): void {
  const ids = new Set(differences.flatMap((difference) => ('request' in difference ? difference.request : [])));
  const first = [...lab.view('requests').recent.values()].find(({ request }) => ids.has(request));
  playHistory(first?.startedAt ?? lab.trace.beginsAt);
}
