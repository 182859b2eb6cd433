// Lists the running cluster's settings. They are read-only so that the run stays reproducible.

import { Lock } from 'lucide-react';
import { countOf } from '#base/text/count-of.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { copyText } from '../browser/clipboard';
import { toast } from '../browser/toast';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { GlossaryText } from '../components/glossary-text';
import { Heading } from '../components/heading';
import { useLab } from '../context/lab-context';
import { useShows } from '../screen/use-screen';
import { datacenterNames } from '../selectors/datacenters';
import { openDialog } from '../state/ui-store';
import { openWhatIfPanel } from '../state/what-if';
import { keyTokensText } from './cluster-form';
import { describeSetting, settingValue, valueText } from './setting';
import { NODE_COUNT, settingGroupsFor } from './settings-catalogue';

export function SettingsDialog({ onClose }: { readonly onClose: () => void }) {
  return !useShows('settings') ? (
    <DialogFrame title="Settings of this cluster" onClose={onClose} footer={<Button onClick={onClose}>Close</Button>}>
      The settings are hidden in this exercise. Infer them from how many replicas a coordinator contacts and how many
      responses it waits for.
    </DialogFrame>
  ) : (
    <AllSettingsDialog onClose={onClose} />
  );
}

function AllSettingsDialog({ onClose }: { readonly onClose: () => void }) {
  const lab = useLab();
  const hasWhatIf = useShows('what-if');
  const copySettingsJson = async () => {
    if (await copyText(JSON.stringify({ config: lab.config, seed: lab.seed }, undefined, 2))) {
      toast('Config and seed copied to the clipboard.');
    } else {
      toast.error('The browser does not let this page write to the clipboard.');
    }
  };

  const run = {
    title: 'Run',
    lines: [
      { name: 'Seed', value: String(lab.seed), description: 'The same settings, seed and commands give the same run.' },
      {
        name: 'Executor',
        value: lab.executor === 'workers' ? 'Workers' : 'Simulation',
        description:
          lab.executor === 'workers' ? 'One Web Worker per node, disks in IndexedDB.' : 'One thread, disks in memory.',
      },
    ],
  };

  return (
    <DialogFrame
      wide
      title="Settings of this cluster"
      description={`Settings are fixed when a cluster is created. ${hasWhatIf ? 'What if replays your actions with other settings.' : 'To change them, create a new cluster.'}`}
      readOnly
      onClose={onClose}
      footer={
        <>
          <span className="mr-auto flex items-center gap-1.5 text-ink-2">
            <Lock aria-hidden size="0.875rem" /> read-only
          </span>
          <Button onClick={() => openDialog('what-if')}>Quorum calculator…</Button>
          <Button onClick={() => void copySettingsJson()}>Copy as JSON</Button>
          <Button look={hasWhatIf ? 'plain' : 'primary'} onClick={() => openDialog('new-cluster')}>
            New cluster…
          </Button>
          {hasWhatIf && (
            <Button look="primary" onClick={openWhatIfPanel}>
              What if…
            </Button>
          )}
        </>
      }
    >
      <div className="gap-8 space-y-5 sm:columns-2">
        {[...settingSections(lab.config), run].map((group) => (
          <section key={group.title} aria-label={group.title} className="break-inside-avoid">
            <Heading>{group.title}</Heading>
            <dl className="mt-1.5 space-y-1">
              {group.lines.map((line) => (
                <div key={line.name} className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3">
                  <dt>{line.name}</dt>
                  <dd className="max-w-44 text-right font-semibold break-words">{line.value}</dd>
                  <dd className="col-span-2 text-xs text-ink-2">
                    <GlossaryText text={line.description} />
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </DialogFrame>
  );
}

function settingSections(settings: Settings) {
  const nodes = {
    name: NODE_COUNT.label,
    value: nodesText(settings),
    description: 'The initial nodes, with [tokens], ×capacity, @rack and (datacenter) where set.',
  };
  return settingGroupsFor(datacenterNames(settings)).map(({ title, settings: described }) => {
    const lines = described.map((setting) => {
      const value = settingValue(settings, setting.name);
      const name = setting.label.replace(/ \((ms|bytes)\)$/, ''); // the value has its unit
      return { name, value: valueText(setting, value), description: describeSetting(setting, value) };
    });
    const isAboutRing = described.some(({ name }) => name === 'placement');
    const isAboutMerging = described.some(({ name }) => name === 'conflicts') && settings.mergeFunction !== undefined;
    const merging = {
      name: 'Merge function',
      value: countOf(settings.mergeFunction?.split('\n').length ?? 0, 'line'),
      description: 'Custom function that replaces the three-way merge. Use “Copy as JSON” to see its source.',
    };
    return {
      title,
      lines: [
        ...(isAboutRing ? [nodes, ...chosenTokenLines(settings), ...customFunctionLines(settings)] : []),
        ...lines,
        ...(isAboutMerging ? [merging] : []),
      ],
    };
  });
}

const chosenTokenLines = (settings: Settings) =>
  [
    { name: 'Token range', value: settings.tokenRange?.join(' to ') ?? '', description: 'The numbers on the ring.' },
    { name: 'Key positions', value: keyTokensText(settings), description: 'Other keys hash into the token range.' },
  ].filter(({ value }) => value !== '');

const customFunctionLines = ({ customFunction }: Settings) =>
  customFunction === undefined
    ? []
    : [
        {
          name: 'Custom function',
          value: customFunction.name,
          description: 'A function from a coding exercise that replaces the built-in one.',
        },
      ];

const nodesText = (s: Settings): string =>
  s.nodes
    .map(
      ({ id, capacity, rack, dc, tokens }) =>
        `${id}${tokens === undefined ? '' : `[${tokens}]`}${capacity === 1 ? '' : ` ×${capacity}`}${rack === undefined ? '' : `@${rack}`}${dc === undefined ? '' : `\u00a0(${dc})`}`,
    )
    .join(' ');
