// The side column's tab for generating load and viewing its metrics, all of which are derived from the trace.
import { useState } from 'react';
import { isLoadRunning } from '../../../trace/projections/loads';
import { ignoreDoubleClick } from '../../browser/single-click';
import { Button } from '../../components/button';
import { useActions, useStatus, useView } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { LoadForm } from './load-form';
import { LoadReport } from './load-report';

export function LoadTab() {
  const { view, at } = useView();
  const { transport } = useStatus();
  const { stopLoad } = useActions();
  const canAct = useCanAct();
  const [chosen, setChosen] = useState<string>();
  const [isExpanded, setExpanded] = useState(false);
  const loads = [...view.loads.all.values()];
  const load = loads.find(({ plan }) => plan.load === chosen) ?? loads.at(-1);
  const isRunning = loads.some(isLoadRunning);
  return (
    <div className="space-y-4 px-3.5 pt-3 pb-4">
      {isRunning ? (
        <div className="flex items-center gap-3">
          <Button look="primary" disabled={!canAct} onClick={ignoreDoubleClick(() => void stopLoad())}>
            Stop
          </Button>
          {transport === 'paused' && <p className="text-ink-2">The lab is paused. Press Play to continue the load.</p>}
        </div>
      ) : (
        <LoadForm
          isShort={load !== undefined && !isExpanded}
          onMore={() => setExpanded(true)}
          onStart={() => setExpanded(false)}
        />
      )}
      {load !== undefined && (
        <LoadReport
          load={load}
          loads={view.loads}
          at={at}
          names={loads.map(({ plan }) => plan.load)}
          onChoose={setChosen}
        />
      )}
    </div>
  );
}
