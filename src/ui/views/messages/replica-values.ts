// Tracks what each node holds while the trace is read. The trace does not record the contents of a read response.
import type { RequestId } from '../../../base/ids';
import { covers, versionId } from '../../../trace/events/causality';
import type { Clock, Dot, LabEvent, SiblingSummary } from '../../../trace/events/event';

interface Held {
  readonly siblings: readonly SiblingSummary[];
  readonly clock: Clock;
}

export class ReplicaValues {
  /** By `node key`. */
  private readonly replicas = new Map<string, Held>();
  private readonly hints = new Map<string, Held>();
  /** The order in which versions were created, by `versionId key`. */
  private readonly created = new Map<string, number>();
  private readonly written = new Map<RequestId, Dot>();
  /** The last acknowledged write of each key. */
  private readonly acknowledged = new Map<string, Dot>();

  apply(event: LabEvent): void {
    switch (event.kind) {
      case 'VersionStored':
        this.replicas.set(`${event.node} ${event.key}`, event);
        return;
      case 'HintStored':
        this.hints.set(`${event.node} ${event.key}`, { siblings: event.siblings, clock: [] });
        return;
      case 'HintDeleted':
      case 'HintExpired':
      case 'HintLost':
        this.hints.delete(`${event.node} ${event.key}`);
        return;
      case 'TombstoneReaped':
      case 'KeyHandedOff':
        this.replicas.delete(`${event.node} ${event.key}`);
        return;
      case 'NodeStarted': // the node reports what it recovers
        for (const id of this.replicas.keys()) if (id.startsWith(`${event.subject} `)) this.replicas.delete(id);
        return;
      case 'VersionMinted':
        this.created.set(`${versionId(event.dot)} ${event.key}`, this.created.size);
        this.written.set(event.request, event.dot);
        return;
      case 'RequestAnswered': {
        const dot = this.written.get(event.request);
        if (dot !== undefined && event.outcome === 'ok') this.acknowledged.set(event.key, dot);
        return;
      }
      case 'WriteOverruled': // under last-write-wins, an older version can be the current one
        if (event.losers.some(({ dot }) => versionId(dot) === versionId(this.acknowledged.get(event.key) ?? dot)))
          this.acknowledged.delete(event.key);
        return;
      default:
    }
  }

  /** Describes what the node would return for the key. Undefined if the events read so far do not determine that. */
  heldBy(
    node: string,
    key: string,
  ): { readonly siblings: readonly SiblingSummary[]; readonly isStale: boolean } | undefined {
    const [replica, hint] = [this.replicas.get(`${node} ${key}`), this.hints.get(`${node} ${key}`)];
    const held = replica ?? hint;
    if (held === undefined || (replica !== undefined && hint !== undefined)) return undefined;
    return { siblings: held.siblings, isStale: this.isStale(key, held) };
  }

  /** True if everything in `held` predates the key's last acknowledged write. */
  isStale(key: string, { siblings, clock }: Held = { siblings: [], clock: [] }): boolean {
    const latest = this.acknowledged.get(key);
    if (latest === undefined || covers(clock, latest)) return false;
    const orderOf = (dot: Dot) => this.created.get(`${versionId(dot)} ${key}`) ?? -1;
    return siblings.every(({ dot }) => orderOf(dot) < orderOf(latest));
  }
}
