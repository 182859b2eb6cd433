// Keeps the Versions view's model up to date, and reads the key's records from the nodes if it needs them.

import { useRef } from 'react';
import { findWholeValue } from '#simulator/lab/inspection/whole-values.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useKeyRecords } from '../../context/use-key-records';
import { useHiddenParts } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { type ShownKey, shownKeyOf } from './shown-key';
import { needsRecords, type VersionsCache, versionsModel } from './versions-model';

/** Values larger than this are compared by their previews only. */
const MAX_COMPARED_BYTES = 64 * 1024;

export function useKeyModel(name: string): ShownKey {
  const lab = useLab();
  const request = useUiStore((ui) => ui.selectedRequest);
  const isInspected = useViewSelector(({ view }) => needsRecords(view, name));
  const inspected = useKeyRecords(name, isInspected);
  const cache = useRef<VersionsCache>({});
  const shown = useViewSelector(({ view, at }) =>
    versionsModel({ view, at, settings: lab.config, selection: { request } }, name, inspected, cache.current),
  );

  const wholeValueOf = ({ value }: VersionNode) =>
    value === undefined || value.sizeBytes > MAX_COMPARED_BYTES
      ? value
      : (findWholeValue(lab, name, value, inspected.result?.nodes) ?? value);
  return shownKeyOf({ ...shown, wholeValueOf }, useHiddenParts());
}
