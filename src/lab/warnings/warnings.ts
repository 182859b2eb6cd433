// The warnings that a lab emits to its caller, each at most once.
import { signatureWarning } from '../../base/text/merge-signature';
import type { LabEvent, RingChange } from '../../trace/events/event';
import { describeRingEvent } from '../../trace/text/ring-text';

/** Further distinct warnings are dropped. */
const MAX_WARNINGS = 100;

export class Warnings {
  readonly #emitted = new Set<string>();
  readonly emit: (message: string) => void;

  constructor(emit: (message: string) => void) {
    this.emit = emit;
  }

  once(key: string, message: string): void {
    if (this.#emitted.has(key) || this.#emitted.size >= MAX_WARNINGS) return;
    this.#emitted.add(key);
    this.emit(message);
  }
}

/** Warns when a custom merge function fails, or seems to expect other arguments. */
export function warnOnMerges(warnings: Warnings, source: string, events: readonly LabEvent[]): void {
  const signature = events.some(({ kind }) => kind === 'SiblingsMerged') ? signatureWarning(source) : undefined;
  if (signature !== undefined) warnings.once('merge signature', signature);
  for (const event of events)
    if (event.kind === 'SiblingsMerged' && event.problem !== undefined)
      warnings.once(
        `merge ${event.problem}`,
        `The siblings of ${JSON.stringify(event.key)} were not merged because mergeFunction failed (${event.problem}).`,
      );
}

/** Identifies a change across events. */
const nameOf = (change: RingChange): string =>
  `${change.kind === 'add' ? '' : change.node} ${change.kind === 'remove' ? '' : change.member.id}`;

/**
 * Warns when a ring change is blocked. The API call returns immediately, so the caller would otherwise not find out.
 */
export class RingChangeWarnings {
  readonly #warnings: Warnings;
  readonly #begun = new Set<string>();

  constructor(warnings: Warnings) {
    this.#warnings = warnings;
  }

  applyEvents(events: readonly LabEvent[]): void {
    for (const event of events) {
      if (event.kind === 'RingChangeBegun') this.#begun.add(nameOf(event.change));
      if (event.kind !== 'RingChangeWaits' || event.change === undefined) continue;
      const name = nameOf(event.change);
      if (this.#begun.has(name)) continue; // already streaming, so waiting is normal
      this.#warnings.once(
        `ring ${name} at ${event.node}`, // warn per node: a member may know the cause, while a joining node only sees no response
        `${describeRingEvent(event)}. A node that is down, or has lost its disk, has no vote on the ring.`,
      );
    }
  }
}
