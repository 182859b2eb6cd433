// Runs a plan synchronously: injects its faults, heals them, and checks that the cluster recovers within a time limit.

import { dcField } from '#base/dc-field.ts';
import { configuredLinks } from '#base/default-link.ts';
import { type LabTime, labTime, type NodeId, nodeId, type RequestId, requestId, usFromMs } from '#base/ids.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { describeReason } from '#base/reasons.ts';
import { type BootSpec, type PreparedBoot, prepareBoot } from '#store/protocol/boot.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import { type Settings, settingsFrom } from '#store/protocol/settings.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import { type FaultyDisk, faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { reasonText } from '../checks/trace-model/check-reasons';
import { activeFaultsReason, faultFreeSince } from '../checks/trace-model/quiescence';
import type { Command } from '../cluster/conductor/commands/command';
import { ClusterRun } from '../cluster/conductor/run/cluster-run';
import { newClusterOptions } from '../cluster/conductor/run/cluster-state';
import { InProcessExecutor } from '../cluster/executors/in-process-executor';
import type { LabEvent } from '../cluster/wire/lab-event';
import { Backups } from './backups';
import { ConvergenceMonitor } from './convergence-monitor';
import { type Finding, newFinding } from './finding';
import { MembershipMonitor } from './membership-monitor';
import { exceedsLossBudget, isMembershipError, isQuorumError, type Plan, type PlanStep } from './plan';
import { linkResetCommands } from './restore-links';
import { RingMonitor } from './ring-monitor';

export interface PlanOutcome {
  readonly settings: Settings;
  readonly events: readonly LabEvent[];
  /** The last reply to each request. */
  readonly replies: ReadonlyMap<RequestId, ClientReply>;
  /** Requests that were never sent, because the lab rejected their quorum. */
  readonly rejected: ReadonlySet<RequestId>;
  /** Gives access to the nodes' disks as the run left them. */
  readonly executor: InProcessExecutor;
  /** Violations detected during the run. */
  readonly findings: readonly Finding[];
}

/** Sees a run's commands before they take effect, and boots its nodes. */
export interface PlanObserver {
  boot(spec: BootSpec): PreparedBoot;
  onCommand(command: Command, at: LabTime): void;
  onEvent(event: LabEvent): void;
}

/** A node may crash only with these disk errors. Any other crash is a bug. */
const DISK_ERROR_CODES: ReadonlySet<string> = new Set([
  'disk-failed',
  'disk-quota',
  'disk-lost',
  'disk-blocked',
  'corrupt',
]);

export const unexpectedCrashes = (events: readonly LabEvent[]): Finding[] =>
  events.flatMap((event) =>
    event.kind === 'NodeCrashed' && !DISK_ERROR_CODES.has(event.code)
      ? [newFinding('no-crash', event.at, `${event.subject} crashed (${event.code}): ${event.reason}`)]
      : [],
  );

/** Runs a plan and returns its trace and findings. Exceptions during the run are reported as findings. */
export function runPlan(plan: Plan): PlanOutcome {
  const run = new PlanRun(plan);
  try {
    run.injectFaults();
    if (unexpectedCrashes(run.events).length > 0) return run; // the bug would crash the node again after healing

    run.heal();
    if (run.findings.length === 0) run.verifyRecovery(); // final reads on a stuck cluster would only time out
  } catch (thrown) {
    run.findings.push(
      newFinding('no-exception', run.now, thrown instanceof Error ? (thrown.stack ?? '') : `${thrown}`),
    );
  }
  return run;
}

/** Runs only a plan's own steps, so that it may end with faults in force. */
export function observePlan(plan: Plan, observer: PlanObserver): PlanOutcome & { readonly isIdle: boolean } {
  const run = new PlanRun(plan, observer);
  run.injectFaults();
  return run;
}

/** How often the final reads are repeated if a late crash or handoff keeps the checks from counting them. */
const MAX_FINAL_ROUNDS = 3;
const READ_BATCH_SIZE = 25;
/** The maximum number of waits for convergence. Each wait lasts ten anti-entropy intervals. */
const MAX_CONVERGENCE_WAITS = 60;
const READ_TRIES = 4;

