// Inspects a node's storage engine and pairs the result with the trace's view of it at that time. The old snapshot
// stays on screen until the next is complete, so everything shown is for the same time, node and key.

import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import { useLab, useViewSelector, useViewSource } from '../../context/lab-context';
import { useInspection } from '../../context/use-inspection';
import type { DiagramPart } from '../../guidance/parts';
import { MainDiagram } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { type EngineSnapshot, engineQuery, type Subject, storageModel } from './storage-model';

/** During playback, the view switches to another read at most this often. */
const FOLLOW_INTERVAL_MS = 1000;

/** Another `epoch` inspects the engine at once, so that a caption does not wait for its picture. */
export function useEngineSnapshot(
  wanted: Subject,
  omitted: readonly DiagramPart[],
  epoch: string | undefined,
): { snapshot: EngineSnapshot | undefined; isBusy: boolean } {
  const lab = useLab();
  const views = useViewSource();
  const isMainDiagram = useContext(MainDiagram);
  const [asked, setAsked] = useState(wanted);
  const askedAtMs = useRef(Number.NEGATIVE_INFINITY);
  const inspection = useInspection(engineQuery(asked), { epoch });
  const isReplaying = useUiStore(({ viewPosition }) => viewPosition !== 'live' && viewPosition.playing === true);
  const isPlaying = useViewSelector(({ live }, { transport }) => live && transport === 'playing') || isReplaying;
  const { node, key, pinned, narrated } = wanted;
  const isBehind = node !== asked.node || key !== asked.key || pinned !== asked.pinned || narrated !== asked.narrated;
  const isThrottled = isPlaying && node === asked.node && narrated === undefined;
  const mustWait = isThrottled && inspection.pending;
  useEffect(() => {
    if (!isBehind || mustWait) return;
    const waitMs = isThrottled ? askedAtMs.current + FOLLOW_INTERVAL_MS - performance.now() : 0;
    const timer = setTimeout(() => {
      askedAtMs.current = performance.now();
      setAsked({ node, key, pinned, narrated });
    }, waitMs);
    return () => clearTimeout(timer);
  }, [node, key, pinned, narrated, isBehind, isThrottled, mustWait]);

  const fresh = useMemo((): EngineSnapshot | undefined => {
    if (inspection.pending) return undefined;
    const shown = views.snapshot();
    const at = inspection.at ?? shown.at;
    const view = shown.live ? shown.view : lab.trace.at(at);
    return storageModel({ view }, { asked, omitted, isMainDiagram }, inspection);
  }, [inspection, asked, lab, views, omitted, isMainDiagram]);
  const [kept, keep] = useState(fresh);
  if (fresh !== undefined && fresh !== kept) keep(fresh);
  return { snapshot: fresh ?? kept, isBusy: fresh === undefined || isBehind };
}
