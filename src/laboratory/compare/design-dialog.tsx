// Edits one design of a comparison, in the same form as a new cluster.
import { type FormEvent, useState } from 'react';
import {
  type Design,
  hasLoad,
  hasOwnQuorums,
  MAX_NAME_CHARACTERS,
  type Scenario,
} from '#simulator/analysis/comparison/comparison.ts';
import { baseSettingsOf, changesFor, checkDesign } from '#simulator/analysis/comparison/designs.ts';
import { checkSettings } from '#simulator/lab/settings/validate-settings.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Input, Labelled, Select } from '../components/fields';
import { type ClusterForm, clusterFormOf, configFromForm, datacentersInForm } from '../settings/cluster-form';
import { isInRange, type NumberSetting } from '../settings/setting';
import { SettingField } from '../settings/setting-field';
import { SettingsForm } from '../settings/settings-form';
import { ValidationSummary } from '../settings/validation-summary';

interface DesignDialogProps {
  readonly scenario: Scenario;
  readonly design: Design;
  readonly isNew: boolean;
  readonly onApply: (design: Design) => void;
  readonly onRemove: (() => void) | undefined;
  readonly onClose: () => void;
}

const KEYS: NumberSetting = {
  kind: 'number',
  name: 'keys',
  label: 'Keys in the traffic',
  description: '1 makes a hot key.',
  unit: 'count',
  min: 1,
  max: 1_000_000,
  whenEmpty: 'as recorded',
};
const QUORUMS = [['', 'as recorded'], ['cluster', 'this design’s R and W'], 'one', 'quorum', 'all'] as const;

export function DesignDialog({ scenario, design, isNew, onApply, onRemove, onClose }: DesignDialogProps) {
  const [initial] = useState(() => {
    const check = checkDesign(scenario, design);
    return check.accepted ? check.settings : baseSettingsOf(scenario);
  });
  const [form, setForm] = useState(() => clusterFormOf(initial));
  const [quorum, setQuorum] = useState(design.quorum);
  const [keys, setKeys] = useState(String(design.keys ?? ''));
  /** Until a name is typed, the given one lasts only as long as the design that it describes. */
  const [typedName, setTypedName] = useState<string>();
  const [isChanged, setChanged] = useState(false);

  const name = typedName ?? (isChanged ? '' : (design.name ?? ''));
  const { customFunction } = initial;
  const check = checkSettings({ ...configFromForm(form.values, form.nodes), customFunction }, 'in-process');
  const problem = isInRange(KEYS, keys) ? undefined : 'The number of keys must be a whole number from 1 to 1,000,000.';
  const hasDatacenters = datacentersInForm(form.values).length > 0;
  const hasOwn = hasOwnQuorums(scenario);

  const changeForm = (next: ClusterForm) => {
    const changesQuorums = ['r', 'w'].some((field) => next.values[field] !== form.values[field]);
    if (changesQuorums) setQuorum(hasOwn ? 'cluster' : undefined);
    setForm(next);
  };

  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!check.accepted || problem !== undefined) return;

    const config = changesFor(scenario, check.settings);
    onApply({ name: name.trim() || undefined, config, quorum, keys: Number(keys) || undefined });
    onClose();
  };

  const remove = () => {
    onRemove?.();
    onClose();
  };

  return (
    <DialogFrame
      wide
      title={isNew ? 'Add a design' : 'Edit the design'}
      onClose={onClose}
      footer={
        <>
          <ValidationSummary check={check} problem={problem} />
          {onRemove && (
            <Button className="mr-auto" onClick={remove}>
              Remove
            </Button>
          )}
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="design" disabled={!check.accepted || problem !== undefined}>
            Run design
          </Button>
        </>
      }
    >
      <form id="design" onSubmit={submit} onChange={() => setChanged(true)} noValidate>
        <SettingsForm form={form} check={check} onChange={changeForm}>
          <Labelled label="Name">
            <Input
              value={name}
              placeholder="from its settings"
              maxLength={MAX_NAME_CHARACTERS}
              onChange={setTypedName}
            />
          </Labelled>
          {(hasOwn || hasDatacenters || design.quorum !== undefined) && (
            <Labelled label="Quorum of each request">
              <Select
                value={quorum ?? ''}
                options={[...QUORUMS, ...(hasDatacenters ? ['local_quorum', 'each_quorum'] : [])]}
                onChange={(chosen) => setQuorum((chosen || undefined) as Design['quorum'])}
              />
            </Labelled>
          )}
          {hasLoad(scenario) && (
            <SettingField setting={KEYS} value={keys} onChange={(typed) => setKeys(String(typed))} />
          )}
        </SettingsForm>
      </form>
    </DialogFrame>
  );
}
