// A version's whole value and its clock, which a click on its chip shows.
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import { routeText } from '#simulator/trace/text/version-names.ts';
import { announce } from '../../../announcer/announcer';
import { Button } from '../../../components/button';
import { WholeValue } from '../../../components/whole-value';
import { useLab, useView } from '../../../context/lab-context';
import { clockText } from '../../../format/numbers';
import { parseValueInput, vectorClockText } from '../../../format/values';
import { useShows } from '../../../session/use-screen';
import { inputOf, withDraft, withKey } from '../../../state/client-form';
import { changeForm } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';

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

    changeForm(client, (form) => withDraft(withKey(form, keyName), keyName, { ...inputOf(read.value), typed: true }));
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
