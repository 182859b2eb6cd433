// Draws one replica's Merkle tree from its keys upwards, as far as the step's first control says.

import { useState } from 'react';
import { controlValue } from '../../../../course/lessons/task-schema';
import type { MerkleComparison } from '../../../../lab/inspection/queries';
import { useViewSelector } from '../../../context/lab-context';
import { useNodes } from '../../../context/nodes';
import { useInspection } from '../../../context/use-inspection';
import type { ActiveLesson } from '../../../session/active-lesson';
import { currentAttempt } from '../../../session/lesson-attempt';
import { useUiStore } from '../../../state/ui-store';

/** The keys are at height 0, their hashes at 1, and the buckets at 2. */
const BUCKET_HEIGHT = 2;
/** Inspection lists the keys of only a few buckets. */
const MAX_BUCKETS = 4;
const HASH_DIGITS = 4;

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
    <div
      data-diagram="merkle-build"
      className="flex min-h-0 flex-1 flex-col overflow-y-auto px-2 py-2 text-[clamp(0.6875rem,min(3.4cqh,2cqw),1.25rem)] @xl:px-6"
    >
      <h2 className="font-semibold">The Merkle tree of {comparison.pair[side]}</h2>
      <Subtree tree={{ comparison, side, buckets, height }} id={1} />
    </div>
  );
}

interface Tree {
  readonly comparison: MerkleComparison;
  readonly side: 0 | 1;
  readonly buckets: number;
  /** Everything up to this height has been computed. */
  readonly height: number;
}

/** `id` is in heap order: the root is 1, and `id` has the children `2 * id` and `2 * id + 1`. */
function Subtree({ tree, id }: { readonly tree: Tree; readonly id: number }) {
  const { comparison, side, buckets, height } = tree;
  const isBucket = id >= buckets;
  const own = BUCKET_HEIGHT + Math.log2(buckets) - Math.floor(Math.log2(id));
  const hashOf = (node: number) => comparison.hashes[side][node]?.slice(0, HASH_DIGITS) || 'none';

  const name = isBucket ? `bucket ${id - buckets}` : id === 1 ? 'root' : 'pair';
  const formula = isBucket ? 'its keys’ hashes' : `hash(${hashOf(2 * id)}, ${hashOf(2 * id + 1)})`;
  const isBuilt = own <= height;
  const line = own === height ? 'border-accent' : 'border-ink-2';

  return (
    <div className="flex min-w-0 flex-1 flex-col items-center">
      <p
        data-built={isBuilt}
        className={`rounded-lg border-2 px-[0.5em] py-[0.2em] text-center leading-tight ${isBuilt ? `bg-panel ${line}` : 'border-dashed border-field-line text-ink-2'}`}
      >
        {name}: <strong className="font-mono font-semibold @max-xl:block">{isBuilt ? hashOf(id) : '?'}</strong>
        <span
          className={`block text-[0.85em] text-ink-2 ${isBucket ? '@max-xl:hidden' : 'font-mono'} ${isBuilt ? '' : 'invisible'}`}
        >
          {isBucket && 'from '}
          {formula}
        </span>
      </p>
      <div
        aria-hidden
        className={`flex w-full shrink-0 flex-col items-center ${isBuilt ? '' : 'opacity-25'} ${isBucket ? 'h-[1.5em]' : 'h-[max(1.6em,8cqh)]'}`}
      >
        <span className={`-mb-[0.5em] leading-none ${own === height ? 'text-accent' : 'text-ink-2'}`}>▲</span>
        <span className={`grow border-l-2 ${line}`} />
        {!isBucket && <span className={`w-1/2 grow rounded-t-lg border-x-2 border-t-2 ${line}`} />}
      </div>
      {isBucket ? (
        <BucketKeys tree={tree} bucket={id - buckets} />
      ) : (
        <div className="flex w-full">
          <Subtree tree={tree} id={2 * id} />
          <Subtree tree={tree} id={2 * id + 1} />
        </div>
      )}
    </div>
  );
}

function BucketKeys({ tree: { comparison, side, height }, bucket }: { readonly tree: Tree; readonly bucket: number }) {
  const keys = comparison.listed.find((each) => each.bucket === bucket)?.keys ?? [];
  const unlisted = (comparison.counts?.keys[bucket] ?? 0) - keys.length;

  return (
    <ul
      aria-label={`Keys of bucket ${bucket}`}
      className="flex w-[94%] grow flex-wrap content-start justify-center gap-x-[0.6em] gap-y-[0.2em] rounded-lg bg-raised p-[0.3em]"
    >
      {keys.map(({ key, hashes }) => (
        <li key={key} className="max-w-full text-center leading-tight">
          <strong
            className={`block rounded-md border bg-panel px-[0.3em] font-mono font-semibold ${height === 1 ? 'border-accent' : 'border-field-line'} ${height < 1 ? 'invisible' : ''}`}
          >
            {hashes[side].slice(0, HASH_DIGITS) || 'none'}
          </strong>
          <span className="block truncate">{key}</span>
        </li>
      ))}
      {unlisted > 0 && <li className="text-ink-2">and {unlisted} more</li>}
    </ul>
  );
}
