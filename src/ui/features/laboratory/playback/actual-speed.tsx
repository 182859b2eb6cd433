// The measured speed of a large cluster, which a computer may not be able to run as fast as was chosen.
import { useEffect, useState } from 'react';
import { useLab, useViewSelector } from '../../../context/lab-context';

const SAMPLE_MS = 2000;

export function ActualSpeed({ compact }: { readonly compact: boolean }) {
  const lab = useLab();
  const isPlaying = useViewSelector(({ live }, { transport }) => live && transport === 'playing');
  const [speed, setSpeed] = useState<number>();

  useEffect(() => {
    if (!isPlaying) return;
    const sample = () => ({ labMs: lab.now() / 1000, wallMs: performance.now() });
    let before = sample();
    const timer = setInterval(() => {
      const after = sample();
      setSpeed((after.labMs - before.labMs) / (after.wallMs - before.wallMs));
      before = after;
    }, SAMPLE_MS);

    return () => {
      clearInterval(timer);
      setSpeed(undefined);
    };
  }, [lab, isPlaying]);

  if (speed === undefined) return null;
  return (
    <span data-actual-speed="" className="font-normal text-ink-2 tabular-nums">
      ({!compact && 'actual '}
      {speed < 0.01 ? '<0.01' : speed.toFixed(2)}×)
    </span>
  );
}
