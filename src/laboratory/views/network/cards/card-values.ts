// The chips on a node's card: its replica's versions of the selected key, its hints, and values that it no longer stores.

import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { compareLabels } from '#laboratory/format/version-colours.ts';
import { awaitsWrite, type KeyState, keyStateOf, replicaStatus } from '#simulator/trace/facts/replicas.ts';
import { labelRoom } from '#simulator/trace/text/value-label.ts';
import type { ClusterView, VersionNode } from '#simulator/trace/views/views.ts';
import { type Chip, neutralChip, onlyName, onlyValue, versionChip } from '../scene/value-chips';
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
  /** It takes two lines. */
  readonly isWrapped?: boolean;
  /** A load wrote it. Such values arrive too often to be animated. */
  readonly isOfLoad?: boolean;
  /** For a hint, the nodes that it is meant for. */
  readonly owners?: readonly NodeId[];
}

export interface ValueOptions {
  readonly lines: number;
  /** How many chips can share a line. */
  readonly perLine: number;
  /** The room for a label. A card never has less than a caption, because CSS cuts the rest. */
  readonly characters?: number | undefined;
  /** How to show a version: by its label, or only by its name (`D2`). 'value only' omits the status. */
  readonly naming: 'version' | 'value' | 'value only';
  /** A lesson speaks of values, so a whole one needs no name. */
  readonly prefersValues?: boolean;
  /** Puts the key before a short value. */
  readonly namesKey?: boolean;
  /** Marks concurrent versions as a conflict, for lessons that have not introduced siblings. */
  readonly marksConflicts?: boolean;
}

const MAX_PAIR_CHARACTERS = 16;
/** A value with its key has no version name, and gets that room too. */
const NAME_CHARACTERS = 4;

/** Returns the versions of a key in a node's replica and in its hints. */
export function versionsHeld(state: KeyState, node: NodeId) {
  const { status, holds } = replicaStatus(state, node);
  const hints = state.hints.filter(({ holder }) => holder === node);
  const versionsOf = (ids: Iterable<string>) =>
    [...ids].flatMap((id) => state.key?.versions.get(id) ?? []).sort((a, b) => compareLabels(a.label, b.label));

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

  const { lines, perLine, characters, naming, namesKey, prefersValues } = options;
  const withKey = ({ text }: Chip) => `${key} = ${text}`;
  const pairRoom = Math.min(MAX_PAIR_CHARACTERS, (characters ?? MAX_PAIR_CHARACTERS) + NAME_CHARACTERS);
  const fitsWithKey = (chip: Chip) => withKey(chip).length <= pairRoom;
  // An old value does not name its key beside a current one that is too long to do so, nor do siblings that share a line.
  const showsKey =
    namesKey &&
    state.siblings.length <= lines &&
    state.siblings.every((sibling) => sibling.value === undefined || fitsWithKey(versionChip(view, key, sibling)));

  const chipOf = (version: VersionNode, mayNameKey: boolean): Chip & Pick<CardValue, 'id'> => {
    const { id, request } = version;
    const chip = {
      ...versionChip(view, key, version, { characters: Math.max(characters ?? 0, labelRoom(version.value)) }),
      id,
      ...(request && isLoadRequest(request) && { isOfLoad: true }),
    };
    if (naming === 'version') return onlyName(chip);
    if (mayNameKey && showsKey && version.value !== undefined && fitsWithKey(chip))
      return { ...onlyValue(chip), text: withKey(chip) };
    return prefersValues && chip.isWhole ? onlyValue(chip) : chip;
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

  // A card with one line prefers its replica, and names its hint in the heading.
  const replicaRows = inRows(replica, Math.max(1, lines - Math.min(1, envelopes.length)), perLine);
  const hintRows = inRows(envelopes, lines - replicaRows.length, 1);
  const formerRows = former.map(({ status, version }) => [{ ...chipOf(version, false), status }]);
  return [...replicaRows, ...hintRows, ...formerRows].slice(0, lines);
}

function inRows(values: readonly CardValue[], lines: number, perLine: number): readonly (readonly CardValue[])[] {
  if (lines < 1) return [];
  if (values.length <= lines) return values.map((value) => [value]);

  const alone = values.slice(values.length - lines + 1).map((value) => [value]);
  const rest = values.slice(0, values.length - alone.length);
  const stack = rest.slice(-1).map((top) => ({ ...top, stacked: rest.length - 1 }));
  return [rest.length <= perLine ? rest : stack, ...alone];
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
