// The model of the Versions view: a key's versions, and its headline.

import type { LabTime } from '#base/ids.ts';
import type { NodeRecords } from '#simulator/lab/inspection/queries.ts';
import { isPreviewTruncated } from '#simulator/lab/inspection/whole-values.ts';
import { hasUnreportedKeys, hasUntracedLoad } from '#simulator/trace/facts/replicas.ts';
import { KEY } from '#simulator/trace/headlines/versions-headline.ts';
import type { ClusterView, VersionNode } from '#simulator/trace/views/views.ts';
import type { Moment } from '../common/moment';
import { keyHeadline } from './headline';
import { type KeyCache, type KeyModel, keyModelOf } from './key-model';

export interface VersionsModel {
  readonly model: KeyModel;
  /** It has `KEY` in place of the key's name. */
  readonly headline: string;
  readonly detail: string;
}

/** The key's records, as read from the nodes at `at`. */
export interface InspectedRecords {
  readonly result?: { readonly nodes: readonly NodeRecords[] } | undefined;
  readonly at?: LabTime | undefined;
  readonly problem?: string | undefined;
}

/** The work of the previous call. With it, a model is the same object until something that it shows changes. */
export interface VersionsCache extends KeyCache {
  shown?: VersionsModel & { readonly caveat: string | undefined };
}

export function versionsModel(
  moment: Pick<Moment, 'view' | 'at' | 'settings' | 'selection'>,
  name: string,
  { result, at, problem }: InspectedRecords,
  cache: VersionsCache = {},
): VersionsModel {
  const isUntraced = mayBeUntraced(moment.view, name);
  const stored =
    isUntraced && result && at !== undefined && at <= moment.at ? { records: result.nodes, at } : undefined;
  const model = keyModelOf(moment, name, stored, cache);

  const source = problem ?? (result ? 'The latest state is read from the nodes themselves.' : 'Reading the nodes…');
  const caveat = isUntraced ? `The trace may lack changes to this key. ${source}` : undefined;
  if (cache.shown?.model === model && cache.shown.caveat === caveat) return cache.shown;

  const absence = `No version of ${KEY} ${isUntraced ? 'is known' : 'has been written yet'}`;
  const { headline, detail } = model.key.versions.size === 0 ? { headline: absence, detail: '' } : keyHeadline(model);
  cache.shown = { model, headline, detail: [detail, caveat].join(' ').trim(), caveat };
  return cache.shown;
}

/** Whether the key's records must be read from the nodes. */
export const needsRecords = (view: ClusterView, name: string): boolean =>
  mayBeUntraced(view, name) || needsValueFromNode(view, name);

/** True if the key belongs to a load that is not fully traced, or if a node's start-up events omitted some keys. */
export function mayBeUntraced(view: ClusterView, name: string): boolean {
  const holders = view.versions.get(name)?.holders;
  return (
    (hasUnreportedKeys(view) && ![...(holders?.values() ?? [])].some(({ cause }) => cause === 'coordinated')) ||
    hasUntracedLoad(view, name)
  );
}

/**
 * True if comparing the key's versions needs a value that must be read from a node. That is the case if the oldest
 * version was written before the trace began and its preview is truncated.
 */
function needsValueFromNode({ versions }: ClusterView, name: string): boolean {
  const [first, second] = versions.get(name)?.versions.values() ?? [];
  if (first?.value === undefined || second === undefined) return false;
  return first.request === undefined && isPreviewTruncated(first.value);
}

export interface FollowedKey extends Readonly<ReturnType<typeof versionsModel>> {
  /** Returns the version's value, with the whole value as its preview if that is known. Undefined for a tombstone. */
  readonly wholeValueOf: (version: VersionNode) => VersionNode['value'];
}
