// Generates a complete swarm plan from a seed: settings, workload and faults.

import { type NodeId, requestId, usFromMs } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { generateFeatures } from './features';
import { generateBackups } from './generate-backups';
import { generateConfig } from './generate-config';
import { generateDatacenterFaults, generateDatacenters, generateDcLinks } from './generate-datacenters';
import { contextAt, type GeneratorContext, generateConnectionFaults, generateFaults } from './generate-faults';
import { generateLongPartitions, generateShortHintWindow } from './generate-long-partitions';
import { withOperations } from './generate-operations';
import { generatePurges, generateShortGrace } from './generate-purges';
import { withRandomQuorums } from './generate-quorums';
import { generateRetries } from './generate-retries';
import { generateRingChanges, hasRingChangeFeature, type MemberChanges } from './generate-ring-changes';
import { withServiceRate } from './generate-service-rate';
import { generateSteadyFaults } from './generate-steady-faults';
import { generateChosenTokens } from './generate-tokens';
import { generateWorkload } from './generate-workload';
import type { Plan, PlanStep } from './plan';
import { SCENARIO_NAMES, SCENARIOS, type ScenarioName } from './scenarios';

export interface PlanOptions {
  readonly operations: number;
  /** Overrides the random settings. */
  readonly config?: SettingsInput;
  /** Adds per-request quorums and, for most seeds, datacenters. */
  readonly quorums?: boolean;
  /** Gives the ring chosen numbers. Ignored with `scenario`. */
  readonly tokens?: boolean;
  /** Gives the nodes a `serviceRate` near the plan's demand. */
  readonly overload?: boolean;
  /** Adds a scripted scenario to the plan; 'all' picks one by seed. Cannot be combined with `quorums`. */
  readonly scenario?: ScenarioName | 'all' | undefined;
}

/** Plans with plain vector clocks run only this share of the operations: cost grows quadratically with siblings. */
const PLAIN_SHARE = 0.15;

/** The most flushes, compactions and repairs in one plan. */
const MAX_OPERATIONS = 30;

export function generatePlan(seed: number, options: PlanOptions): Plan {
  if (options.overload) return withServiceRate(generatePlan(seed, { ...options, overload: false }));

  const { scenario } = options;
  if (scenario === undefined)
    return withOperations(withSteadyFaults(randomPlan(seed, options), options), MAX_OPERATIONS);
  return scenarioPlan(seed, scenario === 'all' ? scenarioOfSeed(seed) : scenario, options);
}

/** Draws `dead-newcomer` from a separate stream, so that it does not shift the other seeds' scenarios. */
function scenarioOfSeed(seed: number): ScenarioName {
  if (randomStream(seed, 'swarm newcomers').chance(1 / SCENARIO_NAMES.length)) return 'dead-newcomer';

  const others = SCENARIO_NAMES.filter((name) => name !== 'dead-newcomer');
  return others[seed % others.length] as ScenarioName;
}

function withSteadyFaults(plan: Plan, { quorums = false }: PlanOptions): Plan {
  const random = randomStream(plan.seed, 'swarm steady faults');
  const settings = settingsFrom(plan.config);
  const steady = generateSteadyFaults(random, settings, plan);
  const added = quorums ? withRandomQuorums(random, settings, plan.mayLose.length, steady) : steady;

  return {
    ...plan,
    steps: inOrder([...plan.steps, ...added], 2 * FIRST_SCRIPTED_REQUEST),
    healAt: Math.max(plan.healAt, ...added.map(({ at }) => at + 1000)),
  };
}

function scenarioPlan(seed: number, name: ScenarioName, { operations, config: given }: PlanOptions): Plan {
  const random = randomStream(seed, 'swarm scenario');
  const usual = settingsFrom(generateConfig(randomStream(seed, 'swarm config'), given));
  const base = randomPlan(seed, { operations, config: { ...SCENARIOS[name].configure(random, usual), ...given } });
  const settings = settingsFrom(base.config);
  const nodes = random.sample(settings.nodes, settings.nodes.length).map(({ id }) => id);
  const scene = {
    random,
    settings,
    nodes,
    start: random.integer(0, base.healAt),
    suspectUs: usFromMs(settings.suspectAfterMs),
  };
  const { steps: own, isQuiet = false, mayLose = [], ...fields } = SCENARIOS[name].script(scene);
  const isKept = (step: PlanStep): boolean => {
    if ('backup' in step) return false;
    if ('disk' in step) return !isQuiet && !step.disk.kind.startsWith('Damage');
    const { command } = step;
    if (command.kind === 'Request') return true;
    if (command.kind === 'Start' && fields.staysDown?.includes(command.node)) return false;
    return !isQuiet && !['AddNode', 'RemoveNode', 'Wipe', 'FlipBit', 'Load'].includes(command.kind);
  };
  // Drop steps after the base plan's heal time, so that faults still active then last until the scenario ends.
  const kept = base.steps.filter((step) => step.at < base.healAt && isKept(step));
  const healAt = own.reduce((latest, { at }) => Math.max(latest, at + 1000), base.healAt);
  return {
    ...base,
    ...fields,
    mayLose,
    gone: [],
    steps: inOrder([...kept, ...own], 2 * FIRST_SCRIPTED_REQUEST),
    healAt,
  };
}

