// Tracks the node names that API calls may use: initial and added nodes that have not left.

import { isRecord, omitUndefined } from '#base/collections.ts';
import { dcField } from '#base/dc-field.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { describeReason } from '#base/reasons.ts';
import { tokenError, tokensField, withTokens } from '#store/protocol/ring/chosen-tokens.ts';
import { joiningNodeOf, type RingChange } from '#store/protocol/ring/configuration.ts';
import {
  MAX_WORKER_NODES,
  type NodeSettings,
  nodeSchema,
  nodeSettingsOf,
  type Settings,
} from '#store/protocol/settings.ts';
import type { AddedNode } from '../../cluster/conductor/commands/command';
import type { LabEvent } from '../../trace/events/event';
import type { ClusterView } from '../../trace/views/views';
import { requireNode } from '../api/arguments';
import type { ExecutorName } from '../api/lab-api';

export class LabNodes {
  readonly #settings: Settings;
  readonly #executor: ExecutorName;
  readonly #present = new Map<NodeId, NodeSettings>();
  /** Every name ever used; node names are never reused. */
  readonly #used = new Set<string>();

  constructor(settings: Settings, executor: ExecutorName) {
    this.#settings = settings;
    this.#executor = executor;
    for (const node of settings.nodes) this.add({ member: node });
  }

  get names(): readonly NodeId[] {
    return [...this.#present.keys()];
  }

  datacenterOf(node: NodeId): string | undefined {
    return this.#present.get(node)?.dc;
  }

  /** Returns the nodes of a datacenter. Throws LabError `no-such-datacenter`. */
  inDatacenter(name: string): readonly NodeId[] {
    const known = new Set(this.names.flatMap((node) => this.datacenterOf(node) ?? []));
    if (known.has(name)) return this.names.filter((node) => this.datacenterOf(node) === name);
    const advice =
      known.size === 0 ? 'this cluster has none. Create one with replicasPerDc' : `use one of ${[...known].join(', ')}`;
    throw new LabError('no-such-datacenter', `There is no datacenter ${JSON.stringify(name)}; ${advice}.`);
  }

  applyEvents(events: readonly LabEvent[]): void {
    for (const event of events) {
      if (event.kind === 'NodeLeft') this.#present.delete(event.subject);
      else if (event.kind === 'RingAdopted') for (const name of joiningNodeNames(event.changes)) this.#used.add(name);
      else if (event.kind === 'NodeAdded') {
        const { subject: id, capacity, rack, dc, tokens } = event;
        this.add({ member: { id, capacity, rack, ...dcField(dc), ...tokensField(tokens) } });
      }
    }
  }

  /**
   * Validates the options for a new node. A replacement inherits omitted options from the old node. Throws LabError
   * `bad-node`, `no-such-node`, `dead-seed` or `too-many-nodes`.
   */
  prepareNode(given: unknown, replaces: string | undefined, view: ClusterView): AddedNode {
    const old = replaces === undefined ? undefined : requireNode(this.names, replaces);
    const { id = this.#nextName(), seed, ...rest } = requireObject(given);
    const inherited = old === undefined ? undefined : this.#present.get(old);
    const { capacity, rack, dc, tokens } = inherited ?? {};
    const parsed = nodeSchema.safeParse({ ...omitUndefined({ capacity, rack, dc, tokens }), ...rest, id });
    if (!parsed.success) {
      const reasons = parsed.error.issues.map((issue) => `${issue.path.join('.')} ${issue.message}`.trim());
      throw badNodeError(reasons.join('; '));
    }
    if (this.#used.has(parsed.data.id)) {
      throw badNodeError(
        `the name ${parsed.data.id} has been used in this cluster, and names cannot be reused: choose a new one`,
      );
    }
    if (this.#executor === 'workers' && this.#present.size >= MAX_WORKER_NODES) {
      const message = `This cluster has ${this.#present.size} nodes, and at most ${MAX_WORKER_NODES} can be Web Workers: remove one first, or use the in-process executor.`;
      throw new LabError('too-many-nodes', message);
    }

    // A removed node is still present until it has handed off its data, but it has no tokens any more.
    const others = [...this.#present.values()].filter(({ id }) => id !== old && !view.ring.removed.has(id));
    const member = withTokens(this.#settings, others, nodeSettingsOf(parsed.data));
    // A replacement that has not joined yet shares its tokens with its predecessor, and can pass them on.
    const inheritsTokens = inherited !== undefined && rest.tokens === undefined;
    const error = tokenError(this.#settings, inheritsTokens ? [] : others, member);
    if (error !== undefined) throw badNodeError(describeReason(error));
    return { member, seed: this.#chooseSeedNode(seed, old, view), replaces: old };
  }

  /** Registers a node as soon as its AddNode command is submitted. */
  add({ member }: Pick<AddedNode, 'member'>): void {
    this.#used.add(member.id);
    this.#present.set(member.id, member);
  }

  /** Undoes `add` after the command was rejected. */
  forget({ member }: AddedNode): void {
    this.#used.delete(member.id);
    this.#present.delete(member.id);
  }

  // Picks the seed node: the given one, or else the first live member, preferably not the one being replaced.
  #chooseSeedNode(given: unknown, replaced: NodeId | undefined, { nodes, ring }: ClusterView): NodeId {
    if (given !== undefined) return requireNode(this.names, given);
    const isAwake = (name: NodeId): boolean => nodes.get(name)?.state === 'live' && nodes.get(name)?.paused !== true;
    const members = ring.members.map(({ id }) => id).filter(isAwake);
    const seed = members.find((name) => name !== replaced) ?? members[0];
    if (seed !== undefined) return seed;
    throw new LabError(
      'dead-seed',
      'Every member is down or paused: a new node joins through a live node. Start or resume one.',
    );
  }

  #nextName(): string {
    for (let number = 1; ; number++) if (!this.#used.has(`n${number}`)) return `n${number}`;
  }
}

const joiningNodeNames = (changes: readonly RingChange[]): string[] =>
  changes.flatMap((change) => joiningNodeOf(change)?.id ?? []);

const badNodeError = (why: string): LabError =>
  new LabError(
    'bad-node',
    `Cannot add the node: ${why}. The options are id (letters and digits), capacity (1 to 64), rack, dc, tokens and seed (a live node to join through).`,
  );

function requireObject(given: unknown): Record<string, unknown> {
  if (given === undefined) return {};
  if (!isRecord(given)) throw badNodeError('expected an object');
  return omitUndefined(given);
}
