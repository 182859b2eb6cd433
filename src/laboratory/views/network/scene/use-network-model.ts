// Reads the input of `networkModel` from the page, for the network and the figures beside it.

import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useSubject } from '../../common/use-subject';
import { useShownBeat } from './large-ring';
import { networkModel } from './network-model';

/** `isNamed` is false if a student may have typed the key's name, and that must stay hidden. */
export function useNetworkModel(view: ClusterView) {
  const selection = useSubject();
  const { beat } = useShownBeat();
  const selectedRequest = useUiStore((ui) => ui.selectedRequest);
  const stepFrom = useScreen(({ guide }) => guide && (guide.from ?? 0));
  const showsUserText = useShows('user-text');
  const isNamed = useUiStore((ui) => showsUserText || ui.keyCause !== 'move');

  const requests = networkModel({ view, selection, caption: beat }, { selectedRequest, stepFrom });
  return { key: selection.key, isNamed, beat, ...requests };
}
