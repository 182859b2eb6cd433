// The model of the Storage view: one node's engine, from the trace and an inspection, and its headline.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { TracedRead } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import { isPurge, type StorageHeadline, storageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { StorageContents, StorageView } from '#simulator/trace/views/views.ts';
import type { DiagramPart } from '../../guidance/parts';
import { currentClientRead } from '../../selectors/subject';
import { userKeys } from '../../selectors/user-keys';
import type { Moment } from '../common/moment';
import type { CompactionLoader, LoadedCompaction } from './compaction-loader';
import { buildStoragePicture, entriesOf, type StoragePicture } from './storage-picture';

export interface Subject {
  readonly node: NodeId;
  /** The client key to inspect. If empty, the listings start at their first keys. */
  readonly key: string;
  /** The user's keys, newest first, as JSON. A string lets two subjects be compared field by field. */
  readonly pinned: string;
  /** The get that the caption describes. With `later`, the captions have yet to reach the node's latest get. */
  readonly narrated: TracedRead | 'later' | undefined;
}

export interface EngineSnapshot {
  readonly headline: StorageHeadline;
  /** Undefined until the trace has an event about the node's disk. The picture still has the parts that are hidden. */
  readonly engine: { readonly storage: StorageView; readonly picture: StoragePicture } | undefined;
  /** The time of the get, flush or compaction that the headline names. */
  readonly operationAt?: LabTime | undefined;
  /** Why the engine could not be inspected, which leaves the cards without entries and Bloom bits. */
  readonly problem: string | undefined;
}

export interface StorageChoices {
  /** The result of `storageSubject` for which the engine was inspected. */
  readonly asked: Subject;
  readonly omitted?: readonly DiagramPart[];
  readonly isMainDiagram?: boolean;
}

export interface InspectedEngine {
  readonly result?: StorageContents | undefined;
  readonly problem?: string | undefined;
}

interface SubjectChoices {
  readonly nextCaption?: Beat | undefined;
  /** A lesson's diagram has no caption, so it takes the key of the node's latest get. */
  readonly followsGets?: boolean;
}

/** Follows the key of the caption's get, or else the one that the screen is about. */
export function storageSubject(
  { view, selection, caption }: Pick<Moment, 'view' | 'selection' | 'caption'>,
  node: NodeId,
  { nextCaption, followsGets }: SubjectChoices = {},
): Subject {
  const read = narratedIn(caption, node).read?.read;
  const followed = read ?? (followsGets ? currentClientRead(view, node) : undefined);
  const key = clientKeyOfRecord(followed?.key ?? '') ?? selection.key ?? '';
  const isBeforeRead = caption?.kind === 'request-sent' && nextCaption?.kind === 'place-searched';
  const pinned = JSON.stringify(userKeys(view).map((each) => `d/${each}`));
  return { node, key, pinned, narrated: read ?? (isBeforeRead ? 'later' : undefined) };
}

export const engineQuery = ({ node, key, pinned }: Subject) =>
  ({ kind: 'Engine', node, key: `d/${key}`, pinned: JSON.parse(pinned) as readonly string[] }) as const;

/** `view` is the cluster at the time of the inspection. */
export function storageModel(
  { view }: Pick<Moment, 'view'>,
  { asked, omitted = [], isMainDiagram = false }: StorageChoices,
  { result, problem }: InspectedEngine,
): EngineSnapshot {
  const traced = view.storage.get(asked.node);
  const read = asked.narrated === 'later' ? undefined : (asked.narrated ?? currentClientRead(view, asked.node));
  const storage = traced && read ? { ...traced, lastRead: read } : traced;
  const isTraced = read !== undefined && clientKeyOfRecord(read.key) === asked.key;
  const whole = storage && buildStoragePicture(storage, result, isTraced);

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
    compacted: storage.lastMerge?.at,
  };
  const operationAt = times[headline.kind] ?? (whole.read && read?.at);
  const picture = { ...whole, pinned: engineQuery(asked).pinned };
  return { headline, engine: { storage, picture }, operationAt, problem };
}

/** How far a get has come: the index of its last step, and whether it has passed the tables out of range after that. */
export interface ReadProgress {
  readonly step: number;
  readonly hasPassed: boolean;
}

export interface StorageStep {
  readonly headline: StorageHeadline | undefined;
  /** The compaction that takes the place of the tables. */
  readonly compaction?: LoadedCompaction | undefined;
  /** Undefined if the caption describes no step of the compaction or the get. */
  readonly mergeStep?: number | undefined;
  readonly readStep?: ReadProgress | undefined;
}

/**
 * Returns how far the caption has come in a get or a compaction. The compaction is the caption's, or else the
 * headline's. This needs no new inspection of the engine, so each step appears at once.
 */
export function storageStep(
  { caption, upcoming = [] }: Pick<Moment, 'caption'> & { readonly upcoming?: readonly Beat[] },
  { asked: { node }, omitted = [], isMainDiagram }: StorageChoices,
  snapshot: EngineSnapshot | undefined,
  compactions: Pick<CompactionLoader, 'get'>,
): StorageStep {
  const { headline, operationAt } = snapshot ?? {};
  const { read, mergeStep } = narratedIn(caption, node);
  const readStep = read && { step: read.step, hasPassed: caption?.kind === 'tables-out-of-range' };

  // The last compaction gives way to a new request, and in the laboratory to the purge of a tombstone.
  const hasPurged = !isMainDiagram && entriesOf(snapshot?.engine?.picture.memtable).some(isPurge);
  const isPast = hasPurged || read !== undefined || caption?.kind === 'request-sent';
  const isCurrent = headline?.kind === 'compacted' && headline.node === node && !isPast;
  const at = mergeStep === undefined ? (isCurrent ? operationAt : undefined) : caption?.at;
  const compaction = at === undefined || omitted.includes('compaction') ? undefined : compactions.get(node, at);
  if (snapshot === undefined || compaction === undefined || (compaction.keys.length === 0 && !compaction.isLoading))
    return { headline, readStep };

  // The live engine can be ahead of the captions, and must not show the result before them.
  const isUpcoming = upcoming.some((beat) => beat.at === at && narratedIn(beat, node).mergeStep !== undefined);
  const step = typeof mergeStep === 'number' ? mergeStep : isUpcoming ? 0 : undefined;
  const { inputs, outputs, dropped } = compaction;
  const merged = { node, inputs: inputs.length, level: outputs[0]?.level ?? 1 };
  const isRunning = step !== undefined || compaction.isLoading;
  return {
    headline: isRunning ? { ...merged, kind: 'compacting' } : { ...merged, kind: 'compacted', dropped },
    compaction,
    mergeStep: step,
  };
}

/** Returns the get, or the step of a compaction, that the caption describes in this node's engine. */
function narratedIn(caption: Beat | undefined, node: NodeId) {
  const subject = caption?.subject?.view === 'storage' && caption.subject.node === node ? caption.subject : undefined;
  return {
    read: subject?.operation === 'read' ? subject : undefined,
    mergeStep: subject?.operation === 'compaction' ? subject.step : undefined,
  };
}
