// One version in a graph: its label and writer, its value, its vector clock, and the nodes that hold it. The Overview's
// figure has the compact form.

import type { CSSProperties, ReactNode } from 'react';
import { joinWithAnd } from '#base/text/format-list.ts';
import { ITEM_SEPARATOR, type ItemChanges } from '#simulator/trace/facts/item-changes.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { versionColourIndex, versionVariables } from '../../format/version-colours';
import { graceLeftUs, graceText } from '../../selectors/tombstones';
import type { Box } from '../picture/geometry/label-placement';
import { nodeTile } from '../picture/node-box';
import { inBox, units } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import type { Piece } from '../picture/value-change';
import { valueText, WRAPPED_LINES } from '../picture/value-text';
import { VersionChip } from '../picture/version-chip';
import type { FieldLines } from './field-lines';
import { FieldList } from './field-list';
import { CARD, type CardShape } from './graph-layout';
import type { KeyModel } from './key-model';
import { type Order, OrderLine, widthOf } from './order-line';
import type { ShownKey } from './shown-key';
import { partsOfVersion, type VersionStatus } from './version-status';
import { describeChangedFields, describeFate, describeVersion, originOf } from './version-text';

interface VersionBoxProps {
  readonly version: VersionNode;
  readonly shown: ShownKey;
  readonly clock: ReactNode;
  readonly clockDescription: string | undefined;
  readonly hasHolders: boolean;
  /** The value on one line, and the room for it. */
  readonly value: { readonly text: string; readonly pieces: readonly Piece[]; readonly width: number };
  /** Set for an object whose fields have room. They take the place of `value`. */
  readonly fields: FieldLines | undefined;
  /** Whether to mark what the version did to its list of items. */
  readonly hasItems: boolean;
  /** Whether this version is the common ancestor of the last merge. */
  readonly isAncestor: boolean;
  readonly isPicked: boolean;
  readonly place: CSSProperties;
  /** In the picture's units. */
  readonly width: number;
  readonly onPick: (version: VersionNode) => void;
}

const LOOKS: Readonly<Record<VersionStatus, string>> = {
  current: 'border-(--version)',
  sibling: 'border-(--version)',
  'false-sibling': 'border-dashed border-(--version)',
  superseded: 'border-line-strong',
  losing: 'border-dashed border-(--version)',
  overruled: 'border-dashed border-bad',
  lost: 'border-bad bg-bad-soft!',
  reaped: 'border-dotted border-line-strong',
  unheld: 'border-dotted border-line-strong',
};
const TAGS: Partial<Readonly<Record<VersionStatus, string>>> = {
  sibling: 'sibling',
  superseded: 'replaced',
  'false-sibling': 'false sibling',
  losing: 'losing',
  overruled: 'discarded',
  lost: 'lost',
  reaped: 'purged',
};
/** The classes of a box's frame. */
export const frameOf = (status: VersionStatus): string =>
  `flex flex-col justify-center rounded-[0.75em] border-[0.11em] bg-panel px-1.75 ${LOOKS[status]}`;

/** Their tags are the first thing that a small box leaves out. */
const USUAL: readonly VersionStatus[] = ['current', 'sibling', 'superseded', 'unheld'];
const EXPLAINED: readonly VersionStatus[] = ['losing', 'overruled', 'lost', 'reaped'];
/** A narrower box names either its writer or its status. */
const ROOMY_WIDTH = 170;
const VIA_WIDTH = 240;
const HEADING_FRAME = 30;
/** A narrower box has no room for the word “timestamp”. */
const TIMESTAMP_WIDTH = 230;
const HOLDER_WIDTH = 38;
const HOLDERS_FRAME = 32;

/** What marks an element as a version's box: for its colour, and for the lessons that hide or highlight it. */
const attributesOf = (version: VersionNode, shown: ShownKey, place: CSSProperties) => ({
  'data-version': version.id,
  'data-status': shown.shownOf(version).status,
  'data-part': partsOfVersion(version, shown.model.statusOf(version)),
  style: { ...place, ...versionVariables(versionColourIndex(version.label)) },
});

export function Name({ label }: { readonly label: string | undefined }) {
  if (!label) return null;

  return (
    <b translate="no" data-part="label" className="text-(--version)">
      {label}
    </b>
  );
}

