// Fits what each node has to show into its slot. The result is plain data, from which a card or a tile is drawn.

import type { NodeId } from '#base/ids.ts';
import { nodeColour } from '#laboratory/format/node-colours.ts';
import { nodeListText } from '#laboratory/format/numbers.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { CARD_PADDING_EM, CHIP_FRAME_EM, longValueEm, NAME_EM, smallTextEm } from '../../picture/card-text';
import type { Box } from '../../picture/geometry/label-placement';
import { textEm } from '../../picture/geometry/text-fit';
import { type CardSize, cardHeight } from '../layout/card-sizes';
import { MAX_NODES_WITH_EQUAL_CARDS, type NetworkLayout } from '../layout/network-layout';
import { hasNodeColours } from '../layout/network-mode';
import { JOIN_COLOUR } from '../scene/join';
import { type KeyLoad, keyLoadOf } from '../scene/key-load';
import type { NodeStatus } from '../scene/node-status';
import { shownStatusOf } from '../scene/shown-scene';
import { quotedChip } from '../scene/value-chips';
import { arrangeNotes, beliefsShown, type CardNote, cardNotes, loadNote, type NoteContext, roleOf } from './card-notes';
import { type CardValue, cardValues, type ValueOptions } from './card-values';
import { lostValues, valuesGoneSince } from './former-values';
import { joinRows } from './join-values';
import { stampOf, stampText } from './stamp';
import { type TileValues, tileValues } from './tile-values';

export interface LabelledValue extends CardValue {
  /** Follows the value, such as "stale". */
  readonly word: string;
}

interface NodeLook
  extends Omit<NodeStatus, 'text' | 'conditionText' | 'pendingHints' | 'label' | 'role' | 'beliefs' | 'description'> {
  readonly node: NodeId;
  readonly box: Box;
  /** 0 for a tile that is too small for a name. */
  readonly fontPx: number;
  /** False for a node that was removed while it was down. */
  readonly isMember: boolean;
  readonly isChanging: boolean;
  /** The node's colour, in a picture of placement. */
  readonly colour: string | undefined;
  /** An active node takes part in what is happening now, and a bystander has nothing to do with the selected key. */
  readonly emphasis: 'active' | 'bystander' | undefined;
  /** The caption's subject, among the active nodes. */
  readonly isActing: boolean;
  /** Its part in storing the selected key. */
  readonly keeps?: 'replica' | 'hint' | undefined;
}

export type TileContent = NodeLook & TileValues & { readonly kind: 'tile' };

export interface CardContent extends NodeLook {
  readonly kind: 'card';
  readonly heading: readonly CardNote[];
  readonly rows: readonly (readonly LabelledValue[])[];
  /** The text in place of a value. */
  readonly emptySlot: string | undefined;
  readonly load: KeyLoad | undefined;
  readonly below: readonly (readonly CardNote[])[];
  readonly hasStamps: boolean;
  /** Whether its values have the smaller size of type. That is the same on all cards. */
  readonly hasSmallValues: boolean;
  /** Whether a click shows any of its values with its clock. In a lesson, it shows only those that are shortened. */
  readonly hasDetails: boolean;
  /** The key whose whole values a click shows. Undefined if they must stay hidden. */
  readonly keyName: string | undefined;
}

/** What a card would show if it had room for everything. Screen readers get this, from a tile too. */
interface NodeText {
  readonly notes: string;
  readonly values: string;
}

export type NodeContent = (TileContent | CardContent) & { readonly text: NodeText };

export interface CardContext extends NoteContext {
  /** The view at the start of a lesson step that shows which values it replaced. */
  readonly before: ClusterView | undefined;
  /** Whether a join has its own layout, whose cards have room for sample keys. */
  readonly hasColumn?: boolean;
  /** Whether a figure beside the picture names the versions. */
  readonly hasFigure: boolean;
}

