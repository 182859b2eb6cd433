// Dialog for creating a cluster. Its settings, seed and executor cannot change afterwards.
import { type FormEvent, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import type { ExecutorName } from '../../../../lab/api/lab-api';
import { THREE_REGIONS, TWO_REGIONS } from '../../../../lab/settings/region-presets';
import { checkSettings, defaultSettings } from '../../../../lab/settings/validate-settings';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Input, Select } from '../../../components/fields';
import { Heading } from '../../../components/heading';
import { SegmentedControl } from '../../../components/segmented-control';
import { useLab } from '../../../context/lab-context';
import { type ConfigInput, usePage } from '../../../context/page-context';
import { MAIN_RUN, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import {
  configFromForm,
  datacentersInForm,
  type NodeFormValues,
  parseNumberField,
  resizedNodes,
  toFormValues,
  toNodeFormValues,
} from './cluster-form';
import { MergeFunctionField } from './merge-function-field';
import { isInRange, type NumberSetting } from './setting';
import { SettingField } from './setting-field';
import { NODE_COUNT, settingGroupsFor } from './settings-catalogue';
import { ValidationSummary } from './validation-summary';
import { isErrorAboutSetting } from './validation-text';

const EXECUTORS = [
  { value: 'workers', label: 'Workers', title: 'One Web Worker per node, disks in IndexedDB' },
  { value: 'in-process', label: 'Simulation', title: 'One thread, disks in memory' },
] as const;

const SEED: NumberSetting = {
  kind: 'number',
  name: 'seed',
  label: 'Seed',
  description: 'The same settings, seed and commands give the same run.',
  unit: 'count',
  min: Number.MIN_SAFE_INTEGER,
  range: 'any whole number',
};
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
const DEFAULT_SEED = '1';
const MAX_CUSTOM_NODES = 128;
const PRESETS: Readonly<Record<string, ConfigInput>> = {
  'One region': {},
  'Two regions': TWO_REGIONS,
  'Three regions': THREE_REGIONS,
  'Strict quorum (CP)': { consistency: 'cp' },
};

const validateSeed = (typed: string): string | undefined =>
  isInRange(SEED, typed)
    ? undefined
    : `The seed must be a whole number, at most ${Number.MAX_SAFE_INTEGER.toLocaleString('en')}.`;

export function NewClusterDialog({ onClose }: { readonly onClose: () => void }) {
  const lab = useLab();
  const { create } = usePage();
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const [values, setValues] = useState(() => toFormValues(lab.config));
  const [nodes, setNodes] = useState(() => toNodeFormValues(lab.config));
  const [seed, setSeed] = useState(String(lab.seed));
  const [executor, setExecutor] = useState<ExecutorName>(lab.executor);
  const [problem, setProblem] = useState<string>();
  const [busy, setBusy] = useState(false);
  const datacenters = datacentersInForm(values);

  const setFieldValue = (name: string, value: string | boolean) => {
    setProblem(undefined);
    setValues({ ...values, [name]: value });
    if (name === NODE_COUNT.name)
      setNodes(
        resizedNodes(nodes, Math.min(MAX_CUSTOM_NODES, Math.max(0, Math.floor(Number(value)) || 0)), datacenters),
      );
  };

  const applyPreset = (preset: ConfigInput) => {
    const settings = defaultSettings(preset);
    setProblem(undefined);
    setValues(toFormValues(settings));
    setNodes(toNodeFormValues(settings));
  };

  const resetToDefaults = () => {
    applyPreset({});
    setSeed(DEFAULT_SEED);
  };

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    setBusy(true);
    setProblem(undefined);
    try {
      await create(configFromForm(values, nodes), { seed: parseNumberField(seed), executor });
      useUiStore.getState().choose({ promptDismissed: true }); // the first screen would hide the chosen settings
    } catch (thrown) {
      setProblem(thrownMessage(thrown));
      setBusy(false);
    }
  };

  const check = checkSettings(configFromForm(values, nodes), executor);
  const validationError = check.accepted ? undefined : check.message;

  return (
    <DialogFrame
      wide
      title="New cluster"
      description={`Replaces ${isMainRun ? 'the current cluster' : 'your own cluster (not the run you are viewing)'} and erases its disks. Settings cannot be changed after creation.`}
      onClose={onClose}
      footer={
        <>
          <ValidationSummary check={check} problem={problem ?? validateSeed(seed)} />
          <Button className="mr-auto" onClick={resetToDefaults}>
            Defaults
          </Button>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="new-cluster" disabled={busy}>
            {busy ? 'Starting…' : 'Create cluster'}
          </Button>
        </>
      }
    >
      <form id="new-cluster" onSubmit={(event) => void submit(event)} noValidate className="space-y-6">
        <section aria-label="Presets" className="flex flex-wrap items-center gap-2">
          <span className="text-ink-2 max-sm:basis-full">Load a preset</span>
          {Object.entries(PRESETS).map(([name, preset]) => (
            <Button key={name} size="small" onClick={() => applyPreset(preset)}>
              {name}
            </Button>
          ))}
        </section>
        <section aria-label="Run" className="grid gap-x-5 gap-y-3 sm:grid-cols-2 md:grid-cols-3">
          <div>
            <p className="mb-1">Executor</p>
            <SegmentedControl label="Executor" value={executor} options={EXECUTORS} onChange={setExecutor} />
          </div>
          <SettingField
            setting={NODE_COUNT}
            value={values.nodes ?? ''}
            onChange={(value) => setFieldValue('nodes', value)}
          />
          <SettingField
            setting={SEED}
            value={seed}
            onChange={(value) => {
              setProblem(undefined);
              setSeed(String(value));
            }}
          />
          <div className="sm:col-span-2 md:col-span-3">
            <NodeFields nodes={nodes} datacenters={datacenters} onChange={setNodes} />
          </div>
          {RING_NUMBERS.map(({ name, label, example, description }) => (
            <div key={name}>
              <p className="mb-1">{label}</p>
              <Input
                aria-label={label}
                value={String(values[name] ?? '')}
                placeholder={example}
                onChange={(typed) => setFieldValue(name, typed)}
              />
              <p className="mt-1 text-ink-2 text-xs">{description}</p>
            </div>
          ))}
        </section>
        {settingGroupsFor(datacenters).map((group) => (
          <fieldset key={group.title}>
            <legend>
              <Heading>{group.title}</Heading>
            </legend>
            <div className="mt-2 grid gap-x-5 gap-y-4 sm:grid-cols-2 md:grid-cols-3">
              {group.settings.map((setting) => (
                <SettingField
                  key={setting.name}
                  setting={setting}
                  value={values[setting.name] ?? ''}
                  refused={isErrorAboutSetting(validationError, setting.name)}
                  onChange={(value) => setFieldValue(setting.name, value)}
                />
              ))}
              {group.settings.some(({ name }) => name === 'conflicts') && (
                <MergeFunctionField values={values} onChange={(text) => setFieldValue('mergeFunction', text)} />
              )}
            </div>
          </fieldset>
        ))}
      </form>
    </DialogFrame>
  );
}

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
  const changeNode = (index: number, part: Partial<NodeFormValues>) =>
    onChange(nodes.map((node, i) => (i === index ? { ...node, ...part } : node)));
  return (
    <div className="mt-3">
      <p className="mb-1 text-ink-2">
        Name, capacity (1 to 64){datacenters.length > 0 && ', datacenter'}, and optional rack and ring positions of each
        node
      </p>
      <div className="flex flex-wrap gap-x-12 gap-y-2">
        {nodes.map(({ id: name, capacity, rack, dc, tokens = '' }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the name is being edited, and rows never move
          <div key={index} className="flex items-center gap-1.5 font-mono text-xs">
            <Input
              value={name}
              maxLength={32}
              aria-label={`Name of node ${index + 1}`}
              onChange={(typed) => changeNode(index, { id: typed })}
              className="h-7 max-w-16"
            />
            <Input
              type="number"
              min={CAPACITY.min}
              max={CAPACITY.max}
              value={capacity}
              aria-label={`Capacity of ${name}`}
              aria-invalid={!isInRange(CAPACITY, capacity)}
              onChange={(typed) => changeNode(index, { capacity: typed })}
              className="h-7 max-w-16"
            />
            {dc !== undefined && (
              <Select
                value={dc}
                aria-label={`Datacenter of ${name}`}
                options={datacenters}
                onChange={(chosen) => changeNode(index, { dc: chosen })}
                className="h-7 max-w-24"
              />
            )}
            <Input
              value={rack}
              maxLength={32}
              placeholder="rack"
              aria-label={`Rack of ${name}`}
              onChange={(typed) => changeNode(index, { rack: typed })}
              className="h-7 max-w-20"
            />
            <Input
              value={tokens}
              placeholder="positions"
              aria-label={`Positions of ${name}`}
              onChange={(typed) => changeNode(index, { tokens: typed })}
              className="h-7 max-w-24"
            />
          </div>
        ))}
      </div>
    </div>
  );
}
