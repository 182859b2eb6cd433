// The labels that say where the selected key belongs: its name, the text inside a small ring, and the first screen's.

import { countOf } from '../../../../base/text/count-of';
import type { DiagramPart } from '../../../../course/parts';
import { nodeListText } from '../../../format/numbers';
import type { KeyMarks } from '../geometry/key-marks';
import { type Label, type Line, labelSize, NODE_LOOKS } from '../geometry/label';
import {
  alongBand,
  around,
  besideBand,
  boxAround,
  boxesOverlap,
  centredAt,
  centreOf,
} from '../geometry/label-placement';
import { angleOf, pointAtAngle, SMALL_RING_PX, TURN } from '../geometry/ring-geometry';
import { LABEL_FONT_PX } from '../geometry/text-fit';
import { isRingReplaced, keyNames, ringFontPx } from '../scene/selected-key';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';

export interface KeyLabelContext {
  readonly frame: RingFrame;
  readonly scene: Pick<RingScene, 'selectedKey'>;
  readonly hidden: readonly DiagramPart[];
  /** `compared` is a lesson that shows several rings. */
  readonly setting: 'laboratory' | 'lesson' | 'compared';
  /** The keys from which a shortened name must differ. */
  readonly keys: () => Iterable<string>;
}

type SelectedKey = NonNullable<RingScene['selectedKey']>;

/** In a lower picture, the two steps of placing a key would cover the nodes. */
const MIN_STEPS_HEIGHT_PX = 280;

const QUIET = { fill: 'var(--ink-2)', weight: 400 };
const PROSE = { ...QUIET, isProse: true };
const REPLICAS = { fill: 'var(--accent)', weight: 700 };
const MAX_FALLBACKS = 3;
/** The least length of the arrow from a key to its hash, in px. */
const MIN_ARROW_PX = 20;
/** The room around the band that the first screen's text leaves to the badges, if it can and at least. */
const BADGES_EM = [3, 2.2];

export function keyLabels(context: KeyLabelContext): Label[] {
  const { frame, scene, setting } = context;
  const key = scene.selectedKey;
  if (key === undefined || !key.isNamed || frame.stage.shape === 'wide') return summary(context);

  const names = keyNames(key.name, context.keys);
  if (key.marks === undefined) return cornerTitle(context, names);

  const isIntroduced = frame.isPreview && (frame.mode === 'beside' || frame.mode === 'placement');
  if (key.magnified !== undefined)
    return isIntroduced ? introduction(frame, key, names) : [...conclusion(frame, key), ...summary(context)];

  const hasMiddle = isIntroduced || (frame.mode === 'placement' && setting === 'laboratory');
  const middle = hasMiddle ? nameInMiddle(frame, key, names, key.marks) : undefined;
  const hasHash = (setting !== 'laboratory' || frame.ring.tokenRange !== undefined) && key.token !== '';
  const forms = [
    ...names.map((text) => [{ text }, { text: key.token, ...QUIET }]).filter(() => hasHash),
    ...names.map((text) => [{ text }]),
  ];
  // The inside of a small ring is for its summary.
  const onBand = alongBand(frame.layout, key.marks.angle).slice(0, frame.mode === 'beside' ? 1 : undefined);
  const zones = [...onBand, around(pointAtAngle(frame.layout.centre, frame.layout.outer + 30, key.marks.angle))];
  const name = middle ?? { part: 'key', fontPx: ringFontPx(frame), forms, zones };

  return [...(middle ? [] : summary(context)), name, ...(isIntroduced ? introduction(frame, key, names) : [])];
}

/** The line above a magnified walk. */
function conclusion({ stage: { lens, fontPx } }: RingFrame, key: SelectedKey): Label[] {
  if (lens === undefined || lens.heading.height === 0) return [];

  const forms = [[{ text: `Replicas: ${nodeListText(key.replicas.home)}`, ...REPLICAS }]];
  return [{ fontPx, forms, zones: [centredAt(centreOf(lens.heading))] }];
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
    .map((lines) => (frame.mode === 'placement' ? [...lines, ...placement] : lines))
    .filter(fits);
  if (forms.length === 0) return undefined;

  const arrow = { subject: pointAtAngle(centre, inner - 4, marks.angle), hasArrow: true };
  return { part: 'key', fontPx, forms, frame: NODE_LOOKS.plain.frame, ...arrow, zones: [centredAt(centre)] };
}

/** The text inside a small ring. */
function summary({ frame, scene: { selectedKey }, hidden }: KeyLabelContext): Label[] {
  const { layout, mode, copies, ring } = frame;
  if (mode !== 'beside' || layout.outer < SMALL_RING_PX || isRingReplaced(frame, selectedKey)) return [];

  const isSaid = selectedKey?.magnified !== undefined;
  const stops = hidden.includes('preference-list') || isSaid ? [] : (selectedKey?.marks?.stops ?? []);
  const nodes = stops.toSorted((a, b) => a.rank - b.rank).map(({ node }) => node);
  const listed = (textOf: (list: readonly string[]) => string): Line[] => [
    { text: 'Replicas', ...PROSE },
    { text: textOf(nodes.slice(0, copies)), ...REPLICAS },
    ...(nodes.length > copies ? [{ text: `then ${textOf(nodes.slice(copies))}`, ...QUIET }] : []),
  ];
  const forms =
    nodes.length === 0
      ? [
          [
            { text: 'Hash ring', isProse: true },
            { text: countOf(ring.tokens.length, 'range'), ...PROSE },
          ],
        ]
      : [listed((list) => list.join(', ')), listed(({ length }) => countOf(length, 'node'))];

  const fontPx = Math.max(LABEL_FONT_PX, Math.min(ringFontPx(frame), layout.inner / 5));
  const clearsArrow = (lines: readonly Line[]) => labelSize(lines, fontPx, false).width <= 1.45 * layout.inner;
  return [{ fontPx, forms: forms.filter(clearsArrow), zones: [centredAt(layout.centre)] }];
}

