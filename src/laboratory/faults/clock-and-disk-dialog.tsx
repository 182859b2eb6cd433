// Dialog for setting a node's clock skew and disk latency, to demonstrate last-write-wins and slow replicas.
import { useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Input, Labelled } from '../components/fields';
import { Heading } from '../components/heading';
import { useActions, useLab, useView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';

export function ClockAndDiskDialog({ node, onClose }: { readonly node: NodeId; readonly onClose: () => void }) {
  return (
    <DialogFrame
      title={`Clock and disk of ${node}`}
      description="Clock skew affects only the timestamps on versions. A slow disk adds latency but returns correct data."
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <div className="space-y-5">
        <ClockSkewForm node={node} />
        <DiskLatencyForm node={node} />
      </div>
    </DialogFrame>
  );
}

const OFFSETS = [-60_000, -2000, -250, 0, 250, 2000, 60_000] as const;

function ClockSkewForm({ node }: { readonly node: NodeId }) {
  const { view } = useView();
  const { setClock } = useActions();
  const clock = view.nodes.get(node)?.clock;
  return (
    <NumberPairForm
      title="Clock"
      labels={['Offset from lab time (ms)', 'Drift (ppm)']}
      now={[clock?.offsetMs ?? 0, clock?.driftPpm ?? 0]}
      verb="Set the clock"
      onSet={(offsetMs, driftPpm) => void setClock(node, { offsetMs, driftPpm })}
      choices={OFFSETS.map((ms) => ({
        name: ms === 0 ? 'no skew' : `${ms > 0 ? '+' : '−'}${Math.abs(ms)} ms`,
        numbers: [ms, 0],
      }))}
    />
  );
}

function DiskLatencyForm({ node }: { readonly node: NodeId }) {
  const { config } = useLab();
  const { view } = useView();
  const { setDisk } = useActions();
  const disk = view.nodes.get(node)?.disk ?? config.disk;
  return (
    <NumberPairForm
      title="Disk"
      labels={['Latency from (ms)', 'to (ms)']}
      now={[disk.minMs, disk.maxMs]}
      verb="Set the disk latency"
      onSet={(minMs, maxMs) => void setDisk(node, { minMs, maxMs })}
      choices={[{ name: 'Use cluster default', numbers: [config.disk.minMs, config.disk.maxMs] }]}
    />
  );
}

type Pair = readonly [number, number];

interface NumberPairFormProps {
  readonly title: string;
  readonly labels: readonly [string, string];
  /** Initial values of the two inputs. */
  readonly now: Pair;
  readonly verb: string;
  readonly onSet: (one: number, other: number) => void;
  readonly choices: readonly { readonly name: string; readonly numbers: Pair }[];
}

function NumberPairForm({ title, labels, now, verb, onSet, choices }: NumberPairFormProps) {
  const canAct = useCanAct();
  const [one, setOne] = useState(String(now[0]));
  const [other, setOther] = useState(String(now[1]));
  const applyNumbers = (...numbers: Pair) => {
    setOne(String(numbers[0]));
    setOther(String(numbers[1]));
    onSet(...numbers);
  };
  return (
    <section aria-label={title} className="space-y-2">
      <Heading>{title}</Heading>
      <div className="flex flex-wrap items-end gap-3">
        <Labelled label={labels[0]}>
          <Input type="number" step="any" value={one} onChange={setOne} className="h-8 max-w-36" />
        </Labelled>
        <Labelled label={labels[1]}>
          <Input type="number" step="any" value={other} onChange={setOther} className="h-8 max-w-36" />
        </Labelled>
        <Button
          look="primary"
          disabled={!canAct || !isNumber(one) || !isNumber(other)}
          onClick={() => applyNumbers(Number(one), Number(other))}
        >
          {verb}
        </Button>
      </div>
      <div className="flex flex-wrap gap-1.5">
        {choices.map(({ name, numbers }) => (
          <Button key={name} size="small" disabled={!canAct} onClick={() => applyNumbers(...numbers)}>
            {name}
          </Button>
        ))}
      </div>
    </section>
  );
}

const isNumber = (typed: string): boolean => typed.trim() !== '' && Number.isFinite(Number(typed));
