// The heading of each panel: a datacenter's name, or a side's name and whether it can read and write.
import type { DiagramPart } from '../../../../course/parts';
import { type Box, boxesOverlap } from '../geometry/label-placement';
import { estimateWidth, LABEL_FONT_PX } from '../geometry/text-fit';
import type { Panel } from '../layout/network-layout';
import { availabilityLabel, type SideSummary } from '../scene/side-summary';
import type { RingFrame } from '../scene/use-ring-frame';

interface Phrase {
  readonly text: string;
  readonly fill: string;
  readonly weight: number;
}

export interface PanelHeading {
  readonly name: string;
  /** Whether it says what a side of a partition can do. */
  readonly isSide: boolean;
  readonly fontPx: number;
  readonly phrases: readonly (Phrase & { readonly box: Box })[];
}

const AVAILABILITY_MARKS = { hidden: '?', yes: '✓', no: '✕', maybe: '?' };
const AVAILABILITY_COLOURS = { hidden: 'var(--ink-2)', yes: 'var(--ink-2)', no: 'var(--bad)', maybe: 'var(--ink)' };
const PHRASE_GAP_EM = 0.6;
/** How many of a heading's phrases stand at the left, in order of preference. The others end at the right. */
const LEFT_PHRASES = [0, 3, 1, 2];

function availabilityPhrases(summary: SideSummary | undefined, isShort: boolean): readonly Phrase[] {
  if (summary === undefined) return [];
  return (['read', 'write'] as const).map((op) => ({
    text: isShort ? `${op} ${AVAILABILITY_MARKS[summary[op]]}` : availabilityLabel(op, summary),
    fill: AVAILABILITY_COLOURS[summary[op]],
    weight: 500,
  }));
}

/** Takes the fullest form that fits and, if possible, is clear of `arrows`. */
export function panelHeadings(
  { groups, sides, scale }: RingFrame,
  panels: readonly Panel[],
  summaries: readonly SideSummary[],
  hidden: readonly DiagramPart[],
  arrows: readonly Box[],
): readonly PanelHeading[] {
  return panels.flatMap(({ group: { name, shortName }, heading }) => {
    const summary = summaries[groups.findIndex((group) => group.name === name)];
    const names = sides.length === 0 ? [`Datacenter ${name}`, name, shortName] : [name];
    const titles = hidden.includes('side-name') ? [] : names.map((text) => [{ text, fill: 'var(--ink)', weight: 700 }]);
    const [long, short] = [availabilityPhrases(summary, false), availabilityPhrases(summary, true)];

    const fontPx = Math.max(LABEL_FONT_PX, Math.min(LABEL_FONT_PX * scale, heading.height / 1.5));
    const widthOf = ({ text }: Phrase) => estimateWidth(text, fontPx) + PHRASE_GAP_EM * fontPx;
    const totalOf = (form: readonly Phrase[]) => form.reduce((sum, phrase) => sum + widthOf(phrase), 0);
    const forms = [...titles.map((title) => [...title, ...long]), long, short, ...titles];
    const placements = forms
      .filter((form) => form.length > 0 && totalOf(form) <= heading.width + fontPx / 2)
      .flatMap((form) => {
        const spare = heading.width - totalOf(form) + PHRASE_GAP_EM * fontPx;
        return LEFT_PHRASES.map((count) =>
          form.map((phrase, i) => {
            const x = heading.x + totalOf(form.slice(0, i)) + (i < count ? 0 : spare);
            return { ...phrase, box: { ...heading, x, width: widthOf(phrase) - PHRASE_GAP_EM * fontPx } };
          }),
        );
      });

    const isClear = ({ box }: { readonly box: Box }) => !arrows.some((arrow) => boxesOverlap(arrow, box));
    // A side's name alone would hide what the side can do.
    const phrases = placements.find((each) => each.length >= long.length && each.every(isClear)) ?? placements[0];
    if (phrases === undefined || heading.height === 0) return [];

    return { name, isSide: sides.length > 0 && !hidden.includes('sides'), fontPx, phrases };
  });
}
