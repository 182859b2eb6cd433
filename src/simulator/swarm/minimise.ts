// Minimises a failing plan by repeatedly removing steps, resetting settings to their defaults and removing nodes.

import { shrinkFailingList } from '#base/delta-debugging.ts';
import { LabError } from '#base/lab-error.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { Plan, PlanStep } from './plan';

export interface MinimiseOptions {
  /** Whether the plan still reproduces the original failure. */
  readonly fails: (plan: Plan) => boolean;
  /** Called with each smaller plan. Returning false stops the search. */
  readonly shouldContinue: (plan: Plan) => boolean;
}

/** Returns a minimised plan that still fails. REQUIRES: `plan` fails. */
export function minimise(plan: Plan, options: MinimiseOptions): Plan {
  const search = new Search(plan, options);
  for (let smaller = true; smaller && !search.ended;) {
    const steps = search.removeSteps();
    const settings = search.simplifySettings();
    smaller = steps || settings;
  }
  return search.best;
}

class Search {
  best: Plan;
  ended = false;
  readonly #options: MinimiseOptions;

  constructor(plan: Plan, options: MinimiseOptions) {
    this.best = plan;
    this.#options = options;
  }

  /** Returns true if a step was removed. */
  removeSteps(): boolean {
    const before = this.best.steps.length;
    shrinkFailingList(this.best.steps, (steps) =>
      this.#keepIfFailing({ ...this.best, steps, healAt: this.#earliestHealTime(steps) }),
    );
    return this.best.steps.length < before;
  }

  /** Returns true if a setting was reset or a node was removed. */
  simplifySettings(): boolean {
    const before = JSON.stringify(this.best.config);
    for (const name of Object.keys(this.best.config) as (keyof SettingsInput)[]) {
      if (this.ended || name === 'nodes') continue;
      const { [name]: _left, ...config } = this.best.config;
      this.#keepIfFailing({ ...this.best, config });
    }
    const { nodes } = this.best.config;
    if (typeof nodes !== 'number' && nodes !== undefined) {
      for (const { id } of nodes) {
        const fewer = nodes.filter((node) => node.id !== id);
        const steps = this.best.steps.filter((step) => !mentionsNode(step, id));
        this.#keepIfFailing({ ...this.best, config: { ...this.best.config, nodes: fewer }, steps });
      }
      this.#keepIfFailing({ ...this.best, config: { ...this.best.config, nodes: nodes.map(({ id }) => ({ id })) } });
    }
    return JSON.stringify(this.best.config) !== before;
  }

  // Returns a heal time just after the last step if the plan still fails with it, or else the current heal time.
  #earliestHealTime(steps: readonly PlanStep[]): number {
    const last = steps.at(-1)?.at ?? 0;
    const soon = last + 1000;
    return soon < this.best.healAt && this.#fails({ ...this.best, steps, healAt: soon }) ? soon : this.best.healAt;
  }

  #keepIfFailing(plan: Plan): boolean {
    if (this.ended || !this.#fails(plan)) return false;
    this.best = plan;
    if (!this.#options.shouldContinue(plan)) this.ended = true;
    return true;
  }

  // A plan with invalid settings does not count as failing.
  #fails(plan: Plan): boolean {
    try {
      return this.#options.fails(plan);
    } catch (thrown) {
      if (thrown instanceof LabError) return false;
      throw thrown;
    }
  }
}

const mentionsNode = (step: PlanStep, node: string): boolean => JSON.stringify(step).includes(`"${node}"`);
