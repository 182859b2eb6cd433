// A hook that reads one key's replicas and hints from the nodes' disks.
import { useMemo } from 'react';
import { MAX_INSPECTED_NODES } from '#simulator/lab/inspection/queries.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { useLab, useViewSelector } from './lab-context';
import { useInspection } from './use-inspection';

/** Reads the key's records from the nodes at the displayed time, if `isWanted`. */
export function useKeyRecords(key: string, isWanted: boolean) {
  const { config } = useLab();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const nodes = useMemo(() => {
    const ring = ringOf(config, changes);
    return ring.walk(ring.tokenOf(key)).slice(0, MAX_INSPECTED_NODES);
  }, [config, changes, key]);
  return useInspection(isWanted ? { kind: 'Records', key, nodes } : undefined);
}
