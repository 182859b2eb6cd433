// Resolve below the one-row form of a phone, which has no line for the client's context.
import { returnedVersions } from '#simulator/trace/events/response-values.ts';
import { Button } from '../components/button';
import { useCanAct } from '../context/page-context';
import { openResolveDialog } from '../state/clients';
import { ResolveOffer } from '../views/common/resolve-offer';
import { useClient } from './use-client';

export function ResolveBar() {
  const { name, key, known } = useClient();
  const canAct = useCanAct();
  const count = known === undefined ? 0 : returnedVersions(known).length;
  if (count < 2) return null;

  return (
    <ResolveOffer place="form">
      <p className="flex shrink-0 items-center justify-between gap-2 px-2 pb-1 text-xs text-warn">
        {name} has the context of {count} siblings
        <Button size="small" disabled={!canAct} onClick={() => openResolveDialog({ key })}>
          Resolve…
        </Button>
      </p>
    </ResolveOffer>
  );
}
