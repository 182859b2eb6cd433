// Turns the settings that the user asks for into a possible design, and says what else had to change.
import type { Settings } from '#store/protocol/settings.ts';
import type { Run } from '../../lab/runs/run-file';
import { isSampleRequest } from '../../trace/facts/sample-writes';
import { designName } from '../../trace/text/shared-text';
import type { RequestsView } from '../../trace/views/views';
import { type Design, hasOwnQuorums } from '../comparison/comparison';
import { checkDesign, isSame } from '../comparison/designs';

/** Settings by name, as in a design. */
export type Changes = Readonly<Record<string, unknown>>;

/** The cluster that is asked about. `r` and `w` are what its requests used, and undefined if that varied. */
export interface Baseline {
  readonly settings: Settings;
  readonly r: number | undefined;
  readonly w: number | undefined;
}

export interface Plan {
  /** What the user asked for, without the settings that the cluster already has. */
  readonly asked: Changes;
  readonly settings: Settings;
  /** The settings that differ from the baseline. */
  readonly changed: readonly string[];
  /** Those that differ from what was asked for, or that change although nobody asked. */
  readonly forced: readonly string[];
  /** Whether `settings.r` and `settings.w` replace the R and W that requests have of their own. */
  readonly replacesQuorums: boolean;
}

const QUORUMS = ['r', 'w'] as const;

export function baselineOf(settings: Settings, { recent }: RequestsView): Baseline {
  const requests = [...recent.values()].filter((request) => !isSampleRequest(request));
  const usedBy = (option: 'r' | 'w') => {
    const own = requests.filter(({ op }) => (op === 'get') === (option === 'r'));
    const [level = settings[option], ...others] = new Set(
      own.map(({ quorum }) => quorum?.[option] ?? settings[option]),
    );
    return typeof level === 'number' && others.length === 0 ? level : undefined;
  };
  return { settings, r: usedBy('r'), w: usedBy('w') };
}

/** Returns undefined if no cluster can have these settings. */
export function planFor({ settings: own, r, w }: Baseline, changes: Changes): Plan | undefined {
  const before: Changes = { ...own, r, w };
  const differs = ([name, value]: readonly [string, unknown]) => !isSame(value ?? undefined, before[name]);
  const asked = Object.fromEntries(Object.entries(changes).filter(differs));

  const wanted = { ...own, r: r ?? own.r, w: w ?? own.w, ...asked } as Settings;
  const conflicts = wanted.consistency === 'cp' ? 'siblings' : wanted.conflicts;
  const config = { ...asked, conflicts, r: Math.min(wanted.r, wanted.n), w: Math.min(wanted.w, wanted.n) };
  const check = checkDesign({ config: own, steps: [] }, { config });
  if (!check.accepted) return undefined;

  const { settings } = check;
  const after: Changes = settings;
  const adjusted = (['conflicts', ...QUORUMS] as const).filter((name) => settings[name] !== wanted[name]);
  const replacesQuorums = QUORUMS.some((option) => option in asked || adjusted.includes(option));
  // A design replaces R and W together.
  const levelled = QUORUMS.filter((option) => replacesQuorums && !(option in asked) && before[option] === undefined);

  const candidates = [...new Set([...Object.keys(asked), ...adjusted, ...levelled])];
  const changed = candidates.filter((name) => differs([name, after[name]]));
  const forced = changed.filter((name) => [...adjusted, ...levelled].some((other) => other === name));
  return { asked, settings, changed, forced, replacesQuorums };
}

/** Returns the plan as a design for the run. */
export function designOf({ settings, changed, replacesQuorums }: Plan, run: Run): Design {
  const fields: Changes = settings;
  const names = [...changed, ...QUORUMS.filter((option) => settings[option] !== run.settings[option])];
  const config = Object.fromEntries(names.map((name) => [name, fields[name] ?? null]));
  return { config, ...(replacesQuorums && hasOwnQuorums(run) && { quorum: 'cluster' }) };
}

/** Whether the plan changes N, R or W so that a read can miss the replicas of a write. */
export const losesOverlap = ({ settings: { n, r, w }, changed }: Plan): boolean =>
  r + w <= n && ['n', ...QUORUMS].some((name) => changed.includes(name));

/** Words one setting of the plan, such as `R = 1`. */
export function changeText({ settings }: Plan, name: string): string {
  switch (name) {
    case 'consistency':
    case 'hintedHandoff':
      return designName(settings);
    case 'n':
    case 'r':
    case 'w':
      return `${name.toUpperCase()} = ${settings[name]}`;
    case 'conflicts':
      return settings.consistency === 'cp' ? 'one value per key' : settings.conflicts;
    case 'readRepair':
      return `${settings.readRepair ? '' : 'no '}read repair`;
    case 'antiEntropy':
      return `${settings.antiEntropy ? '' : 'no '}anti-entropy`;
    case 'fanout':
      return `fanout ${settings.fanout}`;
    default:
      return `${name} = ${(settings as Changes)[name] ?? 'none'}`;
  }
}

/** Names what the user asked for, such as `strict quorum, R = 1`. */
export function planName(plan: Plan): string {
  const chosen = plan.changed.filter((name) => !plan.forced.includes(name));
  const named = chosen.length > 0 ? chosen : plan.changed;
  return [...new Set(named.map((name) => changeText(plan, name)))].join(', ');
}
