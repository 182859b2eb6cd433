import { Popover } from '../../../components/popover';
import { useGuarantees, useViewSelector } from '../../../context/lab-context';
import { shownRun, useRuns } from '../../../state/runs';
import { sendingLoads } from '../../../state/workload';
import { guaranteeHeadline } from './guarantee-headline';
import { GuaranteeList, STYLES, useLosses } from './guarantee-list';

export function GuaranteeIndicator() {
  const { guarantees, stale, without } = useGuarantees();
  const losses = useLosses();

  const hasTraffic = useViewSelector(({ view }) => sendingLoads(view.loads).length > 0);
  const { state, text } = guaranteeHeadline(guarantees, losses, hasTraffic);
  const { icon: Icon, look } = STYLES[state];
  const hasNoNews = (state === 'not-checked' && without === undefined) || (state === 'holds' && !hasTraffic);

  // The guarantees concern the store, and say nothing about the merge that such a replay shows.
  const isMergeReplay = useRuns((runs) => shownRun(runs)?.mergeConclusion !== undefined);
  if (isMergeReplay && state === 'holds') return null;

  return (
    <section aria-label="Guarantees" aria-busy={stale} className="flex min-w-0">
      <Popover
        label="Guarantees in detail"
        className="max-h-[min(28rem,70vh)] w-96 max-w-[calc(100vw-1rem)] overflow-auto px-3"
        trigger={
          <button
            type="button"
            data-indicator={state}
            title={text}
            className={`inline-flex min-h-7 min-w-0 items-center gap-1.5 justify-center rounded-full text-xs border px-2.5 ${look} ${stale ? 'border-dashed' : ''} ${hasNoNews ? 'not-focus:aria-[expanded=false]:hidden' : ''}`}
          >
            <Icon aria-hidden size="0.875rem" className="shrink-0" />
            <span className="line-clamp-2 text-left leading-tight">{text}</span>
          </button>
        }
      >
        {(close) => <GuaranteeList onGo={close} />}
      </Popover>
      <p aria-live="polite" className="sr-only">
        {!stale && (state === 'broken' || state === 'lost') && text}
      </p>
    </section>
  );
}
