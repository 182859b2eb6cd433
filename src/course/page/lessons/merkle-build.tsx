// Draws one replica's Merkle tree from its keys upwards, as far as the step's first control says.

import { useState } from 'react';
import type { Size } from '#laboratory/browser/use-size.ts';
import { useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useNodes } from '#laboratory/context/nodes.ts';
import { useInspection } from '#laboratory/context/use-inspection.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { ViewFrame } from '#laboratory/views/common/view-frame.tsx';
import { layOutMerkle } from '#laboratory/views/merkle/merkle-layout.ts';
import { levelOf, type TreeScene } from '#laboratory/views/merkle/merkle-scene.ts';
import { MerkleTree } from '#laboratory/views/merkle/merkle-tree.tsx';
import { inBox, Picture, useFitted } from '#laboratory/views/picture/picture.tsx';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { controlValue } from '../../lessons/task-schema';
import type { ActiveLesson } from '../session/active-lesson';
import { currentAttempt } from '../session/lesson-attempt';

/** The keys are at height 0, their hashes at 1, and the buckets at 2. */
const BUCKET_HEIGHT = 2;
/** Only so small a tree is drawn whole. */
const MAX_BUCKETS = 4;
const HASH_DIGITS = 4;
/** In a picture's units. */
const KEY_WIDTH = 58;
const KEY_HEIGHT = 42;

export function MerkleBuild({ lesson }: { readonly lesson: ActiveLesson }) {
  const nodes = useNodes();
  const node = useUiStore((ui) => ui.selectedNode);
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const { result, problem } = useInspection({ kind: 'Merkle', changes, nodes, node });

  // Each move replaces the run. The last picture stays until the new run has been inspected.
  const [comparison, keep] = useState(result?.comparison);
  if (result !== undefined && result.comparison !== comparison) keep(result.comparison);

  const [control] = lesson.story.steps[lesson.step]?.task?.controls ?? [];
  const chosen = control && controlValue(control, currentAttempt(lesson).moves);
  const height = typeof chosen === 'number' ? chosen : Number.POSITIVE_INFINITY;

  const buckets = (comparison?.hashes[0].length ?? 0) / 2;
  if (comparison === undefined || buckets > MAX_BUCKETS) {
    const advice = `This view needs a key with two replicas, and at most ${MAX_BUCKETS} buckets.`;
    return <p className="m-auto text-ink-2">{problem ?? (result === undefined ? 'Reading the replica…' : advice)}</p>;
  }

  const side = node === comparison.pair[1] ? 1 : 0;
  return (
    <ViewFrame name="merkle" headline={`The Merkle tree of ${comparison.pair[side]}`} detail={stepText(height)}>
      {(room) => <GrowingTree {...{ comparison, side, height, room }} />}
    </ViewFrame>
  );
}

function stepText(height: number): string {
  if (height === 0) return 'Its keys are spread over buckets.';
  if (height < BUCKET_HEIGHT) return 'Each key has a hash of its stored versions.';
  return height === BUCKET_HEIGHT
    ? 'A bucket’s hash combines the hashes of its keys.'
    : 'Above the buckets’ hashes, each hash combines the two below it.';
}

interface GrowingTreeProps {
  readonly comparison: MerkleComparison;
  readonly side: 0 | 1;
  /** Everything up to this height has been computed. */
  readonly height: number;
  readonly room: Size;
}

function GrowingTree({ comparison, side, height, room }: GrowingTreeProps) {
  const { pair, hashes, counts, listed } = comparison;
  const buckets = hashes[side].length / 2;
  const depth = Math.log2(buckets);
  const all = hashes[side].map((hash, id) => [id, [hash, hash] as const] as const).slice(1);
  const isBuilt = (id: number) => BUCKET_HEIGHT + depth - levelOf(id) <= height;
  const scene: TreeScene = {
    pair: [pair[side], pair[side]],
    depth,
    hashes: new Map(all.filter(([id]) => isBuilt(id))),
    pending: new Set(all.flatMap(([id]) => (isBuilt(id) ? [] : id))),
    counts,
  };

  const mostKeys = Math.max(...listed.map(({ keys }) => keys.length));
  const fitted = useFitted(room, (within) => {
    const columns = Math.max(1, Math.floor((within.width / buckets - 12) / (KEY_WIDTH + 4)));
    const keysHeight = Math.ceil(mostKeys / columns) * KEY_HEIGHT + 10;
    const free = { ...within, height: within.height - keysHeight };
    const tree = layOutMerkle({ scene, focus: undefined, hasHashes: true, hasKeys: false }, free);
    return { ...tree, tree, panel: { y: tree.height + 4, height: keysHeight - 4 }, height: tree.height + keysHeight };
  });
  const { nodes, tree, panel } = fitted.layout;

  return (
    <Picture fitted={fitted}>
      {nodes.slice(1).map(({ id, left, right }) => {
        const bucket = id - buckets;
        const keys = listed.find((each) => each.bucket === bucket)?.keys ?? [];
        const hashOf = (own: readonly string[]) => own[side]?.slice(0, HASH_DIGITS) || 'none';
        const names = keys.map(({ key, hashes: own }) => (height < 1 ? key : `${key} with hash ${hashOf(own)}`));
        return (
          bucket >= 0 && (
            <div
              key={id}
              role="img"
              aria-label={`Keys of bucket ${bucket}: ${names.join(', ') || 'none'}`}
              style={inBox({ ...panel, x: left + 3, width: right - left - 6 })}
              className="flex flex-wrap content-start justify-center gap-x-1 rounded-lg bg-(--group) py-1 text-center text-xs"
            >
              {keys.map(({ key, hashes: own }) => (
                <div translate="no" key={key} title={key} className="h-10.5 w-14.5">
                  <b
                    className={`block rounded-md border bg-panel font-mono ${height === 1 ? 'border-accent' : 'border-field-line'} ${height < 1 ? 'invisible' : ''}`}
                  >
                    {hashOf(own)}
                  </b>
                  <span className="block truncate">{key}</span>
                </div>
              ))}
            </div>
          )
        );
      })}
      <MerkleTree scene={scene} layout={tree} />
    </Picture>
  );
}
