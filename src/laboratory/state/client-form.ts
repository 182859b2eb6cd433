// One client's form state and how responses update it. The causal context is not here, and neither is what the client
// last read or wrote: both come from the trace.

import { dropOldest } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import { errorMessageOf } from '#base/lab-error.ts';
import { parseClientName } from '#simulator/lab/api/client-requests.ts';
import type { OperationResult, PlainValue } from '#simulator/lab/api/lab-api.ts';
import type { QuorumOptions } from '#simulator/trace/events/event.ts';
import { parseValueInput, toValueInput, type ValueType } from '../format/values';

interface LastResponse {
  readonly request: RequestId;
  /** The only value returned, or the merge of the siblings; undefined if there is neither. */
  readonly single: PlainValue | undefined;
  /** The whole response. It does not survive a reload. */
  readonly result?: OperationResult;
}

export interface ValueInput {
  readonly text: string;
  readonly type: ValueType;
}

/** What the value box has for a key, in place of what the client last read or wrote. */
export interface Draft extends ValueInput {
  /** The user has typed it and not sent it. Any other draft ends with the client's next response for the key. */
  readonly typed: boolean;
}

/** The key is not here, because all clients share the run's. */
export interface ClientForm {
  /** By key, the most recent last. */
  readonly drafts: ReadonlyMap<string, Draft>;
  /** The key for which the user typed a value before they began to edit the key. */
  readonly retypedKey?: string | undefined;
  /** The node, region or `auto` that the user has chosen. Undefined until then. `plugOf` says what applies. */
  readonly via: string | undefined;
  /** The client's latest request when the user last chose `via`. */
  readonly repluggedAfter?: RequestId | undefined;
  /** Whether to send puts and deletes without a causal context. */
  readonly blind: boolean;
  /** Per-request quorum levels, which override the cluster's R and W. */
  readonly quorum: QuorumOptions;
  /** The last response with its full value. The trace keeps only value previews. */
  readonly given: LastResponse | undefined;
  /** The full values of the responses before it, the latest first. */
  readonly earlier: readonly LastResponse[];
}

export const DEFAULT_FORM: ClientForm = {
  drafts: new Map(),
  via: undefined,
  blind: false,
  quorum: {},
  given: undefined,
  earlier: [],
};

/** More client tabs would not fit in the panel. */
export const MAX_CLIENTS = 8;
/** Beyond this number, a client's oldest draft is dropped. */
const MAX_DRAFTS = 50;
const MAX_EARLIER_RESPONSES = 50;

/** Returns an error message for an invalid client name, otherwise undefined. */
export const validateClientName = (name: string): string | undefined => errorMessageOf(() => parseClientName(name));

export function withDraft(form: ClientForm, key: string, draft: Draft | undefined): ClientForm {
  const drafts = new Map(form.drafts);
  drafts.delete(key);
  if (draft !== undefined) drafts.set(key, draft);
  dropOldest(drafts, MAX_DRAFTS);
  return { ...form, drafts };
}

/** Puts a value into the box, until the client's next response for the key. */
export const withValue = (form: ClientForm, key: string, value: PlainValue): ClientForm =>
  withDraft(form, key, { ...inputOf(value), typed: false });

/** The box keeps a value that is on its way, and one whose put has failed. It also keeps another that the user typed. */
export function withSentValue(before: ClientForm, key: string, value: PlainValue): ClientForm {
  const { drafts, retypedKey } = before;
  const draft = drafts.get(key);
  const isSent = (input: Draft | undefined) => input !== undefined && holdsValue(input, value);
  if (draft?.typed && draft.text !== '' && !isSent(draft)) return before;

  const hasMoved = retypedKey !== undefined && isSent(drafts.get(retypedKey));
  const form = hasMoved ? withDraft(before, retypedKey, undefined) : before;
  const input = draft !== undefined && isSent(draft) ? draft : inputOf(value);
  return withDraft({ ...form, retypedKey: undefined }, key, { ...input, typed: false });
}

interface Answered {
  readonly key: string;
  /** The value of a put. */
  readonly written?: PlainValue | undefined;
  /** The merge of any siblings. */
  readonly merged?: PlainValue | undefined;
}

/** Lets the box show the response, unless it has unsent text or the value of a put that has not succeeded yet. */
export function withResponse(
  before: ClientForm,
  result: OperationResult,
  { key, written, merged }: Answered,
): ClientForm {
  const { request, siblings, outcome } = result;
  // The response to an earlier request may have taken a queued put's value out of the box.
  const isLost = written !== undefined && outcome !== 'ok' && !before.drafts.has(key);
  const form = isLost ? withSentValue(before, key, written) : before;
  if (siblings === undefined) return form;

  const earlier = form.given ? [{ request: form.given.request, single: form.given.single }, ...form.earlier] : [];
  const answered = {
    ...form,
    given: { request, result, single: siblings.length > 1 ? merged : siblings[0] },
    earlier: earlier.slice(0, MAX_EARLIER_RESPONSES),
  };

  const draft = form.drafts.get(key);
  if (draft === undefined || (draft.typed && draft.text !== '')) return answered;

  const isPending = written !== undefined && (outcome !== 'ok' || !holdsValue(draft, written));
  return isPending ? answered : withDraft(answered, key, undefined);
}

/** Keeps only what the user has typed. */
export const withoutResponses = (form: ClientForm): ClientForm => ({
  ...form,
  given: undefined,
  earlier: [],
  drafts: new Map([...form.drafts].filter(([, { typed }]) => typed)),
});

export function holdsValue({ text, type }: ValueInput, value: PlainValue): boolean {
  const read = parseValueInput(text, type);
  if (!read.ok) return false;

  const current = toValueInput(read.value);
  const other = toValueInput(value);
  return current.text === other.text && current.type === other.type;
}

/** Writes a value as the user would type it. It names its type only if `auto` would choose another. */
export function inputOf(value: PlainValue): ValueInput {
  const { text, type } = toValueInput(value);
  return { text, type: holdsValue({ text, type: 'auto' }, value) ? 'auto' : type };
}
