// Opens the page's main lab once, and replaces it when the user creates a new cluster.
import { useCallback, useEffect, useMemo, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { toast } from '#laboratory/browser/toast.ts';
import type { Page } from '#laboratory/context/page-context.tsx';
import { startPlaying } from '#laboratory/playback/store.ts';
import { openMainLab, resetMainLab } from '#laboratory/state/main-lab.ts';
import { MAIN_RUN, type OpenRun, setMainLab, shownRun, showRun, useRuns } from '#laboratory/state/runs.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { createPageLab, onLabReplaced, openStandIn, type PageLab } from '#simulator/lab/browser-session/page-lab.ts';

type LockedLab = Extract<PageLab, { state: 'taken' }>;

type PageState =
  | { readonly is: 'starting' }
  | { readonly is: 'open'; readonly watching: LockedLab | undefined; readonly generation: string }
  /** A run is being replayed and no other lab is open. */
  | { readonly is: 'opening' }
  | { readonly is: 'taken'; readonly taken: LockedLab; readonly busy: boolean }
  /** A frozen tab still has the disks open. */
  | { readonly is: 'waiting'; readonly next: Promise<PageLab> }
  | { readonly is: 'refused'; readonly code: string; readonly message: string };

const NOTICE_MS = 15_000;
/** Replaces the message of LabError `taken`, whose advice (choose another cluster name) does not apply in the UI. */
const LOCKED_MESSAGE =
  'Another tab is running this cluster. Close that tab, or reload this one to take the cluster back.';

let generations = 0;
const activateMainLab = (lab: ObservableLab, watching?: LockedLab): PageState => {
  setMainLab(lab);
  generations += 1;
  return { is: 'open', watching, generation: `cluster ${generations}` };
};

const OPENING: PageState = { is: 'opening' };
const pageStateForRun = ({ id }: OpenRun): PageState => ({ is: 'open', watching: undefined, generation: id });

const errorState = (thrown: unknown): PageState => ({
  is: 'refused',
  code: typeof thrown === 'object' && thrown !== null && 'code' in thrown ? String(thrown.code) : 'unexpected',
  message: thrownMessage(thrown),
});

const toPageState = (opened: PageLab): PageState => {
  switch (opened.state) {
    case 'open':
      if (opened.notice !== undefined) toast(opened.notice, { duration: NOTICE_MS });
      return activateMainLab(opened.lab);
    case 'taken':
      return { is: 'taken', taken: opened, busy: false };
    case 'waiting':
      return { is: 'waiting', next: opened.next };
    case 'refused':
      return { is: 'refused', code: opened.code, message: opened.message };
  }
};

export function usePageState() {
  const [state, setState] = useState<PageState>({ is: 'starting' });
  const open = useCallback(
    () =>
      openMainLab().then(
        (opened) => setState(toPageState(opened)),
        (thrown: unknown) => setState(errorState(thrown)),
      ),
    [],
  );
  useEffect(() => {
    void open();
    return onLabReplaced((lab, isRewound) => {
      if (isRewound) return; // the Undo puts its lab in `useRuns`
      setState(activateMainLab(lab));
      showRun(MAIN_RUN);
    });
  }, [open]);

  const join = useCallback(async (taken: LockedLab, how: 'watch' | 'takeOver') => {
    const watch = async (): Promise<void> => {
      try {
        setState(activateMainLab(await taken.watch(() => void watch()), taken));
      } catch (thrown) {
        toast.error(thrownMessage(thrown), { duration: NOTICE_MS });
        setState({ is: 'taken', taken, busy: false });
      }
    };

    setState({ is: 'taken', taken, busy: true }); // also when watching, so that Take over cannot be pressed twice
    if (how === 'watch') await watch();
    else setState(await taken.takeOver().then(toPageState, errorState));
  }, []);

  const next = state.is === 'waiting' ? state.next : undefined;
  useEffect(() => {
    let isWaiting = true;
    void next?.then((opened) => isWaiting && setState(toPageState(opened)));
    return () => {
      isWaiting = false;
    };
  }, [next]);

  const [replacing, setReplacing] = useState(false);
  const replace = useCallback(async (openLab: () => Promise<ObservableLab>) => {
    setReplacing(true);
    try {
      startPlaying(await withChunkRetry(openLab));
    } catch (thrown) {
      throw thrown instanceof LabError && thrown.code === 'taken' ? new LabError('taken', LOCKED_MESSAGE) : thrown;
    } finally {
      setReplacing(false);
    }
  }, []);

  const run = useRuns(shownRun);
  const isOpening = useRuns((runs) => runs.opening !== undefined);
  const watching = state.is === 'open' && run === undefined ? state.watching : undefined;
  const page = useMemo<Page>(
    () => ({
      watching: watching !== undefined,
      replacing,
      create: (...given) => replace(() => createPageLab(...given)),
      runAsSimulation: (...given) => replace(() => openStandIn(...given)),
      takeOver: watching === undefined ? undefined : () => join(watching, 'takeOver'),
    }),
    [watching, replacing, replace, join],
  );

  const retry = useCallback(() => {
    resetMainLab();
    setState({ is: 'starting' });
    void open();
  }, [open]);

  const taken = state.is === 'taken' && !state.busy ? state.taken : undefined;
  useEffect(() => {
    if (taken === undefined) return;
    const waiting = new AbortController();
    void taken.freed(waiting.signal).then((isFree) => {
      if (isFree && !waiting.signal.aborted) retry();
    });
    return () => waiting.abort();
  }, [taken, retry]);

  return {
    state: run === undefined ? (isOpening && state.is !== 'open' ? OPENING : state) : pageStateForRun(run),
    page,
    watch: () => taken !== undefined && void join(taken, 'watch'),
    takeOver: () => taken !== undefined && void join(taken, 'takeOver'),
    runInMemory: () => void page.runAsSimulation().catch((thrown) => setState(errorState(thrown))),
    retry,
  };
}
