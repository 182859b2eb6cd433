// The Merkle view: compares two replicas of a range at the playhead, or shows a real anti-entropy round.

import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import type { MerkleSurvey } from '#simulator/lab/inspection/queries.ts';
import { merkleHeadlineText } from '#simulator/trace/headlines/merkle-headline.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import type { DiagramPart } from '../../guidance/parts';
import { useShows } from '../../screen/use-screen';
import { openDialog, useUiStore } from '../../state/ui-store';
import { type MerkleChoice, NOW } from '../../state/view-choices';
import { useNarratedChoice } from '../common/use-subject';
import { useDetail, ViewFrame } from '../common/view-frame';
import { ADDED_KEYS, addKeys, makeReplicasDiffer, nextStep, replayRound, watchRepair } from './merkle-actions';
import { MerkleControls } from './merkle-controls';
import { headlineOf } from './merkle-model';
import { MerklePicture } from './merkle-picture';
import { differsAt, isSparse } from './merkle-scene';
import { otherPairsText, rangeReplicasText, repairsText, roundDetail, whyRoundCannotRun } from './merkle-text';
import { shownTreeOf } from './shown-tree';
import { type ShownMerkle, useMerkle } from './use-merkle';

const MAKE_DIFFERENCE = 'Make two replicas differ';
const DETAILS: readonly DiagramPart[] = ['hash'];

export function MerkleView() {
  const lab = useLab();
  const actions = useActions();
  const selectedKey = useUiStore((ui) => ui.narratedKey);

  // The choice is reset when the user selects another key or cluster.
  const [chosen, choose] = useNarratedChoice(
    'merkle',
    useMemo(() => [lab, selectedKey], [lab, selectedKey]),
  );
  const choice = chosen ?? {};
  // When the user returns to the live view, stop showing the chosen round.
  const live = useViewSelector((view) => view.live);
  const leaveRound = useEffectEvent(() => (choice.round ?? NOW) === NOW || choose({}));
  useEffect(() => void (live && leaveRound()), [live]);

  const shown = useMerkle(chosen);
  const { round, lastRound, survey, comparison, pending, problem } = shown;
  const { mode, omitted } = useDetail(DETAILS);
  const hasControls = useShows('view-controls');
  const canAddKeys = useShows('view-actions');
  const isBeforeRepair = round !== undefined && shown.progress === 'stored';
  const tree = useMemo(() => {
    if (shown.scene === undefined) return undefined;

    const { scene, ...parts } = shownTreeOf(shown.scene, omitted);
    // A round learns how many keys differ only when it reaches their buckets.
    const onlyTotals = scene.onlyTotals || round?.bucketsListed.length === 0;
    return { ...parts, scene: { ...scene, onlyTotals, isBeforeRepair } };
  }, [shown.scene, omitted, round, isBeforeRepair]);
  const detail = useDetailText(shown, mode !== 'brief');
  const [isBusy, run] = useTaskRunner();
  const controls = <MerkleControls survey={survey} round={round} choice={choice} onChoose={choose} />;

  if (tree === undefined) {
    const isEmpty = survey !== undefined;
    const action =
      lab.config.n === 1
        ? { label: 'Create a cluster with replicas…', run: () => openDialog('new-cluster') }
        : { label: MAKE_DIFFERENCE, run: () => run(() => makeReplicasDiffer(lab, actions)) };
    const emptyText =
      lab.config.n === 1
        ? 'With N = 1 there are no replicas to compare'
        : survey?.problems.length
          ? 'The replicas that could be read hold no keys'
          : 'No replica holds a key yet';
    const headline = isEmpty ? emptyText : pending ? 'Reading the replicas…' : 'The replicas cannot be compared';
    const about = 'Replicas compare trees of hashes to find the keys that differ without sending all their data.';
    return (
      <ViewFrame
        name="merkle"
        headline={headline}
        detail={problem ?? survey?.problems[0] ?? about}
        isLoading={pending && !isEmpty}
        action={isEmpty && !isBusy ? action : undefined}
      >
        <div aria-busy={pending} className="text-xs">
          {problem !== undefined && controls}
        </div>
      </ViewFrame>
    );
  }

  const { scene } = tree;
  const openBucket = (bucket: number): void =>
    choose(
      round ? { round: round.round, bucket } : { round: NOW, range: comparison?.range ?? '', pair: scene.pair, bucket },
    );
  const runAction = (task: () => Promise<void>): void => {
    // A pair that the user chose stays until the round that repairs it begins.
    choose(differsAt(scene, 1) && choice.pair && comparison ? { range: comparison.range, pair: choice.pair } : {});
    run(task);
  };

  // Lessons ask the student to work out what a round would cost. With few keys, the cost says nothing about trees.
  const hasCost = tree.hasCost && (!isSparse(scene) || !hasControls || !canAddKeys);
  const predicts = hasCost && hasControls && differsAt(scene, 1);
  const headline = tree.hasHeadline ? headlineOf(shown, predicts) : undefined;

  return (
    <ViewFrame
      name="merkle"
      headline={headline && merkleHeadlineText(headline)}
      detail={detail}
      controls={
        round === undefined && survey !== undefined && hasControls ? (
          <MainActions {...{ survey, isBusy }} offersKeys={isSparse(scene)} run={runAction} onChoose={choose} />
        ) : undefined
      }
      details="hashes, clocks and other keys"
      footer={
        <>
          {lastRound?.endedAt !== undefined && <ReplayButton round={lastRound} onChoose={choose} />}
          {controls}
        </>
      }
    >
      {(room) => (
        <div aria-busy={pending} className="flex grow flex-col">
          <MerklePicture
            {...{ shown, tree, room }}
            opened={choice.bucket}
            cost={hasCost ? (lastRound ?? (predicts ? 'predicted' : undefined)) : undefined}
            onOpen={openBucket}
          />
        </div>
      )}
    </ViewFrame>
  );
}

