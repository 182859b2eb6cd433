// What a node's card says: its role, state and hints, and its values of the selected key.

import type { NodeId } from '../../../../base/ids';
import type { DiagramPart } from '../../../../course/parts';
import type { Settings } from '../../../../trace/events/event';
import { type ShortText, shortValue, valuesOfKey } from '../../../../trace/text/short-value';
import type { ClusterView, VersionNode } from '../../../../trace/views/views';
import { countText, nodeListText } from '../../../format/numbers';
import { replicaStatus, summarizeKey } from '../../../selectors/key-summary';
import { clockAndDiskLabels, keyCountText } from '../../../selectors/node-conditions';
import type { HintAnnotation } from '../scene/annotations';
import type { KeyLoad } from '../scene/key-load';
import { nodeStatus } from '../scene/node-status';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';
import { utilisationOf } from '../scene/utilisation';
import type { FormerValue } from './former-values';

export interface CardNote {
  readonly text: string;
  readonly tone: 'plain' | 'warn' | 'bad';
  /** The name by which a lesson highlights the note. */
  readonly part?: 'hint' | 'remainder';
  /** Shorter texts, for a card that has no room for `text`. The longest comes first. */
  readonly shorter?: readonly string[];
  /** Left out if the card has no room for it. */
  readonly isOptional?: boolean;
}

interface CardText extends ShortText {
  /** Whether the text says how many versions there are, instead of showing them. */
  readonly isCount?: boolean;
}

export interface CardValue {
  /** `stored` is neutral: it does not say whether the version is current. */
  readonly status: 'current' | 'sibling' | 'losing' | 'stale' | 'stored' | 'hint' | 'conflict' | FormerValue['status'];
  /** The id of the version whose clock or timestamp follows the value. */
  readonly stamp?: string | undefined;
  readonly short: CardText;
  /** A hint that is alone on its line needs no mark, because the note beside it says "hint". */
  readonly isUnmarked?: boolean;
}

export interface ValueOptions {
  readonly lines: number;
  readonly characters: number;
  /** How to show a version: by its value, or by its name (`D2`). 'value only' omits the status, such as "stale". */
  readonly naming: 'version' | 'value' | 'value only';
  /** Puts the key before a short value, as 'value only' always does. */
  readonly namesKey?: boolean;
  readonly hasStamps?: boolean;
  /** Marks concurrent versions as a conflict, for lessons that have not introduced siblings. */
  readonly marksConflicts?: boolean;
}

const MAX_PAIR_CHARACTERS = 16;
/** A key's name appears beside its value only if this much room is left for a note, such as "down". */
const NOTE_CHARACTERS = 7;

const plain = (text: string): ShortText => ({ text, parts: [{ text, isMarked: false }] });
const asCount = (text: string): CardText => ({ ...plain(text), isCount: true });

/** Returns the versions of `key` in a node's replica and in its hints. */
export function versionsHeld(view: ClusterView, key: string, node: NodeId) {
  const summary = summarizeKey(view, key);
  const { status, holds } = replicaStatus(summary, node);
  const hinted = new Set(summary.hints.flatMap((hint) => (hint.holder === node ? hint.holds : [])));
  const versionsOf = (ids: Iterable<string>) => [...ids].flatMap((id) => summary.key?.versions.get(id) ?? []);
  return { status, stored: versionsOf(holds), hinted: versionsOf(hinted) };
}

/** Returns one entry per version. If they do not fit in `lines`, the replica's and the hints' each share an entry. */
export function cardValues(
  view: ClusterView,
  key: string,
  node: NodeId,
  isHome: boolean,
  { lines, characters, naming, namesKey = false, hasStamps = false, marksConflicts = false }: ValueOptions,
  former: readonly FormerValue[] = [],
): readonly CardValue[] {
  const { status, stored, hinted } = versionsHeld(view, key, node);
  if (status === 'empty') return [];
  const others = valuesOfKey(view, key);
  const shorten = ({ value, label }: VersionNode, room: number): ShortText => {
    if (naming === 'version') return plain(label);
    const short = shortValue(value, others, room);
    if (hasStamps) return plain(short.text);

    const pair = `${key} = ${short.text}`;
    const isPair =
      (namesKey || naming === 'value only') &&
      value !== undefined &&
      pair.length <= Math.min(room - NOTE_CHARACTERS, MAX_PAIR_CHARACTERS);
    return isPair ? { text: pair, parts: [...plain(`${key} = `).parts, ...short.parts] } : short;
  };
  const room = Math.floor(characters / (lines < 2 && stored.length > 0 && hinted.length > 0 ? 2 : 1));
  const entries = (versions: readonly VersionNode[]): readonly CardText[] => {
    if (stored.length + hinted.length <= lines || versions.length < 2) return versions.map((one) => shorten(one, room));
    const [a, b] = versions.length > 2 ? [] : versions.map((one) => shorten(one, (room - 3) / 2));
    if (!a || !b || a.text.length + b.text.length + 3 > room)
      return [asCount(`${versions.length} ${marksConflicts ? 'values' : 'siblings'}`)];
    return [{ text: `${a.text} | ${b.text}`, parts: [...a.parts, ...plain(' | ').parts, ...b.parts] }];
  };
  const replica = isHome && stored.length === 0 ? [asCount('no value')] : entries(stored);
  const usualStatus = naming === 'value only' ? 'stored' : status;
  const shownStatus = marksConflicts && isInConflict(view, key, status) ? 'conflict' : usualStatus;
  const stamped = hasStamps && replica.length === stored.length ? stored : [];

  return [
    ...replica.map((short, i): CardValue => ({ status: shownStatus, short, stamp: stamped[i]?.id })),
    ...entries(hinted).map(
      (short): CardValue => ({ status: 'hint', short, ...(lines < 2 && replica.length === 0 && { isUnmarked: true }) }),
    ),
    ...former.map(
      ({ status, version }): CardValue => ({
        status,
        short: plain(shortValue(version.value, others, room).text),
        stamp: hasStamps ? version.id : undefined,
      }),
    ),
  ];
}

