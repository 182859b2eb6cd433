// A version's whole value and its clock, which a click on its chip shows.

import { announce } from '#laboratory/announcer/announcer.ts';
import { Button } from '#laboratory/components/button.tsx';
import { WholeValue } from '#laboratory/components/whole-value.tsx';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { clockText } from '#laboratory/format/numbers.ts';
import { parseValueInput, vectorClockText } from '#laboratory/format/values.ts';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { inputOf, withDraft } from '#laboratory/state/client-form.ts';
import { changeForm } from '#laboratory/state/clients.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import { routeText } from '#simulator/trace/text/version-names.ts';

interface VersionDetailsProps {
  readonly keyName: string;
  readonly id: string;
  /** A lesson may hide the rest, so it gets only the value. */
  readonly isPlain: boolean;
  readonly onCopied: () => void;
}

export function VersionDetails({ keyName, id, isPlain, onCopied }: VersionDetailsProps) {
  const version = useView().view.versions.get(keyName)?.versions.get(id);
  const { conflicts } = useLab().config;
  const hasForm = useShows('client-form');
  const hasRequests = useShows('requests');
  if (version === undefined) return <p>This version is no longer stored.</p>;
  if (isPlain) return <WholeValue name={keyName} value={version.value} />;

  const copy = ({ preview, type }: ValueSummary) => {
    const read = parseValueInput(preview, type);
    const { client } = useUiStore.getState();
    if (!read.ok) return;

    setKey(keyName);
    changeForm(client, (form) => withDraft(form, keyName, { ...inputOf(read.value), typed: true }));
    announce(`The form has the value of ${version.label}.`, 'notice');
    onCopied();
  };
  const { label, value, clock, writtenMs } = version;
  const hasTimestamp = conflicts === 'last-write-wins' && writtenMs !== undefined;

  return (
    <>
      <p className="text-xs text-ink-2">
        <b className="text-ink">{label}</b>, written {routeText(version)}, with the{' '}
        {hasTimestamp ? 'timestamp' : 'vector clock'}{' '}
        <span translate="no" className="font-mono text-ink">
          {hasTimestamp ? clockText(Math.round(writtenMs * 1000)) : vectorClockText(clock)}
        </span>
      </p>
      <WholeValue name={keyName} value={value}>
        {(whole) =>
          hasForm &&
          hasRequests && (
            <Button size="small" className="mt-2" onClick={() => copy(whole)}>
              Copy into the form
            </Button>
          )
        }
      </WholeValue>
    </>
  );
}
