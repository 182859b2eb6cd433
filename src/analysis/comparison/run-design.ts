// Runs a scenario under one design, on an ordinary in-process lab, and measures what its clients saw.

import { LabError } from '../../base/lab-error';
import { failedVerdicts, requiredVerdicts } from '../../checks/check-registry';
import { affectsGuarantees } from '../../checks/relevant-events';
import { runFromTrace } from '../../checks/trace-model/run';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ObservableLab, OperationResult } from '../../lab/api/lab-api';
import { create, openReplay } from '../../lab/node-lab';
import { commandText } from '../../lab/runs/command-text';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import { runStep, type Script, type ScriptStep, stepText } from '../../lab/scripts/script';
import type { Settings } from '../../protocol/settings';
import type { LabEvent } from '../../trace/events/event';
import type { TrafficFacts } from '../../trace/story/statements/traffic-text';
import { describeEvent } from '../../trace/text/describe-event';
import { countMessage, figuresOf } from '../../trace/traffic/figures';
import { datacentersIn } from '../../trace/traffic/outcomes';
import { adaptStep, CommandAdapter, checkDesignQuorum } from './adapt-commands';
import { type Cause, causeOf } from './causes';
import { type Design, hasLoad, type Scenario } from './comparison';
import { checkDesign, isSame } from './designs';
import type { Limit } from './limit-schema';
import { checkLimit, type RunFigures } from './limits';
import { type Action, type Outcomes, outcomesOf } from './outcomes';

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

/** Receives the share of the scenario that has run. */
type OnProgress = (done: number) => void;

interface Player {
  readonly lab: ObservableLab;
  /** The expected lab time at the end. */
  readonly endUs: number;
  /** Resolves to one action for each step or command. */
  play(): Promise<readonly Action[]>;
}

const PROGRESS_STEP = 0.05;
/** How long a hand-made run goes on after its end, so that a slower design can answer the last requests. */
const MAX_OVERTIME_MS = 10_000;
const OVERTIME_STEP_MS = 50;
/** The guarantees that a client can see violated, at any time. */
const CLIENT_CHECKS = ['acknowledged-writes-kept', 'availability', 'linearizability', 'phantom-values'];
const MAX_CHECKED_EVENTS = 400_000;

/** Rejects with a LabError if the design is impossible. */
export async function runDesign(
  scenario: Scenario,
  design: Design,
  seed: number,
  onProgress?: OnProgress,
  explained: readonly Limit[] = [],
): Promise<Measurement> {
  const check = checkDesign(scenario, design);
  if (!check.accepted) throw new LabError('bad-config', check.message);
  const { settings } = check;
  checkDesignQuorum(settings, design);

  const isScript = 'steps' in scenario;
  const { lab, endUs, play } = await (isScript
    ? scriptPlayer(scenario, design, settings, seed)
    : runPlayer(scenario, design, settings, seed));

  const messages = { request: 0, repair: 0 };
  const blockedChanges = new Map<string, string | null>();
  const checked = lab.events().filter(affectsGuarantees);
  let reported = 0;
  lab.on('events', (events) => {
    for (const event of events) {
      countMessage(messages, event);
      noteRingChange(blockedChanges, event);
      if (checked.length <= MAX_CHECKED_EVENTS && affectsGuarantees(event)) checked.push(event);
    }

    const done = Math.min(1, lab.now() / endUs);
    if (done < reported + PROGRESS_STEP) return;
    reported = done;
    onProgress?.(done);
  });

  try {
    const actions = await play();
    const view = lab.trace.latest();
    const skipped = actions.flatMap(({ text, skipped }) => (skipped === undefined ? [] : `${text}: ${skipped}`));
    const recorded = { settings, seed, commands: [...lab.commandLog()], until: lab.now() };
    const measured = { figures: figuresOf(view, messages), datacenters: datacentersIn(view.traffic.periods) };
    const results = explained.map((limit) => checkLimit(limit, measured));
    return {
      ...measured,
      skipped: [...skipped, ...blockedChanges.values()].filter((reason) => reason !== null),
      violated: checked.length > MAX_CHECKED_EVENTS ? null : violatedChecks(checked),
      run: { ...(!isScript && scenario), ...recorded, name: design.name, trace: undefined, shown: undefined },
      facts: { traffic: view.traffic, loads: view.loads },
      outcomes: hasLoad(scenario) ? undefined : outcomesOf(actions, view),
      causes: results.map((result) => (result.isMet ? undefined : causeOf(lab.trace, result))),
    };
  } finally {
    await lab.close();
  }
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

async function scriptPlayer({ steps }: Script, design: Design, settings: Settings, seed: number): Promise<Player> {
  const lab = await create(settings, { seed });
  const named = new Map<string, OperationResult>();

  const playStep = async (step: ScriptStep): Promise<Action> => {
    const before = lab.commandLog().length;
    const error = await runStep(lab, adaptStep(step, design), named).then(() => undefined, reasonOf);

    const [logged, ...more] = lab.commandLog().slice(before);
    if (logged === undefined) return { text: stepText(step), skipped: error };
    return { text: more.length === 0 ? commandText(logged.command) : stepText(step), logged };
  };

  const play = async () => {
    const actions: Action[] = [];
    for (const step of steps) actions.push(await playStep(step));
    await lab.runFor(0.001); // includes the events of the last instant
    return actions;
  };
  return { lab, play, endUs: steps.reduce((us, step) => us + 1000 * expectedMs(step), 1) };
}

function expectedMs(step: ScriptStep): number {
  if ('runFor' in step) return step.runFor;
  return 'load' in step ? (step.load.durationMs ?? 10_000) : 0;
}

async function runPlayer(run: Run, design: Design, settings: Settings, seed: number): Promise<Player> {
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

  const commands = actions.flatMap(({ logged }): LoggedCommand | [] => logged ?? []);
  const lab = await openReplay({ ...run, settings, seed, commands });
  const endUs = endOfRun(run);

  const play = async () => {
    await lab.runFor((endUs - lab.now()) / 1000);
    const overtimeMs = hasLoad(run) ? 0 : MAX_OVERTIME_MS;
    for (let ms = 0; ms < overtimeMs && lab.view('traffic').open.size > 0; ms += OVERTIME_STEP_MS)
      await lab.runFor(OVERTIME_STEP_MS);
    return actions;
  };
  return { lab, play, endUs };
}

const placementOf = ({ nodes, placement, tokensPerNode, partitions, tokenRange, keyTokens }: Settings) => [
  nodes,
  placement,
  tokensPerNode,
  partitions,
  tokenRange,
  keyTokens,
];
