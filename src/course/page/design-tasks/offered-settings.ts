// The settings that a teacher can offer in a design task, and the ones that a new task starts with.

import { REGION_LEVELS } from '#laboratory/selectors/datacenters.ts';
import { type NumberSetting, type Setting, settingValue } from '#laboratory/settings/setting.ts';
import { NODE_COUNT, SETTING_GROUPS } from '#laboratory/settings/settings-catalogue.ts';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { baseSettingsOf, checkDesign } from '#simulator/analysis/comparison/designs.ts';
import { MAX_SETTINGS, regionsOf, type TaskSetting } from '../../design/design-task';

type Option = TaskSetting['options'][number];

/** Has either a fixed list of options, or a number whose values the teacher types. */
export interface OfferedSetting extends TaskSetting {
  readonly number?: NumberSetting;
}

const MODE: OfferedSetting = {
  label: 'Mode',
  options: [
    { label: 'sloppy quorum', config: { consistency: 'ap', hintedHandoff: true } },
    { label: 'strict quorum', config: { consistency: 'ap', hintedHandoff: false } },
    { label: 'linearizable', config: { consistency: 'cp' } },
  ],
};

const LEVEL: OfferedSetting = {
  label: 'Consistency level',
  options: (['one', ...REGION_LEVELS, 'all'] as const).map((quorum) => ({ label: quorum, config: {}, quorum })),
};

function offer(setting: Setting): OfferedSetting {
  const { name, label } = setting;
  switch (setting.kind) {
    case 'number':
      return { label, options: [], number: setting };
    case 'choice':
      return { label, options: setting.options.map(({ value }) => ({ label: value, config: { [name]: value } })) };
    case 'switch':
      return {
        label,
        options: [true, false].map((isOn) => ({ label: isOn ? 'on' : 'off', config: { [name]: isOn } })),
      };
  }
}

export const OFFERED_SETTINGS: readonly OfferedSetting[] = [
  MODE,
  LEVEL,
  ...[...SETTING_GROUPS.flatMap(({ settings }) => settings), NODE_COUNT]
    .filter(({ name }) => name !== 'consistency' && name !== 'hintedHandoff')
    .map(offer),
];

export const numberOptions = ({ name }: NumberSetting, values: readonly number[]): Option[] =>
  [...new Set(values)].map((value) => ({ label: String(value), config: { [name]: value } }));

/** A number starts with values around the scenario's own. */
export function withSuggestedOptions(
  { label, options, number }: OfferedSetting,
  { scenario }: Comparison,
): TaskSetting {
  if (number === undefined) return { label, options };

  const base = baseSettingsOf(scenario);
  const own = number.name === 'nodes' ? base.nodes.length : Number(settingValue(base, number.name) ?? 100);
  if (number.name === 'r' || number.name === 'w') {
    const quorums = Array.from({ length: Math.min(base.n, 5) }, (_, i) => i + 1);
    return { label, options: numberOptions(number, quorums) };
  }

  if (number.unit === 'probability') return { label, options: numberOptions(number, [0, own || 0.05]) };
  const values = number.unit === 'ms' ? [Math.ceil(own / 2), own, 3 * own] : [Math.ceil(own / 2), own, 2 * own];
  return { label, options: numberOptions(number, values) };
}

const DEFAULT_NUMBERS = ['r', 'w', 'replicaTimeoutMs'];

/** Offers what differs between the comparison's designs, or else the level of regions, or else the usual settings. */
export function initialSettings(comparison: Comparison): TaskSetting[] {
  const designs = comparison.designs.flatMap((design) => {
    const check = checkDesign(comparison.scenario, design);
    return check.accepted ? [check.settings] : [];
  });
  const isInSomeDesign = ({ config, quorum }: Option): boolean =>
    quorum === undefined
      ? designs.some((design) => Object.entries(config).every(([name, value]) => settingValue(design, name) === value))
      : comparison.designs.some((design) => design.quorum === quorum);

  const differing = OFFERED_SETTINGS.map(({ label, options, number }): TaskSetting => {
    if (number === undefined) return { label, options: options.filter(isInSomeDesign) };

    const values = designs
      .map((design) => settingValue(design, number.name))
      .filter((each) => typeof each === 'number')
      .sort((a, b) => a - b);
    return { label, options: numberOptions(number, values) };
  }).filter(({ options }) => options.length > 1);
  if (differing.length > 0) return differing.slice(0, MAX_SETTINGS);

  if (regionsOf(comparison.scenario).length > 0) return [LEVEL];

  const numbers = OFFERED_SETTINGS.filter(({ number }) => DEFAULT_NUMBERS.includes(number?.name ?? ''));
  const conflicts = OFFERED_SETTINGS.filter(({ options }) => options.some(({ config }) => 'conflicts' in config));
  return [
    ...numbers.map((setting) => withSuggestedOptions(setting, comparison)),
    ...conflicts.map(({ label, options }) => ({
      label,
      options: options.filter(({ config }) => config.conflicts !== 'merge'),
    })),
  ];
}
