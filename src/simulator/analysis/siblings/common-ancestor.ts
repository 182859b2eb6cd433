// Finds the common ancestor of the siblings that a read returned, and their three-way merge. Values come from the
// command log, because the trace holds only previews.
import type { RequestId } from '#base/ids.ts';
import { unwrapValue } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import type { ObservableLab, PlainValue } from '../../lab/api/lab-api';
import { isPreviewTruncated } from '../../lab/inspection/whole-values';
import { versionId } from '../../trace/events/causality';
import { commonAncestors } from '../../trace/projections/version-graph';
import type { KeyView, VersionNode } from '../../trace/views/views';
import { type MergeOrder, mergeInOrder, threeWayMerge } from './merge-order';

export interface SiblingAncestry {
  /** The common ancestor's value; undefined if there is none or it is a tombstone. */
  readonly base: PlainValue | undefined;
  /** The three-way merge; undefined if edits conflict or the result is a deletion. */
  readonly together: PlainValue | undefined;
  /** The order in which the store merges the siblings. */
  readonly order: MergeOrder;
}

/**
 * Returns undefined if a sibling's value is binary, or is long and was written before a reload, or if the common
 * ancestor is not unique.
 */
export function findSiblingAncestry(lab: ObservableLab, request: RequestId): SiblingAncestry | undefined {
  const read = lab.trace.latest().requests.recent.get(request);
  return read && findKeyAncestry(lab, read.key, read.siblings?.map(({ dot }) => versionId(dot)) ?? []);
}

export function findKeyAncestry(lab: ObservableLab, name: string, ids: readonly string[]): SiblingAncestry | undefined {
  const key = lab.trace.latest().versions.get(name);
  if (key === undefined || ids.length < 2) return undefined;
  const base = findCommonAncestor(lab, key, ids);
  const order = findMergeOrder(lab, key, ids);
  if (base === undefined || order === undefined) return undefined;
  const together = mergeInOrder(order, threeWayMerge);
  return { base: base.part, together: together.ok ? together.value : undefined, order };
}

function findMergeOrder(lab: ObservableLab, key: KeyView, ids: readonly string[]): MergeOrder | undefined {
  const [first, ...others] = ids.map((id) => writtenValueOf(lab, key.versions.get(id)));
  const rest = others.flatMap((sibling, i) => {
    const base = findCommonAncestor(lab, key, ids.slice(0, i + 1), ids[i + 1]);
    return sibling === undefined || base === undefined ? [] : { base: base.part, sibling: sibling.part };
  });
  return first === undefined || rest.length < others.length ? undefined : { first: first.part, rest };
}

/** Returns the common ancestor of the versions `ids`, or, if `next` is given, of their merge and `next`. */
function findCommonAncestor(
  lab: ObservableLab,
  key: KeyView,
  ids: readonly string[],
  next?: string,
): WrittenValue | undefined {
  const sides = next === undefined ? ids.map((id) => [id]) : [ids, [next]];
  const [ancestor, ...more] = commonAncestors(sides, key.versions);
  if (more.length > 0) return undefined;
  return ancestor === undefined ? NOTHING : writtenValueOf(lab, key.versions.get(ancestor));
}

/** A version's value; `part` is undefined for a tombstone. */
interface WrittenValue {
  readonly part: OptionalJson;
}

const NOTHING: WrittenValue = { part: undefined };

function writtenValueOf(lab: ObservableLab, version: VersionNode | undefined): WrittenValue | undefined {
  const requests = lab.commandLog().flatMap(({ command }) => (command.kind === 'Request' ? command.request : []));
  const written = requests.findLast(({ request }) => request === version?.request);
  if (written === undefined) return version?.request === undefined ? undefined : previewedValueOf(version);
  if (written.op !== 'put') return NOTHING;
  const value = unwrapValue(written.value);
  return value instanceof Uint8Array ? undefined : { part: value };
}

/** The command log begins at the last reload, but the preview of a short value is the whole value. */
function previewedValueOf({ value }: VersionNode): WrittenValue | undefined {
  if (value === undefined) return NOTHING;
  if (value.type === 'bytes' || isPreviewTruncated(value)) return undefined;
  return { part: value.type === 'json' ? JSON.parse(value.preview) : value.preview };
}
