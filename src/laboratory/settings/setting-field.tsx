// Form field for one setting (number, choice or switch), with its description and range.
import { useId } from 'react';
import { Checkbox, Input, Select } from '../components/fields';
import { describeSetting, isInRange, type NumberSetting, rangeText, type Setting, valueText } from './setting';

interface SettingFieldProps {
  readonly setting: Setting;
  readonly value: string | boolean;
  /** Whether the form's validation error concerns this setting. */
  readonly refused?: boolean;
  readonly onChange: (value: string | boolean) => void;
}

export function SettingField({ setting, value, refused, onChange }: SettingFieldProps) {
  const id = useId();
  const control = { id, 'aria-describedby': `${id}description`, onChange };
  const help = (
    <p id={`${id}description`} className="mt-1 text-xs text-ink-2">
      {helpText(setting, value)}
    </p>
  );

  if (setting.kind === 'switch')
    return (
      <div className="pt-1">
        <Checkbox {...control} className="gap-2 *:size-4" checked={value === true}>
          {setting.label}
        </Checkbox>
        {help}
      </div>
    );

  return (
    <div>
      <label htmlFor={id} className="mb-1 block">
        {setting.label}
      </label>
      {setting.kind === 'choice' ? (
        <Select
          {...control}
          value={String(value)}
          aria-invalid={refused}
          options={setting.options.map(({ value, label }) => [value, label] as const)}
        />
      ) : (
        <Input
          {...control}
          type="number"
          placeholder={setting.whenEmpty}
          min={setting.min}
          max={setting.max}
          step={setting.unit === 'count' || setting.unit === 'bytes' ? 1 : 'any'}
          value={String(value)}
          aria-invalid={refused || !isInRange(setting, String(value))}
        />
      )}
      {help}
    </div>
  );
}

function helpText(setting: Setting, value: string | boolean): string {
  if (setting.kind !== 'number') return describeSetting(setting, value);
  const current = formatInLargerUnit(setting, value);
  return `${setting.description} (${rangeText(setting)})${current === undefined ? '' : ` Currently ${current}.`}`;
}

/** Formats a large duration or size in a more readable unit. Returns undefined for small values. */
function formatInLargerUnit(setting: NumberSetting, value: string | boolean): string | undefined {
  const amount = Number(value);
  const isLarge = (setting.unit === 'ms' && amount >= 60_000) || (setting.unit === 'bytes' && amount >= 1024);
  return isLarge && Number.isFinite(amount) ? valueText(setting, amount) : undefined;
}