export function VersionBox(props: VersionBoxProps) {
  const { version, shown, clock, value, hasItems, hasHolders, isAncestor, isPicked, width } = props;
  const { model, hasLabels, hasClocks } = shown;
  const { label, status, parents, writtenMs, changedFields } = shown.shownOf(version);
  const isPlain = !hasLabels && !hasClocks;
  const hasValue = version.value !== undefined && value.text !== label;
  const changes = hasItems && hasValue ? shown.itemChangesOf(version) : undefined;
  const frame = frameOf(changes && isFaultyMerge(changes) ? 'lost' : (status ?? 'superseded'));

  const isUsual = status !== undefined && USUAL.includes(status);
  const fullTag = isAncestor ? 'ancestor' : status && TAGS[status];
  const tag = isUsual && !isAncestor && width < ROOMY_WIDTH ? undefined : fullTag;
  const via = isPlain || version.request === undefined ? '' : ` ${originOf(version)}`;
  // The coordinator explains the clock, so a box without room for both leaves out the client.
  const named = `${version.client ?? ''}${via}`;
  const fits = (text = '') => estimateWidth(`${label ?? ''} ${text} ${tag ?? ''}`, FONT.small) + HEADING_FRAME <= width;
  const writer = fits(named) ? named : (hasClocks && via) || version.client;
  const hasWriter = status !== 'false-sibling' || fits(writer);
  const timestamp = writtenMs !== undefined && clockText(Math.round(writtenMs * 1000));

  const description = [
    describeVersion(version, model.key, {
      label,
      parents,
      writer: version.client === undefined ? via.trim() : `by ${named}`,
      tag: fullTag,
    }),
    describeChangedFields(changedFields),
    props.clockDescription,
    timestamp && `Timestamp ${timestamp}.`,
    changes && describeChanges(changes),
    hasHolders && describeHolders(holdersOf(version, model)),
    status && hasLabels && EXPLAINED.includes(status) && describeFate(version, model),
  ]
    .filter(Boolean)
    .join(' ');

  return (
    <button
      type="button"
      aria-label={description}
      aria-pressed={isPicked}
      title={description}
      {...moving(version.id, { from: version.parents.length === 1 ? version.parents[0] : undefined })}
      {...attributesOf(version, shown, props.place)}
      className={`${frame} text-left hover:bg-raised ${isPicked ? 'ring-3 ring-accent' : ''}`}
      onClick={() => props.onPick(version)}
    >
      <span className="flex h-6.5 w-full shrink-0 items-baseline gap-2 px-0.5">
        <Name label={label} />{' '}
        {hasWriter && (
          <span translate="no" className={`truncate text-xs leading-6 ${fits(writer) ? 'shrink-0' : ''}`}>
            {writer}
          </span>
        )}{' '}
        <span
          className={`ml-auto text-xs ${fits(writer) ? 'truncate' : 'shrink-0'} ${isUsual ? 'text-ink-2' : 'font-semibold'}`}
        >
          {tag}
        </span>{' '}
      </span>
      {changes ? (
        <MarkedItems text={value.text} width={value.width} changes={changes} />
      ) : (
        <Value {...props} hasValue={hasValue} />
      )}
      {clock && ' '}
      {clock}
      {timestamp && (
        <span data-part="timestamp" className="w-full truncate px-0.5 leading-6.5 font-semibold">
          {width >= TIMESTAMP_WIDTH && <span className="text-xs font-normal text-ink-2">timestamp </span>}
          {timestamp}
        </span>
      )}
      {hasHolders && <Holders {...{ version, model, width, isAncestor }} />}
    </button>
  );
}

interface CompactBoxProps extends Order {
  readonly version: VersionNode;
  readonly box: Box;
  readonly shape: CardShape;
  readonly shown: ShownKey;
  readonly fields: FieldLines | undefined;
  /** The lines that a card has for its fields or its value. */
  readonly lines: number;
}

/** The share of a row's heading that its clock may take. */
const CLOCK_SHARE = 0.55;

