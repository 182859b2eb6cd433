// The keys of a bucket: one differing key on the cards of both replicas, and a table of all that differ.

import type { CSSProperties } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { LAG_TEXTS, lagText } from '#simulator/trace/facts/replicas.ts';
import { actorNotes } from '#simulator/trace/text/shared-text.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { KeyView } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { TableHead } from '../../components/table-head';
import { useViewSelector, useViewSource } from '../../context/lab-context';
import { vectorClockText } from '../../format/values';
import { setKey } from '../../state/selected-key';
import { useSubject } from '../common/use-subject';
import { NodeBox } from '../picture/node-box';
import { moving } from '../picture/picture-motion';
import { type Sibling, SiblingChips } from '../picture/sibling-chips';
import { findKeyRepair, heldBy, type KeyRepair } from './key-repair';
import { type Clocked, describeKeyDifference, shortHashes, withOlderClock } from './merkle-text';
import { Sign } from './merkle-tree';
import type { ShownMerkle } from './use-merkle';

export const BUCKET_HEIGHT = { plain: 116, detailed: 156 } as const;
/** A narrower card has no room for the word “clock” beside a hash. */
const MIN_NAMED_CLOCK_WIDTH = 215;

interface BucketPanelProps extends Pick<ShownMerkle, 'comparison' | 'transfer' | 'progress'> {
  readonly pair: readonly [NodeId, NodeId];
  readonly bucket: number;
  readonly hasDetails: boolean;
  /** Whether to say how many of its keys differ. */
  readonly hasCount: boolean;
  /** In a picture's units. */
  readonly width: number;
  readonly style: CSSProperties;
}

export function BucketPanel(props: BucketPanelProps) {
  const { comparison, transfer, progress, pair, bucket, hasDetails, hasCount, width, style } = props;
  const selectedKey = useSubject().key;
  const keys = comparison?.listed.find((each) => each.bucket === bucket)?.keys ?? [];
  const differing = keys.filter(({ differs }) => differs);
  const row = differing.find(({ key }) => key === (transfer?.repair.key ?? selectedKey)) ?? differing[0];
  const key = transfer?.repair.key ?? row?.key;

  const holders = useViewSelector(({ view }) => transfer && view.versions.get(key ?? '')?.holders);
  const isRepaired = transfer !== undefined && progress !== 'unsent';
  const { view } = useViewSource().snapshot();

  const compared = comparison?.pair ?? pair;
  const recordOf = (node: NodeId) => keys.find((each) => each.key === key)?.versions?.[compared.indexOf(node)];
  const siblingsOf = (node: NodeId): readonly Sibling[] =>
    transfer === undefined ? (recordOf(node)?.siblings ?? []) : heldBy(view, transfer.repair.key, node);
  const repair = transfer?.repair ?? (row && findKeyRepair(view, { node: pair[0], peer: pair[1] }, row.key));
  const { to: stale, isMutual } = repair ?? {};

  const difference = row?.versions
    ? describeKeyDifference(view, row.key, compared, row.versions)
    : 'a disk is unreadable';
  const lag = key && stale && lagText(view, key, stale);
  const isStale = (node: NodeId) => node === stale && !isRepaired && !isMutual && lag === LAG_TEXTS.stale;
  const isMissing = !isRepaired && row?.key === key && row?.versions?.includes(undefined);
  const verdict = transfer === undefined || isMissing ? difference : repairTexts(transfer.repair, lag)[progress];
  const total = comparison?.counts?.keys[bucket] ?? keys.length;
  const count = comparison?.counts?.differing[bucket] ?? differing.length;
  const hashes = row && row.key === key ? shortHashes(row.hashes) : undefined;
  const same = keys
    .filter(({ differs }) => !differs)
    .map((each) => (hasDetails ? `${each.key} (hash ${shortHashes(each.hashes)[0]})` : each.key));
  const sameText = `${same.join(', ')}${total > count + same.length ? ` and ${total - count - same.length} more` : ''}`;

  // The clocks show which replica is behind. With details, they have a line of their own.
  const clockedOf = (node: NodeId) => (holders === undefined ? recordOf(node) : holders.get(node));
  const older = withOlderClock(pair, [clockedOf(pair[0]), clockedOf(pair[1])]);
  const noteOf = (node: NodeId): string => {
    if (node === stale && isRepaired)
      return `had ${valuesText(view.versions.get(transfer.repair.key), transfer.repair.before)}`;

    const clock = hasDetails || width <= 500 ? '' : clockOf(clockedOf(node));
    if (clock === '') return 'replica';
    return older === undefined ? clock : `${node === older ? 'older' : 'newer'} ${clock}`;
  };

  const actors = new Set(pair.flatMap((node) => clockedOf(node)?.clock.map(({ actor }) => actor) ?? []));

  const middle = width > 500 ? 90 : 40;
  const cardWidth = (width - middle - 20) / 2;
  const card = (node: NodeId, name: string) => (
    <NodeBox node={node} note={noteOf(node)} className="flex-1 pb-1.5">
      <div
        className="relative flex rounded-md"
        {...(node === stale && isRepaired
          ? moving('repaired', { from: `on ${transfer?.repair.from}`, turn: 0 })
          : moving(`on ${node}`))}
      >
        <SiblingChips
          keyName={name}
          siblings={siblingsOf(node)}
          others={pair.flatMap(siblingsOf)}
          comparedWith={siblingsOf(node === pair[0] ? pair[1] : pair[0])}
          width={cardWidth - 20}
          isOutdated={isStale(node)}
          word={isStale(node) && recordOf(node) && width > 500 ? 'stale' : undefined}
        />
      </div>
      {hasDetails && !isRepaired && (
        <p translate="no" className="truncate pt-0.5 text-xs text-ink-2" title={clockOf(recordOf(node))}>
          {hashes && <b className="font-mono text-warn">hash {hashes[compared.indexOf(node)]} </b>}
          {clockOf(recordOf(node), cardWidth < MIN_NAMED_CLOCK_WIDTH ? '' : 'clock ')}
        </p>
      )}
    </NodeBox>
  );

  const isSettled = (isRepaired && progress === 'stored') || key === undefined;
  return (
    <section
      data-part="keys"
      data-key={key}
      aria-label={`Bucket ${bucket}`}
      style={style}
      className={`flex flex-col rounded-[0.75em] border-[0.11em] px-2 pb-1.5 ${isSettled ? 'border-ok' : 'border-warn'}`}
    >
      <h3 className="flex h-7.5 shrink-0 items-center gap-3 px-1">
        {key !== undefined && (
          <b title={key} className={`truncate ${isSettled ? 'text-ok' : 'text-warn'}`}>
            <span translate="no">{shortKey(key, view.versions.keys(), 24).text}:</span> <span>{verdict}</span>
          </b>
        )}
        <span
          className={`ml-auto shrink-0 text-xs text-ink-2 ${key !== undefined && (width < 500 || isRepaired || total === 0) ? 'hidden' : ''}`}
        >
          Bucket {bucket}: {hasCount && count > 0 && `${count} of `}
          {countOf(total, 'key')} {hasCount && count > 0 && (count === 1 ? 'differs' : 'differ')}
        </span>
      </h3>
      {key !== undefined && (
        <div className="flex" title={actorNotes([...actors]).join(' ') || undefined}>
          {card(pair[0], key)}
          <div
            className="flex shrink-0 flex-col items-center justify-end px-1.5 pb-3"
            style={{ width: `${middle / 18}em` }}
          >
            {isRepaired ? (
              <RepairArrow pointsLeft={isMutual || stale === pair[0]} pointsRight={isMutual || stale === pair[1]} />
            ) : (
              <span className="text-warn">
                <Sign state="differs" />
              </span>
            )}
          </div>
          {card(pair[1], key)}
        </div>
      )}
      {(hasDetails || key === undefined) && same.length > 0 && !isRepaired && (
        <p
          title={sameText}
          className={`px-1 pt-0.5 text-xs text-ink-2 ${key === undefined ? 'overflow-auto whitespace-normal' : 'truncate'}`}
        >
          <span>Same on both:</span> <span translate="no">{sameText}</span>
        </p>
      )}
    </section>
  );
}

