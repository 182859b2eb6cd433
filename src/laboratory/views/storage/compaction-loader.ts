// Supplies the entries of a compaction, for its captions and its picture. The trace has only counts, and the compaction
// deletes its inputs, so they are read from a replay of the run.
import { getOrInsert } from '#base/collections.ts';
import { addTime, type LabTime, type NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { PastInspector } from '#simulator/lab/inspection/past-inspector.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { setBounded } from '#simulator/trace/views/bounded.ts';
import type { StorageContents, StorageView, TableView } from '#simulator/trace/views/views.ts';
import { isLoaded } from '../../selectors/running-load';
import { userKeys } from '../../selectors/user-keys';
import { createInspector } from '../../state/prepared-inspector';
import { type Compaction, type Excerpt, excerptOf } from './compaction-excerpt';

const MAX_KEYS = 10;
const MAX_KEPT = 64;

/** It has no keys while they load, under traffic, and if the run cannot be replayed. */
export interface LoadedCompaction extends Compaction, Excerpt {
  /** The inspected tables, before and after. */
  readonly listed: StorageContents['tables'];
  readonly isLoading: boolean;
}

export class CompactionLoader {
  /** Increments whenever a compaction has loaded. */
  revision = 0;
  /** Resolves once all compactions that have been asked for have loaded. */
  loaded: Promise<void> = Promise.resolve();
  private waiting = 0;
  /** The number of views that keep the replay for their next compaction. */
  private holders = 0;
  private readonly known = new Map<string, LoadedCompaction | undefined>();
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly trace: TraceLog,
    private readonly past: Pick<PastInspector, 'inspect' | 'prepareForFuture' | 'close'>,
  ) {}

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Replays the run in advance, and keeps that replay until the returned function is called. */
  keepReady(): () => void {
    this.holders++;
    if (this.waiting === 0) this.past.prepareForFuture();

    return () => {
      this.holders--;
      this.closeIfUnused();
    };
  }

  /** Returns the compaction that ended at `at`, and starts to load it. Undefined if the trace lacks its tables. */
  get(node: NodeId, at: LabTime): LoadedCompaction | undefined {
    const id = `${node} ${at}`;
    if (this.known.has(id) || at < this.trace.beginsAt) return this.known.get(id);

    const view = this.trace.at(at);
    const isLoading = !isLoaded(view);
    const storage = view.storage.get(node);
    const found = storage && this.endedCompaction(node, storage);
    const compaction = found && { ...found, keys: [], dropped: undefined, listed: [], isLoading };
    setBounded(this.known, id, compaction, MAX_KEPT);

    if (compaction?.isLoading) {
      this.waiting++;
      const pinned = userKeys(view).map((key) => `d/${key}`);
      this.loaded = this.loaded.then(() => this.load(id, node, compaction, pinned));
    }
    return compaction;
  }

  private async load(id: string, node: NodeId, compaction: Compaction, pinned: readonly string[]): Promise<void> {
    // The Storage view reports why a run cannot be inspected.
    const inspect = (at: LabTime) =>
      this.past.inspect({ kind: 'Engine', node, key: 'd/', pinned }, at).catch(() => undefined);
    const before = await inspect(addTime(compaction.at, -1));
    const after = before && (await inspect(compaction.at));
    this.waiting--;
    this.closeIfUnused();

    const excerpt = excerptOf(compaction, before, after, MAX_KEYS, pinned);
    const listed = [before, after].flatMap((contents) => contents?.tables ?? []);
    setBounded(this.known, id, { ...compaction, ...excerpt, listed, isLoading: false }, MAX_KEPT);
    this.revision++;
    for (const listener of this.listeners) listener();
  }

  private closeIfUnused(): void {
    if (this.waiting === 0 && this.holders === 0) this.past.close();
  }

  /** Finds the deleted inputs in the trace, as far as it reaches back. */
  private endedCompaction(node: NodeId, { lastMerge, tables }: StorageView): Compaction | undefined {
    if (lastMerge === undefined) return undefined;

    const { trace } = this;
    const { at } = lastMerge;
    const earlier = at > trace.beginsAt ? trace.at(addTime(at, -1)).storage.get(node)?.tables : undefined;
    // An input may have been written at the same instant.
    const written = trace
      .events({ from: at, to: at, node })
      .flatMap((event): readonly TableView[] =>
        event.kind === 'CompactionEnded' ? event.outputs : event.kind === 'TableWritten' ? [event] : [],
      );

    const all = [...(earlier ?? []), ...written];
    const inputs = lastMerge.inputs.flatMap(({ table }) => all.find((each) => each.table === table) ?? []);
    const outputs = tables.filter(({ table }) => lastMerge.outputs.includes(table));
    return inputs.length < lastMerge.inputs.length ? undefined : { inputs, outputs, at };
  }
}

const loaders = new WeakMap<ObservableLab, CompactionLoader>();

export const compactionsOf = (lab: ObservableLab): CompactionLoader =>
  getOrInsert(loaders, lab, () => new CompactionLoader(lab.trace, createInspector(lab, { takesPrepared: false })));
