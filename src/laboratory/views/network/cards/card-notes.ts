// The words on a node's card: its state, role and hints.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { nodeListText } from '#laboratory/format/numbers.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { clockAndDiskLabels, keyCountText } from '#laboratory/selectors/node-conditions.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { isCutEitherWay, isResponsive } from '#simulator/trace/facts/faults.ts';
import { awaitsWrite, keyStateOf, replicaStatus } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { textEm } from '../../picture/geometry/text-fit';
import { hasRing } from '../layout/network-mode';
import type { KeyLoad } from '../scene/key-load';
import type { Beliefs, NodeStatus } from '../scene/node-status';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { NetworkScene } from '../scene/use-network-scene';
import { utilisationOf } from '../scene/utilisation';
import type { CardValue } from './card-values';

export interface CardNote {
  readonly text: string;
  readonly tone: 'plain' | 'strong' | 'hint' | 'bad';
  /** The name by which a lesson highlights the note. */
  readonly part?: 'hint' | 'remainder';
  /** Shorter texts, for a card that has no room for `text`. The longest comes first. */
  readonly shorter?: readonly string[];
  /** It never makes its card taller. */
  readonly isOptional?: boolean;
}

export function loadNote({ keys, limit }: KeyLoad): CardNote {
  const count = countOf(keys, 'key');
  if (keys <= limit) return { text: count, shorter: [`${keys}`], tone: 'plain' };
  return { text: `${count} · overloaded`, shorter: [`${keys} · overloaded`, count, `${keys}`], tone: 'bad' };
}

const LOAD_TONES = { normal: 'plain', high: 'strong', overloaded: 'bad' } as const;

export interface NoteContext {
  readonly view: ClusterView;
  readonly config: Settings;
  readonly frame: NetworkFrame;
  readonly scene: NetworkScene;
  /** Whether the picture belongs to a lesson's step. */
  readonly isGuided: boolean;
  /** The parts that a lesson step hides. */
  readonly hidden: readonly DiagramPart[];
}

/** After a heal or a restart, outdated verdicts would bury the repair. Gossip's row still has them. */
export function beliefsShown({ scene, isGuided }: NoteContext): Beliefs {
  const kind = scene.beat?.statement.kind;
  const isRepair = kind === 'hint-sent' || kind === 'siblings-stored' || kind === 'replica-repaired';
  if (isRepair && !isGuided) return 'none';
  return isGuided ? 'all' : 'since-heal';
}

/** What the card's chips already say. */
export interface ShownValues {
  readonly siblings: number;
  readonly labelledHints: number;
  /** The nodes for which its chips are kept as hints. */
  readonly hintOwners: readonly NodeId[];
  /** A status, such as "stale", that has no room beside its value. */
  readonly unnamedStatus: CardValue['status'] | undefined;
  readonly isEmpty: boolean;
}

