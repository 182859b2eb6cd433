// Fills the stage with the answer to "why?". The answer stays while the playhead visits its events.
import { useEffect, useMemo, useRef, useState } from 'react';
import type { LabTime } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { whyKey, whyRequest } from '#simulator/trace/why/why.ts';
import { answerText } from '#simulator/trace/why/why-text.ts';
import { Button } from '../components/button';
import { useLab } from '../context/lab-context';
import { useViewControls } from '../context/view-controls';
import { useShows } from '../screen/use-screen';
import { type Question, useUiStore } from '../state/ui-store';
import { ViewFrame } from '../views/common/view-frame';
import { WhyRows } from '../views/why/why-rows';
import { WhyExperiments } from './why-experiments';

export function WhyView({ question }: { readonly question: Question }) {
  const lab = useLab();
  const { trace } = lab;
  const { debugVersions } = useViewControls();
  const canDebug = useShows('debug-button');
  const { goTo, choose } = useUiStore.getState();
  const selectedAt = useUiStore(({ viewPosition }) => (viewPosition === 'live' ? undefined : viewPosition.at));

  const found = useMemo(() => {
    const { until } = question;
    return 'key' in question ? whyKey(trace, question.key, until) : whyRequest(trace, question.request, until);
  }, [trace, question]);
  const answer = useMemo(() => found && answerText(found), [found]);
  const mergedIds = found?.restored?.siblings.flatMap(({ id }) => id ?? []) ?? [];

  // The story's caption may be about another request, until the user goes to an event of this answer.
  const [visitedAt, setVisitedAt] = useState<LabTime>();
  const isVisiting = visitedAt !== undefined && visitedAt === selectedAt;
  useEffect(() => {
    if (isVisiting) return;
    useUiStore.setState({ isCaptionHidden: true });
    return () => useUiStore.setState({ isCaptionHidden: false });
  }, [isVisiting]);

  const visit = (at: LabTime) => {
    setVisitedAt(at);
    goTo({ at });
  };

  // The user's next request needs the stage.
  useEffect(
    () =>
      trace.subscribe((events) => {
        const isByHand = (event: LabEvent) => event.kind === 'RequestReceived' && !isLoadRequest(event.request);
        if (events.some(isByHand)) choose({ question: undefined });
      }),
    [trace, choose],
  );

  // The link that opened the answer may have gone with the view that it replaces.
  const section = useRef<HTMLElement>(null);
  useEffect(() => section.current?.focus({ preventScroll: true }), []);

  return (
    <section ref={section} aria-label="Why" tabIndex={-1} className="flex min-h-0 flex-1 flex-col outline-none">
      <ViewFrame
        name="versions"
        headline={answer?.outcome ?? 'The trace no longer has the beginning of this request'}
        controls={
          <>
            {found?.restored && canDebug && debugVersions && (
              <Button onClick={() => debugVersions(lab, found.key, mergedIds)}>Debug this conflict</Button>
            )}
            <Button onClick={() => choose({ question: undefined })}>Close</Button>
          </>
        }
      >
        {found && answer && (
          <div className="flex flex-col gap-[0.7em] pb-2 text-[clamp(0.875rem,min(1.6cqw,3.2cqh),1.5rem)] leading-snug wrap-anywhere low:text-[0.8125rem]">
            <WhyExperiments key={JSON.stringify(question)} answer={found} until={question.until} text={answer}>
              <div className="text-[max(0.8125rem,0.85em)]">
                <p className="text-ink-2">{answer.reference}</p>
                <WhyRows answer={answer} selectedAt={selectedAt} onSelect={visit} />
              </div>
            </WhyExperiments>
          </div>
        )}
      </ViewFrame>
    </section>
  );
}
