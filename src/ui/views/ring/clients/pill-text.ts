// The words on a client's pill, broken into lines in several ways, so that the placement can take the form that fits.
import { range, sum } from 'd3';
import { truncateMiddle } from '../../../../base/text/truncate';
import type { Size } from '../../../browser/use-size';
import { textEm } from '../cards/card-text';
import type { Lane } from '../layout/network-layout';
import type { ClientAnnotation } from '../scene/annotations';
import type { Chip } from '../scene/value-chips';

export interface Word {
  readonly text: string;
  readonly look: 'client' | 'quiet' | 'version' | 'outcome' | 'quorum' | 'slot' | 'why';
  /** The index of a version's colour. */
  readonly colour?: number | undefined;
  /** The node whose response has filled a slot. */
  readonly node?: string | undefined;
}

type Line = readonly Word[];

export interface PillForm extends Size {
  readonly lines: readonly Line[];
}

export interface PillStyle {
  readonly fontPx: number;
  /** A lesson names the key, has values rather than versions, and spells out a success. */
  readonly isSpelledOut: boolean;
  readonly hasWhy: boolean;
  readonly lane: Lane | undefined;
  /** Set if neither an arrow nor a tag can show the entry node. */
  readonly namesEntry: boolean;
}

export const PILL_EM = { line: 1.35, space: 0.28, paddingX: 1.75, paddingY: 0.95, usual: 8.7 };
const WIDTHS_EM = [PILL_EM.usual, 12, 18, 26];
/** The room between a pill and the nodes at its right. */
const ARROW_EM = 1;
const MAX_NAMED_SLOTS = 4;

const wordsOf = (text: string, look: Word['look'], colour?: number): Line =>
  text.split(' ').flatMap((word) => (word === '' ? [] : { text: word, look, colour }));

const valueWords = ({ short, colour }: Chip): Line => wordsOf(short.text, 'version', colour);
const nameWords = ({ name = '', colour }: Chip): Line => wordsOf(name, 'version', colour);

/** One slot for each response that R or W needs. If there are too many, one slot counts them. */
function quorumWords({ quorum, tone }: ClientAnnotation): Line {
  if (quorum === undefined) return [];

  const { label, needed, nodes } = quorum;
  const open = tone === 'running' ? '…' : '✕';
  const slots =
    needed > MAX_NAMED_SLOTS
      ? [{ text: `${nodes.length} of ${needed}`, node: nodes[needed - 1] }]
      : Array.from({ length: needed }, (_, i) => ({ text: nodes[i] ? `${nodes[i]}✓` : open, node: nodes[i] }));
  return [{ text: label, look: 'quorum' }, ...slots.map((slot): Word => ({ ...slot, look: 'slot' }))];
}

/** Returns the paragraphs of the pill, from the fullest form to the briefest. */
function paragraphsOf(client: ClientAnnotation, { isSpelledOut, hasWhy }: PillStyle) {
  const { name, op, request, written, returned, others, response, tone, quorum } = client;
  const shortest = (chip: Chip) => (isSpelledOut || chip.name === undefined ? valueWords(chip) : nameWords(chip));
  const whole = (chip: Chip) => [...(isSpelledOut ? [] : nameWords(chip)), ...valueWords(chip)];
  // A put's version gets its name in a moment. Until then, its value would make the pill grow and shrink.
  const awaitsName = !isSpelledOut && written?.name === undefined && tone === 'running';
  const value = written === undefined || awaitsName ? [] : shortest(written);
  const title = (action: string): Line => [{ text: name, look: 'client' }, ...wordsOf(action, 'quiet')];
  const why = hasWhy && (tone === 'warn' || tone === 'bad') ? wordsOf('Why?', 'why') : [];

  const values = returned ?? others;
  const leadIn = wordsOf((returned ? returned.leadIns[0] : others?.leadIns.at(-1)) ?? response, 'outcome');
  const outcome = [...leadIn, ...(values?.chips.flatMap(shortest) ?? []), ...why];
  const isInSlots = quorum !== undefined && values === undefined && (tone === 'running' || response === 'ok');
  const slots = [...quorumWords(client), ...(isInSlots && isSpelledOut && tone === 'ok' ? leadIn : [])];

  const versions = returned?.chips.map(whole) ?? [];
  const last = [...(versions.at(-1) ?? []), ...why];
  const read = versions.length > 1 ? [leadIn, ...versions.slice(0, -1), last] : [[...leadIn, ...last]];
  const result = returned ? read : [isInSlots ? why : outcome];
  const action = [...title(returned ? '' : op), ...value];
  return [
    [[...title(isSpelledOut ? `${request}${value.length > 0 ? ' =' : ''}` : op), ...value], slots, ...result],
    [[...action, ...(returned ? outcome : [...wordsOf(response, 'outcome'), ...why])]],
    [[...title(''), ...wordsOf(tone === 'outdated' ? 'ok' : response.replace(/:.*/, ''), 'outcome')]],
  ];
}

