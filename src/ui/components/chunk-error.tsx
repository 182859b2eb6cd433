// Reports chunks that failed to load. If the user dismisses the dialog, a retry button remains until they load.

import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { currentUrl } from '../browser/address';
import { cancelFailedLoads, retryFailedLoads, useFailedLoads } from '../browser/chunk-retry';
import { IS_EMBED } from '../browser/embedding';
import { canReloadUnasked, findNewBuild, reloadEmbed } from '../browser/redeploy';
import { Button } from './button';

export function ChunkError() {
  const { loads, isDismissed } = useFailedLoads();
  const newBuild = useRedeployRecovery();
  if (loads.length === 0) return null;

  return createPortal(
    // An open Radix dialog would treat a click here as a click outside itself, and close.
    <div className="pointer-events-auto" onPointerDown={(event) => event.stopPropagation()}>
      {isDismissed ? (
        <div className="fixed right-3 bottom-16 z-60">
          <Button look="primary" onClick={retryFailedLoads}>
            Retry loading
          </Button>
        </div>
      ) : (
        <ChunkErrorDialog key={newBuild}>
          {newBuild === undefined ? (
            <RetryOffer wasRetried={loads.some((load) => load.wasRetried)} />
          ) : (
            <ReloadOffer build={newBuild} />
          )}
        </ChunkErrorDialog>
      )}
    </div>,
    document.body,
  );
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

/** A native dialog, because the dialog and toast libraries are in a chunk that may be the one that failed. */
function ChunkErrorDialog({ children }: { readonly children: ReactNode }) {
  const ref = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => {
    const dialog = ref.current;
    // Stops key presses from reaching the page's shortcuts or a dialog underneath.
    const onKeyDown = (event: KeyboardEvent): void => {
      event.stopPropagation();
      if (event.key !== 'Escape') return;
      event.preventDefault();
      cancelFailedLoads();
    };
    window.addEventListener('keydown', onKeyDown, true);
    dialog?.showModal();
    return () => {
      window.removeEventListener('keydown', onKeyDown, true);
      dialog?.close(); // restores the focus
    };
  }, []);
  return (
    <dialog
      ref={ref}
      role="alertdialog"
      aria-labelledby={titleId}
      onCancel={cancelFailedLoads}
      className="m-auto w-[calc(100vw-1.5rem)] max-w-md space-y-2 rounded-xl border border-line bg-panel p-5 text-ink shadow-raised backdrop:bg-black/40"
    >
      <h2 id={titleId} className="text-base font-semibold">
        Part of Ringside could not be loaded
      </h2>
      {children}
    </dialog>
  );
}

function RetryOffer({ wasRetried }: { readonly wasRetried: boolean }) {
  return (
    <>
      <p className="text-ink-2">A download failed. Check your connection and that the server is running, then retry.</p>
      {wasRetried && (
        <p className="text-ink-2">
          The retry failed too. If the server is running, Ringside may have been updated, or this browser may have
          cached the failure. Continue in a new tab; this tab stays open with any unsaved work.
        </p>
      )}
      <div className="flex flex-wrap gap-2 pt-2">
        <Button look="primary" onClick={retryFailedLoads}>
          Retry
        </Button>
        {wasRetried && (
          <Button onClick={() => window.open(currentUrl(), '_blank', 'noopener')}>Open in a new tab</Button>
        )}
        <Button onClick={cancelFailedLoads}>Cancel</Button>
      </div>
    </>
  );
}

function ReloadOffer({ build }: { readonly build: string }) {
  return (
    <>
      <p className="text-ink-2">
        Ringside has been updated. Reload this embed to continue. A lesson keeps its step, but your commands and answers
        are reset.
      </p>
      <div className="flex flex-wrap gap-2 pt-2">
        <Button look="primary" onClick={() => reloadEmbed(build)}>
          Reload
        </Button>
        <Button onClick={cancelFailedLoads}>Cancel</Button>
      </div>
    </>
  );
}
