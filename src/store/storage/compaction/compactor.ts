// Schedules compactions and installs their results (rule 36).
//
// There is no background thread: each append does compaction work in proportion to its size. Compaction therefore
// depends only on the appends, not on disk speed, and no append waits long unless level 0 reaches its limit.
import { assert } from '#base/assert.ts';
import { type MaybePromise, runSteps, type Steps } from '#base/maybe-promise.ts';
import { CorruptionError } from '../format/corruption';
import type { TableMeta, TablePlace } from '../format/version-edit';
import type { SnapshotList } from '../iterators/snapshots';
import { type Levels, totalTableBytes } from '../persistence/levels';
import type { EngineParts } from '../persistence/recovery';
import { summariseTable } from '../sstable/table-summary';
import type { LevelSize, StorageEvent } from '../storage-event';
import { CompactionJob } from './compaction-job';
import { type CompactionPlan, type CompactionStyle, planCompaction, planMajorCompaction } from './compaction-plan';

/** Each append compacts STEP_BYTES plus STEP_FACTOR times its own size. */
const STEP_BYTES = 16 * 1024;
const STEP_FACTOR = 16;
/** At this many level-0 tables, each append does SLOW_FACTOR times the compaction work (LevelDB sleeps instead). */
const LEVEL_0_SLOW = 8;
const SLOW_FACTOR = 4;
/** At this many level-0 tables, an append compacts until there are fewer (LevelDB's stop trigger). */
const LEVEL_0_STOP = 12;
/** Corrupt tables can keep level 0 from shrinking, so a stalled append gives up after compacting this much. */
const MAX_STALL_BYTES_WITH_CORRUPTION = 8 * 1024 * 1024;

export interface CompactorOptions {
  style: CompactionStyle;
  tableBytes: number;
}

/** `corrupt`: an input has a corrupt block, so all tables stay as they were. */
export type MajorCompactionResult = 'ok' | 'nothing-to-do' | 'corrupt';

export class Compactor {
  /** Totals since the engine was opened. */
  readonly totals = { compactions: 0, moves: 0, writtenBytes: 0 };
  private job: CompactionJob | undefined;
  /** Tables in which compaction found corruption. They are not compacted again until the engine is reopened. */
  private readonly damaged = new Set<number>();
  /** The last set of levels that needed no compaction. Planning is skipped until the levels change. */
  private settledLevels: Levels | undefined;
  /** Number of level-0 tables at the last append. */
  private level0 = 0;

  constructor(
    private readonly parts: EngineParts,
    private readonly snapshots: SnapshotList,
    private readonly options: CompactorOptions,
    private readonly onEvent: (event: StorageEvent) => void,
  ) {}

  afterAppend(bytes: number): MaybePromise<void> {
    this.updateLevel0Count();
    // Fast path: most appends find nothing to compact.
    const isIdle = !this.job && this.settledLevels === this.parts.manifest.levels && this.level0 < LEVEL_0_STOP;
    if (!isIdle) return runSteps(this.compactForAppend(bytes));
  }

  private *compactForAppend(bytes: number): Steps<void> {
    const share = STEP_BYTES + STEP_FACTOR * bytes;
    yield* this.compactBytes(this.level0 < LEVEL_0_SLOW ? share : SLOW_FACTOR * share);
    for (let merged = 0; this.countLevel0Tables() >= LEVEL_0_STOP; merged += share) {
      if (this.damaged.size > 0 && merged >= MAX_STALL_BYTES_WITH_CORRUPTION) return;
      if (!(this.job ?? this.startNextJob())) return;
      yield* this.compactBytes(share);
    }
  }

  /** Completes the running compaction, if there is one, and starts no other. */
  *finishRunningJob(): Steps<void> {
    if (this.job) yield* this.advanceJob(this.job, Number.POSITIVE_INFINITY);
  }

  /** Merges all tables into one sorted run. Even a single table is rewritten, because it may hold tombstones. */
  *compactAll(): Steps<MajorCompactionResult> {
    yield* this.finishRunningJob();
    const plan = planMajorCompaction(this.parts.manifest.levels);
    if (!plan) return 'nothing-to-do';

    const handled = yield* this.advanceJob(this.startJob(plan), Number.POSITIVE_INFINITY);
    return handled === undefined ? 'corrupt' : 'ok';
  }

  /** Cancels the running compaction and deletes its outputs. */
  abandon(): void {
    for (const { table } of this.job?.outputs ?? []) this.parts.tables.deleteWhenUnpinned(table);
    this.job = undefined;
  }

  private *compactBytes(bytes: number): Steps<void> {
    let left = bytes;
    while (left > 0) {
      const job = this.job ?? this.startNextJob();
      if (!job) return;
      const handled = yield* this.advanceJob(job, left);
      if (handled !== undefined) left -= Math.max(1, handled);
    }
  }