class PlanRun implements PlanOutcome {
  readonly settings: Settings;
  readonly events: LabEvent[] = [];
  readonly replies = new Map<RequestId, ClientReply>();
  readonly findings: Finding[] = [];
  readonly rejected = new Set<RequestId>();
  readonly executor: InProcessExecutor;
  readonly #plan: Plan;
  readonly #observer: PlanObserver | undefined;
  #run: ClusterRun;
  readonly #membership = new MembershipMonitor();
  readonly #convergence = new ConvergenceMonitor();
  readonly #ring: RingMonitor;
  readonly #disks = new Map<NodeId, FaultyDisk>();
  readonly #backups: Backups;
  /** Maps each request to its key in `#contexts`. */
  readonly #clients = new Map<RequestId, string>();
  /** The latest context, by client and key. */
  readonly #contexts = new Map<string, Clock>();
  #extra = 0;

  constructor(plan: Plan, observer?: PlanObserver) {
    this.#plan = plan;
    this.#observer = observer;
    this.settings = settingsFrom(plan.config);
    this.#ring = new RingMonitor(this.settings, (finding) => this.findings.push(finding));
    const executor = new InProcessExecutor({
      boot: (spec) => observer?.boot(spec) ?? prepareBoot({ ...spec, limits: plan.limits }),
      diskOf: (node) => this.#diskOf(node),
    });
    this.executor = executor;
    this.#backups = new Backups(executor);
    this.#run = new ClusterRun(newClusterOptions(this.settings, plan.seed, false), executor);
  }

  get now(): LabTime {
    return this.#run.now;
  }

  get isIdle(): boolean {
    return this.#run.idle;
  }

  injectFaults(): void {
    expectSync(this.#run.open());
    for (const step of this.#plan.steps) {
      if (step.at >= this.#plan.healAt) break;
      this.#runTo(step.at);
      this.#executeStep(step);
    }
    this.#runTo(this.#plan.healAt);
  }

  /** Heals all faults, then waits until all nodes see each other as up and the cluster is idle. */
  heal(): void {
    const { disk } = this.settings;
    const ids = this.#ring.hosts;
    const links = ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : [{ from, to }])));
    for (const faulty of this.#disks.values()) faulty.inject({ kind: 'ClearFaults' });
    this.#apply([
      { kind: 'Heal', links },
      ...linkResetCommands(this.settings, links, this.#ring.datacenters),
      ...ids.flatMap((node): Command[] => [
        { kind: 'SetDisk', node, latency: disk },
        { kind: 'ResumeNode', node },
        ...(this.#mustStayDown(node) ? [] : [{ kind: 'Start', node } as const]),
      ]),
    ]);
    this.#awaitOrphanedJoins();
    this.#replaceDeadNodes();
    this.#abandonDeadNodes();
    if (this.#plan.seed % 3 === 0 && this.#plan.staysDown !== undefined && this.settings.consistency === 'cp') {
      this.#runTo(this.now + usFromMs(this.settings.gossipIntervalMs));
      this.#restartAbandonedNodes(); // usually while they are still members
    }
    this.#waitUntilSettled('all nodes see each other up and nothing is in progress', true);
  }

