// The form for the settings of a new cluster or a design. The main trade-offs come first, and the rest is folded away.

import { type ReactNode, useId } from 'react';
import { MAX_CLUSTER_NODES } from '#base/cluster-size.ts';
import type { SettingsCheck } from '#simulator/lab/settings/validate-settings.ts';
import { Button } from '../components/button';
import { Input, Select, TextArea } from '../components/fields';
import { Heading } from '../components/heading';
import { type MergeCode, useProducts } from '../context/products';
import {
  type ClusterForm,
  datacentersInForm,
  dcLinksInForm,
  type FormValues,
  mergeCodeFormValues,
  type NodeFormValues,
  resizedNodes,
} from './cluster-form';
import { isInRange, type NumberSetting, type Setting } from './setting';
import { SettingField } from './setting-field';
import { NODE_COUNT, REPLICAS_PREFIX, settingGroupsFor } from './settings-catalogue';
import { isErrorAboutSetting } from './validation-text';

interface SettingsFormProps {
  readonly form: ClusterForm;
  readonly check: SettingsCheck;
  readonly onChange: (form: ClusterForm) => void;
  /** Further fields, after the main settings and at the top of the folded ones. */
  readonly children?: ReactNode;
  readonly folded?: ReactNode;
}

const MAIN_SETTINGS = ['n', 'r', 'w', 'consistency', 'conflicts'];
const GRID = 'grid gap-x-5 gap-y-3 sm:grid-cols-2 md:grid-cols-3';
const RING_NUMBERS = [
  {
    name: 'tokenRange',
    label: 'Token range',
    example: '0 to 63',
    description: 'Optional. Replaces 64-bit hashes, so that you can choose the positions.',
  },
  {
    name: 'keyTokens',
    label: 'Key positions',
    example: 'lamp = 41, pen = 7',
    description: 'Other keys hash into the token range.',
  },
] as const;

const isMain = ({ name }: Setting): boolean => MAIN_SETTINGS.includes(name) || name.startsWith(REPLICAS_PREFIX);

export function SettingsForm({ form, check, onChange, children, folded }: SettingsFormProps) {
  const { values, nodes } = form;
  const datacenters = datacentersInForm(values);
  const groups = settingGroupsFor(datacenters);

  const setValue = (name: string, value: string | boolean) => {
    const count = Math.min(MAX_CLUSTER_NODES, Math.max(0, Math.floor(Number(value)) || 0));
    onChange({
      values: { ...values, [name]: value },
      nodes: name === NODE_COUNT.name ? resizedNodes(nodes, count, datacenters) : nodes,
    });
  };

  const fieldOf = (setting: Setting) => (
    <SettingField
      key={setting.name}
      setting={setting}
      value={values[setting.name] ?? ''}
      refused={setting !== NODE_COUNT && isErrorAboutSetting(check, setting.name)}
      onChange={(value) => setValue(setting.name, value)}
    />
  );

  return (
    <>
      <div className={`${GRID} grid-cols-2`}>
        {groups.flatMap(({ settings }) => settings.filter(isMain)).map(fieldOf)}
        {fieldOf(NODE_COUNT)}
        <MergeFunctionField
          values={values}
          onChange={(changed) => onChange({ values: { ...values, ...changed }, nodes })}
        />
        {children}
      </div>
      <details className="mt-3">
        <summary className="cursor-pointer py-1 font-medium">More settings</summary>
        {folded && <Group title="Run">{folded}</Group>}
        {groups.map(({ title, settings }) => (
          <Group key={title} title={title}>
            {settings.filter((setting) => !isMain(setting)).map(fieldOf)}
            {settings.some(({ name }) => name.startsWith(REPLICAS_PREFIX)) && (
              <DistanceFields values={values} onChange={(json) => setValue('dcLinks', json)} />
            )}
          </Group>
        ))}
        <Group title="Racks and positions">
          <NodeFields
            nodes={nodes}
            datacenters={datacenters}
            onChange={(changed) => onChange({ values, nodes: changed })}
          />
          {RING_NUMBERS.map(({ name, label, example, description }) => (
            <div key={name}>
              <p className="mb-1">{label}</p>
              <Input
                aria-label={label}
                value={String(values[name] ?? '')}
                placeholder={example}
                onChange={(typed) => setValue(name, typed)}
              />
              <p className="mt-1 text-ink-2 text-xs">{description}</p>
            </div>
          ))}
        </Group>
      </details>
    </>
  );
}

const Group = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <fieldset className="mt-5 min-w-0">
    <legend>
      <Heading>{title}</Heading>
    </legend>
    <div className={`mt-2 ${GRID}`}>{children}</div>
  </fieldset>
);

