import type { Speed } from '#simulator/lab/api/lab-api.ts';
import { isAutoSpeed, MESSAGE_SECONDS, messageSecondsOf } from '#simulator/lab/playback/replay-pace.ts';
import { Button } from '../components/button';
import { Checkbox } from '../components/fields';
import { useActions, useViewSelector } from '../context/lab-context';
import { usePage } from '../context/page-context';
import { speedText } from '../format/numbers';
import { useUiStore } from '../state/ui-store';

/** The steps of Slower and Faster, in ascending order. */
export const FIXED_SPEEDS: readonly Speed[] = [0.01, 0.05, 0.25, 1, 5, 25, 100, 'max'];
const MESSAGE_TIMES = [1, MESSAGE_SECONDS, 2, 3];

export function SpeedPanel() {
  const waits = useUiStore((ui) => ui.waitsBetweenActions);
  const showsEveryStep = useUiStore((ui) => ui.showsEveryStep);
  const { watching } = usePage();
  return (
    <div className="space-y-3 *:not-last:border-b *:not-last:border-line *:not-last:pb-3">
      {!watching && <SpeedButtons />}
      <div>
        <Checkbox checked={showsEveryStep} onChange={(on) => useUiStore.getState().choose({ showsEveryStep: on })}>
          Every step
        </Checkbox>
        <p className="mt-1 text-xs text-ink-2">Each step gets a caption, and not only the key moments.</p>
      </div>
      {!watching && (
        <div>
          <Checkbox checked={waits} onChange={(on) => useUiStore.getState().choose({ waitsBetweenActions: on })}>
            Wait between actions
          </Checkbox>
          <p className="mt-1 text-xs text-ink-2">
            The clock stops after each action, so nothing is repaired while you talk.
          </p>
        </div>
      )}
    </div>
  );
}

function SpeedButtons() {
  const speed = useViewSelector((_, status) => status.speed);
  const { setSpeed } = useActions();
  const { slower, faster } = neighboursOf(speed);

  // A disabled button would lose the keyboard focus.
  const stepButton = (label: string, to: Speed | undefined) => (
    <Button
      aria-disabled={to === undefined}
      className="aria-disabled:cursor-not-allowed aria-disabled:opacity-45"
      onClick={() => to !== undefined && setSpeed(to)}
    >
      {label}
    </Button>
  );

  return (
    <div>
      <div className="grid grid-cols-3 gap-2 *:px-1!">
        <Button aria-pressed={isAutoSpeed(speed)} onClick={() => setSpeed('auto')}>
          Auto
        </Button>
        <Button aria-pressed={speed === 1} onClick={() => setSpeed(1)}>
          Real time
        </Button>
        <Button aria-pressed={speed === 'max'} onClick={() => setSpeed('max')}>
          Max
        </Button>
      </div>
      <div className="mt-2 grid grid-cols-2 gap-2">
        {stepButton('Slower', slower)}
        {stepButton('Faster', faster)}
      </div>
      <p role="status" className="mt-2 min-h-8 text-xs text-ink-2">
        {describeSpeed(speed)}
      </p>
    </div>
  );
}

/** Slower and Faster keep the kind of speed: at Auto, they change the time that a message takes. */
function neighboursOf(speed: Speed): Record<'slower' | 'faster', Speed | undefined> {
  if (isAutoSpeed(speed)) {
    const seconds = messageSecondsOf(speed);
    return {
      slower: autoSpeedOf(MESSAGE_TIMES.find((each) => each > seconds)),
      faster: autoSpeedOf(MESSAGE_TIMES.findLast((each) => each < seconds)),
    };
  }

  const rateOf = (fixed: Speed): number => (typeof fixed === 'number' ? fixed : Number.POSITIVE_INFINITY);
  return {
    slower: FIXED_SPEEDS.findLast((each) => rateOf(each) < rateOf(speed)),
    faster: FIXED_SPEEDS.find((each) => rateOf(each) > rateOf(speed)),
  };
}

function autoSpeedOf(messageSeconds: number | undefined): Speed | undefined {
  if (messageSeconds === undefined) return undefined;
  return messageSeconds === MESSAGE_SECONDS ? 'auto' : { messageSeconds };
}

function describeSpeed(speed: Speed): string {
  if (speed === 'max') return 'The cluster runs as fast as it can.';
  if (typeof speed === 'number') return `The cluster runs at ${speedText(speed)} real time.`;
  return `Each message of a request takes ${messageSecondsOf(speed)} s, and repetitive traffic goes faster.`;
}
