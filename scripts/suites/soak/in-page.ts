// The in-page part of the soak test. These functions are serialised, so they must not capture outer variables.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { LoadOptions } from '#simulator/lab/api/load-options.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { Step } from './faults';

declare global {
  interface Window {
    /** Events that have not been fetched yet, and the total number of events. */
    soaked: { events: LabEvent[]; count: number };
  }
}

export interface SoakStatus {
  readonly labMs: number;
  /** The number of successful requests. */
  readonly operations: number;
  /** The total number of trace events, including those the page has evicted. */
  readonly events: number;
  /** The index from which the page keeps every event. It rises each time the page drops its oldest events. */
  readonly completeFrom: number;
  /** The error that stopped the lab, if any. Undefined while the lab is only waiting for a slow node. */
  readonly problem: string | undefined;
}

export async function startSoakCluster({ config, seed }: { config: SettingsInput; seed: number }): Promise<void> {
  await window.ringside?.create(config, { seed });
  const lab = window.ringside;
  if (lab === undefined) throw new Error('the page has no cluster');
  const soaked: Window['soaked'] = { events: [], count: 0 };
  window.soaked = soaked;
  const recordEvents = (events: readonly LabEvent[]): void => {
    soaked.count += events.length;
    for (const event of events) if (!event.kind.startsWith('Message')) soaked.events.push(event); // message events dominate the trace and are not checked
  };
  recordEvents(lab.events());
  lab.on('events', recordEvents);
  await lab.speed('max');
  await lab.play();
}

export async function startLoads(loads: readonly LoadOptions[]): Promise<void> {
  for (const one of loads) await window.ringside?.startLoad(one);
}

export function readStatus(): SoakStatus {
  const lab = window.ringside as ObservableLab | undefined;
  if (lab === undefined) throw new Error('the page has no cluster');
  const { phase, problem } = lab.status();
  const counts = [...lab.view('loads').all.values()].flatMap(({ nodes }) => [...nodes.values()]);
  return {
    labMs: lab.now() / 1000,
    operations: counts.reduce((sum, { ok }) => sum + ok, 0),
    events: window.soaked.count,
    completeFrom: lab.trace.completeFrom,
    problem: phase === 'stalled' ? undefined : problem,
  };
}

/** Drains the buffered events as JSON, which is much faster than Playwright's object serialisation. */
export function drainEvents(): string {
  const { events } = window.soaked;
  window.soaked.events = [];
  return JSON.stringify(events);
}

export async function applyLabCalls(steps: readonly Step[]): Promise<void> {
  const lab = window.ringside as unknown as Record<string, (...given: readonly unknown[]) => Promise<void>>;
  await Promise.all(steps.map(({ call, given }) => lab[call]?.(...given)));
}

/** Does not call `whenIdle`: in a large cluster with the soak's settings, some Merkle comparison is always running. */
export async function stopLoadAndPause(): Promise<void> {
  await window.ringside?.stopLoad();
  await window.ringside?.pause();
}

export async function runFor(labMs: number): Promise<void> {
  await window.ringside?.runFor(labMs);
}
