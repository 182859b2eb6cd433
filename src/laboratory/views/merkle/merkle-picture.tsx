// The Merkle view's picture: the tree, its buckets, the key that it leads to, and what the search costs.

import type { ReactNode } from 'react';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import type { Size } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import { isLoaded } from '../../selectors/running-load';
import { inBox, Lines, Picture, useFitted } from '../picture/picture';
import { bottomOf } from '../picture/picture-layout';
import { DifferingKeys } from './differing-keys';
import { KeyPanel, panelHeight } from './key-panel';
import { layOutMerkle } from './merkle-layout';
import { MerkleTree } from './merkle-tree';
import { PredictedCost, RoundCost } from './round-cost';
import type { ShownTree } from './shown-tree';
import type { ShownMerkle } from './use-merkle';

interface MerklePictureProps {
  readonly shown: ShownMerkle;
  readonly tree: ShownTree;
  /** The bucket that the user has opened. */
  readonly opened: number | undefined;
  /** The round whose cost is shown, or `predicted` for one that would start now. */
  readonly cost: MerkleRoundView | 'predicted' | undefined;
  readonly listsDifferences: boolean;
  /** Has the place of the key's panel until the tree has found a key. */
  readonly guide: ReactNode;
  readonly room: Size;
  readonly onOpen: (bucket: number) => void;
  readonly onSelectKey: ((key: string) => void) | undefined;
}

/** In a picture's units. */
const PANEL_GAP = 10;
const COST_HEIGHT = 74;
/** In a lower room, the tree takes all of it, and the view scrolls to the panels. */
const MIN_TREE_HEIGHT = 190;

export function MerklePicture(props: MerklePictureProps) {
  const { shown, tree, opened, cost, listsDifferences, guide, room, onOpen, onSelectKey } = props;
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const { round, comparison, progress, overtakenBy, markedKey, isDeleted } = shown;
  const { scene, outline, hasHashes, hasKeys, hasClocks } = tree;
  const focus = opened ?? shown.bucket;
  const found = hasKeys ? shown.found : undefined;
  const hasPanel = found !== undefined || Boolean(guide) || (hasKeys && round !== undefined);

  const fitted = useFitted(
    room,
    ({ width, height }) => {
      const panel = hasPanel ? PANEL_GAP + panelHeight(width) : 0;
      const below = panel + (cost === undefined ? 0 : COST_HEIGHT);
      const free = height - below >= MIN_TREE_HEIGHT ? height - below : Math.min(height, 1.25 * MIN_TREE_HEIGHT);
      const drawing = layOutMerkle({ scene: outline, focus, hasHashes, hasKeys }, { width, height: free });
      return { ...drawing, drawing, panel, height: drawing.height + below };
    },
    room,
    'shrinks',
  );
  const { drawing, panel, width } = fitted.layout;
  const panelBox = { x: 0, y: drawing.height + PANEL_GAP, width, height: panel - PANEL_GAP };
  const card = found && drawing.cards.find(({ node }) => node.id === 2 ** scene.depth + found.bucket)?.box;

  const costs = cost === 'predicted' ? <PredictedCost comparison={comparison} /> : cost && <RoundCost round={cost} />;
  if (!tree.hasTree) return <div className="my-auto text-base @2xl:text-2xl">{costs}</div>;

  return (
    <>
      <Picture fitted={fitted} isStill={isBusy}>
        {card && (
          <Lines size={fitted.layout}>
            <path
              d={`M${card.x + card.width / 2} ${bottomOf(card)}V${panelBox.y}`}
              stroke="var(--line-strong)"
              strokeWidth={3.5}
            />
          </Lines>
        )}
        {/* A saved picture leaves out the siblings that follow a tree. */}
        <div>
          <MerkleTree {...{ scene, focus, markedKey, isDeleted, hasHashes, onOpen, onSelectKey }} layout={drawing} />
        </div>
        {found !== undefined ? (
          <KeyPanel {...{ found, progress, overtakenBy, hasClocks, width }} pair={scene.pair} style={inBox(panelBox)} />
        ) : (
          guide && <div style={inBox(panelBox)}>{guide}</div>
        )}
        <div
          style={inBox({ x: 0, y: drawing.height + panel, width, height: COST_HEIGHT })}
          className="flex flex-col justify-end text-xs empty:hidden"
        >
          {costs}
        </div>
      </Picture>
      {listsDifferences && found !== undefined && comparison !== undefined && <DifferingKeys comparison={comparison} />}
    </>
  );
}
