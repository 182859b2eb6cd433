// Inspects a node's storage engine and pairs the result with the trace's view of it at that time. The old snapshot
// stays on screen until the next is complete, so everything shown is for the same time, node and key.

import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import type { LabTime, NodeId } from '../../../base/ids';
import type { StorageView } from '../../../trace/views/views';
import { useLab, useViewSelector, useViewSource } from '../../context/lab-context';
import { useInspection } from '../../context/use-inspection';
import { MainDiagram, useHiddenParts } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { clientKeyOfRecord } from './record-text';
import { buildStoragePicture, type StoragePicture, withoutHiddenParts } from './storage-picture';
import { currentClientRead } from './storage-subject';

/** During playback, the view switches to another read at most this often. */
const FOLLOW_INTERVAL_MS = 1000;

export interface Subject {
  readonly node: NodeId;
  /** The client key to inspect. If empty, the listings start at their first keys. */
  readonly key: string;
  /** True if the user chose this key to see the path of its read. */
  readonly isChosen: boolean;
}

export interface EngineSnapshot {
  readonly node: NodeId;
  readonly at: LabTime;
  /** Undefined until the trace has an event about the node's disk. */
  readonly engine: { readonly storage: StorageView; readonly picture: StoragePicture } | undefined;
  /** Why the engine could not be inspected, which leaves the cards without entries and Bloom bits. */
  readonly problem: string | undefined;
}

export function useEngineSnapshot(wanted: Subject): { snapshot: EngineSnapshot | undefined; isBusy: boolean } {
  const lab = useLab();
  const views = useViewSource();
  const hidden = useHiddenParts();
  const isMainDiagram = useContext(MainDiagram);
  const [asked, setAsked] = useState(wanted);
  const askedAtMs = useRef(Number.NEGATIVE_INFINITY);
  const inspection = useInspection({ kind: 'Engine', node: asked.node, key: `d/${asked.key}` });
  const isReplaying = useUiStore(({ viewPosition }) => viewPosition !== 'live' && viewPosition.playing === true);
  const isPlaying = useViewSelector(({ live }, { transport }) => live && transport === 'playing') || isReplaying;
  const { node, key, isChosen } = wanted;
  const isBehind = node !== asked.node || key !== asked.key || isChosen !== asked.isChosen;
  const isThrottled = isPlaying && !isChosen;
  const mustWait = isThrottled && inspection.pending;
  useEffect(() => {
    if (!isBehind || mustWait) return;
    const waitMs = isThrottled ? askedAtMs.current + FOLLOW_INTERVAL_MS - performance.now() : 0;
    const timer = setTimeout(() => {
      askedAtMs.current = performance.now();
      setAsked({ node, key, isChosen });
    }, waitMs);
    return () => clearTimeout(timer);
  }, [node, key, isChosen, isBehind, isThrottled, mustWait]);

  const fresh = useMemo((): EngineSnapshot | undefined => {
    const { pending, result, problem } = inspection;
    if (pending) return undefined;
    const shown = views.snapshot();
    const at = inspection.at ?? shown.at;
    const view = shown.live ? shown.view : lab.trace.at(at);
    const storage = view.storage.get(asked.node);
    const read = currentClientRead(view, asked.node);
    const isTraced = read !== undefined && clientKeyOfRecord(read.key) === asked.key;
    const follows = isTraced ? 'traced' : 'nothing';
    const whole = storage && buildStoragePicture(storage, result, asked.isChosen && result ? 'key' : follows);
    const picture = whole && isMainDiagram ? withoutHiddenParts(whole, hidden) : whole;
    return { node: asked.node, at, engine: storage && picture && { storage, picture }, problem };
  }, [inspection, asked, lab, views, hidden, isMainDiagram]);
  const [kept, keep] = useState(fresh);
  if (fresh !== undefined && fresh !== kept) keep(fresh);
  return { snapshot: fresh ?? kept, isBusy: fresh === undefined || isBehind };
}
