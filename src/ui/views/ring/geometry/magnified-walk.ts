// Lays out a key's clockwise walk as an enlarged piece of the ring, so that each token on the way can be read. The
// tokens are in their order, but not to scale.
import type { KeyMarks, MarkedStop } from './key-marks';
import { type Line, labelSize, NODE_LOOKS, type PlacedLabel } from './label';
import { type Box, boxAround } from './label-placement';
import type { Point } from './ring-geometry';
import { LABEL_FONT_PX } from './text-fit';

/** A token on the way. One without a `stop` is skipped. */
export interface PassedToken<Stop> {
  readonly owner: string;
  readonly stop: (Stop & { readonly role: string }) | undefined;
}

export interface MagnifiedWalk<Stop extends MarkedStop = MarkedStop> extends Pick<KeyMarks<Stop>, 'dot' | 'badges'> {
  /** From before the key to beyond the last token. */
  readonly arc: readonly Point[];
  readonly tokens: readonly (Point & { readonly isSkipped: boolean })[];
  /** The key's name, the skipped tokens' owners, and each token's role. */
  readonly labels: readonly PlacedLabel[];
}

/** Heights from the top of the area, in units of the font size. */
const EM = { badge: 1, arc: 2.6, sag: 1, role: 1.15, name: 6.3 };
export const MAGNIFIED_HEIGHT_EM = 7.1;
/** The room before the first token for the key, and after the last for the arrow. */
const END_EM = { key: 1.9, arrow: 0.7 };
const ROLE_EM = 0.82;
const ARC_SEGMENTS = 24;
const QUIET = { fill: 'var(--ink-2)', weight: 500 };

/** Several skipped tokens in a row share one place. */
function withSkipsJoined<Stop>(passed: readonly PassedToken<Stop>[]): readonly PassedToken<Stop>[] {
  return passed.flatMap((token, i) => {
    if (token.stop !== undefined) return token;
    if (i > 0 && passed[i - 1]?.stop === undefined) return [];

    const count = passed.slice(i).findIndex(({ stop }) => stop !== undefined);
    return count > 1 ? { ...token, owner: `${count}×` } : token;
  });
}

/** `names` are the forms of the key's name, longest first. Returns undefined if the stops have no room. */
export function magnifyWalk<Stop extends MarkedStop>(
  area: Box,
  names: readonly string[],
  passed: readonly PassedToken<Stop>[],
  largestPx: number,
): MagnifiedWalk<Stop> | undefined {
  const forms = [passed, withSkipsJoined(passed), passed.filter(({ stop }) => stop !== undefined)];
  for (const tokens of forms)
    for (const fontPx of [largestPx, Math.max(LABEL_FONT_PX, 0.85 * largestPx)]) {
      const walk = arrange(area, names, tokens, fontPx);
      if (walk !== undefined) return walk;
    }
  return undefined;
}

function arrange<Stop extends MarkedStop>(
  area: Box,
  names: readonly string[],
  passed: readonly PassedToken<Stop>[],
  fontPx: number,
): MagnifiedWalk<Stop> | undefined {
  const rolePx = Math.max(LABEL_FONT_PX, ROLE_EM * fontPx);
  const columns = passed.map(({ owner, stop }) => {
    const badge: Line[] = [stop ? { text: stop.text, fill: stop.ink, weight: 700 } : { text: owner, ...QUIET }];
    const role: Line[] = [{ text: stop?.role ?? 'skipped', isProse: true, ...QUIET }];
    const width = Math.max(labelSize(badge, fontPx, true).width, labelSize(role, rolePx, false).width) + 2;
    return { stop, badge, role, width };
  });
  const columnsWidth = columns.reduce((sum, { width }) => sum + width, 0);
  const spare = area.width - (END_EM.key + END_EM.arrow) * fontPx - columnsWidth;
  if (spare < 0) return undefined;

  const onArc = (x: number): Point => {
    const fromMiddle = (2 * (x - area.x)) / area.width - 1;
    return { x, y: area.y + (EM.arc + EM.sag * fromMiddle ** 2) * fontPx };
  };
  const placed = (lines: readonly Line[], at: Point, px: number, isFramed = false) => {
    const { width, height } = labelSize(lines, px, isFramed);
    return { lines, fontPx: px, box: boxAround(at, width, height) };
  };

  const badges: MagnifiedWalk<Stop>['badges'][number][] = [];
  const labels: PlacedLabel[] = [];
  let left = area.x + END_EM.key * fontPx;
  const tokens = columns.map(({ stop, badge, role, width }) => {
    const at = onArc(left + (width + spare / columns.length) / 2);
    left += width + spare / columns.length;

    const above = placed(badge, { ...at, y: at.y - (EM.arc - EM.badge) * fontPx }, fontPx, true);
    const { title = '', data = {} } = stop ?? {};
    if (stop) badges.push({ ...above, part: 'preference-list', frame: stop.frame, title, data, stop });
    else labels.push({ ...above, frame: { ...NODE_LOOKS.bystander.frame, isDashed: true } });
    labels.push(placed(role, { ...at, y: at.y + EM.role * fontPx }, rolePx));
    return { ...at, isSkipped: stop === undefined };
  });

  const dot = onArc(area.x + (END_EM.key / 2) * fontPx);
  const name = names
    .map((text) => placed([{ text: `hash(${text})` }], { x: 0, y: area.y + EM.name * fontPx }, fontPx))
    .find(({ box }) => box.width <= area.width);
  if (name !== undefined) labels.push({ ...name, box: { ...name.box, x: area.x }, part: 'key' });

  const arc = Array.from({ length: ARC_SEGMENTS + 1 }, (_, i) => onArc(area.x + (i * area.width) / ARC_SEGMENTS));
  return { arc, dot, tokens, badges, labels };
}