/** In em. */
const WIDTHS = {
  power: 1.75,
  stamp: 5,
  gap: 0.45,
  chipGap: 0.25,
  linePadding: 0.4,
  colouredBorder: 0.2,
  bystander: 5.5,
  /** Of a version's name, of a character of its label, and of a chip that shares its line. */
  versionName: 1.7,
  character: 0.48,
  sharedChip: 3.3,
};
/** The share of a line that a note below a value takes. */
const FOOTNOTE_SHARE = 0.75;
/** A value in two lines has this many times the room of one line, and takes this many lines of its card. */
const WRAPPED = { room: 1.7, lines: 1.5 };

export function nodeContents(context: CardContext, layout: NetworkLayout): readonly NodeContent[] {
  const { view, frame, scene } = context;
  const key = scene.selectedKey && keyStateOf(view, scene.selectedKey.name);
  const holders = new Set(key && [...key.nodes, ...key.hints.map(({ holder }) => holder)]);
  const valuesOnTile = layout.tile && tileValues(context, key, layout.tile);
  const { card } = layout;
  const rowsOf = new Map(card && frame.hosts.map((node) => [node, cardRows(context, node, roomOf(context, card))]));
  const isSmall = card !== undefined && [...rowsOf.values()].flat().some((row) => !fitsInLargeType(context, row, card));

  return frame.hosts.flatMap((node): NodeContent | readonly [] => {
    const slot = layout.slots.get(node);
    if (slot === undefined) return [];

    const status = shownStatusOf(node, view, context.hidden, frame.sides, beliefsShown(context));
    const look = lookOf(context, node, status, slot);
    const text = nodeText(context, node, status, layout.card !== undefined || holders.has(node));
    if (valuesOnTile !== undefined)
      return { ...look, ...valuesOnTile(node), text, kind: 'tile', fontPx: layout.tile?.fontPx ?? 0 };
    if (card === undefined) return [];

    // The hub has its full height from the start, so that its links stay in place while it fills.
    if (layout.hub?.node === node)
      return { ...cardOf(context, look, status, { ...card, lines: layout.hub.lines }, [], false), box: slot, text };

    return { ...cardOf(context, look, status, card, rowsOf.get(node) ?? [], isSmall), text };
  });
}

function loadOf({ scene, frame }: CardContext, node: NodeId): KeyLoad | undefined {
  const hasLoad = scene.highlights.includes('load') && scene.dots.length > 0 && frame.ring.nodes.includes(node);
  return hasLoad ? keyLoadOf(scene.dots, node, frame.ring.nodes.length) : undefined;
}

type Room = Pick<ValueOptions, 'lines' | 'perLine' | 'characters'>;

const SPOKEN_ROOM: Room = { lines: 6, perLine: 1 };

function nodeText(context: CardContext, node: NodeId, status: NodeStatus, hasValues: boolean): NodeText {
  const { view, scene } = context;
  const held = hasValues ? valueRows(context, node, SPOKEN_ROOM).flat() : [];
  const values: readonly LabelledValue[] = [
    ...(context.hasColumn ? joinRows(view, scene.samples, node).flat() : []),
    ...held.map((value) =>
      value.owners
        ? { ...value, word: `hint for ${nodeListText(value.owners)}` }
        : labelled(context, node, value, () => true),
    ),
  ];

  const load = loadOf(context, node);
  const shown = {
    siblings: held.reduce((sum, { status, stacked = 0 }) => sum + (status === 'sibling' ? 1 + stacked : 0), 0),
    labelledHints: new Set(held.flatMap(({ owners = [] }) => owners)).size,
    hintOwners: [],
    unnamedStatus: undefined,
    // In the laboratory, a card with values has its key count in its tooltip.
    isEmpty: values.length === 0 || scene.controls === 'all',
  };
  const notes = load ? [loadNote(load)] : cardNotes(context, node, status, shown);

  return {
    notes: [...notes.map(({ text }) => text.replaceAll(' · ', ', ')), ...status.beliefs].join(', '),
    values: values.map((value) => valueText(context, value)).join('; '),
  };
}

function valueText({ view, config, frame, scene, hidden }: CardContext, value: LabelledValue): string {
  const { id, text, word, stacked } = value;
  const key = frame.stage.shape === 'wide' ? scene.selectedKey?.name : undefined;
  const stamp = key === undefined || id === undefined ? undefined : stampOf(view, config, key, id);

  return [
    id === undefined ? text : quotedChip(value),
    word,
    stamp && !hidden.includes(stamp.kind === 'timestamp' ? 'timestamp' : 'clock') && stampText(stamp),
    stacked && `and ${stacked} more`,
  ]
    .filter(Boolean)
    .join(', ');
}