/** Returns a function that runs a task and shows its error as a toast. `isBusy` is true while the task runs. */
function useTaskRunner(): readonly [isBusy: boolean, run: (task: () => Promise<void>) => void] {
  const lab = useLab();
  const [isBusy, setBusy] = useState(false);
  const run = (task: () => Promise<void>): void => {
    setBusy(true);
    task()
      .catch((thrown: unknown) => lab.status().phase !== 'closed' && toast.error(thrownMessage(thrown)))
      .finally(() => setBusy(false));
  };
  return [isBusy, run];
}

/** Without `hasDetails`, gives only a repair that is on display, and what keeps the replicas from being compared. */
function useDetailText(shown: ShownMerkle, hasDetails: boolean): string {
  const { round, survey, comparison, scene, transfer, problem } = shown;
  const { config } = useLab();
  const hasControls = useShows('view-controls'); // the advice refers to the picker for the replica pair
  const isExercise = !useShows('view-actions');
  const obstacle = useViewSelector(({ view }) => scene && whyRoundCannotRun(view, scene.pair));
  if (round !== undefined) return [roundDetail(round), problem].join(' ');
  if (comparison === undefined || survey === undefined) return '';

  return [
    (hasDetails || isExercise) && `This is the tree of the range stored on ${rangeReplicasText(comparison.range)}.`,
    transfer && repairsText(transfer.round),
    obstacle,
    !config.antiEntropy && 'Anti-entropy is off in this cluster, so this is what a comparison would find.',
    hasDetails && hasControls && otherPairsText(survey, comparison),
    comparison.counts === undefined && 'The range is too large to list its keys.',
    survey.problems[0],
  ]
    .filter(Boolean)
    .join(' ');
}

interface ReplayButtonProps {
  readonly round: MerkleRoundView;
  readonly onChoose: (choice: MerkleChoice) => void;
}

function ReplayButton({ round, onChoose }: ReplayButtonProps) {
  const lab = useLab();
  const actions = useActions();
  const replay = (): void => {
    onChoose({ round: round.round });
    replayRound(lab, actions, round);
  };
  return (
    <Button size="small" disabled={round.startedAt < lab.trace.beginsAt} onClick={replay}>
      Replay the round
    </Button>
  );
}

interface MainActionsProps extends Pick<ReplayButtonProps, 'onChoose'> {
  readonly survey: MerkleSurvey;
  readonly offersKeys: boolean;
  readonly isBusy: boolean;
  readonly run: (task: () => Promise<void>) => void;
}

function MainActions({ survey, offersKeys, isBusy, run, onChoose }: MainActionsProps) {
  const lab = useLab();
  const actions = useActions();
  const isDisabled = !useCanAct() || isBusy;
  const hasActions = useShows('view-actions');
  const { range = '', pair } = survey.comparison ?? {};
  const isBlocked = useViewSelector(({ view }) => pair && whyRoundCannotRun(view, pair)) !== undefined;
  const step = nextStep(survey);

  return (
    <>
      {offersKeys && hasActions && !isBlocked && (
        <Button disabled={isDisabled} onClick={() => run(() => addKeys(lab, range))}>
          Add {countOf(ADDED_KEYS, 'key')}
        </Button>
      )}
      {step.kind === 'make-difference' && hasActions && (
        <Button disabled={isDisabled} onClick={() => run(() => makeReplicasDiffer(lab, actions, range))}>
          {MAKE_DIFFERENCE}
        </Button>
      )}
      {step.kind === 'show-pair' && (
        <Button onClick={() => onChoose({ round: NOW, ...step.replicas })}>
          {step.replicas.range === range
            ? `Show ${step.replicas.pair.join(' and ')}, which differ`
            : 'Show another range that differs'}
        </Button>
      )}
      {step.kind === 'watch-repair' && lab.config.antiEntropy && (
        <Button
          look="primary"
          disabled={isDisabled}
          onClick={() => run(() => watchRepair(lab, actions, step.replicas))}
        >
          {isBlocked ? 'Reconnect and watch the repair' : 'Watch the repair'}
        </Button>
      )}
    </>
  );
}
