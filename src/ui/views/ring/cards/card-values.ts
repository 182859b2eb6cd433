// The chips on a node's card: its replica's versions of the selected key, its hints, and values that it no longer stores.

import type { NodeId } from '../../../../base/ids';
import { isLoadRequest } from '../../../../base/load-request-ids';
import type { ValueSummary } from '../../../../trace/events/event';
import { awaitsWrite, type KeyState, keyStateOf, replicaStatus } from '../../../../trace/facts/replicas';
import { literalLabel, wholeLabel } from '../../../../trace/text/value-label';
import type { ClusterView, VersionNode } from '../../../../trace/views/views';
import { type Chip, neutralChip, onlyName, onlyValue, plainText, versionChip } from '../scene/value-chips';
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
  /** A load wrote it. Such values arrive too often to be animated. */
  readonly isOfLoad?: boolean;
  /** The value takes two lines of text. */
  readonly isWrapped?: boolean;
  /** For a hint, the nodes that it is meant for. */
  readonly owners?: readonly NodeId[];
}

export interface ValueOptions {
  readonly lines: number;
  /** Whether a line has room for these chips. */
  readonly fits: (row: readonly CardValue[]) => boolean;
  /** Shows a whole value in place of its label, if it fits. */
  readonly fillsRoom?: boolean;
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
const MAX_WHOLE_CHARACTERS = 60;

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

  const { lines, fits, naming, namesKey, prefersValues } = options;
  const withKey = ({ short }: Chip) => `${key} = ${short.text}`;
  const fitsWithKey = (chip: Chip) =>
    withKey(chip).length <= MAX_PAIR_CHARACTERS &&
    fits([{ ...neutralChip(withKey(chip)), status: 'stored', id: undefined }]);
  // An old value does not name its key beside a current one that is too long to do so.
  const showsKey =
    namesKey &&
    state.siblings.every((sibling) => sibling.value === undefined || fitsWithKey(versionChip(view, key, sibling)));

  const chipOf = (version: VersionNode, mayNameKey: boolean): Chip & Pick<CardValue, 'id'> => {
    const { id, request } = version;
    const chip = {
      ...versionChip(view, key, version),
      id,
      ...(request && isLoadRequest(request) && { isOfLoad: true }),
    };
    if (naming === 'version') return onlyName(chip);
    if (mayNameKey && showsKey && version.value !== undefined && fitsWithKey(chip))
      return { ...onlyValue(chip), short: plainText(withKey(chip)) };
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
  const replicaRows = inRows(replica, Math.max(1, lines - Math.min(1, envelopes.length)), fits);
  const hintRows = inRows(envelopes, lines - replicaRows.length, () => false);
  const formerRows = former.map(({ status, version }) => [{ ...chipOf(version, false), status }]);
  const rows = [...replicaRows, ...hintRows, ...formerRows].slice(0, lines);
  // Siblings are compared with each other, so none gets the names of its fields just because it is shorter.
  const mayNameFields = state.siblings.length <= 1;
  const fullerTexts = ({ id }: CardValue) =>
    options.fillsRoom && naming !== 'version' && !showsKey
      ? wholeTexts(state.key?.versions.get(id ?? '')?.value, mayNameFields)
      : [];
  return rows.map((row) => (row.length > 1 ? row : row.map((value) => fitted(value, fullerTexts(value), fits))));
}

/** Returns the whole value with the names of its fields, and then without them. */
function wholeTexts(value: ValueSummary | undefined, mayNameFields: boolean): readonly string[] {
  if (value === undefined) return [];

  const named = mayNameFields ? literalLabel(value, MAX_WHOLE_CHARACTERS) : undefined;
  return [named, wholeLabel(value, MAX_WHOLE_CHARACTERS, false)].filter((text) => text !== undefined);
}

/**
 * Prefers the `whole` texts, on one line or two. A label is never cut: where it does not fit, it wraps, or else its name
 * or its value stands alone.
 */
function fitted(value: CardValue, whole: readonly string[], fits: ValueOptions['fits']): CardValue {
  const withText = (text: string): CardValue => ({ ...value, short: plainText(text), isWhole: true });
  const wrapped = (form: CardValue) => ({ ...form, isWrapped: true });
  // A line does not break between a field's name and its value.
  const wholeForms = whole.flatMap((text) => [withText(text), wrapped(withText(text.replaceAll(': ', ':\u00a0')))]);
  const choices = [...wholeForms, value, wrapped(value), onlyValue(wrapped(value))];
  return choices.find((form) => fits([form])) ?? onlyName(value);
}

function inRows(
  values: readonly CardValue[],
  lines: number,
  fits: ValueOptions['fits'],
): readonly (readonly CardValue[])[] {
  if (lines < 1) return [];
  if (values.length <= lines) return values.map((value) => [value]);

  const alone = values.slice(values.length - lines + 1).map((value) => [value]);
  const rest = values.slice(0, values.length - alone.length);
  const shared = [rest, rest.map(onlyValue), rest.map(onlyName)].find(fits);
  return [shared ?? rest.slice(-1).map((top) => ({ ...top, stacked: rest.length - 1 })), ...alone];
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
