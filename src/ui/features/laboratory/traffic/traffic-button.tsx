// Starts traffic and shows it, or stops it.
import type { ComponentProps } from 'react';
import { ignoreDoubleClick } from '../../../browser/single-click';
import { Button } from '../../../components/button';
import { useActions, useViewSelector } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { showTab } from '../../../state/ui-store';
import { sendingLoads } from '../../../state/workload';

export function TrafficButton(props: Pick<ComponentProps<typeof Button>, 'look' | 'size' | 'className'>) {
  const { startTraffic, stopTraffic } = useActions();
  const isSending = useViewSelector(({ view }) => sendingLoads(view.loads).length > 0);

  const start = () => {
    showTab('traffic');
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
