// One version in the Versions figure, in its own colour: its name and writer, its value and its clock.
import { counterOf, versionId } from '../../../trace/events/causality';
import { VERSION_LOOK, versionColourIndex, versionVariables } from '../../format/version-colours';
import { inBox, units } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import { valueText, WRAPPED_LINES } from '../picture/value-text';
import type { FieldLines } from './field-lines';
import { FieldList } from './field-list';
import { CARD, type PlacedVersion } from './figure-layout';
import type { ShownKey } from './shown-key';
import { partsOfVersion, type VersionStatus } from './version-status';
import { originOf, type ShownClock } from './version-text';

export interface CardClock extends ShownClock {
  /** The actors of all clocks in the figure. */
  readonly actors: readonly string[];
  readonly deciding?: readonly string[];
}

interface FigureCardProps extends PlacedVersion {
  readonly shown: ShownKey;
  readonly fields: FieldLines | undefined;
  /** The lines that a card has for its fields or its value. */
  readonly lines: number;
  /** A card has at most one of these two: the one that orders the versions. */
  readonly clock: CardClock | undefined;
  readonly timestamp: string | undefined;
}

const LOST_LOOK = 'border-dashed border-bad bg-panel';
const NOTABLE: Partial<Readonly<Record<VersionStatus, { tag: string; look: string }>>> = {
  'false-sibling': { tag: 'false sibling', look: `border-dashed ${VERSION_LOOK}` },
  losing: { tag: 'losing', look: `border-dashed ${VERSION_LOOK}` },
  overruled: { tag: 'discarded', look: LOST_LOOK },
  lost: { tag: 'lost', look: LOST_LOOK },
  reaped: { tag: 'purged', look: 'border-dotted border-line-strong bg-panel' },
};
const VALUE_EM = { least: 0.86, most: 1.15 };
const WORD_GAP = 5;
/** The share of a row's heading that its clock may take. */
const CLOCK_SHARE = 0.55;

const widthOf = (...words: readonly (string | undefined)[]): number =>
  words.reduce((width, word) => (word ? width + estimateWidth(word, FONT.small) + WORD_GAP : width), 0);

export function FigureCard({ version, box, shape, shown, fields, lines, clock, timestamp }: FigureCardProps) {
  const { model } = shown;
  const { label, status } = shown.shownOf(version);
  const { tag, look = VERSION_LOOK } = (status && NOTABLE[status]) ?? {};
  const isStruck = look === LOST_LOOK;

  const width = box.width - 2 * CARD.padding;
  const clockWidth = shape === 'row' ? CLOCK_SHARE * width : width;
  const headingWidth = width - widthOf(label, tag) - (shape === 'row' ? clockWidth : 0);
  const origin = originOf(version);
  const writers = [...(version.client ? [`${version.client} ${origin}`, version.client] : []), origin];
  const writer = writers.find((text) => widthOf(text) <= headingWidth);

  // A label is never cut. It shrinks a little, and otherwise leaves the version's name to stand alone.
  const room = shape === 'chip' ? headingWidth : width;
  const line = { width: room / VALUE_EM.least, fontSize: FONT.small };
  const textIn = (within: typeof line) => valueText(model.key, version, within);
  const wrapped = shape === 'card' && lines > 1 ? textIn({ ...line, width: WRAPPED_LINES * room }) : undefined;
  const text = version.value === undefined ? '✝ deleted' : (wrapped ?? textIn(line));
  const isWrapped = text === wrapped && estimateWidth(text, FONT.small) > room;
  const valueEm = isWrapped
    ? 1
    : Math.min(shape === 'card' ? VALUE_EM.most : 1, room / estimateWidth(text, FONT.small));
  const value = (shape !== 'chip' || valueEm >= VALUE_EM.least) && (
    <span
      translate="no"
      style={{ fontSize: `${valueEm}em` }}
      className={`block font-semibold text-(--version) ${isStruck ? 'line-through' : ''} ${isWrapped ? 'line-clamp-2 wrap-anywhere whitespace-normal' : ''}`}
    >
      {text}
    </span>
  );

  const nameWidth = fields?.nameWidth ?? 0;
  const order = (
    <>
      {clock && <ClockLine shown={clock} writer={version.dot.actor} width={clockWidth} nameWidth={nameWidth} />}
      {timestamp && (
        <span data-part="timestamp" className="flex gap-1.25">
          <LineName name="time" nameWidth={nameWidth} room={clockWidth - widthOf(timestamp)} /> <span>{timestamp}</span>
        </span>
      )}
    </>
  );

  return (
    <div
      {...moving(version.id)}
      data-version={version.id}
      data-status={status}
      data-part={partsOfVersion(version, model.statusOf(version))}
      style={{ ...inBox(box), ...versionVariables(versionColourIndex(version.label)), lineHeight: units(CARD.line) }}
      className={`flex flex-col justify-center overflow-hidden rounded-[0.65em] border px-2.5 text-xs ${shape === 'card' ? 'gap-0.75 py-1.5' : ''} ${look}`}
    >
      <div className="flex gap-1.25">
        {label && (
          <b translate="no" data-part="label" className="text-(--version)">
            {label}
          </b>
        )}{' '}
        {shape === 'chip' ? value : <span className="text-ink-2">{writer}</span>}{' '}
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

/** The name lines up with those of the fields, and is the first thing to give way. */
function LineName({ name, nameWidth, room }: { name: string; nameWidth: number; room: number }) {
  if (widthOf(name) > room + WORD_GAP) return null;

  return (
    <span className="text-ink-2" style={{ minWidth: units(Math.max(0, Math.min(nameWidth - WORD_GAP, room))) }}>
      {name}
    </span>
  );
}

interface ClockLineProps {
  readonly shown: CardClock;
  /** The actor that made the version. */
  readonly writer: string;
  readonly width: number;
  readonly nameWidth: number;
}

/** A clock that does not fit leaves out its zeros, and then the entries that decide nothing. */
function ClockLine({ shown, writer, width, nameWidth }: ClockLineProps) {
  const { clock, dot, actors, deciding = [], dropped = [] } = shown;
  const entryOf = (actor: string) => `${actor}:${counterOf(clock, actor)}`;
  const dotText = dot && `+${versionId(dot)}`;
  const isPartial = (some: readonly string[]) => clock.some(({ actor }) => !some.includes(actor));
  const roomAfter = (some: readonly string[]) =>
    width - widthOf(...some.map(entryOf), dotText, isPartial(some) ? '…' : undefined);

  const ranked = [...new Set([...deciding, writer, ...actors])].filter((actor) => counterOf(clock, actor) > 0);
  const choices = [actors, ...ranked.map((_, i) => ranked.slice(0, ranked.length - i))];
  const listed = choices.find((some) => roomAfter(some) >= 0) ?? [];

  return (
    <span translate="no" data-part="clock" className="flex gap-1.25">
      <LineName name={dot ? 'context' : 'clock'} nameWidth={nameWidth} room={roomAfter(listed)} />{' '}
      {actors
        .filter((actor) => listed.includes(actor))
        .map((actor) => (
          <span
            key={actor}
            data-deciding={deciding.includes(actor) ? '' : undefined}
            className={`data-deciding:font-bold ${dropped.includes(actor) ? 'line-through decoration-bad decoration-2' : ''}`}
          >
            {`${entryOf(actor)} `}
          </span>
        ))}
      {isPartial(listed) && <span className="text-ink-2">…</span>}
      {dotText && <b className="-my-px rounded-[0.35em] border border-ink-2 px-0.5 font-semibold">{dotText}</b>}
    </span>
  );
}
