// Fits what each node has to show into its slot. The result is plain data, from which a card or a tile is drawn.

import type { NodeId } from '../../../../base/ids';
import { keyStateOf } from '../../../../trace/facts/replicas';
import { MIN_CHARACTERS } from '../../../../trace/text/short-value';
import type { ClusterView } from '../../../../trace/views/views';
import { nodeColour } from '../../../format/node-colours';
import { nodeListText } from '../../../format/numbers';
import { versionColourIndex } from '../../../format/version-colours';
import { type Box, boxAround, centreOf } from '../geometry/label-placement';
import { type CardSize, cardHeight } from '../layout/card-sizes';
import type { NetworkLayout } from '../layout/network-layout';
import { hasNodeColours } from '../layout/ring-mode';
import { JOIN_COLOUR } from '../scene/join';
import { type KeyLoad, keyLoadOf } from '../scene/key-load';
import { type NodeStatus, nodeStatus } from '../scene/node-status';
import { CHIP_CHARACTERS, quotedChip } from '../scene/value-chips';
import { arrangeNotes, type CardNote, cardNotes, loadNote, type NoteContext, roleOf } from './card-notes';
import { CARD_PADDING_EM, CHIP_FRAME_EM, NAME_EM, smallTextEm, textEm, twoLinesEm, wrappedTextEm } from './card-text';
import { type CardValue, cardValues, versionsHeld } from './card-values';
import { lostValues, valuesGoneSince } from './former-values';
import { joinRows } from './join-values';
import { stampOf, stampText } from './stamp';

export interface LabelledValue extends CardValue {
  /** Follows the value, such as "stale" or "hint for n3". */
  readonly word: string;
  /** A hint's envelope has an icon unless its value or its word needs the room. */
  readonly hasIcon?: boolean;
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
}

export interface TileContent extends NodeLook {
  readonly kind: 'tile';
  /** The key's versions on any node, oldest first. Each has the same place on every tile, as well as its colour. */
  readonly versions: readonly { readonly id: string; readonly colour: number; readonly isHeld: boolean }[];
  readonly hasHints: boolean;
}

export interface CardContent extends NodeLook {
  readonly kind: 'card';
  readonly heading: readonly CardNote[];
  readonly rows: readonly (readonly LabelledValue[])[];
  /** The text of an outline in place of the value that the node is about to get. */
  readonly emptySlot: string | undefined;
  readonly load: KeyLoad | undefined;
  readonly below: readonly (readonly CardNote[])[];
  readonly heartbeat: 'heading' | 'below' | undefined;
  readonly hasStamps: boolean;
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
}

/** In em. */
const WIDTHS = {
  power: 1.75,
  heart: 1.25,
  heartbeat: 2.2,
  envelope: 0.6,
  icon: 1.2,
  stamp: 5,
  gap: 0.45,
  linePadding: 0.4,
  colouredBorder: 0.2,
  bystander: 8.6,
  character: 0.5,
};
/** In a larger cluster, nodes that play no part have only a heading. */
const MAX_NODES_WITH_EQUAL_CARDS = 6;
const MAX_TILE_VERSIONS = 6;
/** The share of its second line that a tall chip leaves free. */
const UNUSED_BY_TALL_CHIP = 0.5;

/** Returns the nodes, and the length to which their values were shortened. */
export function nodeContents(context: CardContext, layout: NetworkLayout) {
  const { view, frame, scene, hidden } = context;
  const { values, characters } = fittingValues(context, layout);
  const key = scene.selectedKey && keyStateOf(view, scene.selectedKey.name);
  const holders = new Set(key && [...key.nodes, ...key.hints.map(({ holder }) => holder)]);
  const storedOn = (node: NodeId) => (key && !hidden.includes('replica') ? versionsHeld(key, node).stored : []);
  const onAnyNode = [...new Set(layout.tile && key?.nodes.flatMap(storedOn))]
    .sort((a, b) => a.label.localeCompare(b.label, 'en', { numeric: true }))
    .slice(-MAX_TILE_VERSIONS);

  // The nodes keep their order in the document wherever they stand, so that they can glide.
  const nodes = frame.hosts.flatMap((node): NodeContent | readonly [] => {
    const slot = layout.slots.get(node);
    if (slot === undefined) return [];

    const status = nodeStatus(node, view, frame.sides, hidden.includes('gossip'));
    const look = lookOf(context, node, status, slot);
    const text = nodeText(context, node, status, layout.withCards.has(node) || holders.has(node));
    // The hub has its full height from the start, so that its links stay in place while it fills.
    if (layout.card !== undefined && layout.hub?.node === node)
      return { ...cardOf(context, look, status, { ...layout.card, lines: layout.hub.lines }, []), box: slot, text };
    if (layout.card !== undefined && layout.withCards.has(node))
      return { ...cardOf(context, look, status, layout.card, values.get(node) ?? []), text };

    const stored = storedOn(node).map(({ id }) => id);
    return {
      ...look,
      text,
      kind: 'tile',
      fontPx: layout.tile?.fontPx ?? 0,
      versions: onAnyNode.map(({ id, label }) => ({
        id,
        colour: versionColourIndex(label),
        isHeld: stored.includes(id),
      })),
      hasHints: !hidden.includes('hint') && (view.nodes.get(node)?.hintsHeld ?? 0) > 0,
    };
  });
  return { nodes, characters };
}

