// Decides what a client's value box offers for the key.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { findWholeValue } from '#simulator/lab/inspection/whole-values.ts';
import { returnedValues } from '#simulator/trace/events/response-values.ts';
import { lastResponseOf } from '#simulator/trace/projections/client-contexts.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { parseValueInput } from '../format/values';
import { type ClientForm, inputOf, type ValueInput } from './client-form';
import { DEFAULT_KEY } from './ui-store';

/** The items that tell the first carts of the clients apart, so that a first conflict can be read. */
const FIRST_ITEMS = ['ink', 'cup', 'map', 'tea', 'oil', 'jam', 'gum', 'nut'];

export interface ValueBox extends ValueInput {
  /** Why the box is empty. A put then needs a value from the user. */
  readonly lacks?: 'value' | 'siblings';
}

interface BoxSources {
  readonly lab: ObservableLab;
  readonly view: ClusterView;
  readonly key: string;
  readonly client: string;
  readonly clients: readonly string[];
  /** False if a student may have written what the client has read, and that must stay hidden. */
  readonly showsUserText: boolean;
}

const emptyBox = (lacks: NonNullable<ValueBox['lacks']>): ValueBox => ({ text: '', type: 'auto', lacks });

/** Returns the key's draft, or else what the client last read or wrote, or else its first cart. */
export function valueBoxOf(form: ClientForm, sources: BoxSources): ValueBox {
  const { drafts, retypedKey } = form;
  const { view, key, client, clients } = sources;
  const draft = drafts.get(key);
  if (draft !== undefined) return { text: draft.text, type: draft.type };

  // A value stays while the user corrects the name of its new key.
  const isNew = !view.versions.has(key);
  const moving = isNew && retypedKey !== undefined && !view.versions.has(retypedKey) && drafts.get(retypedKey);
  if (moving) return { text: moving.text, type: moving.type };

  const seen = lastSeen(form, sources);
  if (seen !== undefined) return seen;

  const isFirstRequest = !view.requests.entries.has(client);
  const offersCart = key === DEFAULT_KEY.selectedKey || (isFirstRequest && (isNew || key.startsWith('cart:')));
  return offersCart ? inputOf(['pen', FIRST_ITEMS[clients.indexOf(client)] ?? 'ink']) : emptyBox('value');
}

function lastSeen({ given, earlier }: ClientForm, sources: BoxSources): ValueBox | undefined {
  const { lab, view, key, client, showsUserText } = sources;
  const response = lastResponseOf(view.requests, client, key);
  if (response === undefined) return undefined;

  const [value, sibling] = returnedValues(response);
  if (sibling !== undefined) return emptyBox('siblings');
  if (value === undefined || !showsUserText) return emptyBox('value');

  const { single } = [given, ...earlier].find((each) => each?.request === response.request) ?? {};
  if (single !== undefined) return inputOf(single);

  // The form has not seen this response, and the trace may have only the start of its value.
  const whole = findWholeValue(lab, key, value);
  const read = whole && parseValueInput(whole.preview, whole.type);
  return read?.ok ? inputOf(read.value) : emptyBox('value');
}