export function CompactVersionBox(props: CompactBoxProps) {
  const { version, box, shape, shown, fields, clock, timestamp } = props;
  const { label, status = 'current' } = shown.shownOf(version);
  const isUsual = USUAL.includes(status);
  const tag = isUsual ? undefined : TAGS[status];
  const isStruck = status === 'overruled' || status === 'lost';
  const fill = isStruck || status === 'reaped' ? 'bg-panel' : 'bg-(--version-soft)';

  const width = box.width - 2 * CARD.padding;
  const clockWidth = shape === 'row' ? CLOCK_SHARE * width : width;
  const headingWidth = width - widthOf(label, tag) - (shape === 'row' ? clockWidth : 0);
  const origin = originOf(version);
  const writers = [...(version.client ? [`${version.client} ${origin}`, version.client] : []), origin];
  const writer = writers.find((text) => widthOf(text) <= headingWidth);

  const value = <CompactValue {...props} isStruck={isStruck} room={shape === 'chip' ? headingWidth : width} />;
  const nameWidth = fields?.nameWidth ?? 0;
  const order = <OrderLine {...{ clock, timestamp, nameWidth }} writer={version.dot.actor} width={clockWidth} />;

  return (
    <div
      {...moving(version.id)}
      {...attributesOf(version, shown, { ...inBox(box), lineHeight: units(CARD.line) })}
      className={`flex flex-col justify-center overflow-hidden rounded-[0.65em] border px-2.5 text-xs ${shape === 'card' ? 'gap-0.75 py-1.5' : ''} ${LOOKS[isUsual ? 'current' : status]} ${fill}`}
    >
      <div className="flex gap-1.25">
        <Name label={label} /> {shape === 'chip' ? value : <span className="text-ink-2">{writer}</span>}{' '}
        {tag && (
          <b className={`font-semibold ${shape === 'row' ? '' : 'ml-auto'} ${isStruck ? 'text-bad' : ''}`}>{tag}</b>
        )}{' '}
        {shape === 'row' && <div className="ml-auto">{order}</div>}
      </div>{' '}
      {shape === 'row' && value}
      {shape === 'card' && (
        <>
          <div className="grow">{fields ? <FieldList {...{ fields, isStruck }} /> : value}</div> {order}
        </>
      )}
    </div>
  );
}

const VALUE_EM = { least: 0.86, most: 1.15 };

/** A label is never cut. It shrinks a little, and otherwise leaves the version's name to stand alone. */
function CompactValue(props: CompactBoxProps & { readonly room: number; readonly isStruck: boolean }) {
  const { version, shown, shape, lines, room, isStruck } = props;
  const textIn = (width: number) => valueText(shown.model.key, version, { width, fontSize: FONT.small });
  const wrapped = shape === 'card' && lines > 1 ? textIn(WRAPPED_LINES * room) : undefined;
  const text = version.value === undefined ? '✝ deleted' : (wrapped ?? textIn(room / VALUE_EM.least));
  const width = estimateWidth(text, FONT.small);
  const isWrapped = text === wrapped && width > room;
  const em = isWrapped ? 1 : Math.min(shape === 'card' ? VALUE_EM.most : 1, room / width);
  if (shape === 'chip' && em < VALUE_EM.least) return null;

  return (
    <span
      translate="no"
      style={{ fontSize: `${em}em` }}
      className={`block font-semibold text-(--version) ${isStruck ? 'line-through' : ''} ${isWrapped ? 'line-clamp-2 wrap-anywhere whitespace-normal' : ''}`}
    >
      {text}
    </span>
  );
}

function Value({ version, shown, value, fields, hasValue }: VersionBoxProps & { readonly hasValue: boolean }) {
  const isStruck = shown.shownOf(version).status === 'overruled';
  if (version.value === undefined) return <Tombstone version={version} shown={shown} />;

  if (fields !== undefined)
    return (
      <span className="w-full shrink-0 rounded-[0.45em] bg-(--version-soft) px-2 py-1.25 text-sm leading-5">
        <FieldList {...{ fields, isStruck }} />
      </span>
    );

  return (
    <VersionChip
      name={version.label}
      pieces={hasValue ? value.pieces : []}
      width={value.width}
      className={`w-full shrink-0 ${hasValue ? '' : 'invisible'} ${isStruck ? 'line-through' : ''}`}
    />
  );
}

function holdersOf({ id }: VersionNode, { key, summary }: KeyModel) {
  const stored = summary.nodes
    .filter((node) => key.holders.get(node)?.holds.includes(id))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const hinted = [...new Set(summary.hints.flatMap(({ holder, holds }) => (holds.includes(id) ? holder : [])))];
  return { stored, hinted };
}

const describeHolders = ({ stored, hinted }: ReturnType<typeof holdersOf>): string =>
  [stored.length > 0 && `Stored on ${joinWithAnd(stored)}.`, hinted.length > 0 && `Hint on ${joinWithAnd(hinted)}.`]
    .filter(Boolean)
    .join(' ');

