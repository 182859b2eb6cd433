// Types and helpers for a setting's UI metadata: label, description and allowed values.
import type { Settings } from '#simulator/trace/events/event.ts';
import { bytesText, durationText } from '../format/numbers';

interface SettingBase {
  /** Dotted path in the config, e.g. `link.loss`. */
  readonly name: string;
  readonly label: string;
  readonly description: string;
}

export interface NumberSetting extends SettingBase {
  readonly kind: 'number';
  readonly unit: 'count' | 'ms' | 'bytes' | 'probability';
  /** The inclusive minimum. For durations it is not enforced: the form accepts any value above 0. */
  readonly min: number;
  readonly max?: number | undefined;
  /** What an empty field means, if it is allowed. The setting is then null. */
  readonly whenEmpty?: string;
  /** Describes a limit that depends on other settings, e.g. `N` or `more than the gossip interval`. */
  readonly atMost?: string | undefined;
  /** Overrides the range text generated from the bounds. */
  readonly range?: string;
}

export interface ChoiceSetting extends SettingBase {
  readonly kind: 'choice';
  readonly options: readonly { readonly value: string; readonly label: string; readonly description: string }[];
}

export interface SwitchSetting extends SettingBase {
  readonly kind: 'switch';
}

export type Setting = NumberSetting | ChoiceSetting | SwitchSetting;

export interface SettingGroup {
  readonly title: string;
  readonly settings: readonly Setting[];
}

/** Returns the setting's value, or undefined if the config has no setting with this name. */
export const settingValue = (settings: Settings, name: string): unknown =>
  name
    .split('.')
    .reduce<unknown>(
      (part, step) => (typeof part === 'object' && part !== null ? (part as Record<string, unknown>)[step] : undefined),
      settings,
    );

/** Formats a value for display, e.g. `3 h`, `on` or `2.5 %`. */
export function valueText(setting: Setting, value: unknown): string {
  if (setting.kind === 'switch') return value === true ? 'on' : 'off';
  if (setting.kind === 'number' && value === null) return setting.whenEmpty ?? '';
  if (setting.kind === 'choice')
    return setting.options.find((option) => option.value === value)?.label ?? String(value);
  if (typeof value !== 'number') return String(value);
  switch (setting.unit) {
    case 'ms':
      return durationText(value);
    case 'bytes':
      return bytesText(value);
    case 'probability':
      return `${Number((value * 100).toPrecision(4))} %`;
    case 'count':
      return value.toLocaleString('en');
  }
}

/** Describes the allowed range, e.g. `1 to 64`. Undefined for non-numeric settings. */
export function rangeText(setting: Setting): string | undefined {
  if (setting.kind !== 'number') return undefined;
  const { unit, min, max, atMost, range } = setting;
  if (range !== undefined) return range;
  if (unit === 'ms')
    return [min < 1 ? 'more than 0 ms' : `at least ${min} ms`, ...(atMost === undefined ? [] : [atMost])].join(', ');
  if (unit === 'probability') return '0 to 1';
  if (unit === 'bytes')
    return max === undefined ? `at least ${bytesText(min)}` : `${bytesText(min)} to ${bytesText(max)}`;
  if (atMost !== undefined) return `${min} to ${atMost}`;
  return max === undefined ? `${min} or more` : `${min} to ${max.toLocaleString('en')}`;
}

/** Checks input against the setting's own bounds. The lab validates constraints between settings. */
export function isInRange(
  { unit, min, max = Number.POSITIVE_INFINITY, whenEmpty }: NumberSetting,
  typed: string,
): boolean {
  if (typed.trim() === '') return whenEmpty !== undefined;

  const value = Number(typed);
  const fits = unit === 'ms' ? value > 0 : value >= min;
  return fits && value <= max && (unit === 'ms' || unit === 'probability' || Number.isSafeInteger(value));
}

/** Returns the description of the selected option, or else of the setting. */
export const describeSetting = (setting: Setting, value: unknown): string =>
  (setting.kind === 'choice' ? setting.options.find((option) => option.value === value)?.description : undefined) ??
  setting.description;
