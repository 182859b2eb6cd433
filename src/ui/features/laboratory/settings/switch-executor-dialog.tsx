// Confirms an executor switch, which creates a new cluster with the same settings.

import { useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { Alert } from '../../../components/alert';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { useLab } from '../../../context/lab-context';
import { usePage } from '../../../context/page-context';
import { MAIN_RUN, useRuns } from '../../../state/runs';

export function SwitchExecutorDialog({ onClose }: { readonly onClose: () => void }) {
  const lab = useLab();
  const { create } = usePage();
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const toSimulation = lab.executor === 'workers';

  const switchExecutor = async () => {
    setBusy(true);
    try {
      await create(
        { ...lab.config, nodes: [...lab.config.nodes] },
        { seed: lab.seed, executor: toSimulation ? 'in-process' : 'workers' },
      );
    } catch (thrown) {
      setProblem(thrownMessage(thrown));
      setBusy(false);
    }
  };

  return (
    <DialogFrame
      title={toSimulation ? 'Switch to Simulation?' : 'Switch to Web Workers?'}
      description={`A new cluster with the same settings and seed starts from the beginning; ${isMainRun ? 'the current cluster' : 'your own cluster (not the run you are viewing)'} is discarded.`}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Keep this cluster</Button>
          <Button look="primary" disabled={busy} onClick={() => void switchExecutor()}>
            {toSimulation ? 'New Simulation' : 'New cluster in Workers'}
          </Button>
        </>
      }
    >
      <p className="text-ink-2">
        {toSimulation
          ? 'All nodes run in one thread with in-memory disks. The same commands give the same trace, but the cluster is lost on reload.'
          : 'Each node runs in a Web Worker with its own IndexedDB database, so its data survives a reload.'}
      </p>
      <Alert text={problem} className="mt-3 text-bad" />
    </DialogFrame>
  );
}
