// Paints a Merkle tree and its buckets into a `Picture`. The tree is one tab stop: arrow keys move within it, and Enter
// opens a bucket.

import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { truncateMiddle } from '#base/text/truncate.ts';
import { frameClock } from '../../browser/frame-clock';
import { inBox, Lines } from '../picture/picture';
import { moving } from '../picture/picture-motion';
import { BucketCard } from './bucket-card';
import { chainOf } from './drawn-tree';
import type { MerkleLayout, PlacedNode } from './merkle-layout';
import {
  bucketOfKey,
  bucketToSelect,
  isAhead,
  isOnPathTo,
  levelOf,
  partsOfNode,
  shownInChain,
  type TreeScene,
  treeNodeState,
  withoutHidden,
} from './merkle-scene';
import { describeTree, describeTreeNode, isSingleTree, shortHashes } from './merkle-text';
import { LOOKS, Sign } from './sign';
import { TreeBranches } from './tree-branches';

const FADE = 'duration-500 motion-safe:transition-[background-color,border-color]';

interface MerkleTreeProps {
  readonly scene: TreeScene;
  readonly layout: MerkleLayout;
  readonly focus?: number | undefined;
  /** The key that stands out, together with the path from its bucket to the root. */
  readonly markedKey?: string | undefined;
  readonly isDeleted?: ((key: string) => boolean) | undefined;
  readonly hasHashes?: boolean;
  /** Takes the place of the root hashes. */
  readonly status?: string;
  /** Without it, the tree is only a picture. */
  readonly onOpen?: (bucket: number) => void;
  readonly onSelectKey?: ((key: string) => void) | undefined;
}

export function MerkleTree(props: MerkleTreeProps) {
  const { scene, layout, focus, markedKey, isDeleted, hasHashes = true, status, onOpen, onSelectKey } = props;
  const nodes = withoutHidden(scene, layout.nodes);
  const [visited, setVisited] = useState(1);
  const current = nodes.find(({ id }) => id === visited) ?? nodes[0];

  // A round must find the key's bucket by itself.
  const keyBucket = scene.round === undefined ? bucketOfKey(scene, markedKey) : undefined;
  const path = nodes.filter(({ id }) => isOnPathTo(scene, id, keyBucket)).toReversed();
  const written = scene.keys?.get(keyBucket ?? -1)?.find(({ key }) => key === markedKey);
  const drawing = useLightUp(written?.hashes.join());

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
    <div ref={drawing} data-part="tree" style={inBox({ x: 0, y: 0, width: layout.width, height: layout.height })}>
      <Lines size={layout}>
        <TreeBranches {...{ scene, layout, keyBucket }} />
      </Lines>
      {layout.stubs
        .filter(({ beside }) => nodes.includes(beside))
        .map(({ box, halves }) => (
          <div
            key={`${box.x} ${box.y}`}
            aria-hidden
            data-stub=""
            style={inBox(box)}
            className="flex items-center justify-center rounded-full border border-line-strong bg-panel text-xs text-ink-2"
          >
            {halves > 1 ? `${halves} empty` : 'empty'}
          </div>
        ))}
      <div role="tree" aria-label={describeTree(scene)} onKeyDown={onKeyDown}>
        {nodes.map((node) => {
          const { id, box, shape, isExpanded } = node;
          const state = treeNodeState(scene, shownInChain(scene, node));
          const { colour, soft } = LOOKS[isAhead(scene, id) ? 'unvisited' : state];
          const isBucket = levelOf(id) === scene.depth;
          const isSolid = (shape === 'sign' || shape === 'dot') && (state === 'differs' || state === 'matches');
          const isFaint = state === 'unvisited' || isAhead(scene, id);
          const border = path.includes(node) ? 'var(--accent)' : 'var(--line-strong)';
          const label = describeTreeNode(scene, node, hasHashes);
          const isTall = shape === 'stack' || (shape === 'named' && id !== node.last);
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keys
            <div
              key={id}
              role="treeitem"
              aria-label={label}
              title={status ?? label}
              aria-level={levelOf(id) + 1}
              aria-expanded={isBucket ? undefined : isExpanded}
              aria-selected={isBucket && id - 2 ** scene.depth === focus}
              tabIndex={onOpen && (node === current ? 0 : -1)}
              {...moving(`hash ${id}`, { from: `hash ${node.parent?.id}` })}
              data-hash={id}
              data-state={state}
              data-part={partsOfNode(scene, id)}
              data-glow={path.includes(node) ? path.indexOf(node) + 1 : undefined}
              style={{ ...inBox(box), borderColor: isFaint ? border : colour, background: isSolid ? colour : soft }}
              className={`flex items-center justify-center gap-x-1 border-[0.09em] ${onOpen ? 'cursor-pointer' : ''} ${isTall ? 'flex-col rounded-[0.7em]' : 'rounded-full'} ${isSolid ? 'text-panel' : ''} ${isFaint ? 'text-ink-2' : ''} ${state === 'pending' ? 'border-dashed' : ''} ${shape === 'named' ? 'text-sm' : 'text-xs'} ${FADE}`}
              onFocus={() => setVisited(id)}
              onClick={() => onOpen?.(bucketToSelect(scene, id))}
            >
              {status ?? (shape !== 'dot' && <Hashes {...{ scene, node, hasHashes }} />)}
              {shape !== 'dot' && id !== node.last && <Levels {...{ scene, node, isTall }} />}
            </div>
          );
        })}
      </div>
      {layout.cards
        .filter(({ node }) => nodes.includes(node))
        .map((card) => (
          <BucketCard key={card.node.id} {...{ scene, layout, card, markedKey, isDeleted, hasHashes, onSelectKey }} />
        ))}
    </div>
  );
}

