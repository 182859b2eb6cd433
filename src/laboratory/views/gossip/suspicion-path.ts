// The steps of one node's failure detector for one peer: silent, suspected, confirmed, marked down and up again.

import type { LabTime } from '#base/ids.ts';
import {
  type Focus,
  type GossipState,
  lastSuspicion,
  recoveryReason,
} from '#simulator/trace/headlines/gossip-focus.ts';
import { ageText } from '#simulator/trace/headlines/gossip-headline.ts';
import { instantText } from '#simulator/trace/text/units.ts';
import type { SuspicionView } from '#simulator/trace/views/views.ts';
import { durationText, nodeListText } from '../../format/numbers';

export interface PathStep {
  readonly title: string;
  readonly caption: string;
  readonly state: 'done' | 'active' | 'skipped' | 'ahead';
  readonly tone: 'warn' | 'bad' | 'ok';
  readonly at?: LabTime | undefined;
}

/** Returns the steps of the observer's latest suspicion. They start over if the subject is unreachable again. */
export function suspicionSteps(state: GossipState, focus: Focus, isUnreachable: boolean): readonly PathStep[] {
  const { view, at, nodes, settings } = state;
  const last = lastSuspicion(state, focus);
  const suspicion = last?.ended !== undefined && isUnreachable ? undefined : last;
  const timeout = durationText(settings.suspectAfterMs);

  if (suspicion === undefined) {
    const isRunning = focus.observer !== undefined && view.nodes.get(focus.observer)?.state === 'live';
    const entry = isRunning ? view.membership.get(focus.observer)?.get(focus.subject) : undefined;
    const withoutEntry = isRunning ? 'no heartbeat recorded' : `${focus.observer} is not running`;
    const silence = entry === undefined ? withoutEntry : `for ${ageText(at - entry.roseAt)}`;
    const needed = Math.max(1, Math.min(settings.confirmations, nodes.length - 2));
    const isDown = entry?.status === 'down'; // the node can be down even if the view has evicted that suspicion
    const passed = isDown ? 'skipped' : 'ahead';
    return [
      { title: 'Silent', caption: silence, state: 'active', tone: isUnreachable ? 'warn' : 'ok' },
      {
        title: 'Suspected',
        caption: `after ${timeout}`,
        state: entry?.status === 'suspected' ? 'done' : passed,
        tone: 'warn',
      },
      { title: 'Confirmed', caption: `by ${needed} of its peers`, state: passed, tone: 'warn' },
      isDown ? { ...MARKED_DOWN, state: 'done', at: entry.statusSince } : MARKED_DOWN,
      UP_AGAIN,
    ];
  }

  const { lastRoseAt, suspectedAt, verdict, ended } = suspicion;
  const skipped = { caption: 'skipped', state: 'skipped', tone: 'warn' } as const;
  const done = { state: 'done', tone: 'warn' } as const;
  const detection: readonly PathStep[] =
    lastRoseAt !== undefined && suspectedAt !== undefined
      ? [
          { title: 'Silent', caption: `last heard at ${secondsText(lastRoseAt)}`, ...done, at: lastRoseAt },
          {
            title: 'Suspected',
            caption: `after ${ageText(suspectedAt - lastRoseAt)} of silence`,
            ...done,
            at: suspectedAt,
          },
          confirmationStep(state, suspicion),
        ]
      : [
          { title: 'Silent', ...skipped, caption: 'no timeout yet' },
          { title: 'Suspected', ...skipped },
          { title: 'Confirmed', ...skipped },
        ];

  return [
    ...detection,
    verdict === undefined
      ? { ...MARKED_DOWN, ...(ended !== undefined && skipped) }
      : {
          ...MARKED_DOWN,
          caption: verdict.from === undefined ? `at ${secondsText(verdict.at)}` : `learned from ${verdict.from}`,
          state: 'done',
          at: verdict.at,
        },
    suspicionEndStep(state, suspicion),
  ];
}

const MARKED_DOWN: PathStep = { title: 'Marked down', caption: 'and gossiped', state: 'ahead', tone: 'bad' };
const UP_AGAIN: PathStep = { title: 'Up again', caption: 'if it refutes or restarts', state: 'ahead', tone: 'ok' };

const secondsText = (us: number): string => instantText((us / 1_000_000).toFixed(1));

function confirmationStep({ view }: GossipState, suspicion: SuspicionView): PathStep {
  const { believer, confirmed, denied, needed, verdict, ended } = suspicion;
  const confirmers = confirmed.map(({ by }) => by);
  const deniers = denied.map(({ by }) => by).filter((node) => !confirmers.includes(node));
  const isOpen = verdict === undefined && ended === undefined;
  const isComplete = verdict !== undefined && verdict.from === undefined;
  const parts = [
    ...(confirmers.length > 0 ? [`${confirmers.length} of ${needed}: ${nodeListText(confirmers)}`] : []),
    ...(deniers.length > 0 && !isComplete ? [`${nodeListText(deniers)} disagreed`] : []),
  ];
  const waiting = view.nodes.get(believer)?.selfDoubt ? 'no peer responds' : 'asking its peers';
  return {
    title: 'Confirmed',
    caption: parts.join('; ') || (isOpen ? waiting : 'by nobody'),
    state: isComplete ? 'done' : isOpen ? 'active' : 'skipped',
    tone: 'warn',
    at: confirmed.at(-1)?.at,
  };
}

function suspicionEndStep(state: GossipState, suspicion: SuspicionView): PathStep {
  const { believer, subject, ended } = suspicion;
  if (ended === undefined) return UP_AGAIN;
  if (ended.incarnation === undefined) {
    const caption =
      ended.gone === undefined ? `${believer} stopped` : `${ended.gone === 'subject' ? subject : believer} left`;
    return { title: 'Ended', caption, state: 'skipped', tone: 'warn', at: ended.at };
  }
  const how = recoveryReason(state, suspicion);
  return {
    title: { refuted: 'Refuted', restarted: 'Restarted', heard: 'Up again' }[how],
    caption: how === 'heard' ? 'new heartbeat' : `up again as incarnation ${ended.incarnation}`,
    state: 'done',
    tone: 'ok',
    at: ended.at,
  };
}
