// The conductor's record of every directed link. Nodes are notified of changes to their own links.

import { configuredLinks, defaultLink } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import { datacentersOf } from '#store/protocol/ring/datacenters.ts';
import type { NodeSettings, Settings } from '#store/protocol/settings.ts';
import {
  type LinkChange,
  type LinkSettings,
  type LinkState,
  linkKey,
  meanLatencyMs,
  minLatencyUs,
} from '../../wire/link';

export class LinkTable {
  readonly #settings: Settings;
  readonly #datacenters: Map<NodeId, string>;
  /** The nodes that joined a datacenter later. Their peers cannot find their datacenter in the settings. */
  readonly #added = new Set<NodeId>();
  /** Only links that have been changed from the defaults. */
  readonly #changed = new Map<string, LinkChange>();
  /** The minimum latency of any link in µs, which bounds how far nodes may run ahead of each other. */
  #lookaheadUs: number;
  /** True if a link that may have been the fastest has been removed since the lookahead was computed. */
  #isLookaheadStale = false;
  #cuts = 0;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#lookaheadUs = this.#defaultLookaheadUs();
    this.#datacenters = new Map(datacentersOf(settings.nodes));
  }

  /** Records the node's datacenter, which determines the defaults of its links. */
  addNode({ id, dc }: NodeSettings): void {
    if (dc === undefined) return;
    this.#datacenters.set(id, dc);
    this.#added.add(id);
  }

  datacenterOf(node: NodeId): string | undefined {
    return this.#datacenters.get(node);
  }

  get lookaheadUs(): number {
    return this.#lookaheadUs;
  }

  get someCut(): boolean {
    return this.#cuts > 0;
  }

  meanLatencyMs(from: NodeId, to: NodeId): number {
    return meanLatencyMs(this.#stateOf(from, to).settings);
  }

  canDeliver(from: NodeId, to: NodeId): boolean {
    const { cut, settings } = this.#stateOf(from, to);
    return !cut && settings.loss < 1;
  }

  /** Cuts or heals a link. Returns undefined if it is already in that state. */
  setCut(from: NodeId, to: NodeId, cut: boolean): LinkChange | undefined {
    const { settings, cut: wasCut } = this.#stateOf(from, to);
    return wasCut === cut ? undefined : this.set(from, to, { settings, cut });
  }

  setSettings(from: NodeId, to: NodeId, settings: LinkSettings): LinkChange {
    return this.set(from, to, { settings, cut: this.#stateOf(from, to).cut });
  }

  get changes(): readonly LinkChange[] {
    return [...this.#changed.values()].filter(
      ({ from, to, state }) => JSON.stringify(state) !== JSON.stringify(this.#defaultOf(from, to)),
    );
  }

  /**
   * Returns the node's links that it cannot derive from the settings: those that have been changed, and those that
   * cross datacenters and have an added node at one end.
   */
  nonDefaultLinksOf(node: NodeId): LinkChange[] {
    const peers = this.#added.has(node) ? this.#datacenters.keys() : this.#added;
    const crossing = [...peers]
      .filter((peer) => this.datacenterOf(peer) !== this.datacenterOf(node))
      .flatMap((peer) => [
        { from: node, to: peer },
        { from: peer, to: node },
      ])
      .filter(({ from, to }) => !this.#changed.has(linkKey(from, to)))
      .map(({ from, to }) => ({ from, to, state: this.#defaultOf(from, to) }));
    return [...crossing, ...[...this.#changed.values()].filter(({ from, to }) => from === node || to === node)];
  }

  removeLinksOf(node: NodeId): void {
    for (const { from, to, state } of this.nonDefaultLinksOf(node)) {
      this.#cuts -= Number(state.cut);
      this.#changed.delete(linkKey(from, to));
    }
    this.#isLookaheadStale = true;
  }

  set(from: NodeId, to: NodeId, state: LinkState): LinkChange {
    const change = { from, to, state };
    const before = this.#stateOf(from, to);
    this.#cuts += Number(state.cut) - Number(before.cut);
    this.#changed.set(linkKey(from, to), change);
    // A partition changes thousands of links, but no latency.
    if (!this.#isLookaheadStale && minLatencyUs(state.settings) === minLatencyUs(before.settings)) return change;

    this.#isLookaheadStale = false;
    let lookahead = this.#defaultLookaheadUs();
    for (const one of this.#changed.values()) lookahead = Math.min(lookahead, minLatencyUs(one.state.settings));
    this.#lookaheadUs = lookahead;
    return change;
  }

  #stateOf(from: NodeId, to: NodeId): LinkState {
    return this.#changed.get(linkKey(from, to))?.state ?? this.#defaultOf(from, to);
  }

  #defaultOf(from: NodeId, to: NodeId): LinkState {
    return { settings: defaultLink(this.#settings, this.datacenterOf(from), this.datacenterOf(to)), cut: false };
  }

  #defaultLookaheadUs(): number {
    return Math.min(...configuredLinks(this.#settings).map(minLatencyUs));
  }
}
