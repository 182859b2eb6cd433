// The Merkle view: compares two replicas of a range at the playhead, or shows a real anti-entropy round.

import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { merkleHeadlineText } from '#simulator/trace/headlines/merkle-headline.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import { showError } from '../../browser/toast';
import { Button } from '../../components/button';
import { useActions, useLab, useQuietView, useViewSelector } from '../../context/lab-context';
import { useCanAct, usePage } from '../../context/page-context';
import { useNarration } from '../../context/use-narration';
import { NO_PARTS } from '../../guidance/parts';
import { playbackOf } from '../../playback/store';
import { useShows } from '../../screen/use-screen';
import { offerPreset } from '../../state/offered-preset';
import { entryNode, plugOf } from '../../state/plugs';
import { setKey } from '../../state/selected-key';
import { openDialog, useUiStore } from '../../state/ui-store';
import { NOW } from '../../state/view-choices';
import { useNarratedChoice, useSubject } from '../common/use-subject';
import { useDetail, ViewFrame } from '../common/view-frame';
import { ADDED_KEYS, addKeys, replicaToMiss } from './merkle-actions';
import { MerkleControls } from './merkle-controls';
import { headlineOf } from './merkle-model';
import { MerklePicture } from './merkle-picture';
import { differsAt } from './merkle-scene';
import { otherPairsText, rangeText, roundDetail, sentText, whyRoundCannotRun } from './merkle-text';
import { RepairButtons } from './repair-buttons';
import { DescentLegend, RepairGuide } from './repair-guide';
import { shownTreeOf } from './shown-tree';
import { type ShownMerkle, useMerkle } from './use-merkle';

/** A tree with fewer keys says little about what it saves. */
const FEW_KEYS = 32;

export function MerkleView() {
  const { key } = useSubject();
  const { mode, omitted } = useDetail(NO_PARTS);
  const hasControls = useShows('view-controls');
  const isLaboratory = useShows('view-actions') && hasControls;
  const hasCommands = useShows('operator-commands');
  const hasActions = !usePage().watching && isLaboratory && hasCommands;
  const [chosen, choose] = useMerkleChoice(key);
  const choice = chosen ?? {};

  const target = useTarget(key);
  const shown = useMerkle(chosen, {
    followsKey: isLaboratory,
    replica: isLaboratory ? target?.node : undefined,
    canRepair: hasActions,
  });
  const { round, lastRound, survey, comparison, outline, pending } = shown;
  const tree = useMemo(() => {
    if (shown.scene === undefined) return undefined;

    const { scene, ...parts } = shownTreeOf(shown.scene, omitted, outline);
    // A round learns how many keys differ only when it reaches their buckets.
    const onlyTotals = scene.onlyTotals || round?.bucketsListed.length === 0;
    return {
      ...parts,
      scene: { ...scene, onlyTotals, isBeforeRepair: round !== undefined && shown.progress === 'stored' },
    };
  }, [shown.scene, shown.progress, outline, omitted, round]);
  const detail = useDetailText(shown, mode !== 'brief');
  const controls = <MerkleControls survey={survey} round={round} choice={choice} onChoose={choose} />;
  if (tree === undefined) return <EmptyView shown={shown} controls={controls} />;

  const { scene } = tree;
  const differs = differsAt(scene, 1);
  const openBucket = (bucket: number): void =>
    choose(
      round ? { round: round.round, bucket } : { round: NOW, range: comparison?.range ?? '', pair: scene.pair, bucket },
    );
  const selectKey = (selected: string): void => {
    choose({});
    setKey(selected);
  };
  // A pair that the user chose stays until the round that repairs it begins.
  const followAction = (): void =>
    choose(differs && choice.pair && comparison ? { range: comparison.range, pair: choice.pair } : {});

  // Lessons ask the student to work out what a round would send. The detail line would say that too.
  const hasCost = tree.hasCost && (mode !== 'brief' || !isLaboratory);
  const predicts = hasCost && hasControls && differs;
  const headline = tree.hasHeadline ? headlineOf(shown, predicts) : undefined;
  const other = round === undefined && !differs && shown.moving === undefined ? survey?.differing[0] : undefined;
  const guide = hasActions && !differs && target && key && <RepairGuide target={target} keyName={key} />;
  const hasFewKeys = comparison !== undefined && comparison.keys < FEW_KEYS && round === undefined;
  const isSpread = (survey?.ranges.length ?? 0) > 1;
  const offersBlackboard = hasActions && hasFewKeys && isSpread && !differs && shown.moving === undefined;

  return (
    <ViewFrame
      name="merkle"
      headline={headline && merkleHeadlineText(headline)}
      detail={
        tree.hasCost &&
        tree.hasKeys &&
        detail && (
          <>
            {detail} {offersBlackboard && <BlackboardLink />}
          </>
        )
      }
      controls={
        hasControls ? (
          <>
            {other !== undefined && (
              <Button onClick={() => choose({ round: NOW, ...other })}>
                {other.range === comparison?.range
                  ? `Show ${other.pair.join(' and ')}, which differ`
                  : 'Show a range that differs'}
              </Button>
            )}
            {hasActions && <RepairButtons {...{ shown, target }} pair={scene.pair} onAct={followAction} />}
          </>
        ) : undefined
      }
      details="bytes sent, differing keys"
      footer={
        <>
          {lastRound?.endedAt !== undefined && <ReplayButton round={lastRound} />}
          {hasActions && hasFewKeys && <AddKeysButton range={comparison.range} />}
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
            listsDifferences={mode !== 'brief' && !scene.onlyTotals}
            guide={round !== undefined && mode !== 'main-diagram' ? <DescentLegend /> : guide}
            onOpen={openBucket}
            onSelectKey={isLaboratory ? selectKey : undefined}
          />
        </div>
      )}
    </ViewFrame>
  );
}

