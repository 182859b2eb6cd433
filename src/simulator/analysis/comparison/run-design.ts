// Runs a scenario under one design, in this thread, and measures what its clients saw.

import { addTime, usFromMs } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { runSteps, type Steps } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { failedVerdicts, requiredVerdicts } from '../../checks/check-registry';
import { affectsGuarantees } from '../../checks/relevant-events';
import { runFromTrace } from '../../checks/trace-model/run';
import type { OperationResult } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { commandText } from '../../lab/runs/command-text';
import { prepareReplay } from '../../lab/runs/replay-sync';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import { runStep, type Script, type ScriptStep, stepText } from '../../lab/scripts/script';
import { expectedMs } from '../../lab/scripts/script-work';
import type { LabEvent } from '../../trace/events/event';
import { MAX_EVENTS, TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import type { TrafficFacts } from '../../trace/story/statements/traffic-text';
import { describeEvent } from '../../trace/text/describe-event';
import { countMessage, figuresOf } from '../../trace/traffic/figures';
import { datacentersIn } from '../../trace/traffic/outcomes';
import { adaptStep, CommandAdapter, checkDesignQuorum } from './adapt-commands';
import { type Cause, causeOf } from './causes';
import { type Design, hasLoad, type Scenario, type Timing } from './comparison';
import { checkDesign, isSame } from './designs';
import type { Limit } from './limit-schema';
import { checkLimit, type RunFigures } from './limits';
import { type Action, type Outcomes, outcomesOf } from './outcomes';
import { type Order, Player } from './player';

export interface Measurement extends RunFigures {
  /** Each command that this design could not apply, with the reason. */
  readonly skipped: readonly string[];
  /** The checks that failed although the design guarantees them. Null if the run is too long or untraced to check. */
  readonly violated: readonly string[] | null;
  /** Replays the design in a laboratory. */
  readonly run: Run;
  readonly facts: TrafficFacts;
  /** Undefined unless the scenario is short and hand-made. */
  readonly outcomes: Outcomes | undefined;
  /** For each of the limits that the run was asked to explain: why it was missed, if it was. */
  readonly causes: readonly (Cause | undefined)[];
}

interface DesignOptions {
  readonly timing?: Timing | undefined;
  /** The limits to explain if they are missed. */
  readonly explained?: readonly Limit[];
}

/** The cluster that a design gives, and the receiver of its events. */
interface Trial {
  readonly design: Design;
  readonly settings: Settings;
  readonly seed: number;
  readonly onEvents: (events: readonly LabEvent[]) => void;
  /** Whether the player also waits for repairs and for the end of the last requests. */
  readonly settles?: boolean;
}

interface Played {
  readonly run: Pick<Run, 'commands' | 'until'>;
  readonly trace: TraceLog;
  /** One for each step or command. */
  readonly actions: readonly Action[];
}

const PROGRESS_STEP = 0.05;
/** How long a hand-made run goes on after its end, so that a slower design can answer the last requests. */
const MAX_OVERTIME_MS = 10_000;
const OVERTIME_STEP_MS = 50;
/** The guarantees that a client can see violated, at any time. */
const CLIENT_CHECKS = ['acknowledged-writes-kept', 'availability', 'linearizability', 'phantom-values'];
const MAX_CHECKED_EVENTS = 400_000;

/** `onProgress` receives the share of the scenario that has run. Rejects with a LabError if the design is impossible. */
export async function runDesign(
  scenario: Scenario,
  design: Design,
  seed: number,
  { timing = 'recorded', explained = [] }: DesignOptions = {},
  onProgress?: (done: number) => void,
): Promise<Measurement> {
  const check = checkDesign(scenario, design);
  if (!check.accepted) throw new LabError('bad-config', check.message);
  const { settings } = check;
  checkDesignQuorum(settings, design);

  const isScript = 'steps' in scenario;
  const endUs = isScript ? scenario.steps.reduce((us, step) => us + 1000 * expectedMs(step), 1) : endOfRun(scenario);
  const messages = { request: 0, repair: 0 };
  const blockedChanges = new Map<string, string | null>();
  const checked: LabEvent[] = [];
  let reported = 0;
  const onEvents = (events: readonly LabEvent[]) => {
    for (const event of events) {
      countMessage(messages, event);
      noteRingChange(blockedChanges, event);
      if (checked.length <= MAX_CHECKED_EVENTS && affectsGuarantees(event)) checked.push(event);
    }

    const done = Math.min(1, (events.at(-1)?.at ?? 0) / endUs);
    if (done < reported + PROGRESS_STEP) return;
    reported = done;
    onProgress?.(done);
  };

  const trial = { design, settings, seed, onEvents };
  await prepareReplay(settings);
  if (!isScript && timing === 'ordered') await prepareReplay(scenario.settings);
  const { run, trace, actions } = await (isScript
    ? playScript(scenario, trial)
    : runSteps(playRun(scenario, timing, trial)));

  const view = trace.latest();
  const skipped = actions.flatMap(({ text, skipped }) => (skipped === undefined ? [] : `${text}: ${skipped}`));
  const measured = { figures: figuresOf(view, messages), datacenters: datacentersIn(view.traffic.periods) };
  const results = explained.map((limit) => checkLimit(limit, measured));
  return {
    ...measured,
    skipped: [...skipped, ...blockedChanges.values()].filter((reason) => reason !== null),
    violated: checked.length > MAX_CHECKED_EVENTS ? null : violatedChecks(checked),
    run: { ...run, settings, seed, name: design.name, trace: undefined, shown: undefined },
    facts: { traffic: view.traffic, loads: view.loads },
    outcomes: hasLoad(scenario) ? undefined : outcomesOf(actions, view),
    causes: results.map((result) => (result.isMet ? undefined : causeOf(trace, result))),
  };
}

function violatedChecks(events: readonly LabEvent[]): readonly string[] | null {
  const run = runFromTrace(events);
  if (run.untracedReason !== undefined) return null;

  const failed = failedVerdicts(requiredVerdicts(run, CLIENT_CHECKS));
  return failed.flatMap(({ check, violations }) => (violations.every(({ undecided }) => undecided) ? [] : check));
}

/** Keeps the reason why each ring change has not begun, or null once it has. A change also waits while it streams. */
function noteRingChange(blocked: Map<string, string | null>, event: LabEvent): void {
  if (event.kind === 'RingChangeBegun') blocked.set(JSON.stringify(event.change), null);
  if (event.kind !== 'RingChangeWaits' && event.kind !== 'RingChangeRefused') return;

  const change = JSON.stringify(event.change);
  if (event.change !== undefined && blocked.get(change) !== null) blocked.set(change, `${describeEvent(event)}.`);
}

/** Returns the reason why a command was rejected. Any other error is thrown again. */
function reasonOf(thrown: unknown): string {
  if (!(thrown instanceof LabError) || thrown.code === 'lab-failed') throw thrown;
  return thrown.message;
}

async function playScript({ steps }: Script, { design, settings, seed, onEvents }: Trial): Promise<Played> {
  const lab = await create(settings, { seed });
  onEvents(lab.events());
  lab.on('events', onEvents);
  const named = new Map<string, OperationResult>();

  const playStep = async (step: ScriptStep): Promise<Action> => {
    const before = lab.commandLog().length;
    const error = await runStep(lab, adaptStep(step, design), named).then(() => undefined, reasonOf);

    const [logged, ...more] = lab.commandLog().slice(before);
    if (logged === undefined) return { text: stepText(step), skipped: error };
    return { text: more.length === 0 ? commandText(logged.command) : stepText(step), logged };
  };

  try {
    const actions: Action[] = [];
    for (const step of steps) actions.push(await playStep(step));
    await lab.runFor(0.001); // includes the events of the last instant
    return { run: { commands: [...lab.commandLog()], until: lab.now() }, trace: lab.trace, actions };
  } finally {
    await lab.close();
  }
}

/** `timing` may be the run's order, if that is already known. REQUIRES: `prepareReplay` has finished. */
export function* playRun(run: Run, timing: Timing | Order, trial: Trial): Steps<Played> {
  const { design, settings, seed, onEvents, settles } = trial;
  if (run.sessions !== undefined && !isSame(placementOf(settings), placementOf(run.settings)))
    throw new LabError('bad-config', 'This run begins with data on its disks, so its nodes and ring cannot change.');

  const adapter = new CommandAdapter(run, design, settings, seed);
  const actions = run.commands.map(({ at, command }): Action => {
    const text = commandText(command);
    try {
      return { text, logged: { at, command: adapter.adapt(command) } };
    } catch (thrown) {
      return { text, skipped: reasonOf(thrown) };
    }
  });

  const trace = new TraceLog({ ...TRACE_LIMITS, unfolded: MAX_EVENTS });
  const commands = timing === 'recorded' ? actions.flatMap(({ logged }) => logged ?? []) : [];
  const onWindow = (events: readonly LabEvent[]) => {
    trace.append(events);
    onEvents(events);
  };
  const settlesIn = settles ? () => trace.latest() : undefined;
  const player = yield* Player.open({ ...run, settings, seed, commands }, onWindow, { settlesIn });

  if (timing === 'recorded') yield* player.playAsRecorded();
  else {
    const order = timing === 'ordered' ? yield* (yield* Player.open(run, () => undefined)).playAsRecorded() : timing;
    yield* player.playInOrder(order, {
      adapt: (_, i) => actions[i]?.logged?.command,
      onCommand(i, result) {
        const { text = '' } = actions[i] ?? {};
        actions[i] = result instanceof LabError ? { text, skipped: reasonOf(result) } : { text, logged: result };
      },
    });
  }

  yield* player.finishRequests();
  const overtimeMs = settles || hasLoad(run) ? 0 : MAX_OVERTIME_MS;
  for (let ms = 0; ms < overtimeMs && trace.latest().traffic.open.size > 0; ms += OVERTIME_STEP_MS)
    yield* player.runUntil(addTime(player.cluster.now, usFromMs(OVERTIME_STEP_MS)));
  return { run: player.played, trace, actions };
}

const placementOf = ({ nodes, placement, tokensPerNode, partitions, tokenRange, keyTokens }: Settings) => [
  nodes,
  placement,
  tokensPerNode,
  partitions,
  tokenRange,
  keyTokens,
];
