// What a picture writes for a version on one line: its whole value if there is room, or else its one label.
import type { SiblingSummary } from '#simulator/trace/events/event.ts';
import { type Values, wholeLabel } from '#simulator/trace/text/value-label.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { KeyView } from '#simulator/trace/views/views.ts';
import { estimateWidth } from './picture-layout';

/** A longer line is hard to take in, however much room it has. */
const MAX_CHARACTERS = 60;

interface Line {
  readonly width: number;
  readonly fontSize: number;
}

/** The label may be wider than the line. For `beside`, see `versionLabel`. */
export function valueText(
  key: KeyView | undefined,
  version: Partial<SiblingSummary>,
  line: Line,
  beside?: Values,
): string {
  const { text, isWhole } = versionLabel(key, version, beside);
  if (isWhole) return text;

  const whole = wholeLabel(version.value, MAX_CHARACTERS);
  return whole !== undefined && estimateWidth(whole, line.fontSize) <= line.width ? whole : text;
}

/** Words do not fill two lines to their ends. */
export const WRAPPED_LINES = 1.6;
