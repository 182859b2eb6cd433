// Lists the keys of differing buckets, with the versions that each replica holds.

import type { NodeId } from '../../../base/ids';
import type { ComparedKey, MerkleComparison, ReplicaSummary } from '../../../lab/inspection/queries';
import { type OtherValues, shortKey } from '../../../trace/text/short-value';
import type { MerkleRoundView } from '../../../trace/views/views';
import { MarkedText } from '../../components/marked-text';
import { NodeName } from '../../components/node-name';
import { countText } from '../../format/numbers';
import { vectorClockText } from '../../format/values';
import { useUiStore } from '../../state/ui-store';
import { HeldValues } from './held-values';
import { describeKeyDifference } from './merkle-text';

interface BucketKeysProps {
  /** Undefined if the view shows an anti-entropy round whose replicas could not be read. */
  readonly comparison: MerkleComparison | undefined;
  /** Limits the list to what this round has found so far. */
  readonly round: MerkleRoundView | undefined;
  /** The number of text lines that fit in the panel. */
  readonly lines: number;
}

const LINES_PER_BUCKET = 3.6;
const LINES_PER_KEY = 3.4;
const MAX_NAMED_KEYS = 12;

export function BucketKeys({ comparison, round, lines }: BucketKeysProps) {
  const { counts, listed = [], pair } = comparison ?? {};
  const shown: { bucket: number; keys: readonly ComparedKey[] }[] = [];
  let free = lines;
  for (const { bucket, keys } of listed) {
    if (round !== undefined && !round.bucketsListed.includes(bucket)) continue;
    const differing = keys.filter(({ differs }) => differs);
    const room = Math.floor((free - LINES_PER_BUCKET) / LINES_PER_KEY);
    if (shown.length > 0 && (differing.length > 0 ? room < 1 : free < LINES_PER_BUCKET - 1)) break;
    const fitting = differing.slice(0, Math.max(1, room));
    free -= LINES_PER_BUCKET + fitting.length * LINES_PER_KEY;
    shown.push({ bucket, keys: [...fitting, ...keys.filter(({ differs }) => !differs)] });
  }

  const total = round?.keysDiffering ?? counts?.differing.reduce((sum, count) => sum + count, 0) ?? 0;
  const differingKeys = (buckets: MerkleComparison['listed']): string[] =>
    buckets.flatMap(({ keys }) => keys.filter(({ differs }) => differs).map(({ key }) => key));
  const detailed = differingKeys(shown);
  const more = total - detailed.length;
  const others = (round?.differing.map(({ key }) => key) ?? differingKeys(listed)).filter(
    (key) => !detailed.includes(key),
  );
  const names = [
    ...others.slice(0, MAX_NAMED_KEYS),
    ...(more > Math.min(others.length, MAX_NAMED_KEYS) ? ['…'] : []),
  ].join(', ');

  return (
    <div data-part="keys" className="space-y-2">
      {pair !== undefined &&
        shown.map(({ bucket, keys }) => (
          <Bucket
            key={bucket}
            bucket={bucket}
            pair={pair}
            keys={keys}
            names={detailed}
            total={counts?.keys[bucket] ?? 0}
            differing={counts?.differing[bucket] ?? 0}
          />
        ))}
      {more > 0 && (
        <p className="flex gap-1 text-ink-2">
          <span className="shrink-0">
            {countText(more, shown.length > 0 ? 'more differing key' : 'differing key')}:
          </span>
          <span className="truncate font-mono" title={names}>
            {names}
          </span>
        </p>
      )}
    </div>
  );
}

interface BucketProps {
  readonly bucket: number;
  readonly pair: readonly [NodeId, NodeId];
  readonly keys: readonly ComparedKey[];
  /** The differing keys of all the buckets shown. */
  readonly names: readonly string[];
  readonly total: number;
  readonly differing: number;
}

function Bucket({ bucket, pair, keys, names, total, differing }: BucketProps) {
  const same = keys.filter(({ differs }) => !differs).map(({ key }) => key);
  const unnamed = total - differing - same.length;
  const sameText = `${same.join(', ')}${unnamed > 0 ? ` and ${unnamed} more` : ''}`;
  return (
    <section
      aria-label={`Bucket ${bucket}`}
      className={`space-y-1 rounded-lg border bg-panel px-2.5 py-1.5 ${differing > 0 ? 'border-warn' : 'border-line'}`}
    >
      <h3 className="flex justify-between gap-2">
        <b className="font-semibold">Bucket {bucket}</b>
        <span className="text-ink-2">
          {differing > 0
            ? `${differing} of ${countText(total, 'key')} ${differing === 1 ? 'differs' : 'differ'}`
            : countText(total, 'key')}
        </span>
      </h3>
      {keys.map((row) => row.differs && <DifferingKey key={row.key} pair={pair} row={row} names={names} />)}
      {same.length > 0 && (
        <p className="truncate text-ink-2" title={sameText}>
          {differing > 0 && 'Same on both: '}
          <span className="font-mono">{sameText}</span>
        </p>
      )}
    </section>
  );
}

function DifferingKey({
  pair,
  names,
  row: { key, versions },
}: Pick<BucketProps, 'pair' | 'names'> & { readonly row: ComparedKey }) {
  const others = versions?.flatMap((held) => held?.siblings.map(({ value }) => value) ?? []) ?? [];
  return (
    <div data-key={key} className="-mx-1 rounded-md bg-warn/10 px-1 py-0.5">
      <div className="flex justify-between gap-2">
        <button
          type="button"
          title={key}
          className="min-w-0 truncate text-left font-mono font-semibold"
          onClick={() => useUiStore.getState().select({ selectedKey: key })}
        >
          <MarkedText short={shortKey(key, names, 20)} />
        </button>
        <span className="shrink-0 font-medium">
          {versions ? describeKeyDifference(pair, versions) : 'a disk is unreadable'}
        </span>
      </div>
      {versions &&
        pair.map((node, side) => (
          <HeldVersions key={node} name={key} node={node} held={versions[side]} others={others} />
        ))}
    </div>
  );
}

interface HeldVersionsProps {
  readonly name: string;
  readonly others: OtherValues;
  readonly node: NodeId;
  readonly held: ReplicaSummary | undefined;
}

function HeldVersions({ name, others, node, held }: HeldVersionsProps) {
  const { siblings = [], clock = [] } = held ?? {};
  const clockText = `clock ${vectorClockText(clock)}`;
  return (
    <p className="flex gap-2">
      <NodeName node={node} className="font-semibold" />
      <span className="grow font-mono whitespace-nowrap">
        <HeldValues name={name} values={siblings.map(({ value }) => value)} others={others} />
      </span>
      {held && (
        <span className="max-w-[40%] truncate font-mono" title={clockText}>
          [{vectorClockText(clock)}]
        </span>
      )}
    </p>
  );
}
