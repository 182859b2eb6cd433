// Says what the active client is waiting for, and offers to give up.
import type { ReactNode } from 'react';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { playbackOf, usePlayback } from '../playback/store';

interface RequestQueueLineProps {
  readonly client: string;
  /** Over a picture, the line appears only if a paused node may hold up a request. */
  readonly isOverPicture?: boolean;
  /** Shown while the client is not waiting. */
  readonly children?: ReactNode;
}

const OVER_PICTURE = 'absolute inset-x-0 bottom-full z-10 border-y border-line bg-panel px-2 py-0.5';

export function RequestQueueLine({ client, isOverPicture = false, children }: RequestQueueLineProps) {
  const lab = useLab();
  const requests = usePlayback(lab, ({ queue }) => queue.actions).filter((action) => action.client === client);
  const hasPausedNode = useViewSelector(({ view }) => [...view.nodes.values()].some(({ paused }) => paused));
  const canAct = useCanAct();

  const sent = requests.find(({ state }) => state === 'sent');
  const givenUp = requests.findLast(({ state }) => state === 'given-up');
  if (!canAct || (sent ?? givenUp) === undefined || (isOverPicture && !hasPausedNode)) return children;

  return (
    <>
      <p data-testid="queue" className={`text-xs break-words text-ink-2 ${isOverPicture ? OVER_PICTURE : ''}`}>
        {givenUp &&
          `${client} gave up on its ${givenUp.name}, so the outcome is unknown unless a late response comes. `}
        {sent &&
          !isOverPicture &&
          (givenUp ? `Its next request, the ${sent.name}, is now waiting. ` : `${client} is waiting for a response. `)}
        {sent && (
          <Button look="link" onClick={ignoreDoubleClick(() => playbackOf(lab).dispatch({ kind: 'GiveUp', client }))}>
            Give up on the {sent.shortName ?? sent.name}
          </Button>
        )}
      </p>
      {sent === undefined && children}
    </>
  );
}