  // Installs the job's result if it finishes. Returns the bytes processed, or undefined if it found corruption.
  private *advanceJob(job: CompactionJob, bytes: number): Steps<number | undefined> {
    try {
      const handled = yield* job.advance(bytes);
      if (handled < bytes) this.installResult(job);
      return handled;
    } catch (thrown) {
      if (thrown instanceof CorruptionError) {
        this.abandonOnCorruption(job, thrown);
        return undefined;
      }
      this.abandon(); // cannot resume: the job has already skipped the unreadable entries
      throw thrown;
    }
  }

  // Starts the next compaction job, after performing any trivial moves. Returns undefined if no compaction is needed.
  private startNextJob(): CompactionJob | undefined {
    const { manifest } = this.parts;
    const { style, tableBytes } = this.options;
    while (this.settledLevels !== manifest.levels) {
      const { levels, pointers } = manifest;
      const plan = planCompaction(levels, { style, tableBytes, pointers, damaged: this.damaged });
      if (!plan) {
        this.settledLevels = manifest.levels;
        return undefined;
      }
      if (!plan.isMove) return this.startJob(plan);
      this.moveTable(plan);
    }
    return undefined;
  }

  private startJob(plan: CompactionPlan): CompactionJob {
    const { manifest, tables, compression } = this.parts;
    const { tableBytes } = this.options;
    const oldestSnapshot = this.snapshots.oldestSequence(manifest.lastSequence);
    this.job = new CompactionJob(plan, { manifest, tables, compression, tableBytes, oldestSnapshot });

    const { because, level, outputLevel, inputs } = plan;
    const bytes = totalTableBytes(inputs);
    this.onEvent({ kind: 'CompactionStarted', because, level, outputLevel, inputs: placesOf(inputs), bytes });
    return this.job;
  }

  // One MANIFEST record adds the outputs and removes the inputs atomically.
  private installResult(job: CompactionJob): void {
    job.assertComplete();

    const { plan, outputs, dropped } = job;
    const { tables } = this.parts;
    this.job = undefined;
    this.writeManifestEdit(plan, outputs);
    for (const { table } of plan.inputs) tables.deleteWhenUnpinned(table);
    const readBytes = totalTableBytes(plan.inputs);
    const writtenBytes = totalTableBytes(outputs);
    this.totals.compactions++;
    this.totals.writtenBytes += writtenBytes;
    this.onEvent({
      kind: 'CompactionEnded',
      level: plan.level,
      outputLevel: plan.outputLevel,
      inputs: placesOf(plan.inputs),
      outputs: outputs.map((output) => ({ ...summariseTable(output), entries: output.entries })),
      droppedVersions: dropped.versions,
      droppedTombstones: dropped.tombstones,
      readBytes,
      writtenBytes,
      levels: this.levelSizes(),
    });
  }

  private moveTable(plan: CompactionPlan): void {
    const [only] = plan.inputs;
    if (!only) return;
    this.writeManifestEdit(plan, [{ ...only, level: plan.outputLevel }]);
    this.totals.moves++;
    this.onEvent({
      kind: 'TableMoved',
      table: only.table,
      level: plan.level,
      toLevel: plan.outputLevel,
      levels: this.levelSizes(),
    });
  }

  private writeManifestEdit({ level, inputs }: CompactionPlan, added: readonly TableMeta[]): void {
    const last = inputs.findLast((input) => input.level === level);
    this.parts.manifest.logAndApply({
      pointers: level > 0 && last ? [{ level, key: last.largest }] : [],
      deleted: placesOf(inputs),
      added,
    });
  }

  private abandonOnCorruption(job: CompactionJob, error: CorruptionError): void {
    this.abandon();
    assert(error.table !== undefined, 'corruption found by a compaction must name its table');
    this.damaged.add(error.table);
    this.onEvent(error.toEvent());
    this.onEvent({ kind: 'CompactionAbandoned', inputs: placesOf(job.plan.inputs), because: error.where });
  }

  private updateLevel0Count(): void {
    const before = this.level0;
    const tables = this.countLevel0Tables();
    if (tables === before) return;
    this.level0 = tables;
    for (const [how, limit] of [
      ['slowed', LEVEL_0_SLOW],
      ['stopped', LEVEL_0_STOP],
    ] as const) {
      if (before < limit && tables >= limit) this.onEvent({ kind: 'WritesHeld', how, tables, limit });
    }
  }

  private countLevel0Tables(): number {
    return this.parts.manifest.levels[0]?.length ?? 0;
  }

  private levelSizes(): LevelSize[] {
    return this.parts.manifest.levels.flatMap((tables, level) =>
      tables.length > 0 ? [{ level, tables: tables.length, bytes: totalTableBytes(tables) }] : [],
    );
  }
}

const placesOf = (tables: readonly TableMeta[]): TablePlace[] => tables.map(({ table, level }) => ({ table, level }));
