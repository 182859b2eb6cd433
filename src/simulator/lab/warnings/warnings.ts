// The warnings that a lab emits to its caller, such as for unknown options.

import { LabError, thrownMessage } from '#base/lab-error.ts';
import { didYouMean, suggestWord } from '#base/text/did-you-mean.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { LabEvent, RingChange } from '../../trace/events/event';
import { EVENT_KINDS } from '../../trace/events/event-class';
import { awaitedOwners } from '../../trace/facts/home-replicas';
import { ringWaitCause } from '../../trace/facts/ring-wait';
import type { TraceLog } from '../../trace/log/trace-log';
import { awaitedOwnersText, RING_DESCRIPTIONS, ringWaitCauseText } from '../../trace/text/ring-text';
import type { ClusterView } from '../../trace/views/views';
import type { LabListeners } from '../api/lab-api';
import { warnInConsole } from './console';

const OPTIONS = {
  create: ['seed', 'executor', 'name'],
  get: ['via', 'all', 'r', 'pr'],
  put: ['context', 'via', 'w', 'pw'],
  delete: ['context', 'via', 'w', 'pw'],
  'client.get': ['via', 'all', 'r', 'pr'],
  'client.put': ['context', 'via', 'blind', 'w', 'pw'],
  'client.delete': ['context', 'via', 'blind', 'w', 'pw'],
  cut: ['oneWay'],
  setLink: ['oneWay'],
  events: ['from', 'to', 'node', 'kind'],
  withCluster: ['seed', 'seeds', 'page'],
  RingsideStore: ['client', 'via'],
} as const satisfies Readonly<Record<string, readonly string[]>>;
/** Warnings beyond this number are dropped. */
const MAX_WARNINGS = 100;

export class Warnings {
  readonly #emitted = new Set<string>();
  readonly #checked = new Set<string>();

  constructor(readonly emit: (message: string) => void) {}