function lookOf(context: CardContext, node: NodeId, status: NodeStatus, box: Box): Omit<NodeLook, 'fontPx'> {
  const { config, frame, scene } = context;
  const {
    text: _,
    conditionText: _conditions,
    pendingHints: _hints,
    label,
    role,
    beliefs,
    description,
    ...marks
  } = status;
  const isBystander =
    (scene.selectedKey?.replicas.home.length ?? 0) > 0 &&
    scene.transfers === undefined &&
    label === undefined &&
    !scene.parts.has(node) &&
    roleOf(node, config, scene) === undefined;
  const acting = frame.join?.node ?? [...scene.active][0];
  const hasColour = hasNodeColours(frame.mode) && scene.shows.owners && frame.join === undefined;
  const ownColour = hasColour ? nodeColour(frame.indexOf(node)) : undefined;

  return {
    ...marks,
    // Who suspects whom belongs to Gossip, unless a lesson shows it here.
    suspicion: context.isGuided ? marks.suspicion : 'none',
    node,
    box,
    isMember: frame.nodes.includes(node),
    isChanging: role !== 'member',
    colour: node === frame.join?.node ? JOIN_COLOUR : ownColour,
    isActing: acting === node,
    keeps: partInStoring(context, node),
    emphasis: scene.active.has(node) ? 'active' : isBystander ? 'bystander' : undefined,
  };
}

function partInStoring({ scene, hidden }: CardContext, node: NodeId): NodeLook['keeps'] {
  const { home = [], fallbacks = [] } = scene.selectedKey?.replicas ?? {};
  if (home.includes(node)) return hidden.includes('role') ? undefined : 'replica';
  return fallbacks.includes(node) ? 'hint' : undefined;
}

/** What a card without a value says in its place. */
function emptySlotOf({ view, config, frame, scene, hidden }: CardContext, node: NodeId, status: NodeStatus) {
  if (hidden.includes('replica') || status.label !== undefined || !scene.selectedKey?.replicas.home.length)
    return undefined;

  if (roleOf(node, config, scene) === undefined) {
    const isSaid = frame.mode === 'network' && frame.nodes.length <= MAX_NODES_WITH_EQUAL_CARDS;
    return isSaid && !hidden.includes('role') && view.ring.change === undefined ? 'not a replica' : undefined;
  }

  const isWriting = scene.request !== undefined && scene.request.op !== 'get';
  const isUnused = view.nodes.get(node)?.keys === 0 && !view.versions.has(scene.selectedKey.name);
  return isWriting || isUnused ? 'no value yet' : undefined;
}

const NO_VALUES = { siblings: 0, labelledHints: 0, hintOwners: [], unnamedStatus: undefined, isEmpty: true };