interface NodeFieldsProps {
  readonly nodes: readonly NodeFormValues[];
  readonly datacenters: readonly string[];
  readonly onChange: (nodes: readonly NodeFormValues[]) => void;
}

const MAX_NODES = 12;
const CAPACITY: NumberSetting = {
  kind: 'number',
  name: 'capacity',
  label: 'Capacity',
  description: 'The node’s relative share of the ring.',
  unit: 'count',
  min: 1,
  max: 64,
};

function NodeFields({ nodes, datacenters, onChange }: NodeFieldsProps) {
  if (nodes.length === 0 || nodes.length > MAX_NODES) return null;

  return (
    <div className="col-span-full">
      <p className="mb-1 text-ink-2">
        Name, capacity (1 to 64){datacenters.length > 0 && ', datacenter'}, and optional rack and ring positions of each
        node
      </p>
      <div className="flex flex-wrap gap-x-12 gap-y-2">
        {nodes.map((node, index) => {
          const { id: name, capacity, dc } = node;
          const field = (part: keyof NodeFormValues, label: string, width: string) => ({
            value: node[part] ?? '',
            'aria-label': label,
            onChange: (typed: string) => onChange(nodes.with(index, { ...node, [part]: typed })),
            className: `h-7 ${width}`,
          });

          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: the name is being edited, and rows never move
            <div key={index} className="flex items-center gap-1.5 font-mono text-xs">
              <Input {...field('id', `Name of node ${index + 1}`, 'max-w-16')} maxLength={32} />
              <Input
                {...field('capacity', `Capacity of ${name}`, 'max-w-16')}
                type="number"
                min={CAPACITY.min}
                max={CAPACITY.max}
                aria-invalid={!isInRange(CAPACITY, capacity)}
              />
              {dc !== undefined && (
                <Select {...field('dc', `Datacenter of ${name}`, 'max-w-24')} options={datacenters} />
              )}
              <Input {...field('rack', `Rack of ${name}`, 'max-w-20')} maxLength={32} placeholder="rack" />
              <Input {...field('tokens', `Positions of ${name}`, 'max-w-24')} placeholder="positions" />
            </div>
          );
        })}
      </div>
    </div>
  );
}

/** The latency of each pair of datacenters that has a link of its own. */
function DistanceFields({
  values,
  onChange,
}: {
  readonly values: FormValues;
  readonly onChange: (json: string) => void;
}) {
  const links = dcLinksInForm(values);

  return links.map((link, i) => {
    const label = `Latency between ${link.between.join(' and ')} (ms)`;
    const change = (typed: string) => {
      const latency = typed.trim() === '' ? undefined : { minMs: Number(typed), maxMs: Number(typed) };
      onChange(JSON.stringify(links.with(i, { ...link, latency })));
    };

    return (
      <div key={label}>
        <p className="mb-1">{label}</p>
        <Input aria-label={label} type="number" value={link.latency?.maxMs ?? ''} onChange={change} />
      </div>
    );
  });
}

interface MergeFunctionFieldProps {
  readonly values: FormValues;
  readonly onChange: (changed: FormValues) => void;
}

const useNoMergeCode = (): MergeCode => ({});

/** Input for a custom merge function, shown only when `conflicts` is `merge`. */
function MergeFunctionField({ values, onChange }: MergeFunctionFieldProps) {
  const id = useId();
  const { useMergeCode = useNoMergeCode } = useProducts().find((product) => 'useMergeCode' in product) ?? {};
  const code = useMergeCode();
  const draft = code.mergeFunction;
  const text = String(values.mergeFunction ?? '');
  if (values.conflicts !== 'merge') return null;

  const applyDraft = () => onChange(mergeCodeFormValues(code));
  return (
    <div className="col-span-full">
      <label htmlFor={id} className="mb-1 block">
        Merge function
      </label>
      <TextArea
        id={id}
        rows={text === '' ? 1 : 6}
        value={text}
        placeholder="(base, siblings) => …"
        spellCheck={false}
        aria-describedby={`${id}description`}
        onChange={(mergeFunction) => onChange({ mergeFunction })}
        className="block resize-y py-1.5"
      />
      <p id={`${id}description`} className="mt-1 text-xs text-ink-2">
        Replaces the built-in three-way merge. Leave empty to use the built-in merge.{' '}
        {draft !== undefined && draft !== text && (
          <Button look="link" onClick={applyDraft}>
            Use the function you wrote
          </Button>
        )}
      </p>
      {text.trim() !== '' && (
        <label className="mt-2 block">
          Call
          <TextArea
            rows={1}
            value={String(values.mergeCall ?? '')}
            placeholder="Optional, such as merge(local, remote).value"
            spellCheck={false}
            onChange={(mergeCall) => onChange({ mergeCall })}
            className="mt-1 block resize-y py-1.5"
          />
        </label>
      )}
    </div>
  );
}
