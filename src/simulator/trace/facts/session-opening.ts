// After a reload, a session opens by restating its cut links, starting its running nodes and restating which are paused.
// If the clock is stopped, the user's next commands share that instant, so the time alone does not tell them apart.
import type { LabTime, NodeId } from '#base/ids.ts';
import { LAB, type LabEvent } from '../events/event';

export class SessionOpening {
  /** The time of the last reload, until the first command after it. */
  private openedAt: LabTime | undefined;
  private hasStartedNode = false;
  private readonly down = new Set<NodeId>();
  private readonly paused = new Set<NodeId>();

  /** Returns whether the event is part of an opening. REQUIRES: events are given in trace order. */
  includes(event: LabEvent): boolean {
    if (event.kind === 'LabOpened') {
      this.openedAt = event.session > 1 ? event.at : undefined;
      this.hasStartedNode = false;
      return true;
    }

    if (event.at === this.openedAt && !this.isCommand(event)) {
      this.hasStartedNode ||= event.kind === 'NodeStarted';
      return true;
    }

    this.openedAt = undefined;
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed') this.down.add(event.subject);
    if (event.kind === 'NodeStarted') this.down.delete(event.subject);
    if (event.kind === 'NodePaused') this.paused.add(event.subject);
    if (event.kind === 'NodeResumed' || event.kind === 'NodeStarted') this.paused.delete(event.subject);
    return false;
  }

  private isCommand(event: LabEvent): boolean {
    if (event.kind === 'NodeStarted') return this.down.has(event.subject);
    if (event.kind === 'NodePaused') return !this.paused.has(event.subject);
    return event.kind === 'RequestReceived' || (event.node === LAB && this.hasStartedNode);
  }
}
