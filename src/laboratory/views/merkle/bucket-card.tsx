// The card below a leaf of the drawn tree: a bucket with its keys, or the size of a folded subtree.
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { inBox, units } from '../picture/picture';
import { estimateWidth, FONT, fitText } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import { CARD, type MerkleLayout, type PlacedCard } from './merkle-layout';
import {
  type BucketKey,
  bucketsUnder,
  isAboveRepair,
  levelOf,
  sumBucketsUnder,
  type TreeScene,
  treeNodeState,
} from './merkle-scene';
import { leafStatus, shortHashes, treeNodeName } from './merkle-text';
import { LOOKS, Sign } from './sign';

interface BucketCardProps {
  readonly scene: TreeScene;
  readonly layout: MerkleLayout;
  readonly card: PlacedCard;
  readonly markedKey: string | undefined;
  readonly isDeleted: ((key: string) => boolean) | undefined;
  readonly hasHashes: boolean;
  readonly onSelectKey: ((key: string) => void) | undefined;
}

/** A narrower card has only short words. */
const MIN_WORDY_WIDTH = 125;

export function BucketCard({ scene, layout, card: { node, box }, markedKey, isDeleted, ...rest }: BucketCardProps) {
  const { id } = node;
  const { headingLines, keyLines } = layout;
  const [bucket, end] = bucketsUnder(id, scene.depth);
  const isBucket = levelOf(id) === scene.depth;
  const total = scene.counts && sumBucketsUnder(scene.counts.keys, id, scene.depth);

  // A round knows which keys differ only once it has compared the key hashes of their bucket.
  const isCompared = scene.round === undefined ? !scene.onlyTotals : scene.round.listed.includes(bucket);
  const all = (isBucket && scene.keys?.get(bucket)) || [];
  const rank = ({ key, differs }: BucketKey) => 2 * Number(key === markedKey) + Number(differs && isCompared);
  const isCutShort = (total ?? 0) > Math.min(all.length, keyLines);
  const keys = all
    .toSorted((a, b) => rank(b) - rank(a) || byKey(a, b))
    .slice(0, isCutShort && keyLines > 1 ? keyLines - 1 : keyLines)
    .sort(byKey);
  const unlisted = (total ?? 0) - keys.length;

  const state = isAboveRepair(scene, id) ? 'matches' : treeNodeState(scene, id);
  const isLit = state === 'differs' || isAboveRepair(scene, id);
  const isWordy = box.width >= MIN_WORDY_WIDTH;
  const status = leafStatus(scene, id, isWordy);
  const name = treeNodeName(id, scene).replace(/^b/, 'B');
  const line = { height: units(CARD.headingLine) };

  return (
    <section
      aria-label={name}
      {...moving(`card ${id}`)}
      style={{ ...inBox(box), borderColor: isLit ? LOOKS[state].colour : 'var(--line-strong)' }}
      className={`overflow-hidden rounded-[0.55em] border-[0.09em] px-0.75 pt-0.5 text-xs ${isBucket ? 'bg-panel' : 'border-dashed'}`}
    >
      {headingLines > 0 && (
        <div
          className={`flex justify-between gap-x-2 ${isWordy ? 'px-1.5' : ''} ${headingLines > 1 ? 'flex-col' : ''}`}
        >
          <b style={line} className="flex items-center">
            {isBucket || isWordy || scene.numbersBoxes ? name : `${bucket}–${end - 1}`}
          </b>{' '}
          {(headingLines > 1 || box.width >= CARD.wide) && (
            <span
              style={{ ...line, color: LOOKS[status.state].colour }}
              className={`flex items-center ${status.state === 'unvisited' ? '' : 'font-semibold'}`}
            >
              {status.text}
            </span>
          )}
        </div>
      )}
      {keyLines > 0 && (
        <ul data-part="keys">
          {keys.map((row) => (
            <KeyRow
              key={row.key}
              {...{ row, ...rest }}
              differs={row.differs && isCompared}
              isSecret={row.differs && !isCompared}
              isMarked={row.key === markedKey}
              isTombstone={!row.differs && isDeleted?.(row.key) === true}
              width={box.width}
            />
          ))}
          {unlisted > 0 && keys.length < keyLines && (
            <li
              style={{ height: units(CARD.line) }}
              className={`flex items-center text-ink-2 ${isWordy ? 'px-1.5' : ''}`}
            >
              {keys.length > 0 ? `${unlisted.toLocaleString('en')} more` : countOf(unlisted, 'key')}
            </li>
          )}
        </ul>
      )}
    </section>
  );
}

const byKey = (a: BucketKey, b: BucketKey): number => a.key.localeCompare(b.key, 'en', { numeric: true });

interface KeyRowProps extends Pick<BucketCardProps, 'hasHashes' | 'onSelectKey'> {
  readonly row: BucketKey;
  readonly differs: boolean;
  /** Set if the key differs, but the picture must not say so yet. It then shows only the first replica's hash. */
  readonly isSecret: boolean;
  readonly isMarked: boolean;
  readonly isTombstone: boolean;
  readonly width: number;
}

/** The widths of one hash, of two, of a sign, of the least that a key's name needs, and of the word “tombstone”. */
const ROW = { frame: 24, hash: 42, hashes: 96, sign: 16, name: 66, tombstone: 84 };

function KeyRow({ row: { key, hashes }, ...props }: KeyRowProps) {
  const { differs, isSecret, isMarked, isTombstone, width, hasHashes, onSelectKey } = props;
  const [mine, theirs] = shortHashes(hashes);
  const hashWidth = differs ? ROW.hashes : ROW.hash;
  const showsHashes = hasHashes && width >= ROW.frame + ROW.name + hashWidth;
  const room = width - ROW.frame - (showsHashes ? hashWidth : Number(differs) * ROW.sign);
  const name = fitText((characters) => truncateMiddle(key, characters), room, FONT.small);
  const hasWord = estimateWidth(name, FONT.small) + ROW.tombstone <= room;
  const marked = isMarked ? 'border-accent bg-accent-soft' : 'border-transparent';
  const Row = onSelectKey === undefined ? 'div' : 'button';

  return (
    <li>
      <Row
        title={key}
        data-key={key}
        data-glow={isMarked ? 0 : undefined}
        aria-current={isMarked || undefined}
        style={{ height: units(CARD.line) }}
        className={`flex min-h-0! w-full min-w-0! items-center justify-between gap-1 rounded-md border px-1.25 ${differs ? 'border-warn bg-warn-soft' : marked}`}
        onClick={onSelectKey && (() => onSelectKey(key))}
      >
        <span
          translate="no"
          className={`${differs || isMarked ? 'font-semibold' : ''} ${isTombstone ? 'line-through' : ''}`}
        >
          {name}
        </span>{' '}
        {isTombstone && <i className={hasWord ? 'mr-auto text-ink-2' : 'sr-only'}>tombstone </i>}
        <span
          translate="no"
          className={`flex items-center gap-0.75 font-mono tracking-tighter ${differs ? '' : 'text-ink-2'}`}
        >
          {showsHashes && <span>{isSecret && hashes[0] === '' ? theirs : mine}</span>}
          {differs && <Sign state="differs" />}
          {differs && showsHashes && <span>{theirs}</span>}
        </span>
        {differs && <span className="sr-only">differs</span>}
      </Row>
    </li>
  );
}