const LIGHT = { stepMs: 320, durationMs: 1100, glow: '0 0 0 0.2em var(--accent), 0 0 0.9em 0.25em var(--accent)' };

/** Lights up the elements with `data-glow` in that order, whenever the key's hashes change. */
function useLightUp(hashes: string | undefined) {
  const drawing = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const isStill = frameClock.reducedMotion.matches || drawing.current?.closest('[data-still]');
    if (hashes === undefined || isStill) return;

    const animations = [...(drawing.current?.querySelectorAll<HTMLElement>('[data-glow]') ?? [])].map((element) =>
      element.animate(
        { boxShadow: ['none', LIGHT.glow, 'none'], offset: [0, 0.25, 1] },
        { delay: LIGHT.stepMs * Number(element.dataset.glow), duration: LIGHT.durationMs },
      ),
    );
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [hashes]);

  return drawing;
}

interface NodeProps {
  readonly scene: TreeScene;
  readonly node: PlacedNode;
}

function Hashes({ scene, node, hasHashes }: NodeProps & { readonly hasHashes: boolean }) {
  const { shape } = node;
  const id = shownInChain(scene, node);
  const known = scene.hashes.get(id);
  const hashes = known === undefined ? ['····', '····'] : shortHashes(known);
  const number = scene.numbersBoxes && <b data-box="">{id}</b>;
  const sign = <Sign state={treeNodeState(scene, id)} />;
  if (shape === 'sign') return number || (!isAhead(scene, id) && sign);

  if (isSingleTree(scene))
    return (
      <b translate="no" className="font-mono text-[1.2em]">
        {known === undefined ? '?' : hashes[0]}
      </b>
    );

  const [first, second] = scene.pair.map((replica, side) => (
    <span key={replica} className="block">
      {shape !== 'line' && <b translate="no">{truncateMiddle(replica, shape === 'stack' ? 3 : 4)} </b>}
      <span translate="no" className="font-mono tracking-tighter">
        {hasHashes && hashes[side]}
      </span>
    </span>
  ));
  return (
    <span className={`flex items-center ${shape === 'named' ? 'gap-1.5' : 'gap-0.75'}`}>
      {number}
      {shape === 'stack' ? (
        <span className="text-right leading-[1.15]">
          {first}
          {second}
        </span>
      ) : (
        first
      )}
      {sign}
      {shape !== 'stack' && second}
    </span>
  );
}

/** Says how many levels a chain stands for. Each has a dot, which takes its colour when a round compares that level. */
function Levels({ scene, node, isTall }: NodeProps & { readonly isTall: boolean }) {
  const chain = chainOf(node);
  if (!isTall) return <span className="font-semibold">×{chain.length}</span>;

  return (
    <span className="flex items-center gap-0.75 text-xs leading-none text-ink-2">
      <span className="mr-0.5">{chain.length} levels</span>
      {node.shape === 'named' &&
        chain.map((id) => {
          const state = treeNodeState(scene, id);
          const background = state === 'differs' || state === 'matches' ? LOOKS[state].colour : undefined;
          return <span key={id} style={{ background }} className="size-2.25 rounded-full border border-current" />;
        })}
    </span>
  );
}