/** Returns the notes in order of importance. */
export function cardNotes(
  context: NoteContext,
  node: NodeId,
  { label, conditionText, pendingHints, markedDownBy }: NodeStatus,
  values: ShownValues,
): readonly CardNote[] {
  const { view, config, frame, scene, hidden } = context;
  const shown = view.nodes.get(node);
  if (node === frame.departed || shown === undefined)
    return [{ text: node === frame.departed ? 'removed' : 'starting', tone: 'plain' }];

  const isPlain = label === undefined;
  const role = hidden.includes('role') ? undefined : roleOf(node, config, scene);
  const hint = hidden.includes('hint') ? undefined : hintNote(context, node, values.labelledHints);
  const status = values.unnamedStatus === 'replaced' ? undefined : values.unnamedStatus; // it is struck through
  const rack = config.nodes.find(({ id }) => id === node)?.rack;
  const { slotOf, tokens } = frame.ring;
  const remainder = slotOf === undefined || frame.isCompact ? -1 : tokens.findIndex((slot) => slot.node === node);
  const utilisation = utilisationOf(view, node);
  const isHandingOff = scene.beat?.kind === 'key-handed-off' && (frame.join === undefined || values.isEmpty);
  const handedOff = isHandingOff && scene.shows.keysFrom(node) ? view.ring.moves?.handedOffBy.get(node) : undefined;
  const isInOwnPanel = frame.mode !== 'tokens' && frame.groups.some(({ name }) => name === shown.dc);

  const notes: readonly (CardNote | false | undefined)[] = [
    !isPlain && {
      text: hidden.includes('gossip') ? label : conditionText,
      shorter: label === 'marked down' ? [`${label} by ${markedDownBy}`, label] : [label],
      tone: shown.state === 'live' ? 'strong' : 'bad',
    },
    isPlain && frame.join?.node === node && { text: 'joined', tone: 'strong' },
    utilisation && { text: utilisation.label, tone: LOAD_TONES[utilisation.level] },
    status && { text: status, tone: status === 'conflict' ? 'bad' : 'strong' },
    !context.isGuided && lackNote(context, node),
    hint,
    // In a lesson, this could answer the question of what becomes of a hint.
    !context.isGuided && untilNote(view, node, values.hintOwners),
    handedOff !== undefined && {
      text: `handed over ${handedOff}`,
      shorter: [`−${handedOff}`],
      tone: 'strong',
    },
    pendingHints !== undefined && !hidden.includes('gossip') && { text: pendingHints, tone: 'plain' },
    values.siblings > 1 && { text: `${values.siblings} siblings`, tone: 'strong', isOptional: true },
    role !== undefined &&
      !(role === 'fallback' && values.hintOwners.length > 0) && {
        text: role,
        shorter: role === 'coordinator' ? ['coord.'] : [],
        tone: 'plain',
        isOptional: true,
      },
    remainder >= 0 &&
      !hidden.includes('remainder') && {
        text: `hash mod ${tokens.length} = ${remainder}`,
        shorter: [`mod ${tokens.length} = ${remainder}`],
        tone: 'plain',
        part: 'remainder',
      },
    shown.dc !== undefined &&
      !isInOwnPanel &&
      !hidden.includes('datacenter') && { text: `in ${shown.dc}`, tone: 'plain', isOptional: true },
    rack !== undefined && { text: `rack ${rack}`, tone: 'plain' },
    isPlain && shown.capacity !== 1 && { text: `cap ${shown.capacity}×`, tone: 'plain' },
    ...(isPlain ? clockAndDiskLabels(shown) : []).map((text): CardNote => ({ text, tone: 'strong' })),
    (isPlain || label === 'joining') &&
      (values.isEmpty || hasRing(frame.mode)) && {
        text: keyCountText(shown),
        tone: frame.join ? 'strong' : 'plain',
        isOptional: !values.isEmpty,
      },
  ];
  return notes.flatMap((note) => note || []);
}

export function roleOf(
  node: NodeId,
  { replication }: Settings,
  { selectedKey, request }: NetworkScene,
): string | undefined {
  const { home = [], fallbacks = [] } = selectedKey?.replicas ?? {};
  if (replication === 'primary-secondary' && home.includes(node)) return home[0] === node ? 'primary' : 'secondary';

  // A lesson's step can describe a request for another key than the one that the cards show.
  const isShownKey = selectedKey === undefined || request?.key === selectedKey.name;
  if (isShownKey && request?.coordinator === node) return 'coordinator';
  if (home.includes(node)) return 'replica';
  return fallbacks.includes(node) ? 'fallback' : undefined;
}

/**
 * Marks a replica that lacks a sibling, if another replica has all of its versions and more. Two sides that each have
 * only their own write are in conflict, and neither is stale.
 */
