// Dialog for creating a cluster. Its settings, seed and executor cannot change afterwards.

import { type FormEvent, useEffect, useState } from 'react';
import { isLargeCluster, MAX_SMALL_CLUSTER_SIZE } from '#base/cluster-size.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import { isStandIn, standInReasonOf } from '#simulator/lab/browser-session/page-lab.ts';
import { pageTokensPerNode } from '#simulator/lab/settings/page-tokens.ts';
import { PAGE_THREE_REGIONS, PAGE_TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { checkSettings, defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import { navigate } from '../browser/address';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { SegmentedControl } from '../components/segmented-control';
import { useLab, useViewSelector } from '../context/lab-context';
import { type ConfigInput, usePage } from '../context/page-context';
import { useOfferedPreset } from '../state/offered-preset';
import { prepareClientsFor } from '../state/request-quorum';
import { COMPARE_ROUTE } from '../state/routes';
import { MAIN_RUN, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { type ClusterForm, clusterFormOf, configFromForm, parseNumberField, withDefaultTokens } from './cluster-form';
import { isInRange, type NumberSetting } from './setting';
import { SettingField } from './setting-field';
import { SettingsForm } from './settings-form';
import { ValidationSummary } from './validation-summary';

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
const DEFAULT_SEED = '1';

interface Preset {
  readonly config: ConfigInput;
  readonly description: string;
}

const PRESETS = {
  'One region': { config: {}, description: 'The default cluster, with all nodes in one region.' },
  Blackboard: {
    config: { nodes: 3, merkleBuckets: 4, hintedHandoff: false, tombstoneGraceMs: 60_000 },
    description:
      'Three nodes hold every key, in one Merkle tree of four buckets. There are no hints, and a tombstone’s grace period is a minute.',
  },
  'Two regions': { config: PAGE_TWO_REGIONS, description: 'The nodes are spread over two distant regions.' },
  'Three regions': { config: PAGE_THREE_REGIONS, description: 'The nodes are spread over three distant regions.' },
  Linearizable: { config: { consistency: 'cp' }, description: 'A request fails rather than return stale data.' },
  '1,000 nodes': { config: { nodes: 1000 }, description: 'A large ring, which runs as a Simulation.' },
} as const satisfies Record<string, Preset>;

const formOfPreset = ({ config }: Preset): ClusterForm => withDefaultTokens(clusterFormOf(defaultSettings(config)));

const validateSeed = (typed: string): string | undefined =>
  isInRange(SEED, typed)
    ? undefined
    : `The seed must be a whole number, at most ${Number.MAX_SAFE_INTEGER.toLocaleString('en')}.`;

export function NewClusterDialog({ onClose }: { readonly onClose: () => void }) {
  const lab = useLab();
  const { create } = usePage();
  const replaced = useRuns(({ shown, mainLab }) => {
    if (shown !== MAIN_RUN) return 'your own cluster (not the run you are viewing)';
    return isStandIn(mainLab) ? 'both this Simulation and any cluster saved in this browser,' : 'the current cluster';
  });
  const offered = useOfferedPreset(({ name }) => name);
  // The preset that the form shows, until the user changes a setting.
  const [preset, setPreset] = useState<Preset | undefined>(offered && PRESETS[offered]);
  const [form, setForm] = useState(() => (preset ? formOfPreset(preset) : clusterFormOf(lab.config)));
  const [hasOwnTokens, setHasOwnTokens] = useState(
    preset === undefined && lab.config.tokensPerNode !== pageTokensPerNode(lab.config.nodes),
  );
  const [seed, setSeed] = useState(String(lab.seed));
  // A Simulation that the user did not choose must not pass to the next cluster, whose data a reload would erase.
  const wasExecutorForced = standInReasonOf(lab) !== undefined || isLargeCluster(lab.config.nodes.length);
  const [chosenExecutor, setExecutor] = useState<ExecutorName>(wasExecutorForced ? 'workers' : lab.executor);
  const [problem, setProblem] = useState<string>();
  const [starting, setStarting] = useState<AbortController>();
  useEffect(() => () => starting?.abort(), [starting]); // closing the dialog cancels the start
  const [started, setStarted] = useState(0);
  const busy = starting !== undefined;
  const isOldClosed = useViewSelector((_, { phase }) => phase === 'closed');

  const isLarge = isLargeCluster(form.nodes.length);
  const executor = isLarge ? 'in-process' : chosenExecutor;
  const config = configFromForm(form.values, form.nodes);
  const check = checkSettings(config, executor);

  const changeForm = (changed: ClusterForm) => {
    const keepsTokens = hasOwnTokens || changed.values.tokensPerNode !== form.values.tokensPerNode;
    setProblem(undefined);
    setPreset(undefined);
    setHasOwnTokens(keepsTokens);
    setForm(keepsTokens ? changed : withDefaultTokens(changed));
  };

  const applyPreset = (chosen: Preset) => {
    setProblem(undefined);
    setHasOwnTokens(false);
    setPreset(chosen);
    setForm(formOfPreset(chosen));
  };

  const resetToDefaults = () => {
    applyPreset(PRESETS['One region']);
    setSeed(DEFAULT_SEED);
  };

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    const start = new AbortController();
    const control = { signal: start.signal, onProgress: setStarted };
    setStarting(start);
    setStarted(0);
    setProblem(undefined);
    try {
      await create(config, { seed: parseNumberField(seed), executor }, isLarge ? control : undefined);
      if (check.accepted) prepareClientsFor(check.settings);
      useUiStore.getState().choose({ promptDismissed: true }); // the first screen would hide the chosen settings
    } catch (thrown) {
      setProblem(thrownMessage(thrown));
      setStarting(undefined);
    }
  };

  const runFields = (
    <>
      <div>
        <p className="mb-1">Executor</p>
        <SegmentedControl
          label="Executor"
          value={executor}
          options={isLarge ? EXECUTORS.slice(1) : EXECUTORS}
          onChange={setExecutor}
        />
      </div>
      <SettingField
        setting={SEED}
        value={seed}
        onChange={(value) => {
          setProblem(undefined);
          setSeed(String(value));
        }}
      />
    </>
  );

  return (
    <DialogFrame
      wide
      title="New cluster"
      description={`Replaces ${replaced} and erases its disks. Settings cannot be changed after creation.`}
      onClose={onClose}
      footer={
        <>
          {busy && isLarge ? (
            <StartProgress started={started} total={form.nodes.length} />
          ) : (
            <ValidationSummary check={check} problem={problem ?? validateSeed(seed)} />
          )}
          {isLarge && (
            <p className="basis-full text-ink-2">
              More than {MAX_SMALL_CLUSTER_SIZE} nodes run as a <b className="font-semibold text-ink">Simulation</b>:
              the same protocol in one thread, with disks in memory that a reload erases.
            </p>
          )}
          <Button className="mr-auto" onClick={resetToDefaults}>
            Defaults
          </Button>
          <Button disabled={busy && isOldClosed} onClick={onClose}>
            Cancel
          </Button>
          <Button look="primary" type="submit" form="new-cluster" disabled={busy}>
            {busy ? 'Starting…' : 'Create cluster'}
          </Button>
        </>
      }
    >
      <form id="new-cluster" onSubmit={(event) => void submit(event)} noValidate>
        {lab.commandLog().length > 0 && (
          <p className="mb-3">
            To keep this run and replay it under other settings, use{' '}
            <Button
              look="link"
              onClick={() => {
                onClose();
                navigate(COMPARE_ROUTE);
              }}
            >
              Compare designs
            </Button>
            .
          </p>
        )}
        <section aria-label="Presets" className="mb-4 flex flex-wrap items-center gap-2">
          <span className="text-ink-2 max-sm:basis-full">Load a preset</span>
          {Object.entries(PRESETS).map(([name, each]) => (
            <Button key={name} size="small" onClick={() => applyPreset(each)}>
              {name}
            </Button>
          ))}
          <p aria-live="polite" className="basis-full text-ink-2 empty:sr-only">
            {preset?.description}
          </p>
        </section>
        <SettingsForm form={form} check={check} onChange={changeForm} folded={runFields} />
      </form>
    </DialogFrame>
  );
}

function StartProgress({ started, total }: { readonly started: number; readonly total: number }) {
  return (
    <div className="flex basis-full flex-wrap justify-between gap-x-3 gap-y-1">
      <p role="status">Starting {countOf(total, 'node')}. Cancel keeps the current cluster.</p>
      <span className="text-ink-2 tabular-nums">
        {started > 1 ? `${started.toLocaleString('en')} started` : 'Building the hash ring…'}
      </span>
      <progress aria-label="Starting the cluster" max={total} value={started} className="h-1.5 w-full accent-accent" />
    </div>
  );
}