const widthOf = (line: Line): number =>
  sum(line, ({ text, look }) => textEm(text, look === 'quiet' || look === 'quorum' ? 400 : 600) + PILL_EM.space) -
  PILL_EM.space;

/** A value stays on one line if it can. */
function wrapped(paragraph: Line, roomEm: number): readonly Line[] {
  const lines: Word[][] = [];
  for (const [i, word] of paragraph.entries()) {
    const isSameValue = (other: Word | undefined) => other?.look === 'version' && other.colour === word.colour;
    const value = isSameValue(word) && !isSameValue(paragraph[i - 1]) ? paragraph.filter(isSameValue) : [word];
    const line = lines.at(-1);
    if (line && widthOf([...line, ...(widthOf(value) <= roomEm ? value : [word])]) <= roomEm) line.push(word);
    else lines.push([word]);
  }
  return lines;
}

/** A pill in a lane at the left takes the lane's width, and one at the top is as narrow as its lines allow. */
function formsOf(
  paragraphs: readonly Line[],
  { fontPx, lane }: Pick<PillStyle, 'fontPx' | 'lane'>,
): readonly PillForm[] {
  const isLeft = lane?.edge === 'left';
  const roomEm = (lane?.width ?? 0) / fontPx - (isLeft ? ARROW_EM : 0);

  return (isLeft ? [roomEm] : WIDTHS_EM).map((em) => {
    const lines = paragraphs.flatMap((paragraph) => wrapped(paragraph, Math.min(em, roomEm) - PILL_EM.paddingX));
    const leastEm = isLeft ? Math.min(PILL_EM.usual, roomEm) : 0;
    return {
      lines,
      width: Math.ceil(Math.max(leastEm, ...lines.map((line) => widthOf(line) + PILL_EM.paddingX)) * fontPx),
      height: Math.ceil((lines.length * PILL_EM.line + PILL_EM.paddingY) * fontPx),
    };
  });
}

/** Returns the forms to try, best first. The last has only the name, which is all that a client without a request has. */
export function pillForms(name: string, client: ClientAnnotation | undefined, style: PillStyle): readonly PillForm[] {
  const { fontPx, lane, namesEntry } = style;
  const entry = namesEntry ? wordsOf(`via\u00a0${client?.node}`, 'quiet') : [];
  const texts = client === undefined ? [] : paragraphsOf(client, style);

  const roomEm = (lane?.width ?? 0) / fontPx - PILL_EM.paddingX;
  const shortName = range(name.length, 3, -1)
    .map((length) => truncateMiddle(name, length))
    .find((text) => textEm(text) <= roomEm);
  const named = (line: Line) =>
    line.map((word) => (word.look === 'client' ? { ...word, text: shortName ?? name } : word));

  return [...texts, [[{ text: name, look: 'client' } as const]]].flatMap(([first = [], ...rest]) =>
    formsOf([[...named(first), ...entry], ...rest], style),
  );
}