/** Each head is a shape of its own, because a saved picture does not keep CSS rotations. */
function RepairArrow({ pointsLeft, pointsRight }: { readonly pointsLeft: boolean; readonly pointsRight: boolean }) {
  return (
    <svg aria-hidden viewBox="0 0 60 18" fill="var(--accent)" className="h-4.5 w-full">
      <path d="M6 7.5h48v3h-48z" />
      {pointsLeft && <path data-head="left" d="M0 9l14 -8v16z" />}
      {pointsRight && <path data-head="right" d="M60 9l-14 -8v16z" />}
    </svg>
  );
}

function repairTexts({ from, to, isMutual }: KeyRepair, lag: string | undefined) {
  if (isMutual)
    return {
      unsent: 'each lacks the other’s sibling',
      travelling: `${from} and ${to} exchange their siblings`,
      stored: `${from} and ${to} exchange their siblings`,
    };
  return { unsent: `${to} ${lag}`, travelling: `${from} sends its version to ${to}`, stored: `${to} is repaired` };
}

const valuesText = (key: KeyView | undefined, siblings: readonly Sibling[] = []): string => {
  const values = siblings.map(({ value }) => value);
  if (values.length > 2) return `${values.length} siblings`;
  return siblings.map((sibling) => versionLabel(key, sibling, values).text).join(' | ') || 'no value';
};

const clockOf = (record: Clocked, name = 'clock '): string =>
  record ? `${name}[${vectorClockText(record.clock)}]` : '';

/** Lists the differing keys that the replicas reported, if the picture does not already show the only one. */
export function DifferingKeys({ comparison: { pair, listed, counts } }: { readonly comparison: MerkleComparison }) {
  const { view } = useViewSource().snapshot();
  const rows = listed.flatMap(({ bucket, keys }) =>
    keys.filter(({ differs }) => differs).map((row) => ({ ...row, bucket })),
  );
  const unlisted = (counts?.differing.reduce((sum, count) => sum + count, 0) ?? 0) - rows.length;
  const names = rows.map(({ key }) => key);
  if (rows.length < 2) return null;

  return (
    <div data-part="details" data-optional="" className="mt-2 wrap-anywhere">
      <table aria-label="Differing keys" className="w-full text-left [&_:is(td,th)]:pr-3">
        <TableHead names={['Bucket', 'Key', 'Difference', ...pair]} />
        <tbody>
          {rows.map(({ bucket, key, versions }) => (
            <tr key={key}>
              <td>{bucket}</td>
              <td>
                <Button translate="no" look="link" title={key} onClick={() => setKey(key)}>
                  {shortKey(key, names).text}
                </Button>
              </td>
              <td>{versions ? describeKeyDifference(view, key, pair, versions) : 'a disk is unreadable'}</td>
              {pair.map((node, side) => (
                <td translate="no" key={node}>
                  {versions && valuesText(view.versions.get(key), versions[side]?.siblings)}{' '}
                  <span className="text-ink-2">{clockOf(versions?.[side])}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {unlisted > 0 && <p className="text-ink-2">and {countOf(unlisted, 'more differing key')}</p>}
    </div>
  );
}
