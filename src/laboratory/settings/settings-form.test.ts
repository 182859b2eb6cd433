import { describe, expect, it } from 'vitest';
import { THREE_REGIONS, TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { checkSettings, defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import { configFromForm, resizedNodes, toFormValues, toNodeFormValues } from './cluster-form';
import { isInRange, rangeText, settingValue, valueText } from './setting';
import { SETTING_GROUPS } from './settings-catalogue';
import { isErrorAboutSetting, withFormLabels } from './validation-text';

const all = SETTING_GROUPS.flatMap((group) => group.settings);
const settingsFor = (config: unknown) => {
  const check = checkSettings(config, 'in-process');
  if (!check.accepted) throw new Error(check.message);
  return check.settings;
};

describe('the settings form', () => {
  it('describes every cluster setting exactly once', () => {
    const paths = (part: object, before = ''): string[] =>
      Object.entries(part).flatMap(([name, value]) =>
        typeof value === 'object' && value !== null ? paths(value, `${before}${name}.`) : `${before}${name}`,
      );
    const { nodes: _, ...scalars } = defaultSettings();
    expect(all.map(({ name }) => name).sort()).toEqual(paths(scalars).sort());
    for (const setting of all) expect(setting.description).toMatch(/\.$/);
  });

  it('spreads any number of nodes evenly over the regions', () => {
    const settings = defaultSettings(TWO_REGIONS);
    const nodes = resizedNodes(toNodeFormValues(settings), 1000, ['east', 'west']);
    const large = settingsFor(configFromForm({ ...toFormValues(settings), nodes: '1000' }, nodes));
    expect(large.nodes.filter(({ dc }) => dc === 'west')).toHaveLength(500);
  });

  it('reads node names, ring positions and key positions, and shows them again', () => {
    const values = {
      ...toFormValues(defaultSettings()),
      nodes: '3',
      tokenRange: '-8 to 63',
      keyTokens: 'a:1 = 41, b: -2',
    };
    const nodes = ['22, 51', '-5', ''].map((tokens, i) => ({ id: 'ABC'.charAt(i), capacity: '1', rack: '', tokens }));
    const settings = settingsFor(configFromForm(values, nodes));
    expect(settings).toMatchObject({ tokenRange: [-8, 63], keyTokens: { 'a:1': 41, b: -2 } });
    expect(settings.nodes.map(({ tokens }) => tokens)).toEqual([[22, 51], [-5], [36]]);
    expect(settingsFor(configFromForm(toFormValues(settings), toNodeFormValues(settings)))).toEqual(settings);
  });

  it('states the bounds that the lab enforces', () => {
    const isRejected = (name: string, value: number) => {
      const values = { ...toFormValues(defaultSettings()), [name]: String(value) };
      return !checkSettings(configFromForm(values, []), 'in-process').accepted;
    };
    for (const setting of all) {
      if (setting.kind !== 'number') continue;
      expect(
        isRejected(setting.name, setting.unit === 'count' || setting.unit === 'bytes' ? setting.min - 1 : -0.001),
        setting.name,
      ).toBe(true);
      if (setting.max !== undefined) expect(isRejected(setting.name, setting.max + 1), setting.name).toBe(true);
    }
  });

  it('flags a value as out of range exactly when the lab does', () => {
    const defaults = toFormValues(defaultSettings());
    for (const setting of all) {
      if (setting.kind !== 'number') continue;
      expect(isInRange(setting, String(defaults[setting.name])), setting.name).toBe(true);
      expect(isInRange(setting, ''), setting.name).toBe(setting.name === 'serviceRate');
      for (const typed of ['-7e30', '-1', 'x']) expect(isInRange(setting, typed), setting.name).toBe(false);
      if (setting.max !== undefined) expect(isInRange(setting, String(setting.max + 1)), setting.name).toBe(false);
      if (setting.unit !== 'ms') expect(isInRange(setting, String(setting.min)), setting.name).toBe(true);
      if (setting.unit === 'count') expect(isInRange(setting, '1.5'), setting.name).toBe(false);
    }
  });

  it('fails validation if a node’s capacity is left empty', () => {
    const nodes = resizedNodes([{ id: 'n1', capacity: '', rack: '' }], 5);
    expect(checkSettings(configFromForm(toFormValues(defaultSettings()), nodes), 'in-process').accepted).toBe(false);
  });

  it('offers every option that the lab accepts', () => {
    for (const setting of all) {
      const value = settingValue(defaultSettings(), setting.name);
      if (setting.kind === 'choice') expect(setting.options.map((option) => option.value)).toContain(value);
      for (const option of setting.kind === 'choice' ? setting.options : [])
        expect(checkSettings({ [setting.name]: option.value }, 'in-process').accepted, option.value).toBe(true);
      if (setting.kind === 'switch') expect(value).toBeTypeOf('boolean');
      if (setting.kind === 'number' && setting.whenEmpty === undefined) expect(value).toBeTypeOf('number');
    }
  });

  it('round-trips settings, including node names, capacities and racks', () => {
    const settings = settingsFor({
      nodes: [{ id: 'a', capacity: 2, rack: 'east' }, { id: 'b' }, { id: 'c' }, { id: 'n1' }],
      n: 2,
      serviceRate: 20,
      link: { loss: 0.25 },
      placement: 'equal-partitions',
    });
    expect(settingsFor(configFromForm(toFormValues(settings), toNodeFormValues(settings)))).toEqual(settings);
    expect(settingsFor(configFromForm(toFormValues(defaultSettings()), toNodeFormValues(defaultSettings())))).toEqual(
      defaultSettings(),
    );
  });

  it('round-trips datacenters and spreads new nodes over them', () => {
    const unequal = { ...THREE_REGIONS, dcLinks: [{ between: ['us', 'eu'], latency: 40 }] };
    for (const settings of [TWO_REGIONS, THREE_REGIONS, unequal].map(settingsFor))
      expect(settingsFor(configFromForm(toFormValues(settings), toNodeFormValues(settings)))).toEqual(settings);
    const grown = resizedNodes(toNodeFormValues(settingsFor(TWO_REGIONS)), 10, ['east', 'west']);
    expect(grown.slice(8).map(({ dc }) => dc)).toEqual(['east', 'west']);
  });

  it('preserves existing nodes when the count changes', () => {
    const three = toNodeFormValues(settingsFor({ nodes: [{ id: 'n2', capacity: 3 }, { id: 'x' }, { id: 'n1' }] }));
    expect(resizedNodes(three, 5).map(({ id }) => id)).toEqual(['n2', 'x', 'n1', 'n3', 'n4']);
    expect(resizedNodes(three, 1)).toEqual([{ id: 'n2', capacity: '3', rack: '' }]);
  });

  it('formats values in readable units', () => {
    const text = (name: string, value: unknown) => {
      const setting = all.find((each) => each.name === name);
      return setting === undefined ? undefined : [valueText(setting, value), rangeText(setting)];
    };
    expect(text('hintWindowMs', 10_800_000)).toEqual(['3 h', 'more than 0 ms']);
    expect(text('link.loss', 0.025)).toEqual(['2.5 %', '0 to 1']);
    expect(text('readRepair', false)).toEqual(['off', undefined]);
    expect(text('w', 2)).toEqual(['2', '1 to N']);
    expect(text('serviceRate', null)).toEqual(['unlimited', '1 to 100,000']);
    expect(text('merkleBuckets', 64)).toEqual(['64', '4 to 1,024']);
    expect(text('fanout', 3)).toEqual(['3', '1 to 64']);
  });

  it('uses form labels in validation errors and marks the fields', () => {
    const check = checkSettings({ r: 9, merkleBuckets: 3, link: { loss: 2 } }, 'in-process');
    const wrong = all.filter(({ name }) => isErrorAboutSetting(check, name)).map(({ name }) => name);
    expect(wrong.toSorted()).toEqual(['link.loss', 'merkleBuckets']);
    expect(withFormLabels(check.accepted ? [] : check.problems)).toContain(
      '“Merkle tree buckets”: must be a power of two',
    );
    const quorum = checkSettings({ r: 9 }, 'in-process');
    expect(isErrorAboutSetting(quorum, 'r')).toBe(true);
    expect(isErrorAboutSetting(quorum, 'n')).toBe(false);
  });
});
