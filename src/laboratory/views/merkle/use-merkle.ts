// Inspects the replicas for the Merkle view's model, and keeps a picture on screen until the next one is ready.
import { useMemo, useState } from 'react';
import type { MerkleComparison, MerkleSurvey } from '#simulator/lab/inspection/queries.ts';
import { useQuietView } from '../../context/lab-context';
import { useInspection } from '../../context/use-inspection';
import type { MerkleChoice } from '../../state/view-choices';
import { useChoice, useMoment } from '../common/use-subject';
import { MOVE_MS, useSteps } from '../picture/picture-motion';
import { type MerkleModel, merkleModel, merkleSubject, type Preference } from './merkle-model';

export interface ShownMerkle extends MerkleModel {
  /** How far the transfer has got. It is `travelling` for as long as the picture takes to move its value. */
  readonly progress: 'unsent' | 'travelling' | 'stored';
  readonly pending: boolean;
  readonly problem: string | undefined;
}

const NO_CHOICE: MerkleChoice = {};

interface MerkleOptions extends Preference {
  /** A change reads the replicas again at once. */
  readonly epoch?: string;
  /** Whether the user can start a round. It is drawn from a replay, with the replicas as it found them. */
  readonly canRepair?: boolean;
}

export function useMerkle(
  choice = NO_CHOICE,
  { epoch, canRepair = false, ...preference }: MerkleOptions = {},
): ShownMerkle {
  const moment = useMoment(useQuietView());
  const [difference, setDifference] = useChoice<MerkleComparison>(moment.selection.key);
  const { round, query } = merkleSubject(moment, choice, difference, preference);
  const { result, pending, problem } = useInspection(query, {
    at: round?.startedAt,
    epoch: round ? undefined : epoch,
    expectsReplay: canRepair,
  });

  // While a new inspection is pending, keep showing the previous result, unless it belongs to another round.
  const [last, setLast] = useState<{ readonly round: string | undefined; readonly survey: MerkleSurvey }>();
  if (result !== undefined && result !== last?.survey) setLast({ round: round?.round, survey: result });
  const survey = result ?? (pending && last?.round === round?.round ? last?.survey : undefined);

  const model = useMemo(
    () => merkleModel(moment, choice, { survey, difference, isPending: pending }),
    [moment, choice, survey, difference, pending],
  );
  if (model.difference !== difference) setDifference(model.difference);

  const { scene, moving } = model;
  const progress = useProgress(model);
  const shown = { ...model, progress, pending, problem };

  // When a round ends, its tree stays until its value has arrived and the replicas have been read again.
  const [kept, keep] = useState(shown);
  const isArriving = progress === 'travelling' && round === undefined && kept.round?.round === moving?.round;
  const isNew = scene !== kept.scene || progress !== kept.progress;
  if (scene !== undefined && isNew && !isArriving) keep(shown);
  if (isArriving) return { ...kept, progress, pending };
  return scene === undefined && pending ? { ...kept, pending } : shown;
}

function useProgress({ moving, repair, isStored }: MerkleModel): ShownMerkle['progress'] {
  const step = useSteps(`${moving?.round} ${repair?.key} ${isStored}`, Number(isStored), MOVE_MS);

  if (!isStored) return 'unsent';
  return step === 0 ? 'travelling' : 'stored';
}
