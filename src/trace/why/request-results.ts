// What each request of a run returned and what was wrong with that, in a form that can be compared between runs.
import type { LabTime, RequestId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import { versionId } from '../events/causality';
import type { Operation, ResponseEvent, ValueSummary } from '../events/event';
import { returnedVersions } from '../events/response-values';
import { missesOnlyTombstone } from '../facts/stale-reads';
import { deleteUndoneBy, fateOfWrite, isLoss, KeyFates, lostWrites, type WriteFate } from '../facts/write-fate';
import { addCounts, NO_COUNTS, totalsOfRecord } from '../traffic/outcomes';
import type { FactView, RecordChange, RequestRecord, TrafficCounts } from '../views/views';
import { restoredItemsOf } from './restored-items';

export type Anomaly =
  | 'unsuccessful'
  | 'resurrected'
  | 'stale'
  | 'backward'
  | 'lost'
  | 'discarded'
  | 'restored-item'
  | 'siblings';

export interface RequestResult {
  readonly op: Operation;
  readonly key: string;
  readonly sentAt: LabTime;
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
    const written = this.view.requests.recent.get(request)?.value;
    const { counts } = totalsOfRecord(record);
    const common = { op, key, outcome, sentAt, at: end?.at ?? sentAt, response, written, counts };
    if (outcome !== 'ok' || response === undefined)
      return { ...common, values: [], anomalies: ['unsuccessful'], lostWrites: [] };

    const { siblings = [] } = response;
    const ofKey = op === 'get' ? new KeyFates(this.view, key) : undefined;
    const fates = ofKey?.versions.flatMap((version) => ofKey.of(version) ?? []) ?? [];
    const returned = fates.filter(({ version }) => siblings.some(({ dot }) => versionId(dot) === version.id));
    const losses = fates
      .filter(isLoss)
      .filter((fate) => fate.version.acknowledged && !returned.includes(fate))
      .filter(({ version }) => version.request && !ofKey?.hasSurvivingDuplicate(version));
    const isRight = missesOnlyTombstone(this.view, record);

    const anomalies: Anomaly[] = [];
    if (returned.some((fate) => deleteUndoneBy(this.view, fate))) anomalies.push('resurrected');
    if (missed && !isRight) anomalies.push('stale');
    if (wentBack && !isRight) anomalies.push('backward');
    anomalies.push(...losses.slice(-1).map(({ kind }) => kind));
    if (restoredItemsOf(this.view, response)) anomalies.push('restored-item');
    if (hasSiblings(response)) anomalies.push('siblings');
    const lostWrites = losses.flatMap(({ version }) => version.request ?? []);
    return { ...common, values: valuesIn(response), anomalies, lostWrites };
  }

  private withFate(request: RequestId, result: RequestResult): RequestResult {
    const { op, key, outcome, anomalies } = result;
    const fate = op !== 'get' && outcome === 'ok' && fateOfWrite(this.view, key, request);
    if (!fate) return result;

    if (isLoss(fate))
      return { ...result, fate: fate.kind, anomalies: [fate.kind, ...anomalies], lostWrites: [request] };
    const isUndone = op === 'delete' && valueUndoing(this.view, key, request) !== undefined;
    return { ...result, fate: fate.kind, anomalies: isUndone ? ['resurrected', ...anomalies] : anomalies };
  }
}
