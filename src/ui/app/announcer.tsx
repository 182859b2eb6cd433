// An ARIA live region that announces request outcomes, faults, hints, and switches between history and the live view.
// Heartbeats are never announced, and events are left to the stage's caption while it is on the page.
import { useEffect, useState } from 'react';
import type { LabTime } from '../../base/ids';
import type { LabEvent } from '../../trace/events/event';
import { describeEvent } from '../../trace/text/describe-event';
import { useLab } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { useStoryStore } from '../state/story-store';
import { useUiStore } from '../state/ui-store';

const ANNOUNCED_EVENTS: ReadonlySet<LabEvent['kind']> = new Set<LabEvent['kind']>([
  'RequestAnswered',
  'NodeKilled',
  'NodeStarted',
  'NodeCrashed',
  'DiskWiped',
  'LinkCut',
  'LinkHealed',
  'NodeDeclaredDown',
  'NodePaused',
  'NodeResumed',
  'NodeClockSet',
  'DiskChanged',
  'NodeAdded',
  'NodeLeft',
  'HintStored',
  'HintDeleted',
  'HintExpired',
  'KeyResurrected',
  'DiskFull',
  'DiskHasRoom',
  'CopiesForgotten',
  'CopiesRebuilt',
  'CorruptionFound',
]);
const BACK = 'Back to now';
const viewingHistoryMessage = (at: LabTime): string =>
  `Viewing the past at ${clockText(at)}. Press Escape to return to now and enable actions`;
const MAX_PER_ANNOUNCEMENT = 3;
const INTERVAL_MS = 1000;

/** `since` is the lab time when the page appeared. The announcer loads later and catches up from that time. */
export function Announcer({ since }: { readonly since?: LabTime }) {
  const lab = useLab();
  const [text, setText] = useState('');
  useEffect(() => {
    let waiting: string[] = [];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const announceQueued = () => {
      timer = undefined;
      const more = waiting.length - MAX_PER_ANNOUNCEMENT;
      setText(
        `${waiting.slice(-MAX_PER_ANNOUNCEMENT).join('. ')}.${more > 0 ? ` Plus ${more} earlier ${more === 1 ? 'event' : 'events'}.` : ''}`,
      );
      waiting = [];
    };
    const enqueue = (messages: readonly string[]) => {
      waiting.push(...messages);
      if (waiting.length > 0) timer ??= setTimeout(announceQueued, INTERVAL_MS);
    };
    const announce = (events: readonly LabEvent[]) =>
      enqueue(events.filter(({ kind }) => ANNOUNCED_EVENTS.has(kind)).map(describeEvent));
    if (since !== undefined) announce(lab.events({ from: since }));
    const stops = [
      lab.on('events', (events) => {
        if (useStoryStore.getState().captions === 0) announce(events);
      }),
      useUiStore.subscribe(({ viewPosition: now }, { viewPosition: before }) => {
        if ((now === 'live') !== (before === 'live')) enqueue([now === 'live' ? BACK : viewingHistoryMessage(now.at)]);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      clearTimeout(timer);
    };
  }, [lab, since]);
  return (
    <p aria-live="polite" className="sr-only" data-testid="announcer">
      {text}
    </p>
  );
}
