// A list of what the screen showed in each lab, and from when. It continues across reloads, branches, Undo and Redo.
import type { z } from 'zod';
import { getOrInsert } from '#base/collections.ts';
import { labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { MAX_VIEW_CHANGES, type RecordedChange, type RunSelection } from '#simulator/lab/runs/run-file.ts';
import { WatchedLab } from '#simulator/lab/tabs/watched-lab.ts';
import { readStored, writeStored } from '../browser/local-storage';
import { historyOf } from '../state/action-history';
import { labOf, useRuns } from '../state/runs';
import { eventsBefore } from '../state/view-at';

/** What is left sooner, without a command, was only glanced at. */
const MAX_GLANCE_MS = 10_000;
/** What was shown while the user or a program stepped a paused lab this far was watched, however briefly. */
const MIN_STEPPED_US = 1_000_000;
/** A Redo beyond this many in a row keeps the present changes. */
const MAX_REDOS = 50;

type Changes<Shown> = readonly (Shown & RecordedChange)[];

interface LogKind<Shown> {
  /** Where the main cluster's log survives a reload. */
  readonly storageKey: string;
  readonly schema: z.ZodType<Changes<Shown>>;
  readonly inRun: (shown: RunSelection) => Changes<Shown> | undefined;
  /** The log of a run that has recorded nothing. */
  readonly initial: (shown: RunSelection) => Changes<Shown>;
  readonly isSame: (a: Shown, b: Shown) => boolean;
}

interface Log<Shown> {
  readonly changes: Changes<Shown>;
  /** The wall-clock time and the number of commands at the last change, if that was in this session. */
  readonly opened?: { readonly atMs: number; readonly commands: number };
}

export class ChangeLog<Shown extends object> {
  private readonly logs = new WeakMap<ObservableLab, Log<Shown>>();
  /** The changes from before each of the Undos that led to a lab, oldest first. */
  private readonly beforeUndos = new WeakMap<ObservableLab, readonly Changes<Shown>[]>();
  private saved: Changes<Shown> | undefined;

  constructor(private readonly kind: LogKind<Shown>) {}

  /** Oldest first. */
  changesOf(lab: ObservableLab): Changes<Shown> {
    return this.logOf(lab).changes;
  }

  /** Records what the lab shows from now on. At the limit, the oldest change is dropped. */
  add(lab: ObservableLab, shown: Shown): void {
    const log = this.logOf(lab);
    const last = log.changes.at(-1);
    if (last !== undefined && this.kind.isSame(shown, last)) return;

    // A reload can resume the cluster slightly before the last change.
    const at = labTime(Math.max(lab.now(), last?.at ?? 0));
    const opened = { atMs: performance.now(), commands: lab.commandLog().length };
    const wasStepped = lab.status().transport !== 'playing' && at - (last?.at ?? at) >= MIN_STEPPED_US;
    const wasGlance =
      log.opened?.commands === opened.commands && opened.atMs - log.opened.atMs < MAX_GLANCE_MS && !wasStepped;
    const kept = wasGlance ? log.changes.slice(0, -1) : log.changes;

    const before = kept.at(-1);
    if (before !== undefined && this.kind.isSame(shown, before)) {
      this.logs.set(lab, { changes: kept });
      return;
    }

    const after = eventsBefore(lab.trace, at, lab.trace.length) || undefined;
    this.logs.set(lab, { changes: [...kept, { at, after, ...shown }].slice(-MAX_VIEW_CHANGES), opened });
  }

  /** Stores the log, if the lab is one that a reload resumes. */
  save(lab: ObservableLab): void {
    if (lab === useRuns.getState().mainLab && !(lab instanceof WatchedLab)) this.store(lab);
  }

  /** Gives the lab of an Undo the changes that `old` had until then, and the lab of a Redo those from before that Undo. */
  continueIn(old: ObservableLab, lab: ObservableLab): void {
    const present = this.changesOf(old);
    const earlier = this.beforeUndos.get(old) ?? [];
    const isRedo = historyOf(lab) === historyOf(old).undone?.before.history;
    this.beforeUndos.set(lab, isRedo ? earlier.slice(0, -1) : [...earlier, present].slice(-MAX_REDOS));

    const restored = isRedo ? earlier.at(-1) : undefined;
    this.logs.set(lab, { changes: restored ?? present.filter(({ at }, i) => i === 0 || at < lab.now()) });
    if (old === useRuns.getState().mainLab) this.store(lab);
  }

  private store(lab: ObservableLab): void {
    const changes = this.changesOf(lab);
    if (lab.executor !== 'workers' || changes === this.saved) return;

    writeStored(this.kind.storageKey, changes);
    this.saved = changes;
  }

  private logOf(lab: ObservableLab): Log<Shown> {
    return getOrInsert(this.logs, lab, () => ({ changes: this.earlierChanges(lab) }));
  }

  /** A run continues the log of its file or its parent, and the main cluster the one from before the reload. */
  private earlierChanges(lab: ObservableLab): Changes<Shown> {
    const { storageKey, schema, inRun, initial } = this.kind;
    const { source, fork } = useRuns.getState().runs.find((run) => run.lab === lab) ?? {};
    const isResumed = source === undefined && lab.view('cluster').session > 1;
    const stored = isResumed ? readStored(storageKey, schema) : inRun(source?.shown ?? {});
    if (stored !== undefined) return stored;

    const parent = fork && labOf(fork.run);
    const inherited = parent === undefined ? [] : this.changesOf(parent).filter(({ at }) => at <= lab.now());
    return inherited.length > 0 ? inherited : initial(source?.shown ?? {});
  }
}
