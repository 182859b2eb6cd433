// The measured speed of a large cluster, which a computer may not be able to run as fast as was chosen.
import { useEffect, useState } from 'react';
import { isAutoSpeed } from '#simulator/lab/playback/replay-pace.ts';
import { useLab, useViewSelector } from '../context/lab-context';

const MIN_SHOWN = 0.01;
const SAMPLE_MS = 2000;
/** `auto` slows the clock on purpose, so its speed is shown only below this share of the pace that it asks for. */
const LAGGING_SHARE = 0.7;

export function ActualSpeed({ compact }: { readonly compact: boolean }) {
  const lab = useLab();
  const isPlaying = useViewSelector(({ live }, { transport }) => live && transport === 'playing');
  const [speed, setSpeed] = useState<number>();

  useEffect(() => {
    if (!isPlaying) return;
    const sample = () => ({ labMs: lab.now() / 1000, wallMs: performance.now() });
    let before = sample();
    let slowestPace = lab.status().pace;
    const stopListening = lab.on('status', ({ pace }) => {
      slowestPace = Math.min(slowestPace, pace);
    });

    const timer = setInterval(() => {
      const after = sample();
      const measured = (after.labMs - before.labMs) / (after.wallMs - before.wallMs);
      const isIntended =
        isAutoSpeed(lab.status().speed) && (slowestPace < MIN_SHOWN || measured >= LAGGING_SHARE * slowestPace);
      setSpeed(isIntended ? undefined : measured);
      before = after;
      slowestPace = lab.status().pace;
    }, SAMPLE_MS);

    return () => {
      stopListening();
      clearInterval(timer);
      setSpeed(undefined);
    };
  }, [lab, isPlaying]);

  if (speed === undefined) return null;
  return (
    <span data-actual-speed="" className="font-normal text-ink-2 tabular-nums">
      ({!compact && 'actual '}
      {speed < MIN_SHOWN ? `<${MIN_SHOWN}` : speed.toFixed(2)}×)
    </span>
  );
}
