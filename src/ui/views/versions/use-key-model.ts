// Keeps the Versions view's model up to date, and reads the key's records from the nodes if it needs them.

import { useRef } from 'react';
import { findWholeValue } from '../../../lab/inspection/whole-values';
import type { VersionNode } from '../../../trace/views/views';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useKeyRecords } from '../../context/use-key-records';
import { useUiStore } from '../../state/ui-store';
import { needsRecords, type VersionsCache, versionsModel } from './versions-model';

/** Values larger than this are compared by their previews only. */
const MAX_COMPARED_BYTES = 64 * 1024;

export type FollowedKey = Readonly<ReturnType<typeof useKeyModel>>;

export function useKeyModel(name: string) {
  const lab = useLab();
  const request = useUiStore((ui) => ui.selectedRequest);
  const isInspected = useViewSelector(({ view }) => needsRecords(view, name));
  const inspected = useKeyRecords(name, isInspected);
  const cache = useRef<VersionsCache>({});
  const shown = useViewSelector(({ view, at }) =>
    versionsModel({ view, at, settings: lab.config, selection: { request } }, name, inspected, cache.current),
  );

  /** Returns the version's value, with the whole value as its preview if that is known. Undefined for a tombstone. */
  const wholeValueOf = ({ value }: VersionNode) =>
    value === undefined || value.sizeBytes > MAX_COMPARED_BYTES
      ? value
      : (findWholeValue(lab, name, value, inspected.result?.nodes) ?? value);
  return { ...shown, wholeValueOf };
}
