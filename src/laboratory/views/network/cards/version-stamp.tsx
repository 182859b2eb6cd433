// Draws a version's vector clock or timestamp.
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { ClockCounters } from '../../common/clock-counters';
import { stampOf } from './stamp';

export function VersionStamp({ keyName, id }: { readonly keyName: string; readonly id: string }) {
  const stamp = stampOf(useView().view, useLab().config, keyName, id);
  if (stamp === undefined) return null;

  if (stamp.kind === 'timestamp')
    return (
      <span data-part="timestamp" className="shrink-0 whitespace-nowrap text-ink-2">
        <span className="max-sm:sr-only @max-[17em]/chips:sr-only">timestamp </span>
        <span className="text-ink tabular-nums">{stamp.time}</span>
      </span>
    );

  if (stamp.kind === 'dotted')
    return (
      <span translate="no" data-part="clock" className="truncate font-mono text-ink">
        [{stamp.context}] + <b>{id}</b>
      </span>
    );
  return <ClockCounters {...stamp} />;
}
