// Records what really happens in a run: the faults from its commands, and each node's disk, beliefs and messages from
// the inputs and outputs of its state machine.
import type { NodeId } from '#base/ids.ts';
import type { Command } from '#simulator/cluster/conductor/commands/command.ts';
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import type { LinkSettings } from '#simulator/cluster/wire/link.ts';
import { type BootSpec, type PreparedBoot, prepareBoot } from '#store/protocol/boot.ts';
import type { Core } from '#store/protocol/core.ts';
import type { Input } from '#store/protocol/inputs.ts';
import type { MembershipRow } from '#store/protocol/membership/membership-row.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { Output, WriteEntry } from '#store/protocol/outputs.ts';
import { decodeHint, decodeSet, parseRecordKey } from '#store/protocol/records.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import type { PlanObserver } from '../../run-plan';
import { Timeline } from './timeline';

export type NodeState = 'up' | 'paused' | 'down';
export type Belief = Pick<MembershipRow, 'status' | 'lastHeartbeatAt'>;

/** What a node knows of the ring, and of its own disk. */
export type Knowledge = Pick<Core, 'ring' | 'nextRing'> & {
  readonly configuration: Core['ringState']['configuration'];
  readonly isFull: boolean;
  readonly isRebuilding: boolean;
};

export interface Transmission<Sent extends Message = Message> {
  readonly at: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Sent;
}

/** A replica of a key or, with an `owner`, a hint. */
export interface DiskRecord {
  readonly node: NodeId;
  readonly key: string;
  readonly owner: NodeId | undefined;
  readonly contents: Timeline<VersionSet | undefined>;
}

const CARRY_HEARTBEATS = ['Gossip', 'AskSuspicion', 'AnswerSuspicion'];

const UP: Belief = { status: 'up', lastHeartbeatAt: 0 as Belief['lastHeartbeatAt'] };

export class Witness implements PlanObserver {
  readonly commands: { readonly at: number; readonly command: Command }[] = [];
  /** By the kind of message. */
  readonly sent = new Map<string, Transmission[]>();
  readonly received = new Map<string, Transmission[]>();
  readonly clientInputs: { readonly at: number; readonly node: NodeId; readonly request: string }[] = [];
  /** For each message with heartbeats that a node has handled, the nodes whose heartbeat or incarnation rose. */
  readonly merges: (Pick<Transmission, 'at' | 'from' | 'to'> & { readonly risen: readonly NodeId[] })[] = [];
  readonly boots: { readonly at: number; readonly node: NodeId; readonly records: number }[] = [];
  readonly records = new Map<string, DiskRecord>();
  readonly states = new Map<NodeId, Timeline<NodeState>>();
  readonly cuts = new Map<string, Timeline<boolean>>();
  readonly links = new Map<string, Timeline<LinkSettings | undefined>>();
  readonly #beliefs = new Map<NodeId, Map<NodeId, Timeline<Belief>>>();
  readonly #knowledge = new Map<NodeId, Timeline<Knowledge | undefined>>();
  /** The last ring that each node has committed. */
  readonly #adopted = new Map<string, { readonly at: number; readonly changes: number }>();

  state(node: NodeId): Timeline<NodeState> {
    return this.states.getOrInsertComputed(node, () => new Timeline<NodeState>('down'));
  }

  belief(node: NodeId, of: NodeId): Timeline<Belief> {
    const table = this.#beliefs.getOrInsertComputed(node, () => new Map());
    return table.getOrInsertComputed(of, () => new Timeline(UP));
  }

  knowledge(node: NodeId): Timeline<Knowledge | undefined> {
    return this.#knowledge.getOrInsertComputed(node, () => new Timeline<Knowledge | undefined>(undefined));
  }

  onCommand(command: Command, at: number): void {
    this.commands.push({ at, command });

    if ('links' in command) {
      for (const { from, to } of command.links) {
        const link = `${from}>${to}`;
        if (command.kind === 'SetLink')
          this.links.getOrInsertComputed(link, () => new Timeline(undefined)).set(at, command.settings);
        else this.cuts.getOrInsertComputed(link, () => new Timeline(false)).set(at, command.kind === 'Cut');
      }
    }
    if (!('node' in command)) return;

    const { kind, node } = command;
    const state = this.state(node);
    if (kind === 'Kill' || kind === 'Wipe' || kind === 'FlipBit') state.set(at, 'down');
    if (kind === 'PauseNode' && state.latest === 'up') state.set(at, 'paused');
    if (kind === 'ResumeNode' && state.latest === 'paused') state.set(at, 'up');
    if (kind === 'Wipe' || kind === 'ImportDisk') this.#replaceDisk(node, [], at);
  }

  /** Takes from the trace only what no command or state machine shows: a host that stops, and a damaged disk. */
  onEvent(event: LabEvent): void {
    if (event.kind === 'RingAdopted') this.#adopted.set(event.node, { at: event.at, changes: event.changes.length });
    if (event.kind === 'NodeCrashed') this.#undoWindow(event.subject, event.at);
    if (event.kind === 'NodeCrashed' || event.kind === 'NodeLeft') this.state(event.subject).set(event.at, 'down');
    if (event.kind === 'NodeStarted') this.state(event.subject).set(event.at, 'up'); // after a crash of the same instant
    if (event.kind === 'NodeLeft' || event.kind === 'DiskPutAside') this.#replaceDisk(event.subject, [], event.at);
    if (event.kind !== 'RecordUnreadable' || event.what !== 'copy') return;

    const contents = this.records.get(`${event.node} d/${event.key}`)?.contents;
    const isRewritten = contents?.changeTimes.some((at) => at >= event.at);
    if (!isRewritten) contents?.set(event.at, undefined);
  }

