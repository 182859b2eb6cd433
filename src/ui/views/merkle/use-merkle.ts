// Decides what the Merkle view shows at the playhead, and fetches it.
import { useMemo, useState } from 'react';
import type { NodeId } from '../../../base/ids';
import { MAX_INSPECTED_NODES, type MerkleComparison, type MerkleSurvey } from '../../../lab/inspection/queries';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import type { ClusterView, MerkleRoundView } from '../../../trace/views/views';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useInspection } from '../../context/use-inspection';
import { useUiStore } from '../../state/ui-store';
import { type MerkleChoice, NOW } from './merkle-controls';
import { roundInFocus, sceneOfComparison, sceneOfRound, type TreeScene } from './merkle-scene';

export interface ShownMerkle {
  /** Undefined when the view shows the replicas' current state instead of a round. */
  readonly round: MerkleRoundView | undefined;
  /** If a round is shown, `survey` and `comparison` describe the replicas as they were when it started. */
  readonly survey: MerkleSurvey | undefined;
  readonly comparison: MerkleComparison | undefined;
  readonly scene: TreeScene | undefined;
  readonly pending: boolean;
  readonly problem: string | undefined;
}

const findRound = ({ merkle }: ClusterView, id: string): MerkleRoundView | undefined =>
  merkle.differed.get(id) ?? [...merkle.latest.values()].find(({ round }) => round === id);

export function useMerkle(choice: MerkleChoice): ShownMerkle {
  const { config } = useLab();
  const round = useViewSelector(({ view, at }) => {
    if (choice.round === undefined) return roundInFocus(view, at);
    return choice.round === NOW ? undefined : findRound(view, choice.round);
  });
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const nodes = useNodes();
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  const key = useViewSelector(({ view }) =>
    nodes.length > MAX_INSPECTED_NODES ? (selectedKey ?? view.versions.keys().next().value) : selectedKey,
  );
  const node = useUiStore((ui) => ui.selectedNode);
  // Only the first nodes of a large cluster are inspected, so list the chosen pair and the key's replicas first.
  const first: readonly NodeId[] = [...(choice.pair ?? []), ...(key ? preferenceListOf(config, key, changes) : [])];
  const subject =
    round === undefined
      ? { nodes: [...new Set([...first, ...nodes])], range: choice.range, pair: choice.pair, node }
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
  const scene = useMemo(
    () => (round ? sceneOfRound(round, comparison?.counts) : comparison && sceneOfComparison(comparison)),
    [round, comparison],
  );
  return { round, survey, comparison, scene, pending, problem };
}
