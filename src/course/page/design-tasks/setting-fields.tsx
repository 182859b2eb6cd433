// The builder's list of the settings that students may change, each with its options.
import { X } from 'lucide-react';
import { useState } from 'react';
import { Checkbox, Input, Select } from '#laboratory/components/fields.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { isInRange, type NumberSetting, rangeText } from '#laboratory/settings/setting.ts';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { MAX_OPTIONS, MAX_SETTINGS, type TaskSetting } from '../../design/design-task';
import { numberOptions, OFFERED_SETTINGS, withSuggestedOptions } from './offered-settings';

interface SettingFieldsProps {
  readonly source: Comparison;
  readonly settings: readonly TaskSetting[];
  readonly onChange: (settings: TaskSetting[]) => void;
}

export function SettingFields({ source, settings, onChange }: SettingFieldsProps) {
  const unused = OFFERED_SETTINGS.filter(({ label }) => settings.every((each) => each.label !== label));
  const add = (label: string) => {
    const offered = unused.find((each) => each.label === label);
    if (offered !== undefined) onChange([...settings, withSuggestedOptions(offered, source)]);
  };

  return (
    <fieldset className="min-w-0 space-y-1.5">
      <legend className="mb-1 font-semibold">Settings that students may change</legend>
      {settings.map((setting, i) => (
        <fieldset key={setting.label} aria-label={setting.label} className="flex min-w-0 items-start gap-x-2">
          <span className="w-44 shrink-0 pt-1.5 max-sm:w-24">{setting.label}</span>
          <OptionFields setting={setting} onChange={(options) => onChange(settings.with(i, { ...setting, options }))} />
          <IconButton icon={X} label={`Remove ${setting.label}`} onClick={() => onChange(settings.toSpliced(i, 1))} />
        </fieldset>
      ))}
      <Select
        aria-label="Add a setting"
        className="h-8 max-w-56 font-sans"
        value=""
        disabled={settings.length >= MAX_SETTINGS}
        options={[['', 'Add a setting…'], ...unused.map(({ label }) => label)]}
        onChange={add}
      />
    </fieldset>
  );
}

interface OptionFieldsProps {
  readonly setting: TaskSetting;
  readonly onChange: (options: TaskSetting['options']) => void;
}

function OptionFields({ setting, onChange }: OptionFieldsProps) {
  // A setting that was written in the file keeps the options that it came with.
  const [written] = useState(setting);
  const offered = OFFERED_SETTINGS.find(({ label }) => label === setting.label);
  if (offered?.number !== undefined)
    return <NumberList number={offered.number} setting={setting} onChange={onChange} />;

  const { options } = offered ?? written;
  const isChosen = (label: string) => setting.options.some((option) => option.label === label);
  return (
    <div className="flex flex-1 flex-wrap gap-x-4">
      {options.map(({ label }) => (
        <Checkbox
          key={label}
          className="h-8 gap-1.5"
          checked={isChosen(label)}
          onChange={(isOn) => onChange(options.filter((each) => (each.label === label ? isOn : isChosen(each.label))))}
        >
          {label}
        </Checkbox>
      ))}
      {setting.options.length < 2 && <p className="basis-full text-xs text-bad">Tick at least two options.</p>}
    </div>
  );
}

function NumberList({ number, setting, onChange }: OptionFieldsProps & { readonly number: NumberSetting }) {
  const [typed, setTyped] = useState(() => setting.options.map(({ label }) => label).join(', '));
  const isValid = setting.options.length >= 2;

  const change = (text: string) => {
    const words = text.split(/[\s,;]+/).filter((word) => word !== '');
    const fits = words.length <= MAX_OPTIONS && words.every((word) => isInRange(number, word));
    setTyped(text);
    onChange(fits ? numberOptions(number, words.map(Number)) : []);
  };

  return (
    <div className="min-w-0 flex-1">
      <Input aria-label={`Options of ${setting.label}`} aria-invalid={!isValid} value={typed} onChange={change} />
      {!isValid && (
        <p className="text-xs text-bad">
          List 2 to {MAX_OPTIONS} different numbers ({rangeText(number)}), separated by commas.
        </p>
      )}
    </div>
  );
}
