// One indicator for all guarantees. It states the most important thing, and opens each guarantee with its evidence.
import { Popover } from '../../../components/popover';
import { useGuarantees, useViewSelector } from '../../../context/lab-context';
import { sendingLoads } from '../../../state/workload';
import { guaranteeHeadline } from './guarantee-headline';
import { GuaranteeList, STYLES, useLosses } from './guarantee-list';

export function GuaranteeIndicator() {
  const { guarantees, stale, without } = useGuarantees();
  const losses = useLosses();

  const hasTraffic = useViewSelector(({ view }) => sendingLoads(view.loads).length > 0);
  const { state, text } = guaranteeHeadline(guarantees, losses, hasTraffic);
  const { icon: Icon, look } = STYLES[state];

  // With nothing to report, the indicator stays only while it is open or has the focus.
  const isQuiet = (state === 'not-checked' && without === undefined) || (state === 'holds' && !hasTraffic);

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
            className={`inline-flex min-h-7 min-w-0 items-center gap-1.5 justify-center rounded-full text-xs border px-2.5 ${look} ${stale ? 'border-dashed' : ''} ${isQuiet ? 'not-focus:aria-[expanded=false]:hidden' : ''}`}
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
