// The name and counts of each period, above its band. Pressing one selects the period.

import type { LabTime } from '#base/ids.ts';
import { hasManySiblings, offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficCounts } from '#simulator/trace/views/views.ts';
import { useShows } from '../../screen/use-screen';
import { useTheme } from '../common/use-theme';
import { estimateWidth } from '../picture/geometry/text-fit';
import type { Band, PlotScene } from './plot-scene';

interface BandLabelsProps {
  readonly scene: PlotScene;
  /** The start of the selected period. */
  readonly selected: LabTime | undefined;
  readonly onSelect: (from: LabTime | undefined) => void;
}

const MIN_LABEL_PX = 30;
/** The width of one count. */
const COUNT_PX = 62;
const FONT_PX = 12;
const PADDING_PX = 3;
/** A large plot enlarges the labels that are at least this wide, if their counts still fit. */
const MIN_LARGE_LABEL_PX = 110;
/** A narrower band would cut off the count of siblings. */
const MIN_SIBLINGS_PX = 58;
const LARGE_ZOOM = 1.4;
const LABEL_TONES: Readonly<Record<Band['kind'], string>> = { fault: 'text-bad', ring: 'text-accent', healthy: '' };

export function BandLabels({
  scene: { bands, x, right, latency, countRows, hasLargeLabels, uncounted },
  selected,
  onSelect,
}: BandLabelsProps) {
  const hidesStale = uncounted?.includes('stale');
  const hidesLost = uncounted?.includes('lost');
  const hasSiblings = useShows('context');
  const { scale: textScale } = useTheme();

  return bands.map(({ period, label, shortLabels, kind, from, to }, i) => {
    const left = Math.round(x(from));
    const width = (i === bands.length - 1 ? right : x(to)) - left;
    if (width < MIN_LABEL_PX) return null;

    const isSelected = period.from === selected;
    const shown = {
      ...period.counts,
      ...(hidesStale && { reads: 0 }),
      ...(hidesLost && { lost: 0 }),
      ...((!hasSiblings || width < MIN_SIBLINGS_PX) && { siblings: 0 }),
    };
    const roomAt = (scale: number) => Math.max(1, Math.floor(width / scale / COUNT_PX)) * countRows;
    const nonZero = countTexts(shown, period.postponed, 0).filter((text) => !isZero(text));
    const zoom = hasLargeLabels && width >= MIN_LARGE_LABEL_PX && nonZero.length <= roomAt(LARGE_ZOOM) ? LARGE_ZOOM : 1;
    const counts = countTexts(shown, period.postponed, roomAt(zoom));
    const description = `${spokenLabel(label)}: ${counts.join(', ') || 'no requests'}`;
    // A text is whole or absent. A count may take two lines where one is free.
    const fits = (text: string) => estimateWidth(text, FONT_PX * textScale * zoom) <= width - PADDING_PX;
    const name = [label, ...shortLabels].find(fits);
    const shownCounts = counts.filter((text) => (counts.length < countRows ? text.split(' ') : [text]).every(fits));
    return (
      <button
        key={period.from}
        type="button"
        data-band={kind}
        aria-pressed={isSelected}
        title={description}
        onClick={() => onSelect(isSelected ? undefined : period.from)}
        style={{
          left,
          width,
          height: latency.top - 1,
          ...(zoom > 1 && { fontSize: `${0.75 * zoom}rem`, lineHeight: 1.3 }),
        }}
        className="absolute top-0 z-1 flex min-h-0! min-w-0! flex-col overflow-hidden border-l border-line-strong pl-1 text-left text-xs leading-[1.0625rem] -outline-offset-2 hover:bg-raised aria-pressed:bg-accent-soft @max-xl:pl-0.5 @max-xl:text-[0.6875rem] @max-xl:leading-3.5 @max-xl:tracking-tight"
      >
        <span className={`h-[1lh] w-full shrink-0 font-semibold whitespace-nowrap ${LABEL_TONES[kind]}`}>{name}</span>
        <span
          style={{ maxHeight: `${countRows}lh` }}
          className="flex w-full flex-wrap gap-x-2 overflow-hidden text-ink-2 tabular-nums"
        >
          {shownCounts.map((text) => (
            <span
              key={text}
              className={`${counts.length < countRows ? '' : 'whitespace-nowrap'} ${isZero(text) ? '' : 'font-semibold text-ink'}`}
            >
              {text}
            </span>
          ))}
        </span>
      </button>
    );
  });
}

/** A screen reader does not speak the bar between the sides of a partition. */
export const spokenLabel = (label: string): string => label.replaceAll(' | ', ' apart from ');

const isZero = (text: string): boolean => Number.parseInt(text, 10) === 0;

function countTexts(counts: TrafficCounts, postponed: number, room: number): readonly string[] {
  if (offeredIn(counts) + postponed === 0) return [];
  const { lost, unanswered, failed, unknown, stale, siblings, reads } = counts;

  const texts = [
    lost > 0 && `${lost} lost`,
    unanswered > 0 && `${unanswered} unanswered`,
    postponed > 0 && `${postponed} waited`,
    `${failed - unknown} failed`,
    unknown > 0 && `${unknown} unknown`,
    reads > 0 && `${stale} stale`,
    siblings > 1 && hasManySiblings(counts) && `${siblings} siblings`,
  ];
  const all = texts.filter((text) => text !== false);

  // Where not all counts fit, the zeros go first.
  const aboveZero = all.filter((text) => !isZero(text));
  return all.length > room && aboveZero.length > 0 ? aboveZero : all;
}
