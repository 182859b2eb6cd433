// The builder's list of a design task's limits. Any figure of a comparison can have one.
import { X } from 'lucide-react';
import { useState } from 'react';
import { METRICS } from '../../../../analysis/comparison/metrics';
import type { Limit } from '../../../../course/design/design-task';
import { metricOf } from '../../../../course/design/limits';
import { Input, Select } from '../../../components/fields';
import { IconButton } from '../../../components/icon-button';

interface LimitFieldsProps {
  readonly limits: readonly Limit[];
  readonly onChange: (limits: Limit[]) => void;
}

const DEFAULT_MAX_MS = 200;

export function LimitFields({ limits, onChange }: LimitFieldsProps) {
  const unused = METRICS.filter(({ name }) => limits.every(({ figure }) => figure !== name));
  const add = (figure: string) => onChange([...limits, { figure, max: figure.endsWith('Ms') ? DEFAULT_MAX_MS : 0 }]);

  return (
    <fieldset className="min-w-0 space-y-1.5">
      <legend className="mb-1 font-semibold">Limits that a design must meet</legend>
      {limits.map((limit, i) => (
        <LimitRow
          key={limit.figure}
          limit={limit}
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
      {limits.every(({ figure }) => figure !== 'failed') && (
        <p className="text-ink-2">Without a limit on failed requests, a design can pass by rejecting most of them.</p>
      )}
    </fieldset>
  );
}

interface LimitRowProps {
  readonly limit: Limit;
  /** Called with undefined to remove the limit. */
  readonly onChange: (limit: Limit | undefined) => void;
}

function LimitRow({ limit, onChange }: LimitRowProps) {
  const { name, label, definition, of } = metricOf(limit);
  const [typed, setTyped] = useState(String(limit.max));
  const isValid = limit.max >= 0;

  const change = (text: string) => {
    setTyped(text);
    onChange({ ...limit, max: text.trim() === '' ? Number.NaN : Number(text) });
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
        value={typed}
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
      <span className="flex-1 text-xs text-bad">{!isValid && 'Enter 0 or more.'}</span>
      <IconButton icon={X} label={`Remove the limit on ${label}`} onClick={() => onChange(undefined)} />
    </div>
  );
}
