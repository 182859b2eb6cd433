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
  /** The whole response. It does not survive a reload. */
  readonly result?: OperationResult;
}

export interface ClientForm {
  readonly key: string;
  readonly text: string;
  readonly type: ValueType;
  /** The node, region or `auto` that the user has chosen. Undefined until then. `plugOf` says what applies. */
  readonly via: string | undefined;
  /** The client's latest request when the user last chose `via`. */
  readonly repluggedAfter?: RequestId | undefined;
  /** Whether to send puts and deletes without a causal context. */
  readonly blind: boolean;
  /** Per-request quorum levels, which override the cluster's R and W. */
  readonly quorum: QuorumOptions;
  /** The value field has edits that have not been written. Selecting another key then leaves the form alone. */
  readonly typed: boolean;
  /** The last response with its full value. The trace keeps only value previews. */
  readonly given: LastResponse | undefined;
}

export const DEFAULT_FORM: ClientForm = {
  key: 'cart:alice',
  text: '["pen","ink"]',
  type: 'auto',
  via: undefined,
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

export const applyEdit = (form: ClientForm, change: Partial<ClientForm>): ClientForm => ({
  ...form,
  ...change,
  typed: form.typed || change.text !== undefined || change.type !== undefined,
});

export const formAfterPut = (form: ClientForm, value: PlainValue, { outcome }: OperationResult): ClientForm =>
  outcome === 'ok' && formHoldsValue(form, value) ? { ...form, typed: false } : form;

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

/** Keeps a response's value for `adoptLastValue`. `merged` is the merge of any siblings. The value field never changes. */
export function withResponse(form: ClientForm, result: OperationResult, merged?: PlainValue): ClientForm {
  const { request, siblings } = result;
  if (siblings === undefined) return form;
  return { ...form, given: { request, result, single: siblings.length > 1 ? merged : siblings[0] } };
}

export function withValue(form: ClientForm, value: PlainValue | undefined): ClientForm {
  if (value === undefined || formHoldsValue(form, value)) return form;
  const { text, type } = toValueInput(value);
  const auto = parseValueInput(text, 'auto');
  const isPlain = auto.ok && toValueInput(auto.value).type === type;
  return { ...form, text, type: isPlain ? 'auto' : type };
}