  warnOnce(key: string, message: string): void {
    if (this.#emitted.has(key) || this.#emitted.size >= MAX_WARNINGS) return;
    this.#emitted.add(key);
    this.emit(message);
  }

  /** Runs a slow check the first time that it is requested, and emits the message that it returns. */
  checkOnce(key: string, check: () => Promise<string | undefined>): void {
    if (this.#checked.has(key)) return;
    this.#checked.add(key);
    void check()
      .catch((thrown: unknown) => `The ${key} could not be checked: ${thrownMessage(thrown)}`)
      .then((message) => message === undefined || this.warnOnce(key, message));
  }
}

/** Warns when a custom merge function fails, or seems to expect other arguments. */
export function warnOnMergeProblems(warnings: Warnings, settings: Settings, events: readonly LabEvent[]): void {
  if (events.some(({ kind }) => kind === 'SiblingsMerged'))
    warnings.checkOnce('merge signature', async () => {
      const { findCallWarning } = await import('../settings/validate-merge-function');
      return findCallWarning(settings);
    });

  for (const event of events)
    if (event.kind === 'SiblingsMerged' && event.problem !== undefined)
      warnings.warnOnce(
        `merge ${event.problem}`,
        `The siblings of ${JSON.stringify(event.key)} were not merged because mergeFunction failed (${event.problem}).`,
      );
}

/** `from` is the length of the trace before the command. */
export function warnIfNothingFlipped(
  warnings: Warnings,
  trace: TraceLog,
  from: number,
  node: string,
  file: string,
): void {
  for (let index = from; index < trace.length; index++) if (trace.eventAt(index)?.kind === 'BitFlipped') return;

  const advice = file === 'table' ? ' Write more data first, or lower memtableBytes.' : '';
  warnings.warnOnce(
    `flip ${node} ${file}`,
    `${node} has no ${file === 'table' ? 'SSTable' : `data in its ${file}`}, so no bit was flipped.${advice}`,
  );
}

/** Returns a key that identifies a ring change across all of its events. */
const changeKey = (change: RingChange): string =>
  `${change.kind === 'add' ? '' : change.node} ${change.kind === 'remove' ? '' : change.member.id}`;

/** Returns a sentence to append to a warning, if a fault blocks a ring change or the handoff after it. */
export function ringWaitNote(view: ClusterView): string {
  const owners = awaitedOwners(view);
  if (owners.length > 0) return ` ${awaitedOwnersText(owners)}.`;

  const cause = ringWaitCause(view);
  return cause === undefined ? '' : ` The ring change is delayed because ${ringWaitCauseText(cause)}.`;
}

/** Warns when adding or removing a node is blocked. The API call has already returned, so it cannot report this. */
export class RingChangeWarnings {
  readonly #begun = new Set<string>();

  constructor(
    private readonly warnings: Warnings,
    private readonly latestView: () => ClusterView,
  ) {}

  applyEvents(events: readonly LabEvent[]): void {
    for (const event of events) {
      if (event.kind === 'RingChangeBegun') this.#begun.add(changeKey(event.change));
      if (event.kind !== 'RingChangeWaits' || event.change === undefined) continue;
      const name = changeKey(event.change);
      if (this.#begun.has(name)) continue; // the change has begun, so waiting for its data transfer is normal

      const isVote = event.reasonData?.code !== 'awaiting-contact';
      const rule = isVote ? ' A node that is down, or has lost its disk, has no vote on the ring.' : '';
      this.warnings.warnOnce(
        `ring ${name} at ${event.node}`, // warn per node: a member may know the cause, while a joining node only sees no response
        `${RING_DESCRIPTIONS.RingChangeWaits(event, event.node)}.${rule}${ringWaitNote(this.latestView())}`,
      );
    }
  }
}

/** Warns about unknown options. They are ignored rather than rejected, so that existing programs keep working. */
export function warnOnUnknownOptions(warnings: Warnings, call: keyof typeof OPTIONS, given: unknown): void {
  const known: readonly string[] = OPTIONS[call];
  if (typeof given !== 'object')
    warnings.warnOnce(
      `${call} ${typeof given}`,
      `${call} takes its options as an object, such as { ${known[0]}: … }. This argument is ignored: ${String(given).slice(0, 40)}.`,
    );
  if (typeof given !== 'object' || given === null) return;
  if ('outcome' in given) return; // the caller passed a whole OperationResult to supply its context
  for (const field of Object.keys(given)) {
    if (known.includes(field)) continue;
    const suggestion = suggestWord(field, known);
    const advice = suggestion === undefined ? `It takes ${known.join(', ')}.` : `Did you mean '${suggestion}'?`;
    warnings.warnOnce(`${call} ${field}`, `${call} has no option '${field}' and ignores it. ${advice}`);
  }
}

const EVENTS = ['events', 'status', 'warning'] as const satisfies readonly (keyof LabListeners)[];

export function warnOnUnknownEvent(warnings: Warnings, event: string): void {
  if ((EVENTS as readonly string[]).includes(event)) return;
  warnings.warnOnce(
    `on ${event}`,
    `on('${event}', …) will never fire${didYouMean(event, EVENTS)}: the events are ${EVENTS.join(', ')}.`,
  );
}

export function warnOnUnknownKind(warnings: Warnings, kind: string | undefined): void {
  if (kind === undefined || EVENT_KINDS.some((known) => known === kind)) return;
  warnings.warnOnce(
    `events kind ${kind}`,
    `events finds nothing, because no event has the kind '${kind}'${didYouMean(String(kind), EVENT_KINDS)}.`,
  );
}

/** Process-wide warnings for calls made before a lab exists. */
const setupWarnings = new Warnings(warnInConsole);
export const warnOnSetupOptions = (call: 'create' | 'withCluster' | 'RingsideStore', options: unknown): void =>
  warnOnUnknownOptions(setupWarnings, call, options);

/** Throws LabError `bad-config` if an option of `create`, such as `seed`, was passed as a setting. */
export function rejectMisplacedOptions(config: unknown): void {
  if (typeof config !== 'object' || config === null) return;
  const option = OPTIONS.create.find((one) => Object.hasOwn(config, one));
  if (option === undefined) return;
  throw new LabError(
    'bad-config',
    `Invalid configuration: ${option} is an option, not a setting. Pass it as the second argument: create({ … }, { ${option}: … }).`,
  );
}
