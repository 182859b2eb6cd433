// The model of the Storage view: one node's engine, from the trace and an inspection, and its headline.

import type { LabTime, NodeId } from '../../../base/ids';
import type { DiagramPart } from '../../../course/parts';
import type { TracedRead } from '../../../trace/headlines/read-steps';
import { clientKeyOfRecord } from '../../../trace/headlines/record-text';
import { type StorageHeadline, storageHeadline } from '../../../trace/headlines/storage-headline';
import type { Beat } from '../../../trace/story/beat';
import type { ClusterView, StorageContents, StorageView } from '../../../trace/views/views';
import { currentClientRead } from '../../selectors/subject';
import { buildStoragePicture, type StoragePicture, withoutHiddenParts } from './storage-picture';

export interface Subject {
  readonly node: NodeId;
  /** The client key to inspect. If empty, the listings start at their first keys. */
  readonly key: string;
  /** True if the user chose this key to see the path of its read. */
  readonly isChosen: boolean;
  /** The get that the caption describes. With `later`, the captions have yet to reach the node's latest get. */
  readonly narrated: TracedRead | 'later' | undefined;
}

export interface EngineSnapshot {
  readonly headline: StorageHeadline;
  /** Undefined until the trace has an event about the node's disk. */
  readonly engine: { readonly storage: StorageView; readonly picture: StoragePicture } | undefined;
  /** The time of the get, flush or compaction that the headline names. */
  readonly operationAt?: LabTime | undefined;
  /** Why the engine could not be inspected, which leaves the cards without entries and Bloom bits. */
  readonly problem: string | undefined;
}

/** `view` is the cluster at the time of the inspection. */
export function storageModel(
  view: ClusterView,
  asked: Subject,
  { result, problem }: { readonly result?: StorageContents | undefined; readonly problem?: string | undefined },
  omitted: readonly DiagramPart[] = [],
  isMainDiagram = false,
): EngineSnapshot {
  const traced = view.storage.get(asked.node);
  const read = asked.narrated === 'later' ? undefined : (asked.narrated ?? currentClientRead(view, asked.node));
  const storage = traced && read ? { ...traced, lastRead: read } : traced;
  const isTraced = read !== undefined && clientKeyOfRecord(read.key) === asked.key;
  const follows = isTraced ? 'traced' : 'nothing';
  const whole = storage && buildStoragePicture(storage, result, asked.isChosen && result ? 'key' : follows);

  const headline = storageHeadline({
    view,
    node: asked.node,
    contents: result,
    read: omitted.includes('read') ? undefined : whole?.read,
    followsPuts: !isMainDiagram,
  });
  if (storage === undefined || whole === undefined) return { headline, engine: undefined, problem };

  const times: Partial<Record<StorageHeadline['kind'], LabTime | undefined>> = {
    flushed: storage.lastFlush?.at,
    compacting: storage.merging?.since,
    compacted: storage.lastMerge?.at,
  };
  const operationAt = times[headline.kind] ?? (whole.read?.tookPlace ? read?.at : undefined);
  const picture = withoutHiddenParts(whole, omitted);
  return { headline, engine: { storage, picture }, operationAt, problem };
}

/** Returns the get, or the step of a compaction, that the caption describes in this node's engine. */
export function narratedIn(caption: Beat | undefined, node: NodeId) {
  const subject = caption?.subject?.view === 'storage' && caption.subject.node === node ? caption.subject : undefined;
  return {
    read: subject?.operation === 'read' ? subject : undefined,
    mergeStep: subject?.operation === 'compaction' ? subject.step : undefined,
  };
}
