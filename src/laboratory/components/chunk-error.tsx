// Reports chunks that failed to load. If the user dismisses the dialog, a retry button remains until they load.

import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { currentUrl } from '../browser/address';
import { cancelFailedLoads, retryFailedLoads, useFailedLoads } from '../browser/chunk-retry';
import { IS_EMBED } from '../browser/embedding';
import { canReloadUnasked, findNewBuild, reloadEmbed } from '../browser/redeploy';
import { Button } from './button';
import { FailureDialog } from './failure-dialog';

const TITLE = 'Part of Ringside could not be loaded';

export function ChunkError() {
  const { loads, isDismissed } = useFailedLoads();
  const newBuild = useRedeployRecovery();
  if (loads.length === 0) return null;

  if (isDismissed) {
    return createPortal(
      // An open Radix dialog would treat a click here as a click outside itself, and close.
      <div
        className="pointer-events-auto fixed right-3 bottom-16 z-60"
        onPointerDown={(event) => event.stopPropagation()}
      >
        <Button look="primary" onClick={retryFailedLoads}>
          Retry loading
        </Button>
      </div>,
      document.body,
    );
  }
  if (newBuild !== undefined) return <ReloadOffer build={newBuild} />;
  return <RetryOffer wasRetried={loads.some((load) => load.wasRetried)} />;
}

/** Reloads an embed whose loads fail after a redeploy. Returns the new build if the user must agree to that first. */
function useRedeployRecovery(): string | undefined {
  const { loads } = useFailedLoads();
  const [newBuild, setNewBuild] = useState<string>();

  useEffect(() => {
    if (!IS_EMBED || loads.length === 0) return;
    void findNewBuild().then((build) => {
      if (build !== undefined && canReloadUnasked(build)) reloadEmbed(build);
      else setNewBuild(build);
    });
  }, [loads]);

  return newBuild;
}

function RetryOffer({ wasRetried }: { readonly wasRetried: boolean }) {
  const actions = (
    <>
      <Button look="primary" onClick={retryFailedLoads}>
        Retry
      </Button>
      {wasRetried && <Button onClick={() => window.open(currentUrl(), '_blank', 'noopener')}>Open in a new tab</Button>}
      <Button onClick={cancelFailedLoads}>Cancel</Button>
    </>
  );
  return (
    <FailureDialog title={TITLE} actions={actions} onCancel={cancelFailedLoads}>
      <p className="text-ink-2">A download failed. Check your connection and that the server is running, then retry.</p>
      {wasRetried && (
        <p className="text-ink-2">
          The retry failed too. If the server is running, Ringside may have been updated, or this browser may have
          cached the failure. Continue in a new tab; this tab stays open with any unsaved work.
        </p>
      )}
    </FailureDialog>
  );
}

function ReloadOffer({ build }: { readonly build: string }) {
  const actions = (
    <>
      <Button look="primary" onClick={() => reloadEmbed(build)}>
        Reload
      </Button>
      <Button onClick={cancelFailedLoads}>Cancel</Button>
    </>
  );
  return (
    <FailureDialog title={TITLE} actions={actions} onCancel={cancelFailedLoads}>
      <p className="text-ink-2">
        Ringside has been updated. Reload this embed to continue. A lesson keeps its step, but your commands and answers
        are reset.
      </p>
    </FailureDialog>
  );
}
