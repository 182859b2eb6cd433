// Says what the active client is waiting for and which requests are queued, and offers to give up.
import type { ReactNode } from 'react';
import { ignoreDoubleClick } from '../../../browser/single-click';
import { Button } from '../../../components/button';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { giveUp, queuedRequests, usePendingRequests } from '../../../state/request-queue';

interface RequestQueueLineProps {
  readonly client: string;
  /** Over a picture, the line appears only if a request is queued or a paused node may hold one up. */
  readonly isOverPicture?: boolean;
  /** Shown while the client is not waiting. */
  readonly children?: ReactNode;
}

const OVER_PICTURE = 'absolute inset-x-0 bottom-full z-10 border-y border-line bg-panel px-2 py-0.5';

export function RequestQueueLine({ client, isOverPicture = false, children }: RequestQueueLineProps) {
  const lab = useLab();
  const requests = usePendingRequests(lab, client);
  const hasPausedNode = useViewSelector(({ view }) => [...view.nodes.values()].some(({ paused }) => paused));
  const canAct = useCanAct();

  const sent = requests.find(({ state }) => state === 'sent');
  const givenUp = requests.findLast(({ state }) => state === 'given-up');
  const queued = queuedRequests(lab).map((each) => `${each.client}’s ${each.name}`);
  const isRoutine = isOverPicture && queued.length === 0 && !hasPausedNode;
  if (!canAct || requests.length + queued.length === 0 || isRoutine) return children;

  return (
    <>
      <p data-testid="queue" className={`text-xs break-words text-ink-2 ${isOverPicture ? OVER_PICTURE : ''}`}>
        {givenUp && `${client} gave up on its ${givenUp.name}, so the outcome is unknown. `}
        {sent && `${client} is waiting for the response to its ${sent.name}. `}
        {queued.length > 0 && <strong className="font-semibold text-ink">Queued: {queued.join(', ')}. </strong>}
        {sent && (
          <Button look="link" onClick={ignoreDoubleClick(() => giveUp(lab, client))}>
            Give up
          </Button>
        )}
      </p>
      {sent === undefined && children}
    </>
  );
}
