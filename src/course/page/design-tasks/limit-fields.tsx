// The builder's list of a design task's limits. Any figure of a comparison can have one.

import { X } from 'lucide-react';
import { Checkbox, Input, Select } from '#laboratory/components/fields.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import type { Limit } from '#simulator/analysis/comparison/limit-schema.ts';
import { isRegional, metricOf } from '#simulator/analysis/comparison/limits.ts';
import { METRICS } from '#simulator/analysis/comparison/metrics.ts';

interface LimitFieldsProps {
  readonly limits: readonly Limit[];
  /** The scenario's datacenters. */
  readonly regions: readonly string[];
  readonly onChange: (limits: Limit[]) => void;
}

const DEFAULT_MAX_MS = 200;

export function LimitFields({ limits, regions, onChange }: LimitFieldsProps) {
  const unused = METRICS.filter(({ name }) => limits.every((limit) => limit.figure !== name || limit.regions));
  const add = (figure: string) => onChange([...limits, { figure, max: figure.endsWith('Ms') ? DEFAULT_MAX_MS : 0 }]);

  return (
    <fieldset className="min-w-0 space-y-1.5">
      <legend className="mb-1 font-semibold">Limits that a design must meet</legend>
      {limits.map((limit, i) => (
        <LimitRow
          // biome-ignore lint/suspicious/noArrayIndexKey: a figure can have several limits, and a row has no state
          key={i}
          limit={limit}
          regions={isRegional(limit.figure) ? regions : []}
          onChange={(changed) => onChange(changed === undefined ? limits.toSpliced(i, 1) : limits.with(i, changed))}
        />
      ))}
      <Select
        aria-label="Add a limit"
        className="h-8 max-w-56 font-sans"
        value=""
        options={[['', 'Add a limit…'], ...unused.map(({ name, label }) => [name, label] as const)]}
        onChange={add}
      />
    </fieldset>
  );
}

interface LimitRowProps {
  readonly limit: Limit;
  readonly regions: readonly string[];
  /** Called with undefined to remove the limit. */
  readonly onChange: (limit: Limit | undefined) => void;
}

function LimitRow({ limit, regions, onChange }: LimitRowProps) {
  const { name, label, definition, of } = metricOf(limit);
  const isValid = limit.max >= 0;

  const change = (text: string) => onChange({ ...limit, max: text.trim() === '' ? Number.NaN : Number(text) });
  const changeRegion = (region: string, isOn: boolean) => {
    const chosen = regions.filter((each) => (each === region ? isOn : limit.regions?.includes(each)));
    onChange({ ...limit, regions: chosen.length > 0 ? chosen : undefined });
  };

  return (
    <div className="flex flex-wrap items-center gap-x-2">
      <span className="w-44 shrink-0 max-sm:w-full" title={definition}>
        {label}
      </span>
      at most
      <Input
        type="number"
        min={0}
        step="any"
        aria-label={`Limit on ${label}`}
        aria-invalid={!isValid}
        className="h-8 max-w-20"
        value={Number.isNaN(limit.max) ? '' : limit.max}
        onChange={change}
      />
      {name.endsWith('Ms') && 'ms'}
      {of !== undefined && (
        <Select
          aria-label={`Unit of ${label}`}
          className="h-8 max-w-28 font-sans"
          value={limit.percent ? 'percent' : 'in all'}
          options={['in all', 'percent']}
          onChange={(unit) => onChange({ ...limit, percent: unit === 'percent' || undefined })}
        />
      )}
      {regions.length > 0 && (
        <fieldset aria-label={`Regions of ${label}`} className="flex h-8 items-center gap-x-2">
          {limit.regions === undefined ? 'overall, or for' : 'for each of'}
          {regions.map((region) => (
            <Checkbox
              key={region}
              className="gap-1"
              checked={limit.regions?.includes(region) === true}
              onChange={(isOn) => changeRegion(region, isOn)}
            >
              {region}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <span className="flex-1 text-xs text-bad">{!isValid && 'Enter 0 or more.'}</span>
      <IconButton icon={X} label={`Remove the limit on ${label}`} onClick={() => onChange(undefined)} />
    </div>
  );
}
