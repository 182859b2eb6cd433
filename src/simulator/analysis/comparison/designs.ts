// Turns a design into settings, names designs by what differs between them, and suggests one that contrasts.

import { isRecord } from '#base/collections.ts';
import { type Settings, settingsFrom } from '#store/protocol/settings.ts';
import { checkSettings, type SettingsCheck } from '../../lab/settings/validate-settings';
import { FILL_CLIENT } from '../../trace/facts/sample-writes';
import { designName } from '../../trace/text/shared-text';
import { countText } from '../../trace/text/units';
import { type Comparison, type Design, hasOwnQuorums, type Scenario } from './comparison';

type Fields = Readonly<Record<string, unknown>>;

export const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

export const baseSettingsOf = (scenario: Scenario): Settings =>
  'steps' in scenario ? settingsFrom(scenario.config) : scenario.settings;

/** Returns the design's settings, or the reason why no cluster can have them. */
export function checkDesign(scenario: Scenario, { config: changes = {} }: Design): SettingsCheck {
  const base: Fields = baseSettingsOf(scenario);
  // A script's own settings are used, because `cp` and `ca` have raised R and W in `base`.
  const given = 'steps' in scenario ? (scenario.config ?? {}) : base;
  const config = new Map<string, unknown>(Object.entries(given));

  // These depend on other settings, which the design may change.
  if (base.replicasPerDc !== undefined) config.delete('n');
  if ((changes.conflicts ?? 'merge') !== 'merge')
    for (const name of ['mergeFunction', 'mergeCall', 'mergeImports']) config.delete(name);

  for (const [path, value] of Object.entries(changes)) {
    const [name = '', ...rest] = path.split('.');
    config.set(name, withValueAt(config.get(name), base[name], rest, value ?? undefined));
  }
  return checkSettings(Object.fromEntries(config), 'in-process');
}

function withValueAt(given: unknown, defaults: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;

  const fields: Fields = { ...(isRecord(defaults) && defaults), ...(isRecord(given) && given) };
  return { ...fields, [name]: withValueAt(fields[name], undefined, rest, value) };
}

/** The inverse of `checkDesign`: the changes that give these settings. */
export function changesFor(scenario: Scenario, settings: Settings): Fields {
  const from: Fields = baseSettingsOf(scenario);
  const to: Fields = settings;
  const changed = Object.keys({ ...from, ...to }).filter((name) => !isSame(from[name], to[name]));
  if (changed.length === 0) return {};

  return Object.fromEntries([...changed, 'n', 'r', 'w'].map((name) => [name, to[name] ?? null]));
}

/** Returns a possible design that differs from the scenario's own. */
export function contrastingDesign(scenario: Scenario): Design {
  const { consistency, conflicts, n, hintedHandoff, readRepair } = baseSettingsOf(scenario);
  const majority = Math.floor(n / 2) + 1;
  const candidates: readonly Fields[] = [
    consistency === 'ap' ? { consistency: 'cp' } : { consistency: 'ap', r: majority, w: majority },
    { conflicts: 'siblings' },
    { consistency: 'ap', r: 1, w: 1 },
    { consistency: 'ap', conflicts: conflicts === 'last-write-wins' ? 'merge' : 'last-write-wins' },
    { hintedHandoff: !hintedHandoff },
    { readRepair: !readRepair },
  ];

  const own = checkDesign(scenario, {});
  const config = candidates.find((each) => {
    const check = checkDesign(scenario, { config: each });
    return check.accepted && !isSame(check, own);
  });
  return { config, ...(hasOwnQuorums(scenario) && { quorum: 'cluster' }) };
}

export interface DesignLabel {
  /** Unique within the comparison. */
  readonly name: string;
  /** The settings in which the designs differ, as this one has them. */
  readonly differences: readonly string[];
}

/** A name is made of at most this many differences. */
const NAMED_DIFFERENCES = 3;

