// What each request of a run returned and what was wrong with that, in a form that can be compared between runs.
import type { LabTime, RequestId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import { versionId } from '../events/causality';
import type { Operation, ResponseEvent, ValueSummary } from '../events/event';
import type { FactView, RecordChange, RequestRecord } from '../views/views';
import { deleteUndoneBy, fateOfWrite, isLoss, KeyFates, type WriteFate } from './write-fate';

export type Anomaly = 'unsuccessful' | 'resurrected' | 'stale' | 'backward' | 'lost' | 'siblings';

export interface RequestResult {
  readonly op: Operation;
  readonly key: string;
  readonly at: LabTime;
  readonly outcome: RequestRecord['outcome'];
  /** The versions in its response. A tombstone is undefined. */
  readonly values: readonly (ValueSummary | undefined)[];
  readonly written: ValueSummary | undefined;
  /** The most serious comes first. */
  readonly anomalies: readonly Anomaly[];
  /** For a read, the key's acknowledged writes that were lost by then. For a lost write, itself. */
  readonly lostWrites: readonly RequestId[];
  /** What became of a successful write. It is `overwritten` if the write that replaced it need not have read it. */
  readonly fate?: WriteFate['kind'] | 'overwritten' | undefined;
}

/** A write leaves siblings on disk even if its response merges them. */
const valuesIn = ({ op, merged, siblings = [] }: ResponseEvent) =>
  (op === 'get' && merged ? [merged] : siblings).map(({ value }) => value);

export const hasSiblings = (response: ResponseEvent): boolean =>
  valuesIn(response).length > 1 && valuesIn(response).some(Boolean);

export class RequestResults {
  private readonly results = new Map<RequestId, RequestResult>();
  /** An event that the records do not read leaves their `changes` as they were. */
  private lastChanges: readonly RecordChange[] = [];
  /** Generated requests differ between runs, so they are only counted. */
  readonly generated = { unsuccessful: 0, stale: 0 };

  constructor(private readonly view: FactView) {}

  /** Call this after each event that has been applied to the view. */
  update(): void {
    const { changes } = this.view.records;
    if (changes === this.lastChanges) return;
    this.lastChanges = changes;

    for (const { after: record } of changes) {
      if (!isLoadRequest(record.request)) this.results.set(record.request, this.resultOf(record));
      else if (record.missed !== undefined) this.generated.stale++;
      else if (record.end !== undefined && record.outcome !== 'ok') this.generated.unsuccessful++;
    }
  }

  /** Returns the requests that were sent by hand, with each write's present fate. */
  byHand(): ReadonlyMap<RequestId, RequestResult> {
    return new Map([...this.results].map(([request, result]) => [request, this.withFate(request, result)]));
  }

  private resultOf({
    request,
    op = 'get',
    key = '',
    at,
    outcome,
    end,
    missed,
    wentBack,
  }: RequestRecord): RequestResult {
    const common = { op, key, outcome, at: end?.at ?? at, written: this.view.requests.recent.get(request)?.value };
    if (outcome !== 'ok' || end?.kind !== 'RequestAnswered')
      return { ...common, values: [], anomalies: ['unsuccessful'], lostWrites: [] };

    const { siblings = [] } = end;
    const values = valuesIn(end);
    const ofKey = op === 'get' ? new KeyFates(this.view, key) : undefined;
    const fates = ofKey?.versions.flatMap((version) => ofKey.of(version) ?? []) ?? [];
    const returned = fates.filter(({ version }) => siblings.some(({ dot }) => versionId(dot) === version.id));
    const lostWrites = fates
      .filter((fate) => fate.version.acknowledged && !returned.includes(fate) && (isLoss(fate) || this.isLosing(fate)))
      .flatMap(({ version }) => (ofKey?.hasSurvivingDuplicate(version) ? [] : (version.request ?? [])));

    const anomalies: Anomaly[] = [];
    if (returned.some((fate) => deleteUndoneBy(this.view, fate))) anomalies.push('resurrected');
    if (missed) anomalies.push('stale');
    if (wentBack) anomalies.push('backward');
    if (lostWrites.length > 0) anomalies.push('lost');
    if (hasSiblings(end)) anomalies.push('siblings');
    return { ...common, values, anomalies, lostWrites };
  }

  /** A write that will be discarded when the replicas meet counts as lost, or slower repair would seem to save it. */
  private isLosing(fate: WriteFate): boolean {
    return fate.kind === 'sibling' && fate.isLosing && this.view.cluster.settings?.conflicts === 'last-write-wins';
  }

  private withFate(request: RequestId, result: RequestResult): RequestResult {
    const fate = result.op !== 'get' && result.outcome === 'ok' && fateOfWrite(this.view, result.key, request);
    if (!fate) return result;

    if (isLoss(fate) || this.isLosing(fate))
      return {
        ...result,
        fate: fate.kind === 'lost' ? 'lost' : 'discarded',
        anomalies: ['lost', ...result.anomalies],
        lostWrites: [request],
      };

    const isRegister = this.view.cluster.settings?.consistency === 'cp';
    const isOverwritten = fate.kind === 'replaced' && (isRegister || fate.by.overwrote?.includes(fate.version.id));
    return { ...result, fate: isOverwritten ? 'overwritten' : fate.kind };
  }
}
