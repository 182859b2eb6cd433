// The Merkle view's main buttons. The one that leads on is the primary: cut off, repair, descend, and heal.

import { useEffect, useRef } from 'react';
import type { NodeId } from '#base/ids.ts';
import { isDown, isResponsive } from '#simulator/trace/facts/faults.ts';
import { showError } from '../../browser/toast';
import { Button } from '../../components/button';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { isRunning } from '../../playback/clock';
import { playbackOf } from '../../playback/store';
import { KEY_INPUT_ID } from '../../state/clients';
import { useUiStore } from '../../state/ui-store';
import { repairNow, stepToRepair, type Target } from './merkle-actions';
import { differsAt } from './merkle-scene';
import type { ShownMerkle } from './use-merkle';

interface RepairButtonsProps {
  readonly shown: ShownMerkle;
  readonly pair: readonly [NodeId, NodeId];
  readonly target: Target | undefined;
  /** Is called before an action, whose effects the view is to follow. */
  readonly onAct: () => void;
}

export function RepairButtons({ shown, pair, target, onAct }: RepairButtonsProps) {
  const lab = useLab();
  const actions = useActions();
  const canAct = useCanAct();
  const isLive = useViewSelector(({ live }) => live);
  const hasCuts = useViewSelector(({ view }) => view.links.cut.size > 0);
  const stopped = useViewSelector(({ view }) => pair.find((node) => !isResponsive(view, node)));
  const isStoppedDown = useViewSelector(({ view }) => stopped !== undefined && isDown(view, stopped));
  const { round, scene, moving } = shown;
  const isDescending = round?.outcome === 'running';
  const differs = scene !== undefined && differsAt(scene, 1);
  const isRepaired = !differs && moving !== undefined;

  // The lab is paused for the user to step through the round. If it was playing, it plays on after the round.
  const resumes = useRef(false);
  useEffect(() => {
    if (isDescending || !isLive || !resumes.current) return;
    resumes.current = false;
    playbackOf(lab).dispatch({ kind: 'Play' });
  }, [isDescending, isLive, lab]);

  const repair = async (): Promise<void> => {
    const playback = playbackOf(lab);
    let start = { index: 0, wasPlaying: false };
    onAct();
    await repairNow(lab, pair, () => {
      start = { index: lab.trace.length, wasPlaying: isRunning(playback.state.clock) };
      playback.dispatch({ kind: 'Pause' });
    });
    await stepToRepair(lab, actions, start.index);

    if (playback.state.caption.current?.subject?.view === 'merkle') resumes.current = start.wasPlaying;
    else if (start.wasPlaying) playback.dispatch({ kind: 'Play' });
  };

  const cutOff = (node: NodeId): void => {
    onAct();
    // A node that was selected earlier, as in Storage, would decide the pair in place of this one.
    useUiStore.getState().select({ selectedNode: undefined });
    void actions.isolateNode(node);

    const field = document
      .getElementById(KEY_INPUT_ID)
      ?.closest('form')
      ?.querySelector<HTMLElement>('[aria-label=Value]');
    field?.focus();
    if (field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement) field.select();
  };

  // One button keeps its place and the keyboard's focus from the start of a repair to its end.
  let main = { label: 'Repair now', run: repair, isEnabled: canAct, leads: differs };
  if (isDescending) main = { label: 'Next step', run: actions.nextBeat, isEnabled: true, leads: true };
  else if (stopped !== undefined) {
    const run = async () => void (await (isStoppedDown ? actions.startNode(stopped) : actions.togglePause(stopped)));
    main = { label: `${isStoppedDown ? 'Restart' : 'Resume'} ${stopped}`, run, isEnabled: canAct, leads: differs };
  }

  const offersHeal = hasCuts && (isRepaired || target?.isCutOff !== false);
  return (
    <>
      {!isDescending && offersHeal && (
        <Button look={isRepaired ? 'primary' : 'plain'} disabled={!canAct} onClick={actions.healAll}>
          {isRepaired ? 'Heal the other links' : 'Heal'}
        </Button>
      )}
      {!isDescending && !offersHeal && target?.isCutOff === false && (
        <Button look={differs ? 'plain' : 'primary'} disabled={!canAct} onClick={() => cutOff(target.node)}>
          Cut off {target.node}
        </Button>
      )}
      <Button
        look={main.leads ? 'primary' : 'plain'}
        disabled={!main.isEnabled}
        onClick={() => main.run().catch((thrown: unknown) => lab.status().phase !== 'closed' && showError(thrown))}
      >
        {main.label}
      </Button>
    </>
  );
}
