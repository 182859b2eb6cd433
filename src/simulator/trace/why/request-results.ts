// What each request of a run returned and what was wrong with that, in a form that can be compared between runs.
import type { LabTime, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { covers, versionId } from '../events/causality';
import type { Operation, ResponseEvent, ValueSummary } from '../events/event';
import { returnedVersions } from '../events/response-values';
import { isSameWrite } from '../facts/overwrite';
import { missesOnlyTombstone, readersOf } from '../facts/stale-reads';
import {
  deleteUndoneBy,
  fateOfWrite,
  isLaterDelete,
  isLoss,
  KeyFates,
  lostWrites,
  type WriteFate,
} from '../facts/write-fate';
import { addCounts, NO_COUNTS, totalsOfRecord } from '../traffic/outcomes';
import type { FactView, RecordChange, RequestRecord, TrafficCounts, VersionNode } from '../views/views';
import { restoredItemsOf } from './restored-items';

export type Anomaly =
  'unsuccessful' | 'resurrected' | 'stale' | 'backward' | 'lost' | 'discarded' | 'restored-item' | 'siblings';

export interface RequestResult {
  readonly request: RequestId;
  readonly op: Operation;
  readonly key: string;
  readonly sentAt: LabTime;
  readonly isRingSettled: boolean;
  readonly at: LabTime;
  readonly outcome: RequestRecord['outcome'];
  readonly response: ResponseEvent | undefined;
  /** The versions in its response. A tombstone is undefined. */
  readonly values: readonly (ValueSummary | undefined)[];
  readonly written: ValueSummary | undefined;
  /** The most serious comes first. */
  readonly anomalies: readonly Anomaly[];
  /** What it counts as in Traffic and Compare. */
  readonly counts: TrafficCounts;
  /** For a read, the key's acknowledged writes that were lost by then. For a lost write, itself. */
  readonly lostWrites: readonly RequestId[];
  /** What became of a successful write. */
  readonly fate?: WriteFate['kind'] | undefined;
  /** The write that its first anomaly is about: one that was missed, lost or undone. */
  readonly missing?: RequestId | undefined;
  /** For an acknowledged put: its value is lost, or was overwritten by a client that had not read it. */
  readonly isDropped?: boolean;
  /** A later blind write replaced it, as its client intended. */
  readonly isOverwritten?: boolean;
}

export interface RunResults {
  readonly results: ReadonlyMap<RequestId, RequestResult>;
  readonly generated: TrafficCounts;
  readonly view: FactView;
}

/** A write leaves siblings on disk even if its response merges them. */
const valuesIn = (response: ResponseEvent) =>
  (response.op === 'get' ? returnedVersions(response) : (response.siblings ?? [])).map(({ value }) => value);

export const hasSiblings = (response: ResponseEvent): boolean =>
  valuesIn(response).length > 1 && valuesIn(response).some(Boolean);

/** Returns the value that is back although this delete had removed it. */
export function valueUndoing(view: FactView, key: string, deletion: RequestId): WriteFate | undefined {
  const fates = new KeyFates(view, key);
  return fates.state.siblings
    .map((version) => fates.of(version))
    .find((fate) => fate !== undefined && 'undoes' in fate && fate.undoes?.request === deletion);
}

/** Returns the acknowledged writes that a read received and left out by timestamp, before any replica discarded them. */
export function discardedByRead(
  view: FactView,
  { request, op, key, context, siblings = [] }: ResponseEvent,
): readonly WriteFate[] {
  const read = view.requests.recent.get(request);
  if (op !== 'get' || read === undefined || view.cluster.settings?.conflicts !== 'last-write-wins') return [];

  const fates = new KeyFates(view, key);
  return fates.versions.flatMap((version) => {
    const fate = version.acknowledged && covers(context, version.dot) ? fates.of(version) : undefined;
    if (fate?.kind !== 'sibling' || !fate.isLosing || fates.hasSurvivingDuplicate(version)) return [];

    const returnsWinner = siblings.some(({ dot }) => versionId(dot) === fate.others[0]?.id);
    return returnsWinner && readersOf(read).some((node) => fate.holders.includes(node)) ? fate : [];
  });
}

/** Returns the values that a read returned as siblings of a later delete. */
export function undeletedValues(view: FactView, { key, merged, siblings = [] }: ResponseEvent): readonly VersionNode[] {
  const versions = merged
    ? []
    : siblings.flatMap(({ dot }) => view.versions.get(key)?.versions.get(versionId(dot)) ?? []);
  return versions.filter(
    (version) => version.value && versions.some((other) => isLaterDelete(view, key, other, version)),
  );
}

function isDropped({ requests, cluster }: FactView, fate: WriteFate): boolean {
  if (fate.kind !== 'replaced') return isLoss(fate) || (fate.kind === 'sibling' && fate.isLosing);

  // In `cp`, a version's context is what its coordinator knew. A blind delete means to remove whatever is there.
  const { by, version } = fate;
  const sent = cluster.settings?.consistency === 'cp' && by.request && requests.recent.get(by.request);
  const context = sent ? (sent.given ?? []) : by.context;
  return !isSameWrite(by, version) && !covers(context, version.dot) && (by.value !== undefined || context.length > 0);
}

/** Generated requests come from many clients, so one's read says nothing about another's write. */
export function hadReadNothing({ requests }: FactView, key: string, { client, mintedAt }: VersionNode): boolean {
  const read = [...requests.recent.values()].findLast(
    (each) =>
      each.op === 'get' &&
      each.key === key &&
      each.client === client &&
      !isLoadRequest(each.request) &&
      (each.answeredAt ?? mintedAt) < mintedAt,
  );
  return read?.outcome === 'ok' && read.context.length === 0;
}

/** Whether a client replaced the write on purpose: after its acknowledgement, and without relying on a read. */
function isOverwritten(view: FactView, fate: WriteFate): boolean {
  if (!('by' in fate) || fate.by === undefined || fate.version.acknowledged === undefined) return false;

  const sent = fate.by.request && view.requests.recent.get(fate.by.request);
  if (!sent || sent.given?.length || hadReadNothing(view, fate.key, fate.by)) return false;
  return sent.startedAt >= fate.version.acknowledged.at;
}

/** Whether no ring change is under way, and every member knows of the last one. */
function isRingSettled({ ring }: FactView): boolean {
  const { change, changes, joining, leaving, members, followed, term, epoch } = ring;
  if (change !== undefined || joining.length + leaving.length > 0) return false;
  return changes.length === 0 || members.every(({ id }) => followed.get(id) === `${term}.${epoch}`);
}

export class RequestResults {
  private readonly results = new Map<RequestId, RequestResult>();
  /** An event that the records do not read leaves their `changes` as they were. */
  private lastChanges: readonly RecordChange[] = [];
  private generatedCounts = NO_COUNTS;

  constructor(private readonly view: FactView) {}

  /** Call this after each event that has been applied to the view. */
  update(): void {
    const { changes } = this.view.records;
    if (changes === this.lastChanges) return;
    this.lastChanges = changes;

    for (const { after: record } of changes) {
      if (!isLoadRequest(record.request)) this.results.set(record.request, this.resultOf(record));
      else if (record.end) this.generatedCounts = addCounts(this.generatedCounts, totalsOfRecord(record).counts);
    }
  }

  hasResponse(request: RequestId): boolean {
    return this.results.get(request)?.response !== undefined;
  }

  /** Returns the requests that were sent by hand, with each write's present fate. */
  byHand(): ReadonlyMap<RequestId, RequestResult> {
    return new Map([...this.results].map(([request, result]) => [request, this.withFate(request, result)]));
  }

  /** Generated requests differ between runs, so they are only counted. */
  generated(): TrafficCounts {
    const lost = lostWrites(this.view).filter(({ version: { request } }) => request && isLoadRequest(request));
    return { ...this.generatedCounts, lost: lost.length };
  }

  private resultOf(record: RequestRecord): RequestResult {
    const { request, op = 'get', key = '', at: sentAt, outcome, end, missed, wentBack } = record;
    const response = end?.kind === 'RequestAnswered' ? end : undefined;
    const { value: written } = this.view.requests.recent.get(request) ?? {};
    const { counts } = totalsOfRecord(record);
    const common = {
      ...{ request, op, key, outcome, sentAt, response, written, counts },
      at: end?.at ?? sentAt,
      isRingSettled: isRingSettled(this.view) && this.results.get(request)?.isRingSettled !== false,
    };

    if (outcome !== 'ok' || response === undefined)
      return { ...common, values: [], anomalies: ['unsuccessful'], lostWrites: [] };

    const ofKey = op === 'get' ? new KeyFates(this.view, key) : undefined;
    const { siblings = [] } = response;
    const fates = ofKey?.versions.flatMap((version) => ofKey.of(version) ?? []) ?? [];
    const returned = fates.filter(({ version }) => siblings.some(({ dot }) => versionId(dot) === version.id));
    const losses = [...fates.filter(isLoss), ...discardedByRead(this.view, response)]
      .filter((fate) => fate.version.acknowledged && !returned.includes(fate))
      .filter(({ version }) => version.request && !ofKey?.hasSurvivingDuplicate(version));
    const isRight = missesOnlyTombstone(this.view, record);
    const [undone] = returned.flatMap((fate) => deleteUndoneBy(this.view, fate) ?? []);

    const anomalies: Anomaly[] = [];
    if (undone) anomalies.push('resurrected');
    if (missed && !isRight) anomalies.push('stale');
    if (wentBack && !isRight) anomalies.push('backward');
    anomalies.push(...losses.slice(-1).map(({ kind }) => (kind === 'lost' ? kind : 'discarded')));
    if (restoredItemsOf(this.view, response)) anomalies.push('restored-item');
    if (hasSiblings(response)) anomalies.push('siblings');
    const lostWrites = losses.flatMap(({ version }) => version.request ?? []);
    const missing = (undone ?? missed)?.request ?? lostWrites.at(-1);
    return { ...common, values: valuesIn(response), anomalies, lostWrites, missing };
  }

  private withFate(request: RequestId, result: RequestResult): RequestResult {
    const { op, key, outcome, anomalies } = result;
    const fate = op !== 'get' && outcome === 'ok' && fateOfWrite(this.view, key, request);
    if (!fate) return result;

    const fated = {
      ...result,
      fate: fate.kind,
      isDropped: op === 'put' && isDropped(this.view, fate),
      isOverwritten: isOverwritten(this.view, fate),
    };
    if (isLoss(fate))
      return { ...fated, anomalies: [fate.kind, ...anomalies], lostWrites: [request], missing: request };

    const isUndone = op === 'delete' && valueUndoing(this.view, key, request) !== undefined;
    return isUndone ? { ...fated, anomalies: ['resurrected', ...anomalies], missing: request } : fated;
  }
}
