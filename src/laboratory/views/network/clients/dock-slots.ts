// What a client's dock says, as slots in a fixed order. A small area leaves out the least important, and CSS cuts values.
import { sum } from 'd3';
import { CHIP_FRAME_EM } from '../../picture/card-text';
import { textEm } from '../../picture/geometry/text-fit';
import { DOCK_EM } from '../layout/card-sizes';
import type { ClientAnnotation } from '../scene/annotations';
import { type Chip, onlyName, onlyValue } from '../scene/value-chips';

export type DockSlot =
  | { readonly kind: 'name' | 'detour' | 'request' | 'outcome' | 'lead-in' | 'time' | 'more'; readonly text: string }
  | { readonly kind: 'value'; readonly chip: Chip }
  | { readonly kind: 'quorum'; readonly label: string; readonly answers: readonly Answer[] }
  | { readonly kind: 'why' | 'resolve' };

/** One of the responses that R or W needs. */
export interface Answer {
  readonly text: string;
  /** The node whose response it is. Undefined while it is missing. */
  readonly node: string | undefined;
}

export interface DockStyle {
  /** A lesson names the key, and spells out a success. */
  readonly isSpelledOut: boolean;
  readonly namesVersions: boolean;
  /** Whether it offers Why? and Resolve. */
  readonly hasButtons: boolean;
  /** Between regions, the time that a request took is its main result. */
  readonly hasTime: boolean;
}

const MAX_NAMED_ANSWERS = 4;
/** A smaller dock drops these in turn. */
const DROPPED: readonly DockSlot['kind'][] = [
  'request',
  'time',
  'lead-in',
  'detour',
  'quorum',
  'why',
  'resolve',
  'value',
  'outcome',
];
const WIDTHS_EM = { icon: 1.65, maxName: 7, cutValue: 5.5, button: 0.9 };

/** Returns everything that the dock of a client with this request would say. */
export function slotsOf(client: ClientAnnotation, style: DockStyle): readonly DockSlot[] {
  const { op, request, written, returned, others, response, tone, quorum, took } = client;
  const { isSpelledOut, namesVersions } = style;
  const asValue = (chip: Chip): DockSlot => ({ kind: 'value', chip: namesVersions ? chip : onlyValue(chip) });
  // The cards have a put's value, and its version gets its name in a moment.
  const sent = written === undefined || isSpelledOut ? written : written.name && onlyName(written);
  const sentSlots = sent ? [asValue(sent)] : [];

  const values = returned ?? others;
  const outcome = values?.leadIn ?? response;
  const isInQuorum = quorum !== undefined && values === undefined && (tone === 'running' || response === 'ok');
  const hasOutcome = !isInQuorum || ((isSpelledOut || style.hasTime) && tone === 'ok');
  const button = client.hasConflict ? 'resolve' : tone === 'warn' || tone === 'bad' ? 'why' : undefined;

  const slots: readonly (DockSlot | false | undefined)[] = [
    { kind: 'request', text: isSpelledOut ? `${request}${sent ? ' =' : ''}` : op },
    ...sentSlots,
    quorum && { kind: 'quorum', label: quorum.label, answers: answersOf(quorum, tone === 'running') },
    hasOutcome && { kind: returned && !client.isStale ? 'lead-in' : 'outcome', text: outcome },
    ...(values?.chips.map(asValue) ?? []),
    style.hasTime && took !== undefined && { kind: 'time', text: `in ${took}` },
    style.hasButtons && button && { kind: button },
  ];
  return slots.flatMap((slot) => slot || []);
}

function answersOf({ needed, nodes }: NonNullable<ClientAnnotation['quorum']>, isRunning: boolean): readonly Answer[] {
  if (needed > MAX_NAMED_ANSWERS) return [{ text: `${nodes.length} of ${needed}`, node: nodes[needed - 1] }];

  const missing = isRunning ? '…' : '✕';
  return Array.from({ length: needed }, (_, i) => ({ text: nodes[i] ? `${nodes[i]}✓` : missing, node: nodes[i] }));
}

const chipEm = ({ name = '', text }: Chip): number => textEm(`${name} ${text}`.trim()) + CHIP_FRAME_EM;

/** A short value, or a version's name alone, keeps its width. */
export const mayBeCut = (chip: Chip): boolean => chipEm(chip) > WIDTHS_EM.cutValue;

function widthEm(slot: DockSlot, isCut: boolean): number {
  switch (slot.kind) {
    case 'name':
      return WIDTHS_EM.icon + Math.min(WIDTHS_EM.maxName, textEm(slot.text));
    case 'value':
      return isCut && mayBeCut(slot.chip) ? WIDTHS_EM.cutValue : chipEm(slot.chip);
    case 'quorum':
      return textEm([slot.label, ...slot.answers.map(({ text }) => text)].join(' '));
    case 'why':
      return textEm('Why?');
    case 'resolve':
      return textEm('Resolve…') + WIDTHS_EM.button;
    default:
      return textEm(slot.text);
  }
}

const lineEm = (line: readonly DockSlot[], isCut: boolean): number =>
  sum(line, (slot) => widthEm(slot, isCut) + DOCK_EM.gap) - DOCK_EM.gap;

function inLines(slots: readonly DockSlot[], roomEm: number, isCut: boolean): readonly (readonly DockSlot[])[] {
  const lines: DockSlot[][] = [];
  for (const slot of slots) {
    const line = lines.at(-1);
    if (line && lineEm([...line, slot], isCut) <= roomEm) line.push(slot);
    else lines.push([slot]);
  }
  return lines;
}

/** Returns the lines of a dock in an area of this size, and the size that they take. All sizes are in em. */
export function fitSlots(slots: readonly DockSlot[], areaWidth: number, areaHeight: number) {
  const roomEm = areaWidth - DOCK_EM.padding;
  const maxLines = 1 + Math.floor((areaHeight - DOCK_EM.height) / DOCK_EM.line + 0.01);
  const narrowed = slots.map((slot) => (widthEm(slot, false) > roomEm ? withoutDetail(slot) : slot));
  const versions = [0, ...DROPPED.map((_, i) => i + 1)].flatMap((count) => {
    const kept = withResult(narrowed, DROPPED.slice(0, count));
    return [inLines(kept, roomEm, false), inLines(kept, roomEm, true)];
  });

  const lines = versions.find(({ length }) => length <= maxLines) ?? [slots.slice(0, 1)];
  const widest = Math.max(...lines.map((line) => lineEm(line, false)));
  return {
    lines,
    width: Math.min(areaWidth, widest + DOCK_EM.padding),
    height: DOCK_EM.height + (lines.length - 1) * DOCK_EM.line,
  };
}

const withoutDetail = (slot: DockSlot): DockSlot =>
  slot.kind === 'outcome' ? { ...slot, text: slot.text.replace(/: .*| before partition/, '') } : slot;

/** A dock whose quorum said how the request ended says that in a word once the quorum is dropped. */
function withResult(slots: readonly DockSlot[], dropped: readonly DockSlot['kind'][]): readonly DockSlot[] {
  const hasOutcome = slots.some(({ kind }) => kind === 'outcome' || (kind === 'lead-in' && !dropped.includes('value')));
  return slots.flatMap((slot): readonly DockSlot[] => {
    if (!dropped.includes(slot.kind)) return [dropped.includes('quorum') ? withoutDetail(slot) : slot];
    if (slot.kind !== 'quorum' || hasOutcome || dropped.includes('outcome')) return [];
    return [{ kind: 'outcome', text: slot.answers.every(({ node }) => node !== undefined) ? 'ok' : '…' }];
  });
}