function cardOf(
  context: CardContext,
  look: Omit<NodeLook, 'fontPx'>,
  status: NodeStatus,
  { fontPx, lines, width: slotWidth }: CardSize,
  values: readonly (readonly CardValue[])[],
  hasSmallValues: boolean,
): CardContent {
  const { frame, scene } = context;
  const { node } = look;
  const load = loadOf(context, node);
  const hasLoad = load !== undefined;
  const withWord = (value: CardValue, row: readonly CardValue[]) =>
    labelled(context, node, value, (word) => {
      const taken = chipEm(context, value, fontPx, hasSmallValues) + WIDTHS.gap + smallTextEm(fontPx) * textEm(word);
      return taken <= (slotWidth / fontPx - CARD_PADDING_EM) / row.length;
    });
  // A fault, such as a slow disk, needs the line more.
  const hasNotice = () => cardNotes(context, node, status, NO_VALUES).some(({ tone }) => tone !== 'plain');
  const isWrapped = values[0]?.[0]?.isWrapped === true && !hasLoad && !context.hasColumn && !hasNotice();
  const rows = [
    ...(context.hasColumn ? joinRows(context.view, scene.samples, node) : []),
    ...values.map((row) => row.map((value) => withWord({ ...value, isWrapped }, row))),
  ].slice(0, lines - (hasLoad ? 1 : 0));

  const chips = rows.flat();
  const count = (is: (value: LabelledValue) => boolean) =>
    chips.filter(is).reduce((sum, { stacked = 0 }) => sum + 1 + stacked, 0);
  const emptySlot = chips.length === 0 && !hasLoad && !hasNotice() ? emptySlotOf(context, node, status) : undefined;
  const used = isWrapped ? WRAPPED.lines : rows.length + (hasLoad || emptySlot !== undefined ? 1 : 0);
  const shown = {
    siblings: count((value) => value.status === 'sibling'),
    labelledHints: 0,
    hintOwners: [...new Set(chips.flatMap(({ owners = [] }) => owners))],
    unnamedStatus: chips.find((chip) => chip.word === '' && NAMED_STATUSES.includes(chip.status))?.status,
    isEmpty: used === 0 || (emptySlot !== undefined && context.view.nodes.get(node)?.keys !== 0),
  };
  const notes = load ? [loadNote(load)] : cardNotes(context, node, status, shown);

  const isSmall =
    frame.nodes.length > MAX_NODES_WITH_EQUAL_CARDS &&
    look.emphasis === 'bystander' &&
    used === 0 &&
    notes.every(({ tone }) => tone === 'plain');
  const nameEm = NAME_EM * textEm(node);
  const width = isSmall ? Math.min(slotWidth, Math.max(WIDTHS.bystander, nameEm + 3.5) * fontPx) : slotWidth;
  const inner = width / fontPx - CARD_PADDING_EM - (look.colour === undefined ? 0 : WIDTHS.colouredBorder);
  const hasBody = used === 0 && !isSmall;

  const buttons = scene.cardControls === 'none' ? 0 : WIDTHS.power;
  const lineEm = inner - WIDTHS.linePadding;

  // A card without values has its key count below the heading, where its values will be.
  const [heading = [], ...below] = arrangeNotes(
    notes,
    [
      hasBody && notes.length === 1 && status.label === undefined ? 0 : inner - nameEm - WIDTHS.gap - buttons,
      ...Array<number>(isSmall ? 0 : Math.floor(lines - used)).fill(lineEm),
    ].map((em) => em / smallTextEm(fontPx)),
  );
  const filled = below.filter((line) => line.length > 0);
  const height = cardHeight(isSmall ? 0 : Math.max(1, used + filled.length * (used > 0 ? FOOTNOTE_SHARE : 1)), fontPx);

  return {
    ...look,
    ...{ fontPx, heading, rows, load, emptySlot, hasSmallValues },
    kind: 'card',
    // A card grows from its name, so that the name and the buttons stay in place.
    box: { ...look.box, width: Math.round(width), height },
    below: filled,
    hasStamps: frame.stage.shape === 'wide',
    hasDetails: !context.isGuided && context.hidden.length === 0,
    keyName: scene.hidesUserText ? undefined : scene.selectedKey?.name,
  };
}

const NAMED_STATUSES: readonly CardValue['status'][] = ['losing', 'stale', 'conflict', 'lost', 'replaced', 'delivered'];
const REPAIR_WORDS: Readonly<Record<string, string>> = {
  'read-repair': 'repaired',
  'anti-entropy': 'repaired',
  'hint-delivery': 'from hint',
};
/** A replica says how it was repaired while the caption is about a moment at most this much later. */
const REPAIR_WORD_US = 100_000;

/** The width of a chip with its count and its clock, in em. A word gets only the room that the value leaves. */
function chipEm({ frame }: CardContext, { name, text, stacked }: CardValue, fontPx: number, isSmall: boolean): number {
  const [nameEm, valueEm] = isSmall ? [longValueEm(fontPx), longValueEm(fontPx)] : [smallTextEm(fontPx), 1];
  const label = (name === undefined ? 0 : nameEm * textEm(`${name} `)) + valueEm * textEm(text);
  const count = stacked === undefined ? 0 : WIDTHS.gap + smallTextEm(fontPx) * textEm(`+${stacked}`);
  return label + count + CHIP_FRAME_EM + (frame.stage.shape === 'wide' ? WIDTHS.stamp : 0);
}