function loadOf({ scene, frame }: CardContext, node: NodeId): KeyLoad | undefined {
  const hasLoad = scene.highlights.includes('load') && scene.dots.length > 0 && frame.ring.nodes.includes(node);
  return hasLoad ? keyLoadOf(scene.dots, node, frame.ring.nodes.length) : undefined;
}

const SPOKEN_ROOM = { lines: 6, characters: 60 };

function nodeText(context: CardContext, node: NodeId, status: NodeStatus, hasValues: boolean): NodeText {
  const { view, scene } = context;
  const held = hasValues ? valueRows(context, node, SPOKEN_ROOM).flat() : [];
  const values: readonly LabelledValue[] = [
    ...(context.hasColumn ? joinRows(view, scene.samples, node).flat() : []),
    ...held.map((value) => labelled(context, node, value, 1, Number.POSITIVE_INFINITY, 1)),
  ];

  const load = loadOf(context, node);
  const shown = {
    siblings: held.reduce((sum, { status, stacked = 0 }) => sum + (status === 'sibling' ? 1 + stacked : 0), 0),
    labelledHints: new Set(held.flatMap(({ owners = [] }) => owners)).size,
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
  const { id, short, word, stacked } = value;
  const key = frame.stage.shape === 'wide' ? scene.selectedKey?.name : undefined;
  const stamp = key === undefined || id === undefined ? undefined : stampOf(view, config, key, id);

  return [
    id === undefined ? short.text : quotedChip(value),
    word,
    stamp && !hidden.includes(stamp.kind === 'timestamp' ? 'timestamp' : 'clock') && stampText(stamp),
    stacked && `and ${stacked} more`,
  ]
    .filter(Boolean)
    .join(', ');
}

function lookOf(context: CardContext, node: NodeId, status: NodeStatus, box: Box): Omit<NodeLook, 'fontPx'> {
  const { config, frame, scene, hidden } = context;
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
  const hasColour = hasNodeColours(frame.mode) && !hidden.includes('owners') && frame.join === undefined;
  const ownColour = hasColour ? nodeColour(frame.indexOf(node)) : undefined;

  return {
    ...marks,
    node,
    box,
    isMember: frame.nodes.includes(node),
    isChanging: role !== 'member',
    colour: node === frame.join?.node ? JOIN_COLOUR : ownColour,
    isActing: frame.isPreview ? roleOf(node, config, scene) !== undefined : acting === node,
    emphasis: scene.active.has(node) ? 'active' : isBystander ? 'bystander' : undefined,
  };
}

function cardOf(
  context: CardContext,
  look: Omit<NodeLook, 'fontPx'>,
  status: NodeStatus,
  { fontPx, lines, width: slotWidth }: CardSize,
  values: readonly (readonly CardValue[])[],
): CardContent {
  const { config, frame, scene, hidden } = context;
  const { node } = look;
  const load = loadOf(context, node);
  const hasLoad = load !== undefined;
  const rows = [
    ...(context.hasColumn ? joinRows(context.view, scene.samples, node) : []),
    ...values.map((row) => row.map((value) => labelled(context, node, value, row.length, slotWidth / fontPx, fontPx))),
  ].slice(0, lines - (hasLoad ? 1 : 0));

  const chips = rows.flat();
  const count = (is: (value: LabelledValue) => boolean) =>
    chips.filter(is).reduce((sum, { stacked = 0 }) => sum + 1 + stacked, 0);
  const isAwaited = frame.isPreview && status.label === undefined && context.view.nodes.get(node)?.keys === 0;
  const isExpecting =
    isAwaited || (scene.request !== undefined && scene.request.op !== 'get' && !hidden.includes('replica'));
  const hasEmptySlot = chips.length === 0 && !hasLoad && isExpecting && roleOf(node, config, scene) !== undefined;
  const isTall = chips.some((chip) => chip.isTall);
  const used = rows.length + (hasLoad || hasEmptySlot || isTall ? 1 : 0);
  const shown = {
    siblings: count((value) => value.status === 'sibling'),
    labelledHints: new Set(chips.flatMap(({ word, owners = [] }) => (word === '' ? [] : owners))).size,
    unnamedStatus: chips.find((chip) => chip.word === '' && NAMED_STATUSES.includes(chip.status))?.status,
    isEmpty: used === 0,
  };
  const notes = load ? [loadNote(load)] : cardNotes(context, node, status, shown);

  const isSmall =
    frame.nodes.length > MAX_NODES_WITH_EQUAL_CARDS &&
    look.emphasis === 'bystander' &&
    used === 0 &&
    notes.every(({ tone }) => tone === 'plain');
  const nameEm = NAME_EM * textEm(node, 700);
  const width = isSmall ? Math.min(slotWidth, Math.max(WIDTHS.bystander, nameEm + 5) * fontPx) : slotWidth;
  const inner = width / fontPx - CARD_PADDING_EM - (look.colour === undefined ? 0 : WIDTHS.colouredBorder);
  const hasBody = used === 0 && !isSmall;

  const beats = status.state === 'live' && !hidden.includes('gossip') && scene.beat?.topic !== 'ring';
  const place = hasBody && notes.length === 1 && status.label === undefined ? 'below' : 'heading';
  const heartbeat = beats && (place === 'below' || isSmall || inner > WIDTHS.bystander) ? place : undefined;
  const buttons = (scene.cardControls === 'none' ? 0 : WIDTHS.power) + (heartbeat === 'heading' ? WIDTHS.heart : 0);
  const lineEm = inner - (heartbeat === 'below' ? WIDTHS.heartbeat : WIDTHS.linePadding);

  // A card without values has its key count below the heading, where its values will be.
  const [heading = [], ...below] = arrangeNotes(
    notes,
    [
      hasBody && notes.length === 1 && status.label === undefined ? 0 : inner - nameEm - WIDTHS.gap - buttons,
      ...Array<number>(isSmall ? 0 : lines - used).fill(lineEm),
    ].map((em) => em / smallTextEm(fontPx)),
  );
  const filled = below.filter((line) => line.length > 0);
  const height = cardHeight(
    isSmall ? 0 : Math.max(1, used + filled.length - (isTall ? UNUSED_BY_TALL_CHIP : 0)),
    fontPx,
  );

  return {
    ...look,
    ...{ fontPx, heading, rows, load, heartbeat },
    kind: 'card',
    emptySlot: hasEmptySlot ? (isAwaited ? 'no value yet' : '') : undefined,
    box:
      scene.controls === 'none' || (frame.mode !== 'beside' && !frame.stage.isReduced)
        ? boxAround(centreOf(look.box), Math.round(width), height)
        : inCorner(look.box, { width, height }),
    below: filled,
    hasStamps: frame.stage.shape === 'wide',
    keyName: scene.hidesUserText ? undefined : scene.selectedKey?.name,
  };
}

/** A card with buttons grows away from its top right corner, so that they stay under the pointer. */
function inCorner(slot: Box, { width, height }: Pick<Box, 'width' | 'height'>): Box {
  return { x: slot.x + slot.width - Math.round(width), y: slot.y, width: Math.round(width), height };
}

const NAMED_STATUSES: readonly CardValue['status'][] = ['losing', 'stale', 'conflict', 'lost', 'replaced', 'delivered'];
const REPAIR_WORDS: Readonly<Record<string, string>> = {
  'read-repair': 'repaired',
  'anti-entropy': 'repaired',
  'hint-delivery': 'from hint',
};
/** A replica says how it was repaired while the caption is about a moment at most this much later. */
const REPAIR_WORD_US = 100_000;

/** The width of a chip with its count, in em. A word or an icon gets only the room that the value leaves. */
function valueEm({ short, status, stacked, isWrapped, isTall }: CardValue, fontPx: number): number {
  const text = isWrapped
    ? twoLinesEm(short.text) * (isTall ? 1 : wrappedTextEm(fontPx))
    : short.parts.reduce((sum, { text, isMarked }) => sum + textEm(text, isMarked ? 700 : 600), 0);
  const count = stacked === undefined ? 0 : WIDTHS.gap + smallTextEm(fontPx) * textEm(`+${stacked}`);
  return text + count + CHIP_FRAME_EM + (status === 'hint' || status === 'delivered' ? WIDTHS.envelope : 0);
}

function labelled(
  { view, scene, frame }: CardContext,
  node: NodeId,
  value: CardValue,
  sharing: number,
  cardEm: number,
  fontPx: number,
): LabelledValue {
  const word = NAMED_STATUSES.find((status) => status === value.status);
  if (word === 'lost') return { ...value, word };

  const key = scene.selectedKey?.name ?? '';
  const { cause = '', since = 0, holds = [], isUnchanged } = view.versions.get(key)?.holders.get(node) ?? {};
  const isFresh = scene.beat?.key === key && scene.beat.at - since < REPAIR_WORD_US && holds.length === 1;
  const owners = value.owners && nodeListText(value.owners);
  const hasStamp = frame.stage.shape === 'wide';
  const repairWord = isFresh && !hasStamp && !isUnchanged ? REPAIR_WORDS[cause] : undefined;
  const words = owners ? [`hint for ${owners}`, `for ${owners}`] : [word ?? repairWord ?? ''];

  const taken = valueEm(value, fontPx) + (owners ? 0 : WIDTHS.gap) + (hasStamp ? WIDTHS.stamp : 0);
  const spare = (cardEm - CARD_PADDING_EM) / sharing - taken;
  const widthOf = (text: string) => smallTextEm(fontPx) * textEm(text);
  // An envelope's full label may take the place of its icon.
  const fitting = words.find((each, i) => widthOf(each) + (i === 0 ? 0 : WIDTHS.icon) <= spare) ?? '';
  return { ...value, word: fitting, hasIcon: widthOf(fitting) + WIDTHS.icon <= spare };
}

/** The values of the selected key that a card with this much room shows. */
function valueRows({ view, before, frame, scene, hidden }: CardContext, node: NodeId, room: typeof SPOKEN_ROOM) {
  const { selectedKey, hidesUserText } = scene;
  if (selectedKey === undefined) return [];

  const { name, replicas } = selectedKey;
  const hasStamps = frame.stage.shape === 'wide';
  const former = [
    ...(hasStamps ? lostValues(view, name, node) : []),
    ...(before === undefined ? [] : valuesGoneSince(before, view, name, node)),
  ];
  const style = {
    ...room,
    naming: hidesUserText ? 'version' : hidden.includes('status') ? 'value only' : 'value',
    // A lesson's client may request another key than the cards show.
    namesKey: scene.timed !== undefined && scene.timed.key !== name && scene.controls === 'none',
    hasStamps,
    marksConflicts: scene.highlights.includes('divergence'),
  } as const;

  return cardValues(view, name, node, replicas.home.includes(node), style, former).filter(
    ([first]) => !hidden.includes(first?.status === 'hint' ? 'hint' : 'replica'),
  );
}

/** Shortens all cards' values to the same length, so that equal values look equal and different ones do not. */
function fittingValues(context: CardContext, { card, withCards }: NetworkLayout) {
  const { view, frame, scene } = context;
  let values = new Map<NodeId, readonly (readonly CardValue[])[]>();
  if (scene.selectedKey === undefined || card === undefined) return { values, characters: CHIP_CHARACTERS };

  const hasStamps = frame.stage.shape === 'wide';
  const room = card.width / card.fontPx - CARD_PADDING_EM;
  const fits = (row: readonly CardValue[]) => row.reduce((sum, value) => sum + valueEm(value, card.fontPx), 0) <= room;

  // Only a whole value is worth two lines. A card that says why its node is down needs its second line for that.
  const wrap = (node: NodeId, rows: readonly (readonly CardValue[])[]) =>
    rows.map((row) => {
      const [value] = row;
      if (value === undefined || row.length > 1 || hasStamps || fits(row) || value.short.text.includes('…')) return row;

      const tall = [{ ...value, isWrapped: true, isTall: true }];
      const hasRoom = rows.length === 1 && card.lines > 1 && view.nodes.get(node)?.state === 'live';
      return hasRoom && fits(tall) ? tall : [{ ...value, isWrapped: true }];
    });

  for (let characters = Math.floor(room / WIDTHS.character); ; characters = Math.max(MIN_CHARACTERS, characters - 3)) {
    const rowsOf = (node: NodeId) => valueRows(context, node, { lines: card.lines, characters });
    values = new Map([...withCards].map((node) => [node, wrap(node, rowsOf(node))]));

    const isDone = hasStamps || characters <= MIN_CHARACTERS || [...values.values()].flat().every(fits);
    if (isDone) return { values, characters };
  }
}