/** A chosen range lasts until the user chooses another key. A move through the story changes the key too, and keeps it. */
function useMerkleChoice(key: string | undefined) {
  const [chosen, choose] = useNarratedChoice('merkle', useLab());

  const leaveRange = useEffectEvent(
    () => chosen !== undefined && useUiStore.getState().keyCause !== 'move' && choose({}),
  );
  useEffect(() => void (key !== undefined && leaveRange()), [key]);

  // When the user returns to the live view, stop showing the chosen round.
  const live = useViewSelector((view) => view.live);
  const leaveRound = useEffectEvent(() => (chosen?.round ?? NOW) === NOW || choose({}));
  useEffect(() => void (live && leaveRound()), [live]);

  return [chosen, choose] as const;
}

/** Returns the replica that is to miss the active client's next write of the key. */
function useTarget(key: string | undefined) {
  const lab = useLab();
  const { view } = useQuietView();
  const entry = useUiStore((ui) => key && entryNode(lab, plugOf(ui, ui.client, view), key));
  return key
    ? replicaToMiss(view, preferenceListOf(lab.config, key, view.ring.changes), entry || undefined)
    : undefined;
}

function EmptyView({ shown, controls }: { readonly shown: ShownMerkle; readonly controls: ReactNode }) {
  const { config } = useLab();
  const actions = useActions();
  const { survey, pending, problem } = shown;
  const isEmpty = survey !== undefined;

  let headline = pending ? 'Reading the replicas…' : 'The replicas cannot be compared';
  let action: { readonly label: string; readonly run: () => void } | undefined;
  if (isEmpty && config.n === 1) {
    headline = 'With N = 1 there are no replicas to compare';
    action = { label: 'Create a cluster with replicas…', run: () => openDialog('new-cluster') };
  } else if (isEmpty && survey.problems.length > 0) headline = 'The replicas that could be read hold no keys';
  else if (isEmpty) {
    headline = 'No replica holds a key yet';
    action = { label: 'Write sample keys', run: actions.loadSamples };
  }

  const about =
    'Put a few keys, and their tree of hashes grows here. Replicas compare such trees to find what differs.';
  return (
    <ViewFrame
      name="merkle"
      {...{ headline, action }}
      detail={problem ?? survey?.problems[0] ?? about}
      isLoading={pending && !isEmpty}
    >
      <div aria-busy={pending} className="text-xs">
        {problem !== undefined && controls}
      </div>
    </ViewFrame>
  );
}

/** Without `hasDetails`, says how to read the tree, or what a repair has sent, or what keeps the replicas apart. */
function useDetailText(shown: ShownMerkle, hasDetails: boolean): string {
  const { round, moving, survey, comparison, scene, problem } = shown;
  const { config } = useLab();
  const hasControls = useShows('view-controls'); // the advice refers to the picker for the replica pair
  const obstacle = useViewSelector(({ view }) => scene && whyRoundCannotRun(view, scene.pair));
  if (round !== undefined) return [roundDetail(round, shown.progress === 'stored'), problem].join(' ');
  if (comparison === undefined || survey === undefined || scene === undefined) return '';

  const differs = differsAt(scene, 1);
  let summary = rangeText(comparison.range, survey.ranges.length);
  if (differs) summary = obstacle ?? 'A key that differs changes the hash of its bucket, and every hash above it.';
  else if (moving?.range === comparison.range) summary = sentText(moving);

  return [
    summary,
    differs && !config.antiEntropy && 'Anti-entropy is off in this cluster, so no round starts by itself.',
    hasDetails && hasControls && otherPairsText(survey, comparison),
    comparison.counts === undefined && 'The range is too large to list its keys.',
    survey.problems[0],
  ]
    .filter(Boolean)
    .join(' ');
}

/** Goes back to the round's first caption, from which Next and Play descend the tree again. */
function ReplayButton({ round }: { readonly round: MerkleRoundView }) {
  const lab = useLab();
  const actions = useActions();
  const first = useNarration(({ beats }) =>
    beats.find(({ subject }) => subject?.view === 'merkle' && subject.round === round.round),
  );
  if (first === undefined) return null;

  const replay = (): void => {
    playbackOf(lab).dispatch({ kind: 'Pause' });
    actions.goToBeat(first);
  };
  return (
    <Button size="small" onClick={replay}>
      Replay the round
    </Button>
  );
}

function BlackboardLink() {
  return (
    <Button data-controls="" look="link" className="min-h-0!" onClick={() => offerPreset('Blackboard')}>
      One tree: Blackboard…
    </Button>
  );
}

function AddKeysButton({ range }: { readonly range: string }) {
  const lab = useLab();
  const [isBusy, setBusy] = useState(false);
  const add = (): void => {
    setBusy(true);
    addKeys(lab, range)
      .catch((thrown: unknown) => lab.status().phase !== 'closed' && showError(thrown))
      .finally(() => setBusy(false));
  };
  return (
    <Button size="small" disabled={!useCanAct() || isBusy} onClick={add}>
      Add {countOf(ADDED_KEYS, 'key')}
    </Button>
  );
}