  // Waits for each joining node whose seed node died. The node must find the cluster on its own, without being
  // contacted as part of a later ring change.
  #awaitOrphanedJoins(): void {
    const { staysDown = [] } = this.#plan;
    const limit = this.now + this.#boundUs;
    const isBlocked = (): boolean => this.#lacksMajority(true);
    for (const event of this.events.filter((one) => one.kind === 'NodeAdded')) {
      const { seed, subject } = event;
      if (!staysDown.includes(seed) || staysDown.includes(subject) || this.#ring.isLeavingOrRemoved(seed)) continue;
      while (!this.#ring.isJoiningOrAdded(subject) && this.now < limit && !isBlocked())
        this.#runTo(this.now + usFromMs(this.settings.gossipIntervalMs));
      if (!this.#ring.isJoiningOrAdded(subject) && !isBlocked())
        this.findings.push(newFinding('liveness', this.now, `${subject} is still waiting to join through ${seed}`));
    }
  }

  /** The recovery time limit for liveness checks. Failure detection and refutation take several gossip rounds each. */
  get #boundUs(): number {
    const { suspectAfterMs, gossipIntervalMs, requestTimeoutMs } = this.settings;
    return usFromMs(30 * suspectAfterMs + 100 * gossipIntervalMs + 20 * requestTimeoutMs);
  }

  // Replaces the nodes that stay down, as an operator would. If a `cp` cluster has lost more nodes than it tolerates,
  // also sends RemoveNode for each, which confirms that the node's data may be lost.
  #replaceDeadNodes(): void {
    const hosts = this.#ring.hosts;
    for (const node of this.#plan.staysDown ?? []) {
      const member = {
        id: nodeId(`${node}b`),
        capacity: 1,
        rack: undefined,
        ...dcField(this.#ring.datacenters.get(node)),
      };
      const commands = hosts.map((seed): Command => ({ kind: 'AddNode', member, seed, replaces: node }));
      if (this.settings.consistency === 'cp' && exceedsLossBudget(this.#plan, this.settings))
        commands.push({ kind: 'RemoveNode', node });
      for (const command of commands) if (this.#isValidNow(command)) this.#apply([command]);
    }
  }

  #lacksMajority(includeNext: boolean): boolean {
    return this.#ring.lacksMajority((node) => this.#mustStayDown(node), includeNext);
  }

  // If ring changes are stuck without a live majority, repeats RemoveNode for each dead node. That is how an operator
  // declares a node permanently lost.
  #abandonDeadNodes(): void {
    const { staysDown = [] } = this.#plan;
    // If only the next ring lacks a majority, the claimant must put the change back in the queue by itself. An elected
    // claimant cannot do that, so the next ring's majority matters only after an election.
    const isBlocked = (): boolean => this.#lacksMajority(this.#ring.hadElection);
    const limit = this.now + (1 + this.#ring.describeUnfinishedChanges().length) * this.#boundUs;
    while (
      staysDown.length > 0 &&
      this.#ring.describeUnfinishedChanges().length > 0 &&
      this.now < limit &&
      !isBlocked()
    )
      this.#runTo(this.now + usFromMs(this.settings.gossipIntervalMs));
    if (!isBlocked()) return;
    for (const node of staysDown) {
      const command: Command = { kind: 'RemoveNode', node };
      if (this.#isValidNow(command)) this.#apply([command]);
    }
  }

  // In `cp`, an abandoned node must not bring its data back (rule 33).
  #restartAbandonedNodes(): void {
    const nodes = this.#abandonedHosts.filter((node) => !this.#membership.isLive(node));
    if (nodes.length > 0) this.#apply(nodes.map((node) => ({ kind: 'Start', node })));
  }

  get #abandonedHosts(): readonly NodeId[] {
    const { hosts, abandoned } = this.#ring;
    return this.settings.consistency === 'cp' ? abandoned.filter((node) => hosts.includes(node)) : [];
  }

  /**
   * Verifies that every key is readable, through varying nodes, and waits for repair to finish. The first read of a key
   * repairs its replicas. The second asks every node, once the trace shows the checks that all faults are healed.
   */
  verifyRecovery(): void {
    const keys = [...new Set(this.#plan.steps.flatMap((step) => ('command' in step ? keysOf(step.command) : [])))];
    this.#readEveryKey(keys, 0);
    if (this.#abandonedHosts.length > 0) this.#rewriteAndRestart(keys.filter((_, i) => i % 2 === 0));
    for (let round = 1; round <= MAX_FINAL_ROUNDS; round++) {
      const healedAt = faultFreeSince(this.events, this.settings);
      if (Number.isFinite(healedAt) && healedAt > this.now) this.#runTo(healedAt);
      const readAt = this.now;
      this.#readEveryKey(keys, round);
      this.#waitUntilSettled('all repairs have ended', true);
      if (this.settings.antiEntropy) this.#waitForConvergence();
      if (!Number.isFinite(healedAt) || faultFreeSince(this.events, this.settings) <= readAt) break;
    }
    const isLossy = configuredLinks(this.settings).some(({ loss }) => loss > 0);
    const fault = isLossy ? undefined : activeFaultsReason(this.events, this.settings);
    if (fault !== undefined)
      this.findings.push(
        newFinding('liveness', this.now, `the checks still see a fault after healing: ${reasonText(fault)}`),
      );
  }

  // Writes the keys after the recovery, so that the abandoned nodes return with older versions of them.
  #rewriteAndRestart(keys: readonly string[]): void {
    for (const key of keys) {
      const request = requestId(`end${++this.#extra}`);
      const value = { type: 'string', text: request } as const;
      const via = this.#ring.members[0];
      this.#apply([{ kind: 'Request', request: { request, key, op: 'put', value, context: undefined }, via }]);
    }
    this.#waitUntilSettled('every write has ended', false);
    this.#restartAbandonedNodes();
    this.#waitUntilSettled('the abandoned nodes have left', true);
  }

  #readEveryKey(keys: readonly string[], round: number): void {
    const batchSize = this.settings.serviceRate === null ? READ_BATCH_SIZE : 1; // a batch would be an overload
    for (let i = 0; i < keys.length; i += batchSize) {
      let missing = keys.slice(i, i + batchSize);
      // Retry, because a read can fail while a healthy replica is still wrongly suspected.
      for (let turn = round + i; missing.length > 0; turn++) {
        missing = this.#readKeysAndListFailures(missing, turn, round > 0, turn === round + i + READ_TRIES - 1);
      }
    }
  }

  /** Reads the keys and returns those to retry. On the last try, failures become findings instead. */
  #readKeysAndListFailures(keys: readonly string[], turn: number, all: boolean, isLastTry: boolean): string[] {
    const reads = keys.map((key, i) => this.#finalReadCommand(key, turn + i, all));
    this.#apply(reads);
    this.#waitUntilSettled('every read has ended', false);
    if (isLastTry) for (const read of reads) this.#reportIfReadFailed(read);
    return isLastTry ? [] : keys.filter((_, i) => !this.#didReadSucceed(reads[i]));
  }

  #didReadSucceed(read: Command | undefined): boolean {
    return read?.kind === 'Request' && this.replies.get(read.request.request)?.outcome === 'ok';
  }

  // Waits for anti-entropy, which needs one round per range and pair of nodes.
  #waitForConvergence(): void {
    const { antiEntropyIntervalMs } = this.settings;
    for (let turn = 0; turn < MAX_CONVERGENCE_WAITS && this.#convergence.differingKeys().length > 0; turn++) {
      this.#runTo(this.now + usFromMs(10 * antiEntropyIntervalMs));
    }
    this.#waitUntilSettled('anti-entropy has ended', true);
  }

  #finalReadCommand(key: string, turn: number, all: boolean): Command {
    const via = this.#ring.members[turn % this.#ring.members.length];
    return {
      kind: 'Request',
      request: { request: requestId(`end${++this.#extra}`), key, op: 'get', ...(all && { all }) },
      via,
    };
  }

  #reportIfReadFailed(command: Command): void {
    if (command.kind !== 'Request') return;
    const { request, key } = command.request;
    const reply = this.replies.get(request);
    if (reply?.outcome === 'ok') return;
    const what =
      reply === undefined
        ? 'got no response'
        : `returned ${reply.outcome}: ${reply.reason && describeReason(reply.reason)}`;
    this.findings.push(newFinding('available-when-healed', this.now, `the read ${request} of ${key} ${what}`));
  }

