// The chips on a node's card: its replica's versions of the selected key, its hints, and values that it no longer stores.

import type { NodeId } from '../../../../base/ids';
import { awaitsWrite, type KeyState, keyStateOf, replicaStatus } from '../../../../trace/facts/replicas';
import { MIN_CHARACTERS, shortValueText, valuesOfKey } from '../../../../trace/text/short-value';
import type { ClusterView, VersionNode } from '../../../../trace/views/views';
import { type Chip, neutralChip, plainText, versionChip } from '../scene/value-chips';
import type { FormerValue } from './former-values';

export interface CardValue extends Chip {
  /** `stored` is neutral: it does not say whether the version is current. A `pending` replica awaits a write. */
  readonly status:
    | 'current'
    | 'sibling'
    | 'losing'
    | 'stale'
    | 'pending'
    | 'stored'
    | 'hint'
    | 'conflict'
    | FormerValue['status'];
  /** The version's id. Undefined if the chip says that there is no value. */
  readonly id: string | undefined;
  /** The number of older versions that are stacked beneath this one. */
  readonly stacked?: number;
  /** The value takes two lines of text. A tall one also takes two of its card's lines. */
  readonly isWrapped?: boolean;
  readonly isTall?: boolean;
  /** For a hint, the nodes that it is meant for. */
  readonly owners?: readonly NodeId[];
}

export interface ValueOptions {
  readonly lines: number;
  readonly characters: number;
  /** How to show a version: by its value, or by its name (`D2`). 'value only' omits the status, such as "stale". */
  readonly naming: 'version' | 'value' | 'value only';
  /** Puts the key before a short value, as 'value only' always does. */
  readonly namesKey?: boolean;
  /** A clock or timestamp follows each value, which is then shown alone and without marks. */
  readonly hasStamps?: boolean;
  /** Marks concurrent versions as a conflict, for lessons that have not introduced siblings. */
  readonly marksConflicts?: boolean;
}

const MAX_PAIR_CHARACTERS = 16;
/** The room that a second chip on a line takes for its frame, in characters. */
const FRAME_CHARACTERS = 3;

/** Returns the versions of a key in a node's replica and in its hints. */
export function versionsHeld(state: KeyState, node: NodeId) {
  const { status, holds } = replicaStatus(state, node);
  const hints = state.hints.filter(({ holder }) => holder === node);
  const versionsOf = (ids: Iterable<string>) => [...ids].flatMap((id) => state.key?.versions.get(id) ?? []);

  return { status, hints, stored: versionsOf(holds), hinted: versionsOf(new Set(hints.flatMap(({ holds }) => holds))) };
}

