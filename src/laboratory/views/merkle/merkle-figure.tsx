// The Overview's figure for Merkle trees: the Merkle view's drawing in less room.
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
import { FigureFrame, type FigureRoom } from '../common/figure-frame';
import { useSubject } from '../common/use-subject';
import { Picture } from '../picture/picture';
import { FONT } from '../picture/picture-layout';
import { heldBy } from './key-repair';
import { layOutMerkle } from './merkle-layout';
import { headlineOf } from './merkle-model';
import { differsAt, type TreeScene } from './merkle-scene';
import { describeTree, otherPairsText, repairsText } from './merkle-text';
import { MerkleTree } from './merkle-tree';
import { type ShownTree, shownTreeOf } from './shown-tree';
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
  const shown = useMerkle(undefined, { epoch: isBusy ? String(found.kind === 'differ') : JSON.stringify(found) });
  const { round, survey, pending, problem } = shown;

  if (shown.scene === undefined || (!isBusy && isOutdated(shown, found))) {
    const blank = shownTreeOf(blankScene(Math.log2(config.merkleBuckets)), hidden);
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
        {(room) => blank.hasTree && <SmallTree tree={blank} status={status} room={room} />}
      </FigureFrame>
    );
  }

  const tree = shownTreeOf(shown.scene, hidden, shown.outline);
  const { scene, hasTree, hasKeys, hasLabels, hasNote } = tree;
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
          <SmallTree
            {...{ tree, room }}
            focus={shown.bucket}
            markedKey={shown.markedKey}
            isDeleted={shown.isDeleted}
            isStill={isBusy}
          />
        )
      }
    </FigureFrame>
  );
}

interface SmallTreeProps {
  readonly tree: ShownTree;
  readonly focus?: number | undefined;
  readonly markedKey?: string | undefined;
  readonly isDeleted?: ShownMerkle['isDeleted'];
  readonly status?: string;
  readonly isStill?: boolean;
  readonly room: FigureRoom;
}

function SmallTree({ tree, focus, isStill = false, room, ...rest }: SmallTreeProps) {
  const { scene, outline, hasHashes, hasKeys } = tree;
  const scale = room.fontPx / FONT.small;
  const free = { width: room.width / scale, height: room.height / scale };
  const layout = layOutMerkle({ scene: outline, focus, hasHashes, hasKeys, mustFit: true }, free);

  return (
    <div aria-hidden className="flex size-full">
      <Picture fitted={{ layout, scale }} isStill={isStill}>
        <MerkleTree {...{ scene, layout, focus, hasHashes, ...rest }} />
      </Picture>
    </div>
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

/** The labels of a replica's versions. A version that is not in the trace has none. */
type Labels = readonly (string | undefined)[];

interface DescribedKey {
  /** Undefined if it is another key than the screen is about. */
  readonly key: string | undefined;
  /** In the order of the scene's pair. */
  readonly held: readonly Labels[];
  readonly isRepaired: boolean;
}

function foundKey({ found, progress }: ShownMerkle, { pair }: TreeScene, view: ClusterView): DescribedKey | undefined {
  if (found === undefined) return undefined;

  const { key, records, transfer } = found;
  if (transfer !== undefined) {
    const held = pair.map((node) => heldBy(view, key, node).map(({ label }) => label));
    return { key, held, isRepaired: progress !== 'unsent' && held[0]?.join() === held[1]?.join() };
  }

  const labelsOn = (node: NodeId) =>
    (records?.get(node)?.siblings ?? []).map(({ dot }) => view.versions.get(key)?.versions.get(versionId(dot))?.label);
  return records && { key, held: pair.map(labelsOn), isRepaired: false };
}

const MAX_LABELS = 2;

function heldText(labels: Labels): string {
  if (labels.length === 0) return 'no value';
  return labels.includes(undefined) || labels.length > MAX_LABELS
    ? countOf(labels.length, 'version')
    : labels.join(' and ');
}

function describeKey({ key, held, isRepaired }: DescribedKey, { pair }: TreeScene): string {
  if (key === undefined) return ` Another key ${isRepaired ? 'is repaired' : 'differs'}.`;

  const sides = held.map((labels, side) => `${pair[side]} has ${heldText(labels)}`);
  return ` ${key} ${isRepaired ? 'is repaired' : 'differs'}: ${sides.join(', ')}.`;
}

function noteText(shown: ShownMerkle, key: DescribedKey | undefined): string {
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