/** Under last-write-wins, the version that will win is in conflict for as long as a replica holds the one that loses. */
function isInConflict(view: ClusterView, key: string, status: CardValue['status']): boolean {
  if (status !== 'current') return status === 'sibling' || status === 'losing';
  const summary = summarizeKey(view, key);
  return summary.nodes.some((node) => replicaStatus(summary, node).status === 'losing');
}

export function loadNote({ keys, limit }: KeyLoad): CardNote {
  const count = countText(keys, 'key');
  if (keys <= limit) return { text: count, tone: 'plain' };
  return { text: `${count} · overloaded`, shorter: [`${keys} · overloaded`, count], tone: 'bad' };
}

const LOAD_TONES = { normal: 'plain', high: 'warn', overloaded: 'bad' } as const;

/** Returns the notes in order of importance. `hidden` lists the parts that a lesson step hides. */
export function cardNotes(
  view: ClusterView,
  config: Settings,
  { sides, departed, ring, cards }: RingFrame,
  scene: Pick<RingScene, 'selectedKey' | 'request' | 'parts'>,
  node: NodeId,
  hint: HintAnnotation | undefined,
  hidden: readonly DiagramPart[],
): readonly CardNote[] {
  const shown = view.nodes.get(node);
  if (node === departed || shown === undefined)
    return [{ text: node === departed ? 'removed' : 'starting', tone: 'plain' }];
  const hidesBeliefs = hidden.includes('gossip');
  const { label, text } = nodeStatus(node, view, sides, hidesBeliefs);
  const isPlain = label === undefined;
  const isBrief = hidesBeliefs || (cards?.kind === 'rows' && shown.state === 'live');
  const role = hidden.includes('role') ? undefined : roleOf(node, config, scene);
  const rack = config.nodes.find(({ id }) => id === node)?.rack;
  const remainder = ring.slotOf === undefined ? -1 : ring.tokens.findIndex((slot) => slot.node === node);
  const utilisation = utilisationOf(view, node);
  const notes: readonly (CardNote | false | undefined)[] = [
    !isPlain && { text: isBrief ? label : text, tone: shown.state === 'live' ? 'warn' : 'bad' },
    utilisation && { text: utilisation.label, tone: LOAD_TONES[utilisation.level] },
    role !== undefined && !(hint && role === 'fallback') && { text: role, tone: 'plain' },
    hint && hintNote(hint),
    remainder >= 0 &&
      !hidden.includes('remainder') && {
        text: `hash mod ${ring.tokens.length} = ${remainder}`,
        tone: 'plain',
        part: 'remainder',
      },
    rack !== undefined && { text: `rack ${rack}`, tone: 'plain' },
    isPlain && shown.capacity !== 1 && { text: `cap ${shown.capacity}×`, tone: 'plain' },
    isPlain &&
      (cards?.kind !== 'pair' || shown.keys === 0) &&
      !(hint && shown.keys === 0) && { text: keyCountText(shown), tone: 'plain', isOptional: true },
    ...(isPlain ? clockAndDiskLabels(shown) : []).map((text): CardNote => ({ text, tone: 'warn' })),
  ];
  return notes.flatMap((note) => note || []);
}

function roleOf(
  node: NodeId,
  { replication }: Settings,
  { selectedKey, request, parts }: Pick<RingScene, 'selectedKey' | 'request' | 'parts'>,
): string | undefined {
  const { home = [], fallbacks = [] } = selectedKey?.replicas ?? {};
  if (replication === 'primary-secondary' && home.includes(node)) return home[0] === node ? 'primary' : 'secondary';
  if (request?.coordinator === node) return 'coordinator';
  if (home.includes(node)) return 'replica';
  const standsIn = request !== undefined && parts.get(node)?.standsInFor !== undefined;
  return standsIn || fallbacks.includes(node) ? 'fallback' : undefined;
}

function hintNote({ owners, count, areKept }: HintAnnotation): CardNote {
  const target = `for ${nodeListText(owners)}`;
  const hints = `${count === 1 ? 'hint' : countText(count, 'hint')} ${target}`;
  const text = `◆ ${hints}${areKept ? ', kept past expiry' : ''}`;
  return { text, shorter: [hints, `◆ ${target}`], tone: 'warn', part: 'hint' };
}