  #executeStep(step: PlanStep): void {
    if ('disk' in step) {
      this.#diskOf(step.node).inject(step.disk);
      return;
    }
    if ('backup' in step) {
      if (step.backup === 'take') this.#backups.takeBackup(step.node);
      else
        for (const command of this.#backups.restoreCommands(step.node))
          if (this.#isValidNow(command)) this.#apply([command]);
      return;
    }
    const command = this.#forExistingNodes(step.command);
    const { client } = step;
    if (command.kind !== 'Request') {
      if (this.#isValidNow(command)) this.#apply([command]);
      return;
    }
    const { request } = command;
    if (!this.#isValidNow(command)) return;
    const slot = client === undefined ? undefined : `${client} ${request.key}`;
    if (slot !== undefined) this.#clients.set(request.request, slot);
    const known = request.op !== 'get' && request.context === 'known' ? request.context : undefined;
    const context = slot === undefined ? known : this.#contexts.get(slot);
    this.#apply([request.op === 'get' ? command : { ...command, request: { ...request, context } }]);
  }

  // A planned join may have been rejected, and a removed node may have left. The rest of the command still applies.
  #forExistingNodes(command: Command): Command {
    const { hosts } = this.#ring;
    if ('links' in command)
      return { ...command, links: command.links.filter(({ from, to }) => hosts.includes(from) && hosts.includes(to)) };
    if (command.kind !== 'Request' || command.via === undefined || this.#ring.hasExisted(command.via)) return command;
    return { ...command, via: undefined };
  }

  /** Creates the disk on demand, so that faults can target a node that has not joined yet. */
  #diskOf(node: NodeId): FaultyDisk {
    return this.#disks.getOrInsertComputed(node, () => faultyDisk(memoryDisk()));
  }

  // A plan cannot predict which ring changes succeed or which messages are sent, so a command may be invalid by the time it is due.
  #isValidNow(command: Command): boolean {
    try {
      expectSync(this.#run.checkCanApply([command]));
      return true;
    } catch (thrown) {
      if (isMembershipError(thrown) || command.kind === 'Message') return false;
      if (command.kind !== 'Request' || !isQuorumError(thrown)) throw thrown;
      this.rejected.add(command.request.request);
      return false;
    }
  }

  /**
   * True if healing must not restart the node. A node in `plan.gone` stays down only if the ring has recorded its
   * removal; otherwise it restarts and leaves normally.
   */
  #mustStayDown(node: NodeId): boolean {
    return (
      this.#plan.staysDown?.includes(node) || (this.#plan.gone.includes(node) && this.#ring.isLeavingOrRemoved(node))
    );
  }

  #apply(commands: readonly Command[]): void {
    expectSync(this.#run.checkCanApply(commands));
    for (const command of commands) this.#observer?.onCommand(command, this.now);
    expectSync(this.#run.apply(commands));
    for (const command of commands) this.#ring.recordCommand(command);
    this.#collectEvents();
  }

  /** Advances to `time`. Returns true if the cluster was idle, apart from gossip, at some point. */
  #runTo(time: number): boolean {
    const { reloadAt = 0 } = this.#plan;
    if (this.now < reloadAt && reloadAt < time) {
      this.#runTo(reloadAt);
      this.#reload();
    }

    let wasIdle = !this.#run.working;
    while (expectSync(this.#run.advance(labTime(time)))) {
      this.#collectEvents();
      wasIdle ||= !this.#run.working;
    }
    this.#collectEvents();
    return wasIdle;
  }

  #reload(): void {
    for (const node of this.#ring.hosts) this.executor.kill(node);
    const options = { ...newClusterOptions(this.settings, this.#plan.seed, false), standing: this.#run.snapshot };
    this.#run = new ClusterRun(options, this.executor);
    expectSync(this.#run.open());
  }

  #collectEvents(): void {
    for (const event of this.#run.takeEvents()) {
      this.events.push(event);
      this.#observer?.onEvent(event);
      this.#membership.apply(event);
      this.#convergence.apply(event);
      this.#ring.apply(event);
    }
    for (const { reply } of this.#run.takeReplies()) {
      const before = this.replies.get(reply.request);
      this.replies.set(reply.request, reply);
      const slot = this.#clients.get(reply.request);
      if (slot !== undefined && before === undefined && reply.outcome === 'ok') this.#contexts.set(slot, reply.context);
    }
  }

  #waitUntilSettled(what: string, views: boolean): void {
    const sliceUs = usFromMs(this.settings.gossipIntervalMs);
    const limit = this.now + (1 + this.#ring.describeUnfinishedChanges().length) * this.#boundUs;
    for (let quiet = 0; quiet < 2;) {
      if (this.now >= limit) {
        const why = [...this.#run.pendingWorkDescriptions(), ...this.#unsettledReasons()];
        if (why.length === 0 && this.#run.working) return; // only overlapping anti-entropy rounds remain
        const span = `${(limit / 1000).toFixed(0)} ms`;
        this.findings.push(
          newFinding('liveness', this.now, `timed out at ${span} waiting until ${what}: ${why.join('; ')}`),
        );
        return;
      }
      // Anti-entropy rounds never stop, so the cluster counts as idle if it was idle at any moment of the interval.
      const wasIdle = this.#runTo(this.now + sliceUs);
      quiet = wasIdle && (!views || this.#unsettledReasons().length === 0) ? quiet + 1 : 0;
    }
  }

  #unsettledReasons(): string[] {
    const hosts = this.#ring.hosts.filter((node) => !this.#mustStayDown(node));
    const down = hosts.filter((node) => !this.#membership.isLive(node)).map((node) => `${node} is not up`);
    return [
      ...down,
      ...this.#abandonedHosts.flatMap((node) => (this.#membership.isLive(node) ? `${node} has not left` : [])),
      ...this.#membership.describeDisagreements(new Set(this.#ring.members)),
      ...this.#ring.describeUnfinishedChanges(),
    ];
  }
}

function keysOf(command: Command): string[] {
  if (command.kind === 'Request') return [command.request.key];
  if (command.kind !== 'Load') return [];

  return Array.from({ length: command.plan.keys }, (_, i) => `${command.plan.prefix}${i + 1}`);
}
