// The options of generated traffic, other than its rate.
import { type ComponentProps, type FormEvent, useState } from 'react';
import { nodeId } from '#base/ids.ts';
import { LOAD_LIMITS } from '#simulator/lab/api/load-options.ts';
import { Button } from '../components/button';
import { Checkbox, Input, Labelled, Select } from '../components/fields';
import { useLab } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { QuorumDisclosure } from '../request-quorum/quorum-disclosure';
import { timeoutOf, type Workload } from '../state/workload';

interface WorkloadFormProps {
  readonly workload: Workload;
  readonly onApply: (chosen: Partial<Workload>) => void;
}

const SKEWS = [
  ['uniform', 'even'],
  ['zipf', 'hot keys (Zipf)'],
] as const;
const TRACING = [
  ['all', 'every request'],
  [100, '1 in 100'],
  ['counts', 'metrics only'],
] as const;

export function WorkloadForm({ workload, onApply }: WorkloadFormProps) {
  const { config } = useLab();
  const nodes = useNodes();
  const [quorum, setQuorum] = useState(workload.quorum ?? {});

  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    onApply({ ...readFields(new FormData(event.currentTarget)), quorum });
  };

  return (
    <form aria-label="Workload" className="space-y-3" onSubmit={submit}>
      <p className="text-xs text-ink-2">
        Each operation reads a key. The operations that are not read-only then write it.
      </p>
      <div className="grid grid-cols-2 gap-x-3 gap-y-2">
        <NumberField label="Keys" name="keys" min={1} max={LOAD_LIMITS.keys} defaultValue={workload.keys} />
        <Labelled small label="Key distribution">
          <Select name="skew" options={SKEWS} defaultValue={workload.skew} />
        </Labelled>
        <NumberField label="Read-only, %" name="reads" max={100} defaultValue={Math.round(workload.reads * 100)} />
        <NumberField
          label="Pad values to, bytes"
          name="valueBytes"
          max={LOAD_LIMITS.valueBytes}
          defaultValue={workload.valueBytes}
        />
        <NumberField
          label="Client timeout, ms"
          name="timeoutMs"
          min={1}
          max={LOAD_LIMITS.timeoutMs}
          defaultValue={timeoutOf(workload, config)}
        />
        <NumberField label="Retries" name="retries" max={LOAD_LIMITS.retries} defaultValue={workload.retries ?? 0} />
        <Labelled small label="Via">
          <Select name="via" options={[['', 'all nodes'], ...nodes]} defaultValue={workload.via?.[0] ?? ''} />
        </Labelled>
        <Labelled small label="Tracing">
          <Select name="trace" options={TRACING} defaultValue={workload.trace} />
        </Labelled>
      </div>
      <Checkbox name="blind" defaultChecked={workload.blind}>
        Blind writes, without reading first
      </Checkbox>
      <QuorumDisclosure quorum={quorum} onChange={setQuorum} />
      <Button type="submit" look="primary">
        Apply
      </Button>
    </form>
  );
}

const NumberField = ({ label, ...input }: ComponentProps<typeof Input> & { readonly label: string }) => (
  <Labelled small label={label}>
    <Input type="number" required min={0} {...input} />
  </Labelled>
);

/** REQUIRES: the browser has validated the form. */
function readFields(fields: FormData): Partial<Workload> {
  const via = String(fields.get('via'));
  return {
    keys: Number(fields.get('keys')),
    skew: fields.get('skew') === 'zipf' ? 'zipf' : 'uniform',
    reads: Number(fields.get('reads')) / 100,
    valueBytes: Number(fields.get('valueBytes')),
    timeoutMs: Number(fields.get('timeoutMs')),
    retries: Number(fields.get('retries')),
    via: via === '' ? undefined : [nodeId(via)],
    trace: TRACING.find(([value]) => String(value) === fields.get('trace'))?.[0] ?? 'all',
    blind: fields.has('blind'),
  };
}
