// Conditions that callers of the conductor wait for. A goal ends when it is met or when lab time reaches its limit.
import type { LabTime } from '../../../base/ids';

export interface Goal {
  readonly limit: LabTime;
  /** If true, lab time runs at full speed until this goal ends. If false, the goal only waits. */
  readonly drivesClock: () => boolean;
  readonly isMet: () => boolean;
  readonly end: (met: boolean) => void;
  readonly reject: (reason: unknown) => void;
}

export class Goals {
  readonly #goals: Goal[] = [];

  get count(): number {
    return this.#goals.length;
  }

  add(goal: Goal): void {
    this.#goals.push(goal);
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
