// The Merkle view: compares two replicas of a range at the playhead, or shows a real anti-entropy round.

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '../../../base/lab-error';
import type { MerkleComparison, ReplicaPair } from '../../../lab/inspection/queries';
import type { MerkleRoundView } from '../../../trace/views/views';
import { toast } from '../../browser/toast';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { NodeName } from '../../components/node-name';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { clockText } from '../../format/numbers';
import { useHiddenParts, useShows } from '../../session/use-screen';
import { asUserAction } from '../../state/story-store';
import { openDialog, useUiStore } from '../../state/ui-store';
import { ViewFrame } from '../common/view-frame';
import { BucketKeys } from './bucket-keys';
import { KeyTransfer } from './key-transfer';
import { makeReplicasDiffer, replayRound, watchRepair } from './merkle-actions';
import { type MerkleChoice, MerkleControls, NOW } from './merkle-controls';
import { PredictedCost, RoundCost } from './merkle-cost';
import { differsAt, inNameOrder, type TreeScene } from './merkle-scene';
import {
  comparisonHeadline,
  missedWriteText,
  otherPairsText,
  rangeReplicasText,
  roundDetail,
  roundHeadline,
  whyRoundCannotRun,
} from './merkle-text';
import { MerkleTree } from './merkle-tree';
import { type ShownMerkle, useMerkle } from './use-merkle';

const MAKE_DIFFERENCE = 'Make two replicas differ';

