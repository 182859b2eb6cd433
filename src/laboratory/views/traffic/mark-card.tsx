// How the selected request ended, with buttons that explain it and replay it on the ring.
import { X } from 'lucide-react';
import { useMemo } from 'react';
import { obstacleText } from '#simulator/trace/story/anomaly-text.ts';
import { beatsOfRequest } from '#simulator/trace/story/single-request.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerText } from '#simulator/trace/why/why-text.ts';
import { Button } from '../../components/button';
import { useLab } from '../../context/lab-context';
import { useViewControls } from '../../context/view-controls';
import { markTitle } from '../../format/traffic-marks';
import { useShows } from '../../screen/use-screen';
import { WhyButton } from '../why/why-button';

export function MarkCard({ mark, onClose }: { readonly mark: TrafficMark; readonly onClose: () => void }) {
  const lab = useLab();
  const { watchRequest } = useViewControls();
  const canWatch = useShows('view-controls');
  const { trace } = lab;
  const { request, lostAt, response } = mark;
  const until = lostAt && trace.indexAfter(lostAt);
  const answer = useMemo(() => whyRequest(trace, mark.request, until), [trace, mark, until]);
  const { outcome, opening } = answer ? answerText(answer) : {};
  const text = response === 'unanswered' ? `The client has had no response, because ${obstacleText(mark)}.` : outcome;
  const isRetained = mark.at - mark.latencyUs >= trace.beginsAt;
  const wasReceived = mark.response !== 'unanswered' && !mark.isTimedOut;

  return (
    <section
      aria-label="Selected request"
      className="rounded-lg border border-accent bg-panel px-2.5 py-2 shadow-raised @max-xl:text-xs"
    >
      <h3 className="font-semibold wrap-anywhere">{markTitle(mark)}</h3>
      <p className="mt-0.5 wrap-anywhere">
        {text ?? 'The trace no longer has the beginning of this request.'} {opening}{' '}
        {answer && <WhyButton request={request} until={until} />}
      </p>
      <div
        data-controls=""
        className="mt-1.5 flex justify-between in-[.lesson-stage]:absolute in-[.lesson-stage]:-top-1.5 in-[.lesson-stage]:right-0 in-[.lesson-stage]:flex!"
      >
        {canWatch && (
          <Button
            size="small"
            look="primary"
            disabled={!isRetained || !wasReceived}
            onClick={() => watchRequest(lab, mark, beatsOfRequest(trace, mark))}
          >
            Watch this request
          </Button>
        )}
        <Button size="small-square" look="quiet" aria-label="Close" onClick={onClose}>
          <X aria-hidden size="1rem" />
        </Button>
      </div>
    </section>
  );
}