/** Names the nodes that store the version, and then those that have it in a hint. */
function Holders({
  version,
  model,
  width,
  isAncestor,
}: Pick<VersionBoxProps, 'version' | 'width' | 'isAncestor'> & { readonly model: KeyModel }) {
  const { stored, hinted } = holdersOf(version, model);

  const absence = isAncestor ? 'kept with the siblings' : 'no node stores it';
  const verb = width < VIA_WIDTH ? 'on' : 'stored on';
  const room = Math.floor((width - HOLDERS_FRAME - estimateWidth(verb, FONT.small)) / HOLDER_WIDTH);

  // A hint's tile is about as wide as two others.
  const shown = stored.slice(0, stored.length > room ? room - 1 : room);
  const shownHints = hinted.slice(0, Math.floor((room - shown.length) / 2));
  const more = stored.length + hinted.length - shown.length - shownHints.length;
  return (
    <span
      title={describeHolders({ stored, hinted })}
      className="mt-1 flex h-5.5 w-full shrink-0 items-center gap-1 overflow-hidden px-0.5 text-xs"
    >
      <span className="text-ink-2">{stored.length + hinted.length === 0 ? absence : verb}</span>
      {shown.map((node) => (
        <span translate="no" key={node} className={`h-full ${nodeTile('plain')}`}>
          {node}
        </span>
      ))}
      {shownHints.map((node) => (
        <span translate="no" key={node} className={`h-full ${nodeTile('plain')} border-warn! bg-warn-soft! text-warn`}>
          {node} hint
        </span>
      ))}
      {more > 0 && <span className="text-ink-2">+{more}</span>}
    </span>
  );
}

/** Shows a tombstone's remaining grace period. Only this part of the graph re-renders as lab time passes. */
function Tombstone({ version, shown }: Pick<VersionBoxProps, 'version' | 'shown'>) {
  const { model } = shown;
  const { status } = shown.shownOf(version);
  // A replica purges a tombstone only if it holds no value beside it.
  const isKept = [...model.key.holders.values()].some(({ holds, hasValue }) => hasValue && holds.includes(version.id));
  const note = useViewSelector(({ at }) => {
    if (status !== 'current' && status !== 'sibling') return '';
    if (isKept) return ' · kept as a sibling';
    const left = graceLeftUs(version, at, model.settings);
    return left > 0 ? ` · ${graceText(left)} left` : ' · grace expired';
  });
  return (
    <span className="w-full shrink-0 truncate px-0.5 leading-8 font-semibold text-(--version)">
      ✝ deleted<span className="text-xs">{note}</span>
    </span>
  );
}

interface MarkedItemsProps {
  readonly text: string;
  readonly width: number;
  readonly changes: ItemChanges;
}

const isFaultyMerge = ({ returned, lost }: ItemChanges): boolean => returned.length + lost.length > 0;

function describeChanges({ added, removed, returned, lost }: ItemChanges): string {
  const lists = { Removed: removed, Added: added, 'Came back': returned, Lost: lost };
  return Object.entries(lists)
    .flatMap(([verb, items]) => (items.length === 0 ? [] : `${verb}: ${items.join(', ')}.`))
    .join(' ');
}

function MarkedItems({ text, width, changes: { added, removed, returned, lost } }: MarkedItemsProps) {
  const mark = (item: string) => (
    <mark key={item} className="rounded-sm bg-bad font-bold text-bg ring-2 ring-bad">
      {item}
    </mark>
  );

  return (
    <>
      <span
        translate="no"
        className={`w-full shrink-0 rounded-[0.42em] border-[0.09em] border-current bg-(--version-soft) px-[0.45em] leading-7 font-semibold text-(--version) ${estimateWidth(text, FONT.large) > width ? 'text-xs' : ''}`}
      >
        {text.split(ITEM_SEPARATOR).map((part) => (returned.includes(part) ? mark(part) : part))}
      </span>
      <span className="flex h-6.5 w-full shrink-0 items-center gap-[0.6em] overflow-hidden px-0.5 text-xs font-semibold">
        {removed.length > 0 && (
          <span data-part="change" className="text-warn">
            <span>removed</span> <s translate="no">{removed.join(', ')}</s>
          </span>
        )}
        {added.length > 0 && (
          <span data-part="change" className="text-ink-2">
            <span>added</span> <span translate="no">{added.join(', ')}</span>
          </span>
        )}
        {returned.length > 0 && lost.length === 0 && (
          <span className="text-bad">
            <span translate="no">{returned.join(', ')}</span> <span>came back</span>
          </span>
        )}
        {lost.length > 0 && (
          <span className="text-bad">
            <s translate="no">{lost.join(', ')}</s> <span>lost</span>
          </span>
        )}
      </span>
    </>
  );
}
