// Shows the active client's causal context for its key, with links to resolve siblings or use the value last read.

import { returnedVersions } from '#simulator/trace/events/response-values.ts';
import { actorNotes } from '#simulator/trace/text/shared-text.ts';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { useShows } from '../screen/use-screen';
import { holdsValue, withValue } from '../state/client-form';
import { changeForm, openResolveDialog } from '../state/clients';
import { useIsRestoring } from '../state/restoring';
import { ResolveOffer } from '../views/common/resolve-offer';
import { describeCausalContext, isBehindStoredClock } from './causal-context-text';
import type { useClient } from './use-client';

export function CausalContextLine({ client }: { readonly client: ReturnType<typeof useClient> }) {
  const { name, key, form, known, box } = client;
  const { consistency, conflicts, versioning } = useLab().config;
  const sharesClock = versioning === 'plain' && consistency !== 'cp' && conflicts !== 'last-write-wins';
  const isOutdated = useViewSelector(
    ({ view }) => sharesClock && known !== undefined && isBehindStoredClock(known, view.versions.get(key)),
  );
  const reloaded = useViewSelector(({ view }) => view.cluster.firstSession > 1);
  const canAct = useCanAct();
  const showsUserText = useShows('user-text');
  if (useIsRestoring(useLab())) return null; // the contexts come back with the history

  const gotSiblings = known !== undefined && returnedVersions(known).length > 1;
  const hasSiblings = gotSiblings && !form.blind;
  const received = known !== undefined && form.given?.request === known.request ? form.given.single : undefined;
  const text = describeCausalContext({
    client: name,
    known,
    blind: form.blind,
    consistency,
    conflicts,
    reloaded,
    isOutdated,
  });

  return (
    <p className={`text-xs break-words ${hasSiblings ? 'text-warn' : 'text-ink-2'}`} data-testid="known">
      {known === undefined || hasSiblings || form.blind ? <GlossaryText text={text} /> : text}
      {hasSiblings && (
        <ResolveOffer place="form">
          {' · '}
          <Button look="link" disabled={!canAct} onClick={() => openResolveDialog({ key })} data-testid="resolve">
            Resolve…
          </Button>
        </ResolveOffer>
      )}
      {showsUserText && received !== undefined && !holdsValue(box, received) && (
        <>
          {' · '}
          <Button
            look="link"
            title="Copies it into the Value box"
            onClick={() => changeForm(name, (before) => withValue(before, key, received))}
          >
            {gotSiblings ? 'use their merge' : 'use its value'}
          </Button>
        </>
      )}
      {!form.blind &&
        actorNotes(known?.context.map(({ actor }) => actor) ?? [])
          .slice(-1)
          .map((note) => (
            <span key={note} className="block text-ink-2">
              {note}
            </span>
          ))}
    </p>
  );
}
