// Traces the state of a resumed cluster before its nodes start: its membership and everything that differs from the
// settings.
import type { LabTime } from '../../../base/ids';
import type { EventBody } from '../../wire/lab-event';
import { offsetAt } from '../../wire/node-clock';
import type { ClusterSnapshot } from '../journal/cluster-snapshot';
import type { ClusterState } from './cluster-state';
import { emitNodeAdded } from './ring-changes';

export function emitSnapshot(state: ClusterState, { hosts, links, ring }: ClusterSnapshot, at: LabTime): void {
  const emit = (event: EventBody): void => state.recorder.recordLabEvent(at, event);
  for (const { joining } of hosts) if (joining !== undefined) emitNodeAdded(state, joining, at);
  for (const { node: subject, state: hostState } of hosts)
    if (hostState === 'left') emit({ kind: 'NodeLeft', subject });
  if (ring !== undefined) emit({ kind: 'RingAdopted', ...ring });
  for (const { from, to, state: link } of links) {
    emit({ kind: 'LinkChanged', from, to, link: link.settings });
    if (link.cut) emit({ kind: 'LinkCut', from, to });
  }
  for (const { node: subject, state: hostState, disk, clock } of hosts) {
    if (hostState === 'left') continue;
    if (disk !== undefined) emit({ kind: 'DiskChanged', subject, latency: disk });
    if (clock === undefined) continue;
    emit({ kind: 'NodeClockSet', subject, offsetMs: offsetAt(clock, at), driftPpm: clock.driftPpm });
  }
}
