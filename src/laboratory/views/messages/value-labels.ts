// Quotes values in the labels of a sequence diagram.

import { getOrInsert } from '#base/collections.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import type { Dot, SiblingSummary, ValueSummary } from '#simulator/trace/events/event.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { listedLabel } from '#simulator/trace/text/version-names.ts';
import type { FactView, VersionNode } from '#simulator/trace/views/views.ts';
import { versionColourIndex } from '../../format/version-colours';
import { type QuotedValue, quoteOf } from './sequence';

const MAX_KEY_CHARACTERS = 14;
const MAX_QUOTED = 2;

export class ValueLabels {
  /** By `digest dot key`. */
  private readonly quoted = new Map<string, QuotedValue>();
  private readonly keys = new Map<string, string>();

  constructor(private readonly view: FactView) {}

  keyText(key: string): string {
    return getOrInsert(this.keys, key, () => shortKey(key, this.view.versions.keys(), MAX_KEY_CHARACTERS).text);
  }

  /** Names up to two versions between `before` and `after`, and counts more. */
  quote(
    key: string,
    siblings: readonly (Pick<SiblingSummary, 'value'> & Partial<SiblingSummary>)[],
    before = '',
    after = '',
  ) {
    if (siblings.length > MAX_QUOTED) return { text: `${before}${siblings.length} siblings${after}`, quoted: [] };
    const history = this.view.versions.get(key);
    const all = siblings.map(({ value, dot }) => {
      if (value === undefined) return undefined;

      const quoted = () => {
        const version = this.versionOf(key, value, dot);
        const { name, text } = listedLabel(history, version ?? { value });
        return { key, value, name, text, colour: version && versionColourIndex(version.label) };
      };
      return getOrInsert(this.quoted, `${value.digest} ${dot && versionId(dot)} ${key}`, quoted);
    });
    const text = all.map((one) => (one === undefined ? 'tombstone' : quoteOf(one))).join(' and ') || 'nothing';
    return { text: `${before}${text}${after}`, quoted: all.filter((one) => one !== undefined) };
  }

  /** A put's value has no dot yet. It stands for the newest version with that value. */
  private versionOf(key: string, { digest }: ValueSummary, dot: Dot | undefined): VersionNode | undefined {
    const versions = this.view.versions.get(key)?.versions;
    if (dot !== undefined) return versions?.get(versionId(dot));
    return [...(versions?.values() ?? [])].findLast(({ value }) => value?.digest === digest);
  }
}