function randomPlan(seed: number, { operations, config: given, quorums = false, tokens = false }: PlanOptions): Plan {
  const basic = generateConfig(randomStream(seed, 'swarm config'), given);
  const quorumRandom = randomStream(seed, 'swarm quorums');
  const generated = quorums ? { ...basic, ...generateDatacenters(quorumRandom, settingsFrom(basic), given) } : basic;
  const partitionRandom = randomStream(seed, 'swarm outlasting');
  const shortWindows = generateShortHintWindow(partitionRandom, settingsFrom(generated));
  const purgeRandom = randomStream(seed, 'swarm purges');
  const shortGrace = generateShortGrace(purgeRandom, settingsFrom(generated), given);
  const dcLinks = generateDcLinks(randomStream(seed, 'swarm dc links'), settingsFrom(generated));
  const hashed = { ...generated, ...dcLinks, ...shortWindows, ...shortGrace, ...given };
  const config = tokens ? { ...hashed, ...generateChosenTokens(randomStream(seed, 'swarm tokens'), hashed) } : hashed;
  const settings = settingsFrom(config);

  const features = new Set(generateFeatures(randomStream(seed, 'swarm features')));
  if (shortWindows !== undefined)
    for (const feature of ['delete', 'modify', 'any-node'] as const) features.add(feature);
  const isPlain = settings.versioning === 'plain' && settings.consistency !== 'cp';
  const count = isPlain ? Math.ceil(operations * PLAIN_SHARE) : operations;
  const workload = generateWorkload(randomStream(seed, 'swarm workload'), features, settings, count);
  const retries = generateRetries(randomStream(seed, 'swarm retries'), settings, count, workload.endUs);

  // Some plans get no disk losses, because a write with W = 1 could not survive one.
  const initialLosses =
    quorums && quorumRandom.chance(0.4) ? [] : pickDiskLossNodes(seed, settings, hasRingChangeFeature(features));
  const busyAt = workload.steps.map(({ at }) => at);
  const initial = { settings, mayLose: initialLosses, endUs: workload.endUs, busyAt, joins: [] };
  const members = generateRingChanges({ ...initial, random: randomStream(seed, 'swarm members') }, features);
  const joinRandom = randomStream(seed, 'swarm joined nodes');
  const mayLose = withJoinedNode(joinRandom, initialLosses, members);
  const context = { ...initial, mayLose, joins: members.joins };

  const purges = shortGrace === undefined ? [] : generatePurges({ ...context, random: purgeRandom });
  const routed = throughJoinedNodes({ ...context, random: joinRandom }, workload.steps);
  const requests = quorums ? withRandomQuorums(quorumRandom, settings, mayLose.length, routed) : routed;

  const faults = [
    ...generateFaults({ ...context, random: randomStream(seed, 'swarm faults') }, features),
    ...generateConnectionFaults({ ...context, random: randomStream(seed, 'swarm connections') }),
    ...generateDatacenterFaults({ ...context, random: randomStream(seed, 'swarm datacenters') }),
  ];
  const partitions = shortWindows === undefined ? [] : generateLongPartitions({ ...context, random: partitionRandom });
  const backups = generateBackups({ ...context, random: randomStream(seed, 'swarm backups') });

  const steps = inOrder(
    [...requests, ...retries, ...members.steps, ...faults, ...partitions, ...purges, ...backups],
    FIRST_SCRIPTED_REQUEST,
  );
  const endUs = [...partitions, ...purges].reduce((latest, { at }) => Math.max(latest, at), workload.endUs);
  return { seed, config, mayLose, gone: members.gone, steps, healAt: endUs + 1000 };
}

/** Sometimes lets a joining node lose its disk in place of an initial one, which keeps the loss budget. */
function withJoinedNode(random: RandomStream, mayLose: readonly NodeId[], { joins, gone }: MemberChanges) {
  const spared = mayLose.find((node) => !gone.includes(node));
  if (joins.length === 0 || random.chance(0.6)) return mayLose;
  return mayLose.map((node) => (node === spared ? pick(random, joins).member.id : node));
}

/** Sends a share of the requests through the nodes that have joined by then. */
const throughJoinedNodes = (context: GeneratorContext, steps: readonly PlanStep[]): PlanStep[] =>
  steps.map((step) => {
    if (!('command' in step) || step.command.kind !== 'Request' || context.joins.length === 0) return step;
    const { id } = pick(context.random, contextAt(context, step.at).settings.nodes);
    return context.joins.some(({ member }) => member.id === id)
      ? { ...step, command: { ...step.command, via: id } }
      : step;
  });

function pickDiskLossNodes(seed: number, settings: Settings, ringChanges: boolean): NodeId[] {
  const random = randomStream(seed, 'swarm losses');
  const budget = toleratedDiskLosses(settings, ringChanges);
  return random.sample(settings.nodes, random.integer(Math.min(1, budget), budget)).map(({ id }) => id);
}

/** Scripted requests are numbered from here, above those of any workload. */
const FIRST_SCRIPTED_REQUEST = 10_000_000;

/** Sorts the steps by time, stably, and numbers the scripted requests, because a plan file accepts only r1, r2, …. */
const inOrder = (steps: readonly PlanStep[], firstNumber: number): PlanStep[] =>
  steps
    .toSorted((a, b) => a.at - b.at)
    .map((step, i) => {
      if (!('command' in step) || step.command.kind !== 'Request' || /^r\d+$/.test(step.command.request.request))
        return step;
      const request = { ...step.command.request, request: requestId(`r${firstNumber + i}`) };
      return { ...step, command: { ...step.command, request } };
    });
