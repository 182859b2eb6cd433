// Dialog for replaying the same commands with different quorum, consistency or conflict settings.
import { type FormEvent, useState } from 'react';
import { checkSettings } from '../../../../lab/settings/validate-settings';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Checkbox, Input, Labelled } from '../../../components/fields';
import { useActions, useLab, useView } from '../../../context/lab-context';
import type { ConfigInput } from '../../../context/page-context';
import { clockText } from '../../../format/numbers';
import { describeSettingsDiff } from '../../../format/settings-summary';
import { useRequestSettings } from '../../../state/request-quorum';
import { mergeFunctionFromForm, parseNumberField, toFormValues } from '../settings/cluster-form';
import { MergeFunctionField } from '../settings/merge-function-field';
import { SettingField } from '../settings/setting-field';
import { SETTING_GROUPS } from '../settings/settings-catalogue';
import { ValidationSummary } from '../settings/validation-summary';
import { isErrorAboutSetting } from '../settings/validation-text';

const EDITABLE_SETTINGS = ['n', 'r', 'w', 'consistency', 'conflicts'];
const SETTINGS = SETTING_GROUPS.flatMap(({ settings }) => settings).filter(({ name }) =>
  EDITABLE_SETTINGS.includes(name),
);

export function BranchDialog({ onClose }: { readonly onClose: () => void }) {
  const { config } = useLab();
  const { at, view } = useView();
  const { branchWith } = useActions();
  const next = useRequestSettings(config);
  const [values, setValues] = useState(() => toFormValues(next));
  const hasOwnQuorums = [...view.requests.recent.values()].some(({ quorum }) => (quorum?.r ?? quorum?.w) !== undefined);
  const [overrides, setOverrides] = useState(true);
  const [name, setName] = useState('');
  const editable = SETTINGS.filter((setting) => setting.name in values); // omits N if the cluster has datacenters

  const changes = Object.fromEntries([
    ...editable.map((setting) => {
      const value = values[setting.name];
      return [setting.name, setting.kind === 'number' ? parseNumberField(value) : value];
    }),
    ['mergeFunction', mergeFunctionFromForm(values)],
  ]) as ConfigInput;
  const check = checkSettings({ ...config, ...changes }, 'in-process');
  const quorums = hasOwnQuorums && overrides ? 'cluster' : 'own';
  // If the requests had their own quorums, R and W are news even where they equal the cluster's.
  const from = quorums === 'cluster' ? { ...config, r: 0, w: 0 } : config;
  const diffText = check.accepted ? describeSettingsDiff(from, check.settings) : '';
  const defaultName = diffText === '' ? 'rerun' : `rerun with ${diffText}`;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    onClose();
    void branchWith(changes, name.trim() === '' ? defaultName : name.trim(), { quorums });
  };

  return (
    <DialogFrame
      title="Rerun with other settings"
      description={`Replays the same seed and commands from the beginning to ${clockText(at)} in a separate run.`}
      onClose={onClose}
      footer={
        <>
          <ValidationSummary check={check} problem={undefined} />
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="branch" disabled={!check.accepted}>
            Rerun
          </Button>
        </>
      }
    >
      <form id="branch" onSubmit={submit} noValidate className="grid gap-x-5 gap-y-4 sm:grid-cols-2">
        {editable.map((setting) => (
          <SettingField
            key={setting.name}
            setting={setting}
            value={values[setting.name] ?? ''}
            refused={!check.accepted && isErrorAboutSetting(check.message, setting.name)}
            onChange={(value) => setValues({ ...values, [setting.name]: value })}
          />
        ))}
        {hasOwnQuorums && (
          <Checkbox className="gap-1.5 sm:col-span-2" checked={overrides} onChange={setOverrides}>
            Use this R and W also for the requests that had their own
          </Checkbox>
        )}
        <MergeFunctionField values={values} onChange={(mergeFunction) => setValues({ ...values, mergeFunction })} />
        <Labelled label="Name">
          <Input value={name} placeholder={defaultName} maxLength={200} onChange={setName} />
        </Labelled>
      </form>
    </DialogFrame>
  );
}
