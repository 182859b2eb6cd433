// Starts traffic and shows it, or stops it.
import type { ComponentProps } from 'react';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { datacenterNames } from '../selectors/datacenters';
import { showTab } from '../state/ui-store';
import { sendingLoads } from '../state/workload';

export function TrafficButton(props: Pick<ComponentProps<typeof Button>, 'look' | 'size' | 'className'>) {
  const { startTraffic, stopTraffic } = useActions();
  const hasRegions = datacenterNames(useLab().config).length > 1;
  const isSending = useViewSelector(({ view }) => sendingLoads(view.loads).length > 0);

  const start = () => {
    if (!hasRegions) showTab('traffic'); // regions show their traffic in their panels
    void startTraffic();
  };

  return (
    <Button
      {...props}
      disabled={!useCanAct()}
      onClick={ignoreDoubleClick(isSending ? () => void stopTraffic() : start)}
    >
      {isSending ? 'Stop traffic' : 'Start traffic'}
    </Button>
  );
}
