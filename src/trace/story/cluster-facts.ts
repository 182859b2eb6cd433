// What the story remembers about the cluster, so that a beat can give its cause.
import type { NodeId } from '../../base/ids';
import { versionId } from '../events/causality';
import type { Clock, Dot, EventOf, LabEvent, Settings, SiblingSummary, ValueSummary } from '../events/event';
import { setBounded } from '../views/bounded';

/** An event that a node emitted, as opposed to the lab. */
export type NodeEvent<Kind extends LabEvent['kind'] = LabEvent['kind']> = EventOf<Kind> & { readonly node: NodeId };

export interface Write {
  readonly value: ValueSummary | undefined;
  readonly dot: Dot;
  readonly context: Clock;
  readonly client: string;
  /** The write's position among all writes. */
  readonly order: number;
  /** The nodes that its coordinator could not reach when it made the write. */
  readonly unreachable: ReadonlyMap<NodeId, 'down' | 'cut off'> | undefined;
  /** The replicas that had acknowledged it when the client got its response, and how many had to. */
  acknowledged?: { readonly by: readonly NodeId[]; readonly needed: number };
}

/** Beyond this many keys or writes, the oldest are forgotten and beats about them omit the value or the cause. */
const MAX_REMEMBERED = 5_000;

export class ClusterFacts {
  settings: Settings | undefined;
  readonly nodes = new Set<NodeId>();
  readonly down = new Set<NodeId>();
  readonly paused = new Set<NodeId>();
  /** Directed links, as `n1>n2`. */
  readonly cut = new Set<string>();
  private readonly replicas = new Map<string, Map<NodeId, readonly SiblingSummary[]>>();
  private readonly writes = new Map<string, Write>();
  private writeCount = 0;
  /** False once a load has written without tracing, because the replicas' contents are then unknown. */
  private isFullyTraced = true;

  get isHealthy(): boolean {
    return this.down.size + this.paused.size + this.cut.size === 0;
  }

  /** Returns the versions that the node last stored for the key, if the trace shows them. */
  stored(node: NodeId, key: string): readonly SiblingSummary[] | undefined {
    return this.isFullyTraced ? this.replicas.get(key)?.get(node) : undefined;
  }

  write(key: string, dot: Dot): Write | undefined {
    return this.writes.get(`${versionId(dot)} ${key}`);
  }

  recordWrite({ node, key, dot, value, context }: NodeEvent<'VersionMinted'>, client: string): Write {
    const unreachable = this.isHealthy ? undefined : this.unreachableFrom(node);
    const write = { value, dot, context, client, order: this.writeCount++, unreachable };
    setBounded(this.writes, `${versionId(dot)} ${key}`, write, MAX_REMEMBERED);
    return write;
  }

  private unreachableFrom(sender: NodeId): Write['unreachable'] {
    const unreachable = new Map<NodeId, 'down' | 'cut off'>();
    for (const node of this.nodes)
      if (this.down.has(node)) unreachable.set(node, 'down');
      else if (this.cut.has(`${sender}>${node}`)) unreachable.set(node, 'cut off');
    return unreachable;
  }

  apply(event: NodeEvent): void {
    switch (event.kind) {
      case 'LabOpened':
        this.settings = event.settings;
        for (const set of [this.nodes, this.down, this.paused, this.cut]) set.clear();
        for (const { id } of event.settings.nodes) this.nodes.add(id);
        return;
      case 'NodeStarted':
        this.nodes.add(event.subject);
        this.down.delete(event.subject);
        for (const held of event.incarnation > 1 ? this.replicas.values() : []) held.delete(event.subject);
        return;
      case 'NodeKilled':
      case 'NodeCrashed':
        this.down.add(event.subject);
        this.paused.delete(event.subject);
        return;
      case 'NodeLeft':
        for (const set of [this.nodes, this.down]) set.delete(event.subject);
        return;
      case 'NodePaused':
        this.paused.add(event.subject);
        return;
      case 'NodeResumed':
        this.paused.delete(event.subject);
        return;
      case 'LinkCut':
        this.cut.add(`${event.from}>${event.to}`);
        return;
      case 'LinkHealed':
        this.cut.delete(`${event.from}>${event.to}`);
        return;
      case 'LoadStarted':
        this.isFullyTraced &&= event.trace === 'all';
        return;
      case 'VersionStored': {
        const held = this.replicas.get(event.key) ?? new Map();
        setBounded(this.replicas, event.key, held.set(event.node, event.siblings), MAX_REMEMBERED);
        return;
      }
      case 'TombstoneReaped':
      case 'KeyHandedOff':
        this.replicas.get(event.key)?.delete(event.node);
        return;
      default:
    }
  }
}
