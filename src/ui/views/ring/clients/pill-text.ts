// The words on a client's pill, broken into lines in several ways, so that the placement can take the form that fits.
import { sum } from 'd3';
import { textEm } from '../cards/card-text';
import type { ClientAnnotation } from '../scene/annotations';
import type { Chip } from '../scene/value-chips';
import type { PillSize } from './pill-placement';

export interface Word {
  readonly text: string;
  readonly look: 'client' | 'quiet' | 'version' | 'outcome' | 'quorum' | 'slot' | 'why';
  /** The index of a version's colour. */
  readonly colour?: number | undefined;
  /** The node whose response has filled a slot. */
  readonly node?: string | undefined;
}

type Line = readonly Word[];

export interface PillForm extends PillSize {
  readonly lines: readonly Line[];
}

export interface PillStyle {
  readonly fontPx: number;
  /** A lesson names the key, has values rather than versions, and spells out a success. */
  readonly isSpelledOut: boolean;
  readonly hasWhy: boolean;
  /** Among many clients, an earlier one has only its request and outcome. */
  readonly isBrief: boolean;
}

export const PILL_EM = { line: 1.35, space: 0.28, paddingX: 1.75, paddingY: 0.95, usual: 8.7 };
const WIDTHS_EM = [PILL_EM.usual, 12, 18];
/** As em of arrow. */
const COSTS_EM = { line: 4, brief: 90, detached: 180, nameOnly: 280 };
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

/** Returns the paragraphs of the full pill, and those of the brief one. */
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

  const [first = [], ...rest] = returned?.chips.map(whole) ?? [];
  const read = rest.length === 0 ? [[...leadIn, ...first, ...why]] : [[...leadIn, ...why], first, ...rest];
  const result = returned ? read : [isInSlots ? why : outcome];
  const action = [...title(returned ? '' : op), ...value];
  return {
    full: [[...title(isSpelledOut ? `${request}${value.length > 0 ? ' =' : ''}` : op), ...value], slots, ...result],
    brief: [[...action, ...(returned ? outcome : [...wordsOf(response, 'outcome'), ...why])]],
  };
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

function formsOf(paragraphs: readonly Line[], fontPx: number, costEm: number, hasArrow: boolean): readonly PillForm[] {
  const forms = WIDTHS_EM.map((em) => {
    const lines = paragraphs.flatMap((paragraph) => wrapped(paragraph, em - PILL_EM.paddingX));
    const widthEm = Math.max(
      costEm === 0 ? PILL_EM.usual : 0,
      ...lines.map((line) => widthOf(line) + PILL_EM.paddingX),
    );
    return {
      lines,
      hasArrow,
      isComplete: costEm === 0,
      width: Math.ceil(widthEm * fontPx),
      height: Math.ceil((lines.length * PILL_EM.line + PILL_EM.paddingY) * fontPx),
      cost: (costEm + COSTS_EM.line * lines.length) * fontPx,
    };
  });
  return forms.filter(({ height }, i) => height !== forms[i - 1]?.height);
}

export const idleForms = (name: string, fontPx: number): readonly PillForm[] =>
  formsOf([[{ text: name, look: 'client' }]], fontPx, 0, false);

/** Returns the forms to try, best first. Some name the entry node, in case no arrow can reach it. */
export function pillForms(client: ClientAnnotation, style: PillStyle): readonly PillForm[] {
  const { fontPx, isBrief } = style;
  const { full, brief } = paragraphsOf(client, style);
  const best = isBrief ? brief : full;

  return [
    ...formsOf(best, fontPx, 0, true),
    ...formsOf(brief, fontPx, COSTS_EM.brief, true),
    ...formsOf([...brief, wordsOf(`via ${client.node}`, 'quiet')], fontPx, COSTS_EM.detached, false),
    ...formsOf([[{ text: client.name, look: 'client' }]], fontPx, COSTS_EM.nameOnly, true),
  ];
}