/** Returns at most `lines` rows of chips. Versions without a line of their own share one, or form a stack. */
export function cardValues(
  view: ClusterView,
  key: string,
  node: NodeId,
  isHome: boolean,
  options: ValueOptions,
  former: readonly FormerValue[] = [],
): readonly (readonly CardValue[])[] {
  // A node that has been down since a reload reports nothing, so only the restored history shows what it stores.
  if (view.cluster.firstSession > 1 && view.nodes.get(node)?.startedAt === undefined) return [];

  const state = keyStateOf(view, key);
  const { status, stored, hinted, hints } = versionsHeld(state, node);
  if (status === 'empty' && hinted.length === 0) return [];

  const others = valuesOfKey(view, key);
  const { lines, characters, naming, namesKey, hasStamps } = options;
  const fitsWithKey = (text: string) => `${key} = ${text}`.length <= Math.min(characters, MAX_PAIR_CHARACTERS);
  // An old value does not name its key beside a current one that is too long to do so.
  const showsKey =
    (namesKey || naming === 'value only') &&
    state.siblings.every(({ value }) => value === undefined || fitsWithKey(shortValueText(value, characters, others)));

  const chipOf = (version: VersionNode, mayNameKey: boolean, length = characters): Chip & Pick<CardValue, 'id'> => {
    const chip = {
      ...versionChip(view, key, version, length, hasStamps || length < characters ? 1 : 2),
      id: version.id,
    };
    if (naming === 'version') return { ...chip, short: plainText(version.label) };
    if (hasStamps) return { ...chip, short: plainText(chip.short.text) };
    if (!mayNameKey || !showsKey || version.value === undefined || !fitsWithKey(chip.short.text)) return chip;

    const text = `${key} = ${chip.short.text}`;
    return { ...chip, short: { text, parts: [...plainText(`${key} = `).parts, ...chip.short.parts] } };
  };

  const replica: CardValue[] = [];
  if (status !== 'empty') {
    const shown = { status: shownStatusOf(view, state, node, status, options) };
    replica.push(...stored.map((version) => ({ ...chipOf(version, true), ...shown })));
    if (isHome && replica.length === 0) replica.push({ ...neutralChip('no value'), id: undefined, ...shown });
  }

  const envelopes = hinted.map((version): CardValue => {
    const owners = hints.filter(({ holds }) => holds.includes(version.id)).map(({ owner }) => owner);
    return { ...chipOf(version, false), status: 'hint', owners };
  });

  const shortest = (value: CardValue): CardValue => {
    const version = stored.find(({ id }) => id === value.id);
    return { ...value, ...(version && chipOf(version, false, MIN_CHARACTERS)) };
  };

  // A card with one line prefers its replica, and names its hint in the heading.
  const replicaRows = inRows(replica, Math.max(1, lines - Math.min(1, envelopes.length)), characters, shortest);
  const hintRows = inRows(envelopes, lines - replicaRows.length, 0);
  const formerRows = former.map(({ status, version }) => [{ ...chipOf(version, false), status }]);
  return [...replicaRows, ...hintRows, ...formerRows].slice(0, lines);
}

function inRows(
  values: readonly CardValue[],
  lines: number,
  characters: number,
  shortest = (value: CardValue) => value,
): readonly (readonly CardValue[])[] {
  if (lines < 1) return [];
  if (values.length <= lines) return values.map((value) => [value]);

  const alone = values.slice(values.length - lines + 1).map((value) => [value]);
  const rest = values.slice(0, values.length - alone.length);
  const forms =
    rest.length === 2 ? [rest, rest.map(withOnlyDifference), rest.map(shortest), rest.map(withOnlyLabel)] : [];
  const pair = forms.find((row) => {
    const texts = row.map(({ short }) => short.text);
    return (row === rest || texts[0] !== texts[1]) && texts.join('').length + FRAME_CHARACTERS <= characters;
  });

  return [pair ?? rest.slice(-1).map((top) => ({ ...top, stacked: rest.length - 1 })), ...alone];
}

/** Shortens `pen, ink` to `…ink`, if its sibling has the pen too. A label stays. */
function withOnlyDifference(value: CardValue): CardValue {
  if (!value.short.parts.some(({ isMarked }) => isMarked)) return value;

  const text = value.short.parts.map(({ text, isMarked }) => (isMarked || /^D\d+ $/.test(text) ? text : '…')).join('');
  return { ...value, short: plainText(text.replace(/…+/g, '…')) };
}

function withOnlyLabel(value: CardValue): CardValue {
  const label = value.short.parts[0]?.text ?? '';
  return /^D\d+ $/.test(label) ? { ...value, short: plainText(label.trim()) } : value;
}

function shownStatusOf(
  view: ClusterView,
  state: KeyState,
  node: NodeId,
  status: 'current' | 'sibling' | 'losing' | 'stale',
  { naming, marksConflicts }: ValueOptions,
): CardValue['status'] {
  // Under last-write-wins, the version that will win is in conflict for as long as a replica holds the one that loses.
  const hasLoser = () => state.nodes.some((other) => replicaStatus(state, other).status === 'losing');
  if (marksConflicts && (status === 'current' ? hasLoser() : status !== 'stale')) return 'conflict';

  if (naming === 'value only') return 'stored';
  return status === 'stale' && awaitsWrite(view, state, node) ? 'pending' : status;
}