  boot(spec: BootSpec): PreparedBoot {
    const { self } = spec;
    let core!: Core;
    const prepared = prepareBoot({
      ...spec,
      overridesOf: (booted) => {
        core = booted;
        return spec.overridesOf?.(booted);
      },
    });
    const { node } = prepared;
    const { start, step } = node;
    const pendingWrites = new Map<number, Extract<Output, { kind: 'Write' }>>();

    const noteOutputs = (outputs: readonly Output[], at: number): void => {
      for (const output of outputs) {
        if (output.kind === 'Write') pendingWrites.set(output.op, output);
        if (output.kind === 'Send') add(this.sent, { at, from: self, to: output.to, message: output.message });
      }
    };

    node.start = (at, diskFull) => {
      this.state(self).set(at, 'up');
      this.boots.push({ at, node: self, records: spec.recovered.length });
      this.#replaceDisk(self, spec.recovered, at);

      const outputs = start(at, diskFull);
      noteOutputs(outputs, at);
      this.#readMind(core, at);
      return outputs;
    };

    node.step = (input, at, ...rest) => {
      const write = input.kind === 'StorageDone' && input.result.kind === 'Written' && pendingWrites.get(input.op);
      if (write) {
        for (const entry of write.batch) this.#store(self, entry, at);
        noteOutputs(write.release, at);
      }

      const noteInput = this.#beforeInput(core, input, at);
      const outputs = step(input, at, ...rest);
      noteInput?.();
      noteOutputs(outputs, at);
      this.#readMind(core, at);
      return outputs;
    };
    return prepared;
  }

  /** Returns what remains to be noted once the node has handled the input. */
  #beforeInput(core: Core, input: Input, at: number): (() => void) | undefined {
    const to = core.self;
    if (input.kind === 'Client') this.clientInputs.push({ at, node: to, request: input.request.request });
    if (input.kind !== 'Message') return undefined;

    const { from, message } = input;
    add(this.received, { at, from, to, message });
    if (!CARRY_HEARTBEATS.includes(message.kind) || core.members.isLarge) return undefined;

    const stampOf = ({ incarnation, heartbeat }: MembershipRow) => `${incarnation} ${heartbeat}`;
    const before = new Map([...core.members.rows()].map((row) => [row.node, stampOf(row)]));
    return () => {
      const rows = [...core.members.rows()].filter((row) => before.get(row.node) !== stampOf(row));
      this.merges.push({ at, from, to, risen: rows.map((row) => row.node) });
    };
  }

  #readMind(core: Core, at: number): void {
    for (const { node, status, lastHeartbeatAt } of core.members.rows()) {
      const belief = this.belief(core.self, node);
      if (belief.latest.status !== status) belief.set(at, { status, lastHeartbeatAt });
    }

    const knowledge = this.knowledge(core.self);
    const now: Knowledge = {
      ring: core.ring,
      nextRing: core.nextRing,
      configuration: core.ringState.configuration,
      isFull: core.fullDisk !== undefined,
      isRebuilding: core.rebuilding !== undefined,
    };
    const fields = Object.keys(now) as (keyof Knowledge)[];
    if (fields.some((field) => knowledge.latest?.[field] !== now[field])) knowledge.set(at, now);
  }

  /** If a commit fails, the host crashes 1 µs after that write, and what the node did from then on never happened. */
  #undoWindow(node: NodeId, at: number): void {
    const restart = this.boots.find((boot) => boot.node === node && boot.at >= at)?.at ?? Number.POSITIVE_INFINITY;
    for (const record of this.records.values()) if (record.node === node) record.contents.undo(at - 1, restart);
    for (const [kind, all] of this.sent)
      this.sent.set(
        kind,
        all.filter((sent) => sent.from !== node || sent.at < at - 1 || sent.at >= restart),
      );

    // Nor did a ring change that it had completed only in memory.
    const knowledge = this.knowledge(node);
    const adopted = this.#adopted.get(node) ?? { at: 0, changes: 0 };
    const isAhead = (time: number) => (knowledge.after(time)?.configuration.changes.length ?? 0) > adopted.changes;
    const since = knowledge.changeTimes.find((time) => adopted.at <= time && time < restart && isAhead(time));
    if (since !== undefined) knowledge.undo(since, restart);
  }

  #replaceDisk(node: NodeId, entries: readonly WriteEntry[], at: number): void {
    const kept = new Set(entries.map(({ key }) => `${node} ${key}`));
    for (const [name, record] of this.records)
      if (record.node === node && !kept.has(name)) record.contents.set(at, undefined);
    for (const entry of entries) this.#store(node, entry, at);
  }

  #store(node: NodeId, { key, value }: WriteEntry, at: number): void {
    const name = parseRecordKey(key);
    if (name.kind !== 'data' && name.kind !== 'hint') return;

    const owner = name.kind === 'hint' ? name.owner : undefined;
    const record = this.records.getOrInsertComputed(`${node} ${key}`, () => ({
      node,
      key: name.key,
      owner,
      contents: new Timeline<VersionSet | undefined>(undefined),
    }));
    record.contents.set(at, value && (owner === undefined ? decodeSet(value) : decodeHint(value).set));
  }
}

function add(byKind: Map<string, Transmission[]>, transmission: Transmission): void {
  byKind.getOrInsertComputed(transmission.message.kind, () => []).push(transmission);
}
