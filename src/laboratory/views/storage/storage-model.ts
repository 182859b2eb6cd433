// The model of the Storage view: one node's engine, from the trace and an inspection, and its headline.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { TracedRead } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import { type StorageHeadline, storageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { StorageContents, StorageView } from '#simulator/trace/views/views.ts';
import type { DiagramPart } from '../../guidance/parts';
import { currentClientRead } from '../../selectors/subject';
import type { Moment } from '../common/moment';
import type { CompactionLoader } from './compaction-loader';
import { withoutHiddenParts } from './shown-storage';
import { buildStoragePicture, type StoragePicture } from './storage-picture';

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
  readonly chosenKey?: string;
  readonly nextCaption?: Beat | undefined;
  /** A lesson's diagram has no caption, so it takes the key of the node's latest get. */
  readonly followsGets?: boolean;
}

/** Follows the key whose path the user asked for, or else the one that the screen is about. */
export function storageSubject(
  { view, selection, caption }: Pick<Moment, 'view' | 'selection' | 'caption'>,
  node: NodeId,
  { chosenKey, nextCaption, followsGets }: SubjectChoices = {},
): Subject {
  const read = chosenKey ? undefined : narratedIn(caption, node).read?.read;
  const followed = read ?? (followsGets ? currentClientRead(view, node) : undefined);
  const key = chosenKey || (clientKeyOfRecord(followed?.key ?? '') ?? selection.key ?? '');
  const isBeforeRead = caption?.kind === 'request-sent' && nextCaption?.kind === 'place-searched';
  return { node, key, isChosen: Boolean(chosenKey), narrated: read ?? (isBeforeRead ? 'later' : undefined) };
}

export const engineQuery = ({ node, key }: Subject) => ({ kind: 'Engine', node, key: `d/${key}` }) as const;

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

/**
 * Returns how far the caption has come in a get or a compaction, and the compaction that takes the place of the engine's
 * picture: the caption's, or else the headline's. It needs no new inspection of the engine, so each step appears at once.
 */
export function storageStep(
  { caption }: Pick<Moment, 'caption'>,
  { asked: { node, isChosen }, omitted = [], isMainDiagram }: StorageChoices,
  snapshot: EngineSnapshot | undefined,
  compactions: Pick<CompactionLoader, 'get'>,
) {
  const { headline, operationAt } = snapshot ?? {};
  const { read, mergeStep } = narratedIn(caption, node);
  if (caption !== undefined && typeof mergeStep === 'number') {
    const compaction = compactions.get(node, caption.at, 'ended');
    const merging: StorageHeadline | undefined = compaction && {
      node,
      kind: 'compacting',
      inputs: compaction.inputs.length,
      level: compaction.outputs[0]?.level ?? 1,
    };
    return { headline: snapshot && (merging ?? headline), compaction, mergeStep };
  }

  const isWanted = (isMainDiagram || omitted.includes('entries')) && !omitted.includes('compaction');
  // A new request goes to the engine, so the last compaction gives way to that.
  const isCurrent = headline?.node === node && caption?.kind !== 'request-sent';
  const event = isWanted && isCurrent ? COMPACTION_EVENTS[headline.kind] : undefined;
  const compaction = event && operationAt !== undefined ? compactions.get(node, operationAt, event) : undefined;
  return { headline, compaction, readStep: isChosen ? undefined : read?.step };
}

const COMPACTION_EVENTS: Partial<Record<StorageHeadline['kind'], 'began' | 'ended'>> = {
  compacting: 'began',
  compacted: 'ended',
};

/** Returns the get, or the step of a compaction, that the caption describes in this node's engine. */
function narratedIn(caption: Beat | undefined, node: NodeId) {
  const subject = caption?.subject?.view === 'storage' && caption.subject.node === node ? caption.subject : undefined;
  return {
    read: subject?.operation === 'read' ? subject : undefined,
    mergeStep: subject?.operation === 'compaction' ? subject.step : undefined,
  };
}