/** The conclusion above the ring, the two steps that lead to it below, and the ring's name. */
function introduction(frame: RingFrame, key: SelectedKey, names: readonly string[]): Label[] {
  const { layout, ring } = frame;
  const { home } = key.replicas;
  const fontPx = ringFontPx(frame);
  const { angle: start = 0, stops = [] } = key.marks ?? {};
  const length = (stops.at(-1)?.angle ?? start) - start;
  // Racks and datacenters make the walk pass nodes that store nothing.
  const skipsNodes = ring.tokens.some(
    ({ node, token }) => !home.includes(node) && (angleOf(token) - start + TURN) % TURN < length,
  );

  const walk = skipsNodes ? `${countOf(home.length, 'node')}, skipping some` : countOf(home.length, 'distinct node');
  const stepsIn = (first: readonly string[], second: readonly string[]): Line[] => [
    ...first.map((text) => ({ text, isProse: true })),
    ...second.map((text) => ({ text, isProse: true, fill: REPLICAS.fill })),
  ];
  const steps = [
    stepsIn(['1. Hash the key to a point on the ring.'], [`2. Walk clockwise to ${walk}.`]),
    stepsIn(['1. Hash the key to', 'a point on the ring.'], ['2. Walk clockwise to', `${walk}.`]),
  ];
  const headlines = names.map((name) => [
    { text: `${name} belongs on`, em: 1.1 },
    { text: nodeListText(home), ...REPLICAS, em: 1.4 },
  ]);
  const smallPx = Math.max(LABEL_FONT_PX, 0.9 * fontPx);

  // Beside the enlarged ring, the text takes the place of the first client.
  if (frame.mode === 'placement') {
    const colours = { text: 'Each range has the colour of its node.', ...PROSE };
    const forms = names.map((name) => [
      { text: `${name} belongs on ${nodeListText(home)}`, weight: 700, em: 1.35 },
      ...(steps[0] ?? []),
      colours,
    ]);
    return frame.stage.clientSlots.map((slot) => ({ fontPx: smallPx, forms, zones: [centredAt(centreOf(slot))] }));
  }

  const name = ['Hash ring, shared', `by ${countOf(ring.nodes.length, 'node')}`].map((text) => ({ text, ...PROSE }));
  if (key.magnified !== undefined && frame.stage.lens !== undefined) {
    const { heading, hasRing } = frame.stage.lens;
    const at = (share: number) => [centredAt({ ...centreOf(heading), y: heading.y + share * heading.height })];
    return [
      { fontPx: frame.stage.fontPx, forms: headlines, zones: at(0.27) },
      { fontPx: Math.max(LABEL_FONT_PX, 0.85 * frame.stage.fontPx), forms: steps.slice(0, 1), zones: at(0.74) },
      ...(hasRing
        ? [
            {
              fontPx: Math.max(LABEL_FONT_PX, 0.75 * frame.stage.fontPx),
              forms: [name, name.slice(0, 1).map((line) => ({ ...line, text: 'Hash ring' }))],
              zones: [centredAt(layout.centre)],
            },
          ]
        : []),
    ];
  }

  const gaps = BADGES_EM.map((em) => em * fontPx);
  const zonesAt = (turns: readonly number[]) => turns.map((turn) => besideBand(layout, turn * TURN, gaps, [0]));
  const awayFromArrow = pointAtAngle(layout.centre, layout.inner / 2, Math.cos(start) > 0 ? TURN / 2 : 0);
  const below = pointAtAngle(layout.centre, layout.outer + 4 * fontPx, TURN / 2);
  return [
    { fontPx, forms: headlines, zones: zonesAt([0, 0.75, 0.25]) },
    ...(layout.height < MIN_STEPS_HEIGHT_PX
      ? []
      : [{ fontPx: smallPx, forms: steps, zones: [...zonesAt([0.5, 0.25, 0.75]), around(below, 4 * fontPx)] }]),
    { fontPx: smallPx, forms: [name], zones: [centredAt(awayFromArrow)] },
  ];
}

/** Names the key in the top left corner, if a lesson hides the hash ring. */
function cornerTitle({ frame, hidden, setting }: KeyLabelContext, names: readonly string[]): Label[] {
  if (frame.stage.isReduced) return [];
  if (setting === 'compared' || (frame.mode !== 'network' && !(frame.mode === 'regions' && setting === 'lesson')))
    return [];

  const title = hidden.includes('quorum') ? 'Key' : 'Replicas of';
  const forms = [[{ text: `${title} “${names[0]}”` }], [{ text: `“${names.at(-1)}”` }]];
  const fontPx = ringFontPx(frame);
  const corner = { x: 12 + labelSize(forms[0] ?? [], fontPx, false).width / 2, y: 16 * frame.scale };
  return [{ part: 'key', fontPx, forms, zones: [around(corner)] }];
}
