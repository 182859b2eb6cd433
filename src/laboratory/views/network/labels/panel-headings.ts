// The heading of each panel: a datacenter's name, or a side's name and whether it can read and write.
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { type Box, boxesOverlap, isBoxInside } from '../../picture/geometry/label-placement';
import { estimateWidth, LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import type { Panel } from '../layout/network-layout';
import { availabilityLabel, type SideSummary } from '../scene/side-summary';
import type { NetworkFrame } from '../scene/use-network-frame';

export interface PanelHeading {
  readonly name: string;
  /** Whether it says what a side of a partition can do. */
  readonly isSide: boolean;
  /** Whether that side cannot serve reads or writes. */
  readonly isUnavailable: boolean;
  readonly fontPx: number;
  readonly text: string;
  readonly box: Box;
}

const AVAILABILITY_MARKS = { hidden: '?', yes: '✓', no: '✕', maybe: '?' };
const FONT_SHARE_OF_STRIP = 0.53;
const BUTTON_GAP_PX = 4;

function availabilityText(summary: SideSummary): string {
  const { read, write, quorum } = summary;
  if (quorum === undefined && read === write && read === 'yes') return 'can read and write';
  if (quorum === undefined && read === write && read === 'no') return 'cannot read or write';
  return `${availabilityLabel('read', summary)}, ${availabilityLabel('write', summary)}`;
}

/** Returns ever shorter texts. A side's name goes before what the side can do. */
function headingTexts(names: readonly string[], summary: SideSummary | undefined): readonly string[] {
  if (summary === undefined) return names;

  const text = availabilityText(summary);
  const separator = summary.quorum === undefined && ['yes', 'no'].includes(summary.read) ? ' ' : ' · ';
  const marks = `read ${AVAILABILITY_MARKS[summary.read]} write ${AVAILABILITY_MARKS[summary.write]}`;
  return [...names.map((name) => name + separator + text), text, marks, ...names];
}

/** Takes the fullest text that fits beside the button `heal`. */
export function panelHeadings(
  { groups, sides, mode }: NetworkFrame,
  { panels, heal }: { readonly panels: readonly Panel[]; readonly heal?: Box | undefined },
  summaries: readonly SideSummary[],
  hidden: readonly DiagramPart[],
): readonly PanelHeading[] {
  return panels.flatMap(({ group: { name, shortName }, heading }) => {
    if (heading.height === 0 || mode === 'regions') return [];

    const summary = summaries[groups.findIndex((group) => group.name === name)];
    const names = sides.length === 0 ? [`Datacenter ${name}`, name, shortName] : [name];
    const fontPx = Math.max(LABEL_FONT_PX, FONT_SHARE_OF_STRIP * heading.height);
    const lefts = heal ? [heading.x, heal.x + heal.width + BUTTON_GAP_PX] : [heading.x];
    const fitting = headingTexts(hidden.includes('side-name') ? [] : names, summary)
      .flatMap((text) => lefts.map((x) => ({ text, box: { ...heading, x, width: estimateWidth(text, fontPx) } })))
      .find(({ box }) => isBoxInside(box, heading) && !(heal && boxesOverlap(box, heal)));
    if (fitting === undefined) return [];

    const isUnavailable = summary?.read === 'no' || summary?.write === 'no';
    return { ...fitting, name, fontPx, isUnavailable, isSide: sides.length > 0 && !hidden.includes('sides') };
  });
}