export function MerkleView() {
  const lab = useLab();
  const actions = useActions();
  const selectedKey = useUiStore((ui) => ui.selectedKey);

  // The choice is reset when the user selects another key or cluster.
  const [chosen, setChosen] = useState({ lab, selectedKey, choice: {} as MerkleChoice });
  const choice = chosen.lab === lab && chosen.selectedKey === selectedKey ? chosen.choice : {};
  const choose = (next: MerkleChoice): void => setChosen({ lab, selectedKey, choice: next });
  // When the user returns to the live view, stop showing the chosen round.
  const live = useViewSelector((view) => view.live);
  useEffect(() => {
    if (live) setChosen((old) => ((old.choice.round ?? NOW) === NOW ? old : { ...old, choice: {} }));
  }, [live]);

  const shown = useMerkle(choice);
  const { round, survey, comparison, transfer, pending, problem } = shown;
  const hidden = useHiddenParts();
  const hasControls = useShows('view-controls');
  const onlyTotals = hidden.includes('difference-count');
  const scene = useMemo(() => shown.scene && { ...inNameOrder(shown.scene), onlyTotals }, [shown.scene, onlyTotals]);
  const detail = useDetailText(shown);
  const [isBusy, run] = useTaskRunner();
  const controls = <MerkleControls survey={survey} round={round} choice={choice} onChoose={choose} />;

  if (scene === undefined) {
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

  const openBucket = (bucket: number): void =>
    choose(
      round ? { round: round.round, bucket } : { round: NOW, range: comparison?.range ?? '', pair: scene.pair, bucket },
    );
  const runAction = (task: () => Promise<void>): void => {
    // A pair that the user chose stays until the round that repairs it begins.
    choose(differsAt(scene, 1) && choice.pair && comparison ? { range: comparison.range, pair: choice.pair } : {});
    run(task);
  };
  const summary = round ? (
    <RoundSummary round={round} onChoose={choose} />
  ) : (
    comparison && <RepairCost scene={scene} comparison={comparison} onChoose={choose} />
  );

  return (
    <ViewFrame
      name="merkle"
      headline={round ? roundHeadline(round) : comparison && comparisonHeadline(comparison)}
      detail={detail}
      controls={
        round === undefined && comparison !== undefined && hasControls ? (
          <MainAction
            differing={differsAt(scene, 1) ? comparison : survey?.differing[0]}
            isBusy={isBusy}
            run={runAction}
          />
        ) : undefined
      }
    >
      <div aria-busy={pending} className="flex grow flex-col gap-x-6 gap-y-3 @2xl:flex-row">
        <div data-part="tree" className="flex min-w-0 grow flex-col gap-2 @2xl:flex-1">
          <MerkleTree
            scene={scene}
            focus={
              choice.bucket ?? scene.repaired?.[0] ?? (differsAt(scene, 1) ? comparison?.listed[0]?.bucket : undefined)
            }
            isOpened={(choice.bucket ?? scene.repaired?.[0]) !== undefined}
            onOpen={openBucket}
          />
          <Legend scene={scene} />
        </div>
        {!hidden.includes('keys') ? (
          <Sidebar comparison={comparison} round={round} transfer={transfer} controls={controls}>
            {summary}
          </Sidebar>
        ) : (
          !hidden.includes('cost') && <div className="my-auto flex-1 text-base @2xl:text-2xl">{summary}</div>
        )}
      </div>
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

function useDetailText({ round, survey, comparison, scene, problem }: ShownMerkle): string {
  const { config } = useLab();
  const live = useViewSelector((shown) => shown.live);
  const hasControls = useShows('view-controls'); // the advice refers to the picker for the replica pair
  const obstacle = useViewSelector(({ view }) => scene && whyRoundCannotRun(view, scene.pair));
  if (round !== undefined) return [roundDetail(round), problem].join(' ');
  if (comparison === undefined || survey === undefined || scene === undefined) return '';
  return [
    `The range stored on ${rangeReplicasText(comparison.range)}, as it is ${live ? 'now' : 'at this moment'}.`,
    !differsAt(scene, 1) && scene.repaired === undefined && 'The root hashes match, so no other hash needs to be sent.',
    hasControls && missedWriteText(comparison),
    obstacle,
    !config.antiEntropy && 'Anti-entropy is off in this cluster, so the nodes never compare these trees.',
    hasControls && otherPairsText(survey, comparison),
    comparison.counts === undefined && 'The range is too large to list its keys.',
    survey.problems[0],
  ]
    .filter(Boolean)
    .join(' ');
}

function Legend({ scene }: { readonly scene: TreeScene }) {
  return (
    <p className="flex flex-wrap gap-x-4 text-xs text-ink-2 @7xl:text-sm">
      <span>
        Hashes of <NodeName node={scene.pair[0]} className="font-semibold" /> and{' '}
        <NodeName node={scene.pair[1]} className="font-semibold" />
      </span>
      <span>
        <b className="text-ok">=</b> all keys below match: skipped
      </span>
      <span>
        <b className="text-warn">≠</b> a key below differs: compare the children
      </span>
    </p>
  );
}

interface SidebarProps extends Pick<ShownMerkle, 'comparison' | 'round' | 'transfer'> {
  readonly controls: ReactNode;
  readonly children: ReactNode;
}

/** Beside the tree, the key list fills the available height. Below the tree, it has a fixed number of lines. */
function Sidebar({ comparison, round, transfer, controls, children }: SidebarProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const lineHeight = ref.current === null ? 1 : Number.parseFloat(getComputedStyle(ref.current).lineHeight);
  return (
    <div className="flex flex-col gap-3 text-xs @2xl:w-[33%] @2xl:max-w-md @2xl:min-w-64 in-[.lesson-stage]:@4xl:text-sm @7xl:text-sm">
      <div data-optional="" className="order-last empty:hidden @2xl:order-none">
        {controls}
      </div>
      <div className="relative grow">
        <div ref={ref} className="absolute hidden size-full @2xl:block" />
        <div className="relative @2xl:h-0">
          {transfer !== undefined ? (
            <KeyTransfer {...transfer} />
          ) : (
            <BucketKeys
              comparison={comparison}
              round={round}
              lines={size?.height ? size.height / lineHeight - 1 : 21}
            />
          )}
        </div>
        <div className="@2xl:h-36" />
      </div>
      {children}
    </div>
  );
}

interface RoundSummaryProps {
  readonly round: MerkleRoundView;
  readonly onChoose: (choice: MerkleChoice) => void;
}

function RoundSummary({ round, onChoose }: RoundSummaryProps) {
  return (
    <>
      <RoundCost round={round} title="This round exchanged" />
      {round.endedAt !== undefined && (
        <ButtonRow>
          <ReplayButton round={round} onChoose={onChoose} />
          <Button onClick={() => onChoose({ round: NOW })}>Show replicas now</Button>
        </ButtonRow>
      )}
    </>
  );
}

function ReplayButton({ round, onChoose }: RoundSummaryProps) {
  const lab = useLab();
  const actions = useActions();
  const replay = (): void => {
    onChoose({ round: round.round });
    replayRound(lab, actions, round);
  };
  return (
    <Button disabled={round.startedAt < lab.trace.beginsAt} onClick={replay}>
      Replay the round
    </Button>
  );
}

const ButtonRow = ({ children }: { readonly children: ReactNode }) => (
  <div data-controls="" data-optional="" className="flex flex-wrap gap-2">
    {children}
  </div>
);

interface MainActionProps {
  /** Two replicas that differ, if any do. */
  readonly differing: ReplicaPair | undefined;
  readonly isBusy: boolean;
  readonly run: (task: () => Promise<void>) => void;
}

function MainAction({ differing, isBusy, run }: MainActionProps) {
  const lab = useLab();
  const actions = useActions();
  const isDisabled = !useCanAct() || isBusy;
  const isBlocked = useViewSelector(({ view }) => differing && whyRoundCannotRun(view, differing.pair)) !== undefined;
  if (differing === undefined) {
    return (
      <Button disabled={isDisabled} onClick={() => run(() => makeReplicasDiffer(lab, actions))}>
        {MAKE_DIFFERENCE}
      </Button>
    );
  }
  if (!lab.config.antiEntropy) return null;
  return (
    <Button
      look="primary"
      disabled={isDisabled}
      onClick={() => run(() => asUserAction(() => watchRepair(lab, actions, differing)))}
    >
      {isBlocked ? 'Reconnect and watch the repair' : 'Watch the repair'}
    </Button>
  );
}

interface RepairCostProps extends Pick<RoundSummaryProps, 'onChoose'> {
  readonly scene: TreeScene;
  readonly comparison: MerkleComparison;
}

/** If the replicas differ, shows the predicted cost of a repair. Otherwise shows the cost of the last repair. */
function RepairCost({ scene, comparison, onChoose }: RepairCostProps) {
  const last = useViewSelector(({ view }) =>
    [...view.merkle.differed.values()].findLast(
      ({ range, repairedHere, repairedThere }) => range === comparison.range && repairedHere + repairedThere > 0,
    ),
  );
  if (differsAt(scene, 1) || last === undefined) return <PredictedCost scene={scene} />;
  return (
    <>
      <RoundCost round={last} title={`Cost of the repair at ${clockText(last.startedAt)}`} />
      <ButtonRow>
        <ReplayButton round={last} onChoose={onChoose} />
      </ButtonRow>
    </>
  );
}
