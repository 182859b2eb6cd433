// One client's form state and how responses update it. The causal context is not here; it comes from the trace.

import type { RequestId } from '../../base/ids';
import { errorMessageOf } from '../../base/lab-error';
import { parseClientName } from '../../lab/api/client-requests';
import type { OperationResult, PlainValue } from '../../lab/api/lab-api';
import type { QuorumOptions } from '../../trace/events/event';
import { parseValueInput, toValueInput, type ValueType } from '../format/values';

interface LastResponse {
  readonly request: RequestId;
  /** The only value returned, or the merge of the siblings; undefined if there is neither. */
  readonly single: PlainValue | undefined;
}

export interface ClientForm {
  readonly key: string;
  readonly text: string;
  readonly type: ValueType;
  /** The node to send requests to, a region (see `viaRegion`), or `auto` to let the lab choose. */
  readonly via: string;
  /** Whether to send puts and deletes without a causal context. */
  readonly blind: boolean;
  /** Per-request quorum levels, which override the cluster's R and W. */
  readonly quorum: QuorumOptions;
  /** The value field has unsaved edits, which responses must not overwrite. */
  readonly typed: boolean;
  /** The last response with its full value. The trace keeps only value previews. */
  readonly given: LastResponse | undefined;
}

export const DEFAULT_FORM: ClientForm = {
  key: 'cart:alice',
  text: '["pen","ink"]',
  type: 'auto',
  via: 'auto',
  blind: false,
  quorum: {},
  typed: false,
  given: undefined,
};

/** The items that tell the first carts of the clients apart, so that a first conflict can be read. */
const FIRST_ITEMS = ['ink', 'cup', 'map', 'tea', 'oil', 'jam', 'gum', 'nut'];

/** The form with which the client at this position in the list of clients starts. */
export const firstFormOf = (position: number): ClientForm => ({
  ...DEFAULT_FORM,
  text: JSON.stringify(['pen', FIRST_ITEMS[position] ?? FIRST_ITEMS[0]]),
});

/** More client tabs would not fit in the panel. */
export const MAX_CLIENTS = 8;

/** Returns an error message for an invalid client name, otherwise undefined. */
export const validateClientName = (name: string): string | undefined => errorMessageOf(() => parseClientName(name));

/** Applies a user edit. Editing the value or its type stops responses from overwriting what the user typed. */
export const applyEdit = (form: ClientForm, change: Partial<ClientForm>): ClientForm => ({
  ...form,
  ...change,
  typed: form.typed || change.text !== undefined || change.type !== undefined,
});

/** Fills the value field from a get of `key`, unless it has unsaved edits. `merged` is the merge of any siblings. */
export function formAfterRead(form: ClientForm, key: string, result: OperationResult, merged?: PlainValue): ClientForm {
  const read = withResponse(form, result, merged);
  return form.typed || form.key !== key ? read : withValue(read, singleValueOf(result, merged));
}

/**
 * Shows the stored value after a put, so that the next put neither restores an old value nor undoes a merge. A blind
 * put leaves the field alone, because its client never asked to read the key.
 */
export function formAfterPut(
  form: ClientForm,
  key: string,
  value: PlainValue,
  result: OperationResult,
  merged?: PlainValue,
  isBlind = false,
): ClientForm {
  const answered = withResponse(form, result, merged);
  if (result.outcome !== 'ok' || form.key !== key || (form.typed && !formHoldsValue(form, value))) return answered;
  return { ...withValue(answered, isBlind ? value : (singleValueOf(result, merged) ?? value)), typed: false };
}

export const formAfterDelete = (form: ClientForm, result: OperationResult): ClientForm => withResponse(form, result);

/** Replaces the value field with the value from the last response. */
export const adoptLastValue = (form: ClientForm): ClientForm => ({
  ...withValue(form, form.given?.single),
  typed: false,
});

/** Whether `adoptLastValue` would change the form. */
export function canAdoptLastValue(form: ClientForm): boolean {
  const value = form.given?.single;
  return value !== undefined && !formHoldsValue(form, value);
}

function formHoldsValue(form: ClientForm, value: PlainValue): boolean {
  const read = parseValueInput(form.text, form.type);
  if (!read.ok) return false;
  const current = toValueInput(read.value);
  const other = toValueInput(value);
  return current.text === other.text && current.type === other.type;
}

const withResponse = (form: ClientForm, result: OperationResult, merged?: PlainValue): ClientForm => {
  const { request, siblings } = result;
  return siblings === undefined ? form : { ...form, given: { request, single: singleValueOf(result, merged) } };
};

const singleValueOf = ({ siblings = [] }: OperationResult, merged: PlainValue | undefined): PlainValue | undefined =>
  siblings.length > 1 ? merged : siblings[0];

export function withValue(form: ClientForm, value: PlainValue | undefined): ClientForm {
  if (value === undefined || formHoldsValue(form, value)) return form;
  const { text, type } = toValueInput(value);
  const auto = parseValueInput(text, 'auto');
  const isPlain = auto.ok && toValueInput(auto.value).type === type;
  return { ...form, text, type: isPlain ? 'auto' : type };
}
