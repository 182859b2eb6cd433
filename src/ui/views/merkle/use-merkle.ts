// Decides what the Merkle view shows at the playhead, and fetches it.
import { useMemo, useState } from 'react';
import type { NodeId } from '../../../base/ids';
import { MAX_INSPECTED_NODES, type MerkleComparison, type MerkleSurvey } from '../../../lab/inspection/queries';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import { pairByName } from '../../../trace/headlines/merkle-headline';
import type { ClusterView, MerkleRoundView } from '../../../trace/views/views';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useInspection } from '../../context/use-inspection';
import { useUiStore } from '../../state/ui-store';
import { findKeyRepair, type KeyRepair } from './key-repair';
import { type MerkleChoice, NOW } from './merkle-controls';
import { differsAt, latestRepair, runningRound, sceneOfComparison, sceneOfRound, type TreeScene } from './merkle-scene';

export interface ShownMerkle {
  /** Undefined when the view shows the replicas' current state instead of a round. */
  readonly round: MerkleRoundView | undefined;
  /** If a round is shown, `survey` and `comparison` describe the replicas as they were when it started. */
  readonly survey: MerkleSurvey | undefined;
  readonly comparison: MerkleComparison | undefined;
  readonly scene: TreeScene | undefined;
  /** The value that `round` moves or, if the replicas have just been repaired, that the last round moved. */
  readonly transfer: { readonly round: MerkleRoundView; readonly repair: KeyRepair } | undefined;
  readonly pending: boolean;
  readonly problem: string | undefined;
}

const findRound = ({ merkle }: ClusterView, id: string): MerkleRoundView | undefined =>
  merkle.differed.get(id) ?? [...merkle.latest.values()].find(({ round }) => round === id);

export function useMerkle(choice: MerkleChoice): ShownMerkle {
  const { config, trace } = useLab();
  const round = useViewSelector(({ view }) => {
    if (choice.round === undefined) return runningRound(view);
    return choice.round === NOW ? undefined : findRound(view, choice.round);
  });
  const repaired = useViewSelector(({ view }) => (choice.round !== undefined ? undefined : latestRepair(view)));
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const nodes = useNodes();
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  const key = useViewSelector(({ view }) =>
    nodes.length > MAX_INSPECTED_NODES ? (selectedKey ?? view.versions.keys().next().value) : selectedKey,
  );
  const node = useUiStore((ui) => ui.selectedNode);

  // Only the first nodes of a large cluster are inspected, so list the chosen pair and the key's replicas first.
  const { range, pair } = repaired
    ? { range: repaired.range, pair: pairByName([repaired.node, repaired.peer]) }
    : choice;
  const first: readonly NodeId[] = [...(pair ?? []), ...(key ? preferenceListOf(config, key, changes) : [])];
  const subject =
    round === undefined
      ? { nodes: [...new Set([...first, ...nodes])], range, pair, node }
      : { nodes: [round.node, round.peer], range: round.range, pair: [round.node, round.peer] as const };
  const { result, pending, problem } = useInspection(
    { kind: 'Merkle', changes, key, bucket: choice.bucket, ...subject },
    round?.startedAt,
  );

  // While a new inspection is pending, keep showing the previous result, unless it belongs to another round.
  const [last, setLast] = useState<{ readonly round: string | undefined; readonly survey: MerkleSurvey }>();
  if (result !== undefined && result !== last?.survey) setLast({ round: round?.round, survey: result });
  const survey = result ?? (pending && last?.round === round?.round ? last?.survey : undefined);
  const comparison = round === undefined || survey?.comparison?.range === round.range ? survey?.comparison : undefined;

  const moving = round ?? repaired;
  const movedKey = (moving?.differing.find((each) => each.key === selectedKey) ?? moving?.differing[0])?.key;
  const { node: initiator, peer, startedAt } = moving ?? {};
  const repair = useMemo(
    () =>
      initiator && peer && startedAt && movedKey !== undefined && startedAt >= trace.beginsAt
        ? findKeyRepair(trace.at(startedAt), { node: initiator, peer }, movedKey)
        : undefined,
    [trace, initiator, peer, startedAt, movedKey],
  );

  const scene = useMemo(() => {
    if (round !== undefined) return sceneOfRound(round, comparison?.counts);
    const now = comparison && sceneOfComparison(comparison);
    return now && !differsAt(now, 1) ? { ...now, repaired: repaired?.bucketsListed } : now;
  }, [round, comparison, repaired]);
  const hasMoved = round !== undefined || scene?.repaired !== undefined;
  const transfer = hasMoved && moving && repair ? { round: moving, repair } : undefined;
  const shown = { round, survey, comparison, scene, transfer, pending, problem };

  // When a round ends, its tree stays until the replicas have been read again.
  const [kept, keep] = useState(shown);
  if (scene !== undefined && scene !== kept.scene) keep(shown);
  return scene === undefined && pending ? { ...kept, pending } : shown;
}
