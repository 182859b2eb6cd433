// Builds the history of one key from plain values, for tests of names and labels.

import { hexOf, utf8 } from '#base/bytes.ts';
import { sha256Of } from '#base/sha256.ts';
import type { ValueSummary } from '../events/event';
import { nameNewVersion } from '../text/version-names';
import type { KeyView, VersionNode } from '../views/views';

/** Summarises a value as the protocol does, which this layer may not import. */
export function summaryOf(value: unknown): ValueSummary {
  const type = typeof value === 'string' ? 'string' : 'json';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  const preview = text.length > 240 ? `${text.slice(0, 239)}…` : text;
  return { type, preview, sizeBytes: utf8(text).length, digest: hexOf(sha256Of(utf8(type + text))).slice(0, 16) };
}

/** A value, and the numbers of the versions that it replaces. */
export type Write = readonly [value: unknown, ...parents: number[]];

export function historyOf(writes: readonly Write[]): KeyView {
  const versions = new Map<string, VersionNode>();
  for (const [value, ...parents] of writes) {
    const counter = versions.size + 1;
    const version = {
      id: `n1:${counter}`,
      label: `D${counter}`,
      dot: { actor: 'n1', counter },
      value: summaryOf(value),
      parents: parents.map((parent) => `n1:${parent}`),
    };
    versions.set(version.id, {
      ...version,
      name: nameNewVersion(version, versions.values()),
    } as unknown as VersionNode);
  }
  return { key: 'key', seen: versions.size, versions, holders: new Map(), notes: [] };
}
