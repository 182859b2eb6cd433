// Quotes values in the labels of a sequence diagram, each shortened against its key's other values.

import { getOrInsert } from '../../../base/collections';
import type { SiblingSummary } from '../../../trace/events/event';
import { type OtherValues, shortKey, shortValue, valuesOfKey } from '../../../trace/text/short-value';
import type { FactView } from '../../../trace/views/views';
import type { QuotedValue } from './sequence';

const MAX_KEY_CHARACTERS = 14;
const MAX_QUOTED = 2;

export class ValueLabels {
  private readonly values = new Map<string, OtherValues>();
  /** By `digest key`. */
  private readonly quoted = new Map<string, QuotedValue>();
  private readonly keys = new Map<string, string>();

  constructor(private readonly view: FactView) {}

  keyText(key: string): string {
    return getOrInsert(this.keys, key, () => shortKey(key, this.view.versions.keys(), MAX_KEY_CHARACTERS).text);
  }

  /** Names up to two versions between `before` and `after`, and counts more. */
  quote(key: string, siblings: readonly Pick<SiblingSummary, 'value'>[], before = '', after = '') {
    if (siblings.length > MAX_QUOTED) return { text: `${before}${siblings.length} siblings${after}`, quoted: [] };
    const others = getOrInsert(this.values, key, () => valuesOfKey(this.view, key));
    const all = siblings.map(
      ({ value }) =>
        value &&
        getOrInsert(this.quoted, `${value.digest} ${key}`, () => ({ key, value, short: shortValue(value, others) })),
    );
    const text = all.map((one) => (one === undefined ? 'tombstone' : `“${one.short.text}”`)).join(' and ') || 'nothing';
    return { text: `${before}${text}${after}`, quoted: all.filter((one) => one !== undefined) };
  }
}
