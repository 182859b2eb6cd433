// Projects cluster-wide totals since the trace began.
import type { LabEvent } from '../events/event';
import type { CountsView } from '../views/views';
import type { Mutable, Projection } from './projection';

export type CountsState = Mutable<CountsView>;

export const countsProjection: Projection<CountsState> = {
  initial: () => ({
    events: 0,
    messagesSent: 0,
    messagesDelivered: 0,
    messagesLost: 0,
    foreignIgnored: 0,
    readRepairs: 0,
    readRepairsSent: 0,
  }),
  copy: (state) => ({ ...state }),
  weight: () => 7,
  apply(state: CountsState, event: LabEvent): void {
    state.events++;
    switch (event.kind) {
      case 'LabOpened':
        state.events = 1; // views use it as an index into the session's trace
        return;
      case 'MessageSent':
        state.messagesSent++;
        return;
      case 'MessageDelivered':
        state.messagesDelivered++;
        return;
      case 'MessageLost':
        state.messagesLost++;
        return;
      case 'ForeignMessageIgnored':
        state.foreignIgnored += event.ignored;
        return;
      case 'ReadRepairSent':
        state.readRepairsSent++;
        return;
      case 'VersionStored':
        if (event.cause === 'read-repair') state.readRepairs++;
        return;
      default:
    }
  },
};
