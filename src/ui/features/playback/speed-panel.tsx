// Speed settings: a logarithmic slider, presets, and the auto and max modes.
import { Slider } from 'radix-ui';
import type { Speed } from '../../../lab/api/lab-api';
import { MESSAGE_SECONDS } from '../../../lab/playback/replay-pace';
import { Button } from '../../components/button';
import { useActions, useViewSelector } from '../../context/lab-context';
import { speedText } from '../../format/numbers';

/** The slider's ends, as powers of ten. */
const RANGE = { min: -2, max: 2 } as const;
const MESSAGE_TIMES = [1, MESSAGE_SECONDS, 2, 3] as const;
const messageSecondsOf = (speed: Speed): number | undefined =>
  speed === 'auto' ? MESSAGE_SECONDS : typeof speed === 'object' ? speed.messageSeconds : undefined;
const PRESETS = [0.01, 0.05, 0.25, 1, 5, 25, 100] as const;

/** Returns 10 to the power of `exponent`, rounded to two significant figures. */
const speedForExponent = (exponent: number): number => Number((10 ** exponent).toPrecision(2));

export function SpeedPanel() {
  const speed = useViewSelector((_, status) => status.speed);
  const { setSpeed } = useActions();
  const chosen = typeof speed === 'number' ? speed : undefined;
  return (
    <>
      <Slider.Root
        {...RANGE}
        step={0.05}
        value={[Math.log10(chosen ?? 1)]}
        onValueChange={([exponent]) => exponent !== undefined && void setSpeed(speedForExponent(exponent))}
        className="relative flex h-5 w-full touch-none items-center"
      >
        <Slider.Track className="relative h-1 w-full rounded-full bg-line">
          <Slider.Range className="absolute h-full rounded-full bg-accent" />
        </Slider.Track>
        <Slider.Thumb
          aria-label="Speed"
          aria-valuetext={chosen === undefined ? speedText(speed) : `${chosen} lab seconds per second`}
          className="block size-4 rounded-full border-2 border-accent bg-panel"
        />
      </Slider.Root>
      <div className="relative mx-2 mt-2 h-6 pointer-coarse:h-11">
        {PRESETS.map((preset) => (
          <Button
            key={preset}
            look="quiet"
            size="tiny"
            className="absolute -translate-x-1/2 font-mono text-xs"
            style={{ left: `${(100 * (Math.log10(preset) - RANGE.min)) / (RANGE.max - RANGE.min)}%` }}
            aria-pressed={speed === preset}
            onClick={() => void setSpeed(preset)}
          >
            {speedText(preset)}
          </Button>
        ))}
      </div>
      <div className="mt-2 grid grid-cols-2 gap-2">
        <Button aria-pressed={speed === 'auto'} onClick={() => void setSpeed('auto')}>
          auto
        </Button>
        <Button aria-pressed={speed === 'max'} onClick={() => void setSpeed('max')}>
          max
        </Button>
      </div>
      <fieldset className="mt-3 flex items-center gap-1 text-xs text-ink-2">
        <legend className="sr-only">Message animation time at auto speed</legend>
        <span className="flex-1">time per message</span>
        {MESSAGE_TIMES.map((seconds) => (
          <Button
            key={seconds}
            size="tiny"
            look="quiet"
            className="min-w-9 text-xs"
            aria-pressed={messageSecondsOf(speed) === seconds}
            onClick={() => void setSpeed(seconds === MESSAGE_SECONDS ? 'auto' : { messageSeconds: seconds })}
          >
            {seconds} s
          </Button>
        ))}
      </fieldset>
      <p className="mt-3 text-xs text-ink-2">
        Lab seconds per real second. Auto slows down to show each message of a request and speeds through repetitive
        traffic. Max runs as fast as possible.
      </p>
    </>
  );
}
