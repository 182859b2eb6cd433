// The controls of generated traffic: start and stop, the rate, and the rest of the workload.
import { ChevronDown } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Button } from '../components/button';
import { Popover } from '../components/popover';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { sendingLoads, useWorkload, type Workload } from '../state/workload';
import { TrafficButton } from './traffic-button';
import { WorkloadForm } from './workload-form';

/** The slider's stops, in operations per second. */
const RATES = [1, 2, 4, 6, 8, 12, 16, 20, 25, 30, 40, 50, 75, 100, 150, 200, 500, 1000];
/** A dragged slider changes the running traffic once it has rested for this long. */
const SETTLE_MS = 400;

export function TrafficControls() {
  const lab = useLab();
  const { startTraffic } = useActions();
  const canAct = useCanAct();
  const workload = useWorkload();
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);

  // A load from a link or a program may be running, and the controls must show that one.
  const running = useViewSelector(({ view }) => sendingLoads(view.loads).at(-1));
  useEffect(() => {
    if (running?.perSecond !== undefined && timer.current === undefined)
      useWorkload.setState({ ...running, perSecond: running.perSecond }, true);
  }, [running]);

  const change = (part: Partial<Workload>, delayMs: number) => {
    useWorkload.setState(part);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      timer.current = undefined;
      if (sendingLoads(lab.view('loads')).length > 0) void startTraffic();
    }, delayMs);
  };

  const { perSecond } = workload;
  return (
    <>
      <TrafficButton look="primary" className="w-25" />
      <label
        className="flex flex-col items-center text-xs leading-none"
        title="An operation is a get, or a get followed by a put"
      >
        <span className="tabular-nums">
          {running?.clients === undefined ? `${perSecond} per second` : `${running.clients} clients`}
        </span>
        <input
          type="range"
          aria-label="Operations per second"
          aria-valuetext={`${perSecond} per second`}
          max={RATES.length - 1}
          value={Math.max(
            0,
            RATES.findLastIndex((rate) => rate <= perSecond),
          )}
          disabled={!canAct}
          onChange={({ target }) => change({ perSecond: RATES[target.valueAsNumber] ?? perSecond }, SETTLE_MS)}
          className="h-6 w-28 accent-accent"
        />
      </label>
      <Popover
        label="Workload"
        className="max-h-(--radix-popover-content-available-height) w-88 max-w-[95vw] overflow-y-auto p-3"
        trigger={
          <Button look="quiet" size="narrow" disabled={!canAct}>
            Workload <ChevronDown aria-hidden size="0.875rem" />
          </Button>
        }
      >
        {(close) => (
          <WorkloadForm
            workload={workload}
            onApply={(chosen) => {
              change(chosen, 0);
              close();
            }}
          />
        )}
      </Popover>
    </>
  );
}
