// Conditions that callers of the conductor wait for. A goal ends when it is met or when lab time reaches its limit.
import type { LabTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';

export interface Goal {
  readonly limit: LabTime;
  /** If true, lab time runs at full speed until this goal ends. If false, the goal only waits. */
  readonly drivesClock: () => boolean;
  readonly isMet: () => boolean;
}

interface PendingGoal extends Goal {
  readonly end: (met: boolean) => void;
  readonly reject: (reason: unknown) => void;
}

/** Maximum number of calls waiting for lab time to advance; more are rejected. */
const MAX_GOALS = 10_000;

export class Goals {
  readonly #goals: PendingGoal[] = [];

  get count(): number {
    return this.#goals.length;
  }

  /** Resolves to whether the goal was met by its time limit. */
  add(goal: Goal): Promise<boolean> {
    return new Promise((end, reject) => {
      if (this.#goals.length < MAX_GOALS) this.#goals.push({ ...goal, end, reject });
      else reject(new LabError('busy', `${MAX_GOALS} calls are already pending: await them before making more.`));
    });
  }

  hasEndedGoal(now: LabTime): boolean {
    return this.#goals.some((goal) => now >= goal.limit || goal.isMet());
  }

  resolveEndedGoals(now: LabTime): void {
    if (!this.hasEndedGoal(now)) return;
    for (const goal of this.#goals.splice(0)) {
      const met = goal.isMet();
      if (met || now >= goal.limit) goal.end(met);
      else this.#goals.push(goal);
    }
  }

  /** The earliest `limit` among the goals for which `drivesClock` is true. */
  earliestClockDrivingLimit(): LabTime | undefined {
    let nearest: LabTime | undefined;
    for (const goal of this.#goals) {
      if (goal.drivesClock() && (nearest === undefined || goal.limit < nearest)) nearest = goal.limit;
    }
    return nearest;
  }

  rejectAll(reason: unknown): void {
    for (const goal of this.#goals.splice(0)) goal.reject(reason);
  }
}
