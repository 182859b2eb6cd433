// Paints a Merkle tree into a `Picture`. The tree is one tab stop: arrow keys move within it, and Enter opens a bucket.

import { type KeyboardEvent, useState } from 'react';
import { truncateMiddle } from '#base/text/truncate.ts';
import { inBox, Lines } from '../picture/picture';
import { pathThrough } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import type { MerkleLayout, NodeShape, PlacedNode } from './merkle-layout';
import {
  bucketToSelect,
  isAhead,
  levelOf,
  type NodeState,
  partsOfNode,
  type TreeScene,
  treeNodeState,
  withoutHidden,
} from './merkle-scene';
import { describeTree, describeTreeNode, isSingleTree, shortHashes } from './merkle-text';
import { TreeBranches } from './tree-branches';

/** The signs are paths, because the bundled fonts lack ≠. */
const EQUALS = 'M-4 -2h8M-4 2h8';
const QUESTION = 'M-2.6 -2.6a2.6 2.6 0 1 1 3.8 2.3Q0 .4 0 1.8M0 4.9v.1';
export const LOOKS: Readonly<Record<NodeState, { colour: string; soft: string; sign: string }>> = {
  differs: { colour: 'var(--warn)', soft: 'var(--warn-soft)', sign: `${EQUALS}M2.5 -5.5l-5 11` },
  matches: { colour: 'var(--ok)', soft: 'var(--ok-soft)', sign: EQUALS },
  unvisited: { colour: 'var(--ink-2)', soft: 'var(--panel)', sign: EQUALS },
  pending: { colour: 'var(--accent)', soft: 'var(--panel)', sign: QUESTION },
};

const FADE = 'duration-500 motion-safe:transition-[opacity,background-color,border-color,fill,stroke,scale]';

const PATH_WIDTH = 4;

export function Sign({ state }: { readonly state: NodeState }) {
  return (
    <svg aria-hidden="true" viewBox="-6 -6 12 12" className="size-[1.05em] shrink-0 overflow-visible">
      <path d={LOOKS[state].sign} fill="none" stroke="currentColor" strokeWidth="1.7" strokeLinecap="round" />
    </svg>
  );
}

interface MerkleTreeProps {
  readonly scene: TreeScene;
  readonly layout: MerkleLayout;
  readonly focus?: number | undefined;
  readonly onOpen?: (bucket: number) => void;
}

export function MerkleTree({ scene, layout, focus, onOpen }: MerkleTreeProps) {
  const nodes = withoutHidden(scene, layout.nodes);
  const captions = withoutHidden(scene, layout.captions);
  const [visited, setVisited] = useState(1);
  const current = nodes.find(({ id }) => id === visited) ?? nodes[0];
  const stemColour = LOOKS[treeNodeState(scene, 2 ** scene.depth + (focus ?? 0))].colour;

  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (current === undefined) return;
    const place = nodes.indexOf(current);
    const targets: Readonly<Record<string, PlacedNode | undefined>> = {
      ArrowDown: nodes[place + 1],
      ArrowUp: nodes[place - 1],
      ArrowLeft: current.parent,
      ArrowRight: nodes.find(({ parent }) => parent === current),
    };
    if (event.key === 'Enter' || event.key === ' ') onOpen?.(bucketToSelect(scene, current.id));
    else if (!(event.key in targets)) return;

    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.querySelector<HTMLElement>(`[data-hash="${targets[event.key]?.id}"]`)?.focus();
  };

  return (
    <div data-part="tree" style={inBox({ x: 0, y: 0, width: layout.width, height: layout.keys.y })}>
      <Lines size={{ width: layout.width, height: layout.keys.y }}>
        <TreeBranches scene={scene} layout={layout} pathWidth={PATH_WIDTH} />
        {layout.stem.length > 0 && <path d={pathThrough(layout.stem)} stroke={stemColour} strokeWidth={PATH_WIDTH} />}
      </Lines>
      {captions.map(({ id, box, text }) => (
        <p
          key={id}
          aria-hidden
          style={{ ...inBox(box), color: LOOKS[treeNodeState(scene, id)].colour }}
          className="text-center text-xs font-semibold"
        >
          {text}
        </p>
      ))}
      <div role="tree" aria-label={describeTree(scene)} onKeyDown={onKeyDown}>
        {nodes.map((node) => {
          const { id, box, isExpanded } = node;
          const state = treeNodeState(scene, id);
          const { colour, soft } = LOOKS[state];
          const isBucket = levelOf(id) === scene.depth;
          const isSolid = layout.shape === 'sign' && (state === 'differs' || state === 'matches');
          const label = describeTreeNode(scene, id);
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keys
            <div
              key={id}
              role="treeitem"
              aria-label={label}
              title={label}
              aria-level={levelOf(id) + 1}
              aria-expanded={isBucket ? undefined : isExpanded}
              aria-selected={isBucket && id - 2 ** scene.depth === focus}
              tabIndex={node === current ? 0 : -1}
              {...moving(`hash ${id}`, { from: `hash ${id >> 1}` })}
              data-hash={id}
              data-state={state}
              data-part={partsOfNode(scene, id)}
              style={{ ...inBox(box), borderColor: colour, background: isSolid ? colour : soft }}
              className={`flex cursor-pointer items-center justify-center gap-1 border-[0.09em] ${layout.shape === 'stack' ? 'rounded-lg' : 'rounded-full'} ${isSolid ? 'text-panel' : ''} ${state === 'pending' ? 'border-dashed' : ''} ${isAhead(scene, id) ? 'opacity-35' : ''} ${FADE} ${id === 1 && layout.shape !== 'stack' ? 'font-semibold' : 'text-xs'}`}
              onFocus={() => setVisited(id)}
              onClick={() => onOpen?.(bucketToSelect(scene, id))}
            >
              <Hashes {...{ scene, id, state }} shape={layout.shape} />
            </div>
          );
        })}
      </div>
    </div>
  );
}

interface HashesProps {
  readonly scene: TreeScene;
  readonly id: number;
  readonly state: NodeState;
  readonly shape: NodeShape;
}

function Hashes({ scene, id, state, shape }: HashesProps) {
  const known = scene.hashes.get(id);
  const hashes = known === undefined ? ['····', '····'] : shortHashes(known);
  const number = scene.numbersBoxes && <b data-box="">{id}</b>;
  const sign = <Sign state={state} />;
  if (shape === 'sign' && id > 1) return number || (!isAhead(scene, id) && sign);

  if (isSingleTree(scene))
    return (
      <b translate="no" className="font-mono text-[1.286em]">
        {known === undefined ? '?' : hashes[0]}
      </b>
    );

  const [first, second] = scene.pair.map((node, side) => (
    <span key={node} className="block">
      {(shape === 'stack' || id === 1) && <b translate="no">{truncateMiddle(node, shape === 'stack' ? 3 : 5)} </b>}
      <span translate="no" className="font-mono tracking-tighter">
        {hashes[side]}
      </span>
    </span>
  ));
  return (
    <>
      {number}
      {id === 1 && shape !== 'stack' && scene.isBeforeRepair && <span className="truncate">before:</span>}
      {shape === 'stack' ? (
        <span className="text-right">
          {first}
          {second}
        </span>
      ) : (
        first
      )}
      {sign}
      {shape !== 'stack' && second}
    </>
  );
}
