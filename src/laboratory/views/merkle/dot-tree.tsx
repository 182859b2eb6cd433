// The Merkle figure's drawing: the root hashes, a dot for each compared hash, and the key below its bucket.
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { versionColourIndex, versionColours } from '../../format/version-colours';
import type { FigureRoom } from '../common/figure-frame';
import { centreOf } from '../picture/geometry/label-placement';
import { clamp } from '../picture/geometry/ring-geometry';
import { inBox, Lines, Picture } from '../picture/picture';
import { estimateWidth, FONT, fitText } from '../picture/picture-layout';
import { layOutDots, type TreeLayout } from './merkle-layout';
import { isAhead, type NodeState, partsOfNode, type TreeScene, treeNodeState, withoutHidden } from './merkle-scene';
import { shortHashes } from './merkle-text';
import { LOOKS, Sign } from './merkle-tree';
import { TreeBranches } from './tree-branches';

/** The labels of a replica's versions. A version that is not in the trace has none. */
type Labels = readonly (string | undefined)[];

export interface FoundKey {
  /** Undefined if it is another key than the screen is about. */
  readonly key: string | undefined;
  /** In the order of the scene's pair. */
  readonly held: readonly Labels[];
  readonly isRepaired: boolean;
}

interface DotTreeProps {
  readonly hasHashes?: boolean;
  readonly scene: TreeScene;
  /** The whole trees, of which a round has so far compared only `scene`. */
  readonly outline?: TreeScene | undefined;
  /** The bucket of `found`. */
  readonly focus?: number | undefined;
  readonly found?: FoundKey | undefined;
  /** Takes the place of the root hashes. */
  readonly status?: string;
  readonly isStill?: boolean;
  readonly room: FigureRoom;
}

const ROOT = { height: 25, frame: 48 };
const KEY_LINE = { height: 24, frame: 44 };
const PATH_WIDTH = 2.75;
const MAX_NODE_CHARACTERS = 7;
const MAX_KEY_CHARACTERS = 28;
const MAX_LABELS = 2;
const ROOT_LOOKS: Partial<Readonly<Record<NodeState, string>>> = {
  differs: 'border-warn bg-warn font-semibold text-panel',
  matches: 'border-ok bg-ok-soft font-semibold text-ok',
};

export function DotTree({
  scene,
  outline = scene,
  focus,
  found,
  status,
  isStill = false,
  hasHashes = true,
  room,
}: DotTreeProps) {
  const known = hasHashes ? scene.hashes.get(1) : undefined;
  const [mine, theirs] = scene.pair.map(
    (node, side) => `${truncateMiddle(node, MAX_NODE_CHARACTERS)} ${known ? shortHashes(known)[side] : ''}`,
  );
  const rootState = treeNodeState(scene, 1);
  const tense = found?.isRepaired && rootState === 'differs' ? 'before: ' : '';

  const scale = room.fontPx / FONT.small;
  const free = { width: room.width / scale, height: room.height / scale - KEY_LINE.height };
  const rootWidth = Math.min(free.width, estimateWidth(status ?? `${tense}${mine}${theirs}`, FONT.small) + ROOT.frame);
  const request = { scene: outline, focus, isOpened: scene.repaired !== undefined };
  const tree = layOutDots(request, { width: rootWidth, height: ROOT.height }, free);
  const layout = { ...tree, height: tree.height + KEY_LINE.height };
  const nodes = withoutHidden(scene, tree.nodes);
  const root = nodes.find(({ id }) => id === 1);
  const others = nodes.filter((node) => node !== root);

  return (
    <div className="flex size-full">
      <Picture fitted={{ layout, scale }} isStill={isStill} data-part="tree">
        <Lines size={layout}>
          <TreeBranches scene={scene} layout={tree} pathWidth={PATH_WIDTH} />
          {others.map(({ id, box }) => {
            const state = isAhead(scene, id) ? 'unvisited' : treeNodeState(scene, id);
            const { x, y } = centreOf(box);
            return (
              <circle
                key={id}
                data-hash={id}
                data-state={state}
                data-part={partsOfNode(scene, id)}
                cx={x}
                cy={y}
                r={state === 'unvisited' ? PATH_WIDTH / 1.5 : box.width / 2}
                fill={state === 'unvisited' ? 'var(--line-strong)' : LOOKS[state].colour}
              />
            );
          })}
        </Lines>
        {root && (
          <p
            data-hash={1}
            data-state={rootState}
            data-part={partsOfNode(scene, 1)}
            style={inBox(root.box)}
            className={`flex items-center justify-center gap-1.25 rounded-full border text-xs ${ROOT_LOOKS[rootState] ?? 'border-line-strong bg-panel text-ink-2'}`}
          >
            {status ?? (
              <>
                {tense && <span className="font-normal">{tense}</span>}
                <span translate="no">{mine}</span> <Sign state={rootState} /> <span translate="no">{theirs}</span>
              </>
            )}
          </p>
        )}
        {found && <KeyLine found={found} tree={tree} leaf={2 ** scene.depth + (focus ?? 0)} />}
      </Picture>
    </div>
  );
}

/** Returns a replica's labels, or else one phrase that counts its versions. */
export function heldWords(labels: Labels): readonly string[] {
  if (labels.length === 0) return ['no value'];

  const known = labels.filter((label) => label !== undefined);
  return known.length === labels.length && known.length <= MAX_LABELS ? known : [countOf(labels.length, 'version')];
}

interface KeyLineProps {
  readonly found: FoundKey;
  readonly tree: TreeLayout;
  /** The tree node of the key's bucket. */
  readonly leaf: number;
}

function KeyLine({ found: { key, held, isRepaired }, tree, leaf }: KeyLineProps) {
  const heldWidth = estimateWidth(held.flatMap(heldWords).join(' '), FONT.small) + KEY_LINE.frame;
  const name = fitText(
    (characters) => truncateMiddle(key ?? 'another key', Math.min(characters, MAX_KEY_CHARACTERS)),
    tree.width - heldWidth,
    FONT.small,
  );
  const width = Math.min(tree.width, estimateWidth(name, FONT.small) + heldWidth);
  const bucket = tree.nodes.find(({ id }) => id === leaf);
  const x = clamp((bucket ? centreOf(bucket.box).x : 0) - width / 2, 0, tree.width - width);

  const [mine, theirs] = held.map((labels) =>
    heldWords(labels).map((word) => (
      <span
        key={word}
        style={{ color: labels.includes(word) ? versionColours(versionColourIndex(word)).ink : 'var(--ink-2)' }}
      >
        {`${word} `}
      </span>
    )),
  );

  return (
    <p
      translate="no"
      data-part="keys"
      data-key={key}
      style={inBox({ x, y: tree.base, width, height: KEY_LINE.height })}
      className="flex items-center justify-center gap-1 pt-1.25 text-xs font-semibold"
    >
      <span className="mr-1">{name}</span> {mine}
      <Sign state={isRepaired ? 'matches' : 'differs'} />
      {theirs}
    </p>
  );
}