function lackNote({ view, scene }: NoteContext, node: NodeId): CardNote | undefined {
  if (!scene.selectedKey?.replicas.home.includes(node)) return undefined;

  const state = keyStateOf(view, scene.selectedKey.name);
  const { status, lacks } = replicaStatus(state, node);
  if (status !== 'sibling' || lacks.length === 0 || awaitsWrite(view, state, node)) return undefined;

  const isAhead = (other: NodeId) => {
    const missing = replicaStatus(state, other).lacks;
    return missing.length < lacks.length && missing.every((id) => lacks.includes(id));
  };
  if (!state.nodes.some(isAhead)) return undefined;

  const label = lacks.length === 1 ? state.key?.versions.get(lacks[0] ?? '')?.label : undefined;
  return { text: `stale: lacks ${label ?? countOf(lacks.length, 'sibling')}`, shorter: ['stale'], tone: 'strong' };
}

function untilNote(view: ClusterView, holder: NodeId, owners: readonly NodeId[]): CardNote | undefined {
  if (owners.length === 0) return undefined;

  if (owners.every((owner) => isResponsive(view, owner) && !isCutEitherWay(view, holder, owner))) {
    const text = owners.length === 1 ? `until ${owners[0]} confirms it` : 'until they confirm it';
    return { text, shorter: ['until confirmed'], tone: 'plain', part: 'hint' };
  }

  const until = owners.length === 1 ? `until ${owners[0]} is` : 'until they are';
  return { text: `${until} reachable`, shorter: [`${until} back`], tone: 'plain', part: 'hint' };
}

/** Undefined if the node has no hints, or if the words on its values say it all. */
function hintNote({ view, scene, isGuided }: NoteContext, node: NodeId, labelled: number): CardNote | undefined {
  const { hints, nodes } = view;
  if (!nodes.get(node)?.hintsHeld) return undefined;

  const held = [...hints.held.values()].filter(({ holder }) => holder === node);
  const areKept = held.every(({ kept }) => kept !== undefined);
  if (held.length === 0 || (held.length <= labelled && !areKept)) return undefined;

  // Beside this key's values, a plain "hint for n3" would be read as one of them.
  const shownKey = scene.selectedKey?.name;
  if (!isGuided && shownKey !== undefined && held.length === 1 && held[0]?.key !== shownKey)
    return { text: 'hint of another key', shorter: ['other hint', ''], tone: 'hint', part: 'hint' };

  const count = held.length === 1 ? 'hint' : countOf(held.length, 'hint');
  const text = `${count} for ${nodeListText([...new Set(held.map(({ owner }) => owner))])}`;
  const kept = areKept ? [`${text}, kept past expiry`, `${count} past expiry`] : [];
  return {
    text: kept[0] ?? text,
    shorter: [...kept, text, ...(held.length === 1 ? [`for ${held[0]?.owner}`] : []), count, ''],
    tone: 'hint',
    part: 'hint',
  };
}

/** The room for the envelope before a hint's note. */
const ENVELOPE_EM = 1.25;

export const notesText = (notes: readonly CardNote[]): string => notes.map(({ text }) => text).join(' · ');

/**
 * Distributes the notes over lines with these widths, in units of the notes' font size. The first is the heading. A note
 * takes the first line on which it fits whole, and is shortened or left out only if there is none.
 */
export function arrangeNotes(notes: readonly CardNote[], widths: readonly number[]): readonly (readonly CardNote[])[] {
  const lines = widths.map((): CardNote[] => []);

  for (const note of notes) {
    const open = lines.filter((line, i) => i === 0 || line.length > 0 || !note.isOptional);
    const fits = (line: CardNote[], text: string) =>
      textEm(notesText([...line, { ...note, text }])) +
        ([...line, note].some(({ tone }) => tone === 'hint') ? ENVELOPE_EM : 0) <=
      (widths[lines.indexOf(line)] ?? 0);

    const texts = [note.text, ...(note.shorter ?? [])];
    const text = texts.find((each) => open.some((line) => fits(line, each)));
    if (text !== undefined) open.find((line) => fits(line, text))?.push({ ...note, text });
    else if (note.tone !== 'plain' && !note.isOptional)
      open.findLast((line) => line.length === 0)?.push({ ...note, text: texts.at(-1) ?? '' });
  }
  return lines;
}
