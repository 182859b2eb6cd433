// Decides whether the large hash ring has the stage: by the user's choice, during a ring change, or in a lesson on placement.

import { useMemo } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import { useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useNodes } from '#laboratory/context/nodes.ts';
import { useNarration } from '#laboratory/context/use-narration.ts';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { useDisplayedLab } from '#laboratory/state/what-if.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { sidesOf } from '#simulator/trace/facts/partition.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { hasOneTokenPerNode } from '../../picture/geometry/token-positions';
import { showsRingChange } from './moving-arcs';

/** The beat that the caption describes, and the same beat again while the picture should illustrate a ring change. */
export function useShownBeat(): { readonly beat: Beat | undefined; readonly ringBeat: Beat | undefined } {
  const lab = useLab();
  // The story is about the displayed run, not one that is compared with it.
  const isShown = useDisplayedLab() === lab;
  const hasDetails = useShows('ring-details');
  const beat = useNarration((story) => (isShown && hasDetails ? story.caption : undefined));
  return { beat, ringBeat: useViewSelector(({ at }) => showsRingChange(beat, at)) ? beat : undefined };
}

export const setRingEnlarged = (isRingEnlarged: boolean | undefined): void => useUiStore.setState({ isRingEnlarged });

// The user's choice ends with the view, and with the lesson's step.
useUiStore.subscribe(({ stage }, before) => {
  if (stage !== before.stage) setRingEnlarged(undefined);
});
useScreen.subscribe(({ guide }, before) => {
  if (guide?.step !== before.guide?.step) setRingEnlarged(undefined);
});

/** `isEnlarged` is the user's choice, if any. `isSubject` says that the picture is about the ring even without it. */
export function useLargeRing(isEnlarged: boolean | undefined, isCompact: boolean) {
  const { config } = useLab();
  const nodes = useNodes();
  const isLarge = isLargeCluster(nodes.length);
  const guide = useScreen((screen) => screen.guide);
  const hidden = useScreen((screen) => screen.hidden);
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const isChanging = useViewSelector(({ view }) => view.ring.change !== undefined);
  const { ringBeat } = useShownBeat();

  const ring = useMemo(() => guide && ringOf(config, changes), [guide, config, changes]);
  const hidesBand = hidden.includes('ranges') || (hidden.includes('slots') && ring?.slotOf !== undefined);
  const isSubject =
    guide && ring
      ? hasOneTokenPerNode(ring) || guide.isAboutPlacement
      : !isCompact && (isChanging || ringBeat !== undefined);
  // A partition needs the network's gap.
  const isAutomatic = useViewSelector(({ view }) => isSubject && !isLarge && sidesOf(nodes, view).length === 0);

  // Only the band shows moving ranges, and the numbers of chosen tokens.
  const isWalk = isEnlarged === true && !isSubject && config.tokenRange === undefined;

  return { hasStage: !hidesBand && (isEnlarged ?? isAutomatic), isSubject, hidesBand, isWalk };
}

export function useHasLargeRing(): boolean {
  const isEnlarged = useUiStore((ui) => ui.isRingEnlarged);
  return useLargeRing(isEnlarged, false).hasStage;
}
