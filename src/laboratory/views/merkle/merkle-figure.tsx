// The Overview's figure for Merkle trees: two replicas' root hashes, and the path down to a key in which they differ.
import { type NodeId, nodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { merkleHeadlineText } from '#simulator/trace/headlines/merkle-headline.ts';
import { type ReplicaDifferences, replicaDifferences } from '#simulator/trace/headlines/replica-differences.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useLab, useQuietView } from '../../context/lab-context';
import { useHiddenParts } from '../../screen/use-screen';
import { isLoaded } from '../../selectors/running-load';
import { FigureFrame } from '../common/figure-frame';
import { useSubject } from '../common/use-subject';
import { DotTree, type FoundKey, heldWords } from './dot-tree';
import { heldBy } from './key-repair';
import { headlineOf } from './merkle-model';
import { differsAt, type TreeScene } from './merkle-scene';
import { describeTree, otherPairsText, repairsText } from './merkle-text';
import { shownTreeOf } from './shown-tree';
import { type ShownMerkle, useMerkle } from './use-merkle';

const INTRODUCTION = 'Replicas compare trees of hashes, and follow those that differ down to the keys.';
const MAX_NODE_CHARACTERS = 10;

export function MerkleFigure() {
  const { config } = useLab();
  const { view } = useQuietView();
  const hidden = useHiddenParts();
  const shownKey = useSubject().key;
  const found = replicaDifferences(view);
  const isBusy = isLoaded(view);
  // The replicas are read again as soon as the row's finding changes, so that the figure does not lag behind it.
  const shown = useMerkle(undefined, isBusy ? String(found.kind === 'differ') : JSON.stringify(found));
  const { round, survey, pending, problem } = shown;

  if (shown.scene === undefined || (!isBusy && isOutdated(shown, found))) {
    const { scene: blank, hasTree } = shownTreeOf(blankScene(Math.log2(config.merkleBuckets)), hidden);
    const absence = config.n === 1 ? 'only one replica' : 'no keys yet';
    const reading = pending && found.kind !== 'empty' ? 'reading the replicas…' : absence;
    const status = problem === undefined ? reading : 'not compared';
    return (
      <FigureFrame
        title="How replicas find their differences"
        description={`A Merkle tree with ${countOf(config.merkleBuckets, 'bucket')}: ${status}`}
        note={<SteadyNote text={problem ?? survey?.problems[0] ?? INTRODUCTION} />}
        isLoading={pending}
      >
        {(room) => hasTree && <DotTree scene={blank} status={status} room={room} />}
      </FigureFrame>
    );
  }

  const { scene, hasTree, hasHashes, hasKeys, hasLabels, hasNote } = shownTreeOf(shown.scene, hidden);
  const leaf = hasTree && hasKeys && hasLabels ? foundKey(shown, scene, view) : undefined;
  // The versions of another key have the same names and colours as those on the cards.
  const key = leaf && shownKey !== undefined && leaf.key !== shownKey ? { ...leaf, key: undefined, held: [] } : leaf;
  const both = scene.pair.map((node) => truncateMiddle(node, MAX_NODE_CHARACTERS)).join(' and ');
  const isForecast = differsAt(scene, 1) || shown.moving === undefined;
  const state = isForecast ? `If ${both} compared their trees` : `${both} after the repair`;

  return (
    <FigureFrame
      title={round === undefined ? state : `${both} compare their trees`}
      description={`${describeTree(scene)}.${key ? describeKey(key, scene) : ''}`}
      note={hasNote && <SteadyNote text={noteText(shown, key)} />}
      isLoading={pending}
    >
      {(room) =>
        hasTree && (
          <DotTree
            {...{ scene, room, hasHashes }}
            outline={shown.outline}
            focus={shown.bucket}
            found={key}
            isStill={isBusy}
          />
        )
      }
    </FigureFrame>
  );
}

/** Always takes two lines, so that the tree keeps its size from step to step. */
function SteadyNote({ text }: { readonly text: string }) {
  return <span className="block min-h-[2lh]">{text}</span>;
}

const blankScene = (depth: number): TreeScene => ({
  pair: [nodeId('a'), nodeId('b')],
  depth,
  hashes: new Map(),
  pending: new Set(),
  counts: undefined,
});

/** Whether the trace contradicts the previous inspection, which stays until the next one arrives. */
function isOutdated({ pending, round, survey }: ShownMerkle, { kind }: ReplicaDifferences): boolean {
  if (!pending || round !== undefined || survey === undefined) return false;
  return kind === 'empty' || kind === (survey.differingCount === 0 ? 'differ' : 'agree');
}

/** Returns the key at the end of the lit path. A round that is still descending has not found it. */
function foundKey(shown: ShownMerkle, { pair }: TreeScene, view: ClusterView): FoundKey | undefined {
  const { round, bucket, comparison, transfer, progress } = shown;
  if (bucket === undefined || round?.bucketsListed.includes(bucket) === false) return undefined;

  if (transfer !== undefined) {
    const { key } = transfer.repair;
    const held = pair.map((node) => heldBy(view, key, node).map(({ label }) => label));
    return { key, held, isRepaired: progress !== 'unsent' && held[0]?.join() === held[1]?.join() };
  }

  const row = comparison?.listed.find((each) => each.bucket === bucket)?.keys.find(({ differs }) => differs);
  if (comparison === undefined || row?.versions === undefined) return undefined;

  const labelsOn = (node: NodeId) =>
    (row.versions?.[comparison.pair.indexOf(node)]?.siblings ?? []).map(
      ({ dot }) => view.versions.get(row.key)?.versions.get(versionId(dot))?.label,
    );
  return { key: row.key, held: pair.map(labelsOn), isRepaired: false };
}

function describeKey({ key, held, isRepaired }: FoundKey, { pair }: TreeScene): string {
  if (key === undefined) return ` Another key ${isRepaired ? 'is repaired' : 'differs'}.`;

  const sides = held.map((labels, side) => `${pair[side]} has ${heldWords(labels).join(' and ')}`);
  return ` ${key} ${isRepaired ? 'is repaired' : 'differs'}: ${sides.join(', ')}.`;
}

function noteText(shown: ShownMerkle, key: FoundKey | undefined): string {
  const { round, moving, survey, comparison } = shown;
  const headline = headlineOf(shown, false);
  if (headline === undefined) return '';
  if (round !== undefined && key?.isRepaired)
    return 'These hashes led to the key that differed. Both replicas now store the same versions of it.';
  if (headline.kind === 'differ')
    return `They would skip the hashes that match, and follow the others to ${countOf(headline.differing, 'differing key')}.`;
  if (headline.kind !== 'agree') return `${merkleHeadlineText(headline)}.`;

  // The row below counts the keys of all ranges.
  const agreement = `${merkleHeadlineText(headline)} in this range.`;
  if (round !== undefined) return agreement;

  const match = (moving && repairsText(moving)) || agreement;
  return [match, survey && comparison && otherPairsText(survey, comparison)].filter(Boolean).join(' ');
}