export function labelDesigns({ scenario, designs }: Comparison): readonly DesignLabel[] {
  const base = baseSettingsOf(scenario);
  const all = designs.map((design) => {
    const check = checkDesign(scenario, design);
    return flattenSettings(check.accepted ? check.settings : { ...base, ...design.config });
  });
  const baseValues = flattenSettings(base);
  const paths = [...new Set(['design', ...all.flatMap((values) => [...values.keys()])])];
  const differing = paths.filter((path) => all.some((values) => !isSame(values.get(path), all[0]?.get(path))));
  const shown = differing.includes('nodes') ? differing.filter((path) => path !== 'members') : differing;
  const doQuorumsDiffer = designs.some(({ quorum }) => quorum !== designs[0]?.quorum);

  const labels = designs.map(({ name, quorum, keys }, i) => {
    const values = all[i] ?? new Map();
    const keepsOwn = doQuorumsDiffer && quorum === undefined && hasOwnQuorums(withoutFillWrites(scenario));
    // Its cluster's R and W would name quorums that its requests did not use. They are needed only to tell it from its like.
    const omitsQuorums = keepsOwn && designs.filter((each) => each.quorum === undefined).length === 1;
    const named = omitsQuorums ? shown.filter((path) => path !== 'r' && path !== 'w') : shown;
    const differences = named.flatMap((path) => settingText(path, values.get(path), all));
    if (keepsOwn) differences.push('each request’s own R and W');
    if (doQuorumsDiffer && quorum === 'cluster' && !shown.includes('r')) differences.push(`R = ${values.get('r')}`);
    if (doQuorumsDiffer && quorum === 'cluster' && !shown.includes('w')) differences.push(`W = ${values.get('w')}`);
    if (quorum !== undefined && quorum !== 'cluster') differences.push(`R = W = ${quorum}`);
    if (keys !== undefined) differences.push(`traffic on ${countText(keys, 'key')}`);

    // A name that is cut short must not lose what the design changes to the settings that it leaves alone.
    const unchanged = named
      .filter((path) => isSame(values.get(path), baseValues.get(path)))
      .flatMap((path) => settingText(path, values.get(path), all));
    const changes = differences.filter((difference) => !unchanged.includes(difference));
    const inName = differences.length > NAMED_DIFFERENCES && changes.length > 0 ? changes : differences;
    return { name: name ?? (inName.slice(0, NAMED_DIFFERENCES).join(', ') || `Design ${i + 1}`), differences };
  });

  return labels.map((label, i) => {
    const isAmbiguous = labels.some((other) => other !== label && other.name === label.name);
    return isAmbiguous ? { ...label, name: `${label.name} (${i + 1})` } : label;
  });
}

/** The writes that fill a memtable have their own W, which the user never chose. */
function withoutFillWrites(scenario: Scenario): Scenario {
  if ('steps' in scenario) return scenario;

  const commands = scenario.commands.filter(
    ({ command }) => command.kind !== 'Request' || command.request.client !== FILL_CLIENT,
  );
  return { ...scenario, commands };
}

/** Returns each setting by its path. The nodes become their number and `members`, and the mode becomes `design`. */
function flattenSettings({ nodes, consistency, hintedHandoff, ...settings }: Settings): ReadonlyMap<string, unknown> {
  const entriesOf = (fields: Fields, prefix: string): [string, unknown][] =>
    Object.entries(fields).flatMap(([name, value]) =>
      isRecord(value) ? entriesOf(value, `${prefix}${name}.`) : [[prefix + name, value]],
    );

  return new Map([
    ['design', ['ap', 'cp', 'ca'].includes(consistency) ? designName({ consistency, hintedHandoff }) : consistency],
    ['nodes', Array.isArray(nodes) ? nodes.length : nodes],
    ['members', nodes],
    ...entriesOf(settings, ''),
  ]);
}

const SWITCHES: ReadonlyMap<string, string> = new Map([
  ['readRepair', 'read repair'],
  ['antiEntropy', 'anti-entropy'],
]);

/** Values that are too long to show. Each distinct one gets a number. */
const NUMBERED: ReadonlyMap<string, string> = new Map([
  ['members', 'node list'],
  ['mergeFunction', 'merge function'],
  ['mergeCall', 'merge call'],
  ['customFunction.source', 'custom function'],
]);

function settingText(path: string, value: unknown, all: readonly ReadonlyMap<string, unknown>[]): string | [] {
  if (value === undefined) return [];
  if (SWITCHES.has(path)) return `${value ? '' : 'no '}${SWITCHES.get(path)}`;
  if (NUMBERED.has(path)) return `${NUMBERED.get(path)} ${all.findIndex((each) => isSame(each.get(path), value)) + 1}`;

  switch (path) {
    case 'nodes':
      return countText(value as number, 'node');
    case 'n':
    case 'r':
    case 'w':
      return `${path.toUpperCase()} = ${value}`;
    case 'design':
    case 'conflicts':
    case 'replication':
    case 'placement':
      return String(value);
    default:
      return `${path} = ${value ?? 'unlimited'}`;
  }
}
