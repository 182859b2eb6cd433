// The Merkle view's picture: the tree, the bucket that it leads to, and what the search costs.

import { countOf } from '#base/text/count-of.ts';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { comparisonHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import type { Size } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import { bytesText, clockText } from '../../format/numbers';
import { isLoaded } from '../../selectors/running-load';
import { inBox, Picture, useFitted } from '../picture/picture';
import { BUCKET_HEIGHT, BucketPanel, DifferingKeys } from './bucket-keys';
import { layOutMerkle } from './merkle-layout';
import { hashCountText } from './merkle-text';
import { MerkleTree, Sign } from './merkle-tree';
import type { ShownTree } from './shown-tree';
import type { ShownMerkle } from './use-merkle';

interface MerklePictureProps {
  readonly shown: ShownMerkle;
  readonly tree: ShownTree;
  /** The bucket that the user has opened. */
  readonly opened: number | undefined;
  /** The round whose cost is shown, or `predicted` for one that would start now. */
  readonly cost: MerkleRoundView | 'predicted' | undefined;
  readonly room: Size;
  readonly onOpen: (bucket: number) => void;
}

/** In px. */
const LEGEND_HEIGHT = 22;
/** In a lower room, the tree needs the legend's height. */
const MIN_LEGEND_ROOM = 200;

export function MerklePicture({ shown, tree, opened, cost, room, onOpen }: MerklePictureProps) {
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const { round, comparison, transfer, progress } = shown;
  const focus = opened ?? shown.bucket;
  const { scene, hasHashes: hasDetails } = tree;

  // A round that is still descending has not found the bucket. The room for its keys stays free.
  const isFound = round === undefined || (focus !== undefined && round.bucketsListed.includes(focus));
  const hasKeys = tree.hasKeys && (focus !== undefined || round !== undefined);
  const request = {
    scene,
    outline: shown.outline && { ...scene, hashes: shown.outline.hashes, counts: shown.outline.counts },
    focus,
    isOpened: (opened ?? scene.repaired?.[0]) !== undefined,
    hasHashes: hasDetails,
    keysHeight: hasKeys ? BUCKET_HEIGHT[hasDetails ? 'detailed' : 'plain'] : 0,
    costHeight: cost === undefined ? 0 : COST_HEIGHT,
  };
  const hasLegend = hasDetails && room.height >= MIN_LEGEND_ROOM + request.keysHeight;
  const free = { ...room, height: room.height - (hasLegend ? LEGEND_HEIGHT * (room.width < 600 ? 2 : 1) : 0) };
  const fitted = useFitted(free, (within) => layOutMerkle(request, within), room, 'shrinks');
  const { layout } = fitted;

  const costs = cost === 'predicted' ? <PredictedCost comparison={comparison} /> : cost && <RoundCost round={cost} />;
  if (!tree.hasTree) return <div className="my-auto text-base @2xl:text-2xl">{costs}</div>;

  return (
    <>
      <Picture fitted={fitted} isStill={isBusy}>
        <div>
          <MerkleTree {...{ scene, focus, onOpen }} layout={isFound ? layout : { ...layout, stem: [] }} />
        </div>
        {hasKeys && isFound && focus !== undefined && (
          <BucketPanel
            {...{ comparison, progress, hasDetails }}
            transfer={opened === undefined ? transfer : undefined}
            hasCount={!scene.onlyTotals}
            pair={scene.pair}
            bucket={focus}
            width={layout.keys.width}
            style={inBox(layout.keys)}
          />
        )}
        <div style={inBox(layout.cost)} className="flex flex-col justify-end text-xs empty:hidden">
          {costs}
        </div>
      </Picture>
      {hasLegend && (
        <p aria-hidden className="flex flex-wrap justify-center gap-x-4 pt-1 text-xs text-ink-2 @2xl:text-sm">
          <span className="flex items-center gap-1 text-ok">
            <Sign state="matches" /> all keys below match: skipped
          </span>
          <span className="flex items-center gap-1 text-warn">
            <Sign state="differs" /> a key below differs: compare the children
          </span>
        </p>
      )}
      {hasDetails && hasKeys && isFound && !scene.onlyTotals && comparison !== undefined && (
        <DifferingKeys comparison={comparison} />
      )}
    </>
  );
}

const COST_HEIGHT = 104;

/** Shows what a round has exchanged. Its bytes are known once it has ended. */
function RoundCost({ round }: { readonly round: MerkleRoundView }) {
  const { sentBytes, fullCopyBytes, keysDiffering, levels } = round;
  const compared = levels.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const sent = `${hashCountText(Math.max(round.hashes, compared))}, ${countOf(keysDiffering, 'key')}`;
  if (sentBytes === 0) return <CostBars title="Exchanged so far" own={[0, sent]} full={[0, 'every key']} />;
  return (
    <CostBars
      title={`Cost of the round at ${clockText(round.startedAt)}`}
      own={[sentBytes, `${sent}: ${bytesText(sentBytes)}`]}
      full={[fullCopyBytes, bytesText(fullCopyBytes)]}
    />
  );
}

/** Shows what a round would cost if it started now. Lessons hide this, because they ask the student to work it out. */
function PredictedCost({ comparison }: { readonly comparison: MerkleComparison | undefined }) {
  const found = comparison && comparisonHeadline(comparison, true);
  if (found?.kind !== 'differ' || found.search === undefined) return null;

  const sent = `${hashCountText(found.search.hashes)}, ${countOf(found.differing, 'key')}`;
  return (
    <div data-optional="">
      <CostBars title="A round now would exchange" own={[0, sent]} full={[0, countOf(found.keys, 'key')]} />
    </div>
  );
}

/** A bar always measures bytes, so that its scale never changes. It is empty while they are unknown. */
type Amount = readonly [bytes: number, text: string];

interface BarsProps {
  readonly title: string;
  readonly own: Amount;
  readonly full: Amount;
}

function CostBars({ title, own, full }: BarsProps) {
  const renderBar = (name: string, [bytes, text]: Amount, colour: string) => (
    <div>
      <p className="flex justify-between gap-2">
        <span className="shrink-0 text-ink-2">{name}</span>
        <b className="truncate" title={text}>
          {text}
        </b>
      </p>
      <div
        className={`h-[0.9em] min-w-1 rounded-sm forced-color-adjust-none ${bytes === 0 ? '' : colour}`}
        style={{ width: `${(100 * bytes) / Math.max(1, own[0], full[0])}%` }}
      />
    </div>
  );
  return (
    <section data-part="cost" aria-label="Cost" className="space-y-[0.3em]">
      <h3 className="font-semibold">{title}</h3>
      {renderBar('Tree', own, 'bg-accent')}
      {renderBar('Full copy', full, 'bg-line-strong')}
    </section>
  );
}