const fitsInLargeType = (context: CardContext, row: readonly CardValue[], { width, fontPx }: CardSize): boolean =>
  row.reduce((sum, value) => sum + chipEm(context, value, fontPx, false) + WIDTHS.chipGap, -WIDTHS.chipGap) <=
  width / fontPx - CARD_PADDING_EM;

function labelled(
  { view, scene, frame }: CardContext,
  node: NodeId,
  value: CardValue,
  hasRoomFor: (word: string) => boolean,
): LabelledValue {
  const word = NAMED_STATUSES.find((status) => status === value.status);
  if (word === 'lost') return { ...value, word };

  const key = scene.selectedKey?.name ?? '';
  const { cause = '', since = 0, holds = [], isUnchanged } = view.versions.get(key)?.holders.get(node) ?? {};
  const isFresh = scene.beat?.key === key && scene.beat.at - since < REPAIR_WORD_US && holds.length === 1;
  const hasStamp = frame.stage.shape === 'wide';
  const repairWord = isFresh && !hasStamp && !isUnchanged ? REPAIR_WORDS[cause] : undefined;
  const wanted = value.owners ? '' : (word ?? repairWord ?? '');
  return { ...value, word: hasRoomFor(wanted) ? wanted : '' };
}

/** A replica's only value may go on in a second line, if it is then whole. */
function cardRows(context: CardContext, node: NodeId, room: Room): readonly (readonly CardValue[])[] {
  const { lines, characters = 0 } = room;
  const rows = valueRows(context, node, room);
  const [only, other] = rows.flat();
  const hasLine = lines > 1 && context.frame.stage.shape === 'plain' && other === undefined;
  if (!hasLine || only === undefined || only.status === 'hint') return rows;
  if (only.isWhole && only.text.length <= characters) return rows;

  const [longer] = valueRows(context, node, { ...room, characters: Math.floor(WRAPPED.room * characters) }).flat();
  return longer?.isWhole && longer.text.length > characters ? [[{ ...longer, isWrapped: true }]] : rows;
}

/** The values of the selected key that a card with this much room shows. */
function valueRows({ view, before, frame, scene, hidden, isGuided, hasFigure }: CardContext, node: NodeId, room: Room) {
  const { selectedKey, hidesUserText } = scene;
  if (selectedKey === undefined) return [];

  const { name, replicas } = selectedKey;
  const hasStamps = frame.stage.shape === 'wide';
  const former = [
    ...(hasStamps ? lostValues(view, name, node) : []),
    ...(before === undefined ? [] : valuesGoneSince(before, view, name, node)),
  ];
  // A lesson's client may request another key than the cards show.
  const hasOtherKey = scene.timed !== undefined && scene.timed.key !== name && scene.controls === 'none';
  const style = {
    ...room,
    naming: hidesUserText ? 'version' : hidden.includes('status') ? 'value only' : 'value',
    namesKey: !hasStamps && (hasOtherKey || hidden.includes('status')),
    prefersValues: isGuided && !hasFigure,
    marksConflicts: scene.highlights.includes('divergence'),
  } as const;

  const isShown = ({ status }: CardValue) =>
    !hidden.some((part) => part === status || (part === 'replica' && status !== 'hint'));
  return cardValues(view, name, node, replicas.home.includes(node), style, former)
    .map((row) => row.filter(isShown))
    .filter((row) => row.length > 0);
}

function roomOf({ frame }: CardContext, { lines, width, fontPx }: CardSize): Room {
  const stampEm = frame.stage.shape === 'wide' ? WIDTHS.stamp : 0;
  const lineEm = width / fontPx - CARD_PADDING_EM;
  const labelEm = (lineEm - CHIP_FRAME_EM - stampEm) / longValueEm(fontPx) - WIDTHS.versionName;
  const characters = Math.floor(labelEm / WIDTHS.character);
  return {
    lines,
    perLine: Math.max(stampEm > 0 ? 1 : 2, Math.floor(lineEm / (WIDTHS.sharedChip + stampEm))),
    characters,
  };
}
