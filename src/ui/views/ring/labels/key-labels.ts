// The label that names the selected key: on the hash ring, or inside it.

import { nodeListText } from '../../../format/numbers';
import type { KeyMarks } from '../geometry/key-marks';
import { type Label, type Line, labelSize, NODE_LOOKS } from '../geometry/label';
import { alongBand, around, boxAround, boxesOverlap, centredAt } from '../geometry/label-placement';
import { pointAtAngle } from '../geometry/ring-geometry';
import { keyNames, ringFontPx } from '../scene/selected-key';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';

export interface KeyLabelContext {
  readonly frame: RingFrame;
  readonly scene: Pick<RingScene, 'selectedKey'>;
  /** `compared` is a lesson that shows several rings. */
  readonly setting: 'laboratory' | 'lesson' | 'compared';
  /** The keys from which a shortened name must differ. */
  readonly keys: () => Iterable<string>;
}

type SelectedKey = NonNullable<RingScene['selectedKey']>;

const QUIET = { fill: 'var(--ink-2)', weight: 400 };
const PROSE = { ...QUIET, isProse: true };
const MAX_FALLBACKS = 3;
/** The least length of the arrow from a key to its hash, in px. */
const MIN_ARROW_PX = 20;

export function keyLabels(context: KeyLabelContext): Label[] {
  const { frame, scene, setting } = context;
  const key = scene.selectedKey;
  if (key?.marks === undefined || !key.isNamed || key.magnified !== undefined) return [];

  const names = keyNames(key.name, context.keys);
  const hasMiddle = frame.mode === 'placement' && setting === 'laboratory';
  const middle = hasMiddle ? nameInMiddle(frame, key, names, key.marks) : undefined;
  const hasHash = (setting !== 'laboratory' || frame.ring.tokenRange !== undefined) && key.token !== '';
  const forms = [
    ...names.map((text) => [{ text }, { text: key.token, ...QUIET }]).filter(() => hasHash),
    ...names.map((text) => [{ text }]),
  ];
  const onBand = alongBand(frame.layout, key.marks.angle);
  const zones = [...onBand, around(pointAtAngle(frame.layout.centre, frame.layout.outer + 30, key.marks.angle))];
  return [middle ?? { part: 'key', fontPx: ringFontPx(frame), forms, zones }];
}

/** The key with an arrow to its hash. Undefined if the ring is too small. */
function nameInMiddle(
  frame: RingFrame,
  key: SelectedKey,
  names: readonly string[],
  marks: KeyMarks,
): Label | undefined {
  const { centre, inner } = frame.layout;
  const fontPx = ringFontPx(frame);
  const { home } = key.replicas;
  const next = frame.ring.walk(frame.ring.tokenOf(key.name)).slice(home.length, home.length + MAX_FALLBACKS);
  const placement = [
    { text: key.token, ...QUIET },
    { text: `Replicas: ${nodeListText(home)}` },
    ...(next.length === 0 ? [] : [{ text: `Next on the ring: ${next.join(', ')}`, ...QUIET }]),
  ];
  const fits = (lines: readonly Line[]) => {
    const { width, height } = labelSize(lines, fontPx, true);
    const isFree = !marks.badges.some(({ box }) => boxesOverlap(box, boxAround(centre, width, height)));
    return isFree && Math.hypot(width, height) / 2 + MIN_ARROW_PX <= inner;
  };
  const forms = names
    .flatMap((name) => [[{ text: `hash(${name})` }], [{ text: 'hash of', ...PROSE }, { text: name }]])
    .map((lines) => [...lines, ...placement])
    .filter(fits);
  if (forms.length === 0) return undefined;

  const arrow = { subject: pointAtAngle(centre, inner - 4, marks.angle), hasArrow: true };
  return { part: 'key', fontPx, forms, frame: NODE_LOOKS.plain.frame, ...arrow, zones: [centredAt(centre)] };
}
