// One indicator for all guarantees. It states the most important thing, and opens each guarantee with its evidence.

import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { countOf } from '#base/text/count-of.ts';
import type { GuaranteeState } from '#simulator/checks/guarantee-status.ts';
import type { WriteFate } from '#simulator/trace/facts/write-fate.ts';
import { useAnnouncement } from '../announcer/announcer';
import { Popover } from '../components/popover';
import { useLab, useViewSelector } from '../context/lab-context';
import { useUiStore } from '../state/ui-store';
import { sendingLoads } from '../state/workload';
import { GuaranteeList, STYLES, useLosses } from './guarantee-list';
import { GuaranteeMonitor, type GuaranteeSnapshot } from './guarantee-monitor';

/** Checks the guarantees while the component is mounted, and returns the results at the displayed time. */
function useGuarantees(): GuaranteeSnapshot {
  const lab = useLab();
  const monitor = useMemo(() => new GuaranteeMonitor(lab), [lab]);
  useEffect(() => monitor.connect(), [monitor]);
  return useSyncExternalStore(monitor.subscribe, monitor.snapshot);
}

export function GuaranteeIndicator() {
  const snapshot = useGuarantees();
  const { guarantees, stale, without } = snapshot;
  const losses = useLosses(snapshot);
  const isOpen = useUiStore((ui) => ui.areGuaranteesOpen);

  const hasTraffic = useViewSelector(({ view }) => sendingLoads(view.loads).length > 0);
  const { state, text } = guaranteeHeadline(guarantees, losses, hasTraffic);
  const { icon: Icon, look } = STYLES[state];

  // With nothing to report, the indicator stays only while it is open or has the focus. The palette opens it.
  // The Overview's rows say whether replicas differ.
  const isQuiet =
    state === 'not-yet' ||
    state === 'undecided' ||
    (state === 'not-checked' && without === undefined) ||
    (state === 'holds' && !hasTraffic);
  useAnnouncement(state === 'broken' || state === 'lost' ? text : undefined, hasTraffic ? 'routine' : 'verdict');

  return (
    <section aria-label="Guarantees" aria-busy={stale} className="flex min-w-0">
      <Popover
        label="Guarantees in detail"
        state={[isOpen, (areGuaranteesOpen) => useUiStore.getState().choose({ areGuaranteesOpen })]}
        className="max-h-[min(28rem,70vh)] w-96 max-w-[calc(100vw-1rem)] overflow-auto px-3"
        trigger={
          <button
            type="button"
            data-indicator={state}
            title={text}
            className={`inline-flex min-h-7 min-w-24 items-center gap-1.5 justify-center rounded-full text-xs border px-2.5 ${look} ${stale ? 'border-dashed' : ''} ${isQuiet ? 'not-focus:aria-[expanded=false]:hidden' : ''}`}
          >
            <Icon aria-hidden size="0.875rem" className="shrink-0" />
            <span className="line-clamp-2 text-left leading-tight">{text}</span>
          </button>
        }
      >
        {(close) => <GuaranteeList snapshot={snapshot} losses={losses} onGo={close} />}
      </Popover>
    </section>
  );
}

interface Headline {
  readonly state: GuaranteeState['state'];
  readonly text: string;
}

/**
 * Chooses the one thing that the guarantees indicator says. A loss is named whether or not the settings guarantee
 * anything against it. Under traffic the checks lag and replicas agree only for moments, so the headline leaves the
 * figures to the Traffic view.
 */
function guaranteeHeadline(
  guarantees: readonly GuaranteeState[],
  losses: readonly WriteFate[],
  hasTraffic = false,
): Headline {
  const first = (wanted: Headline['state']) => guarantees.find(({ state }) => state === wanted)?.name;
  const broken = first('broken');
  const exempt = first('exempt');
  if (losses.length > 0) {
    const fate = losses.every(({ kind }) => kind === 'discarded') ? 'discarded' : 'lost';
    const writes = hasTraffic ? 'Acknowledged writes' : countOf(losses.length, 'acknowledged write');
    return { state: broken ? 'broken' : 'lost', text: `${writes} ${fate}` };
  }
  if (broken !== undefined) return { state: 'broken', text: `Violated: ${broken}` };
  if (first('lost') !== undefined) return { state: 'lost', text: 'Acknowledged data was lost' };
  if (exempt !== undefined) return { state: 'exempt', text: `Not guaranteed: ${exempt}` };
  if (first('undecided') !== undefined) return { state: 'undecided', text: 'Guarantee check inconclusive' };
  if (!hasTraffic && first('not-yet') !== undefined) return { state: 'not-yet', text: 'Not converged yet' };
  if (first('holds') === undefined) return { state: 'not-checked', text: 'Guarantees not checked' };
  if (hasTraffic) return { state: 'holds', text: 'No write lost' };
  return {
    state: 'holds',
    text: first('not-checked') === undefined ? 'All guarantees hold' : 'Checked guarantees hold',
  };
}
