// The conductor's record of every directed link. Nodes are notified of changes to their own links.

import { defaultLink } from '../../../base/default-link';
import type { NodeId } from '../../../base/ids';
import type { NodeSettings, Settings } from '../../../protocol/settings';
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
  readonly #datacenters = new Map<NodeId, string>();
  /** Only links that have been changed from the defaults. */
  readonly #changed = new Map<string, LinkChange>();
  /** The minimum latency of any link in µs, which bounds how far nodes may run ahead of each other. */
  #lookaheadUs: number;
  #cuts = 0;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#lookaheadUs = this.#defaultLookaheadUs();
    for (const node of settings.nodes) this.addNode(node);
  }

  /** Records the node's datacenter, which determines the defaults of its links. */
  addNode({ id, dc }: NodeSettings): void {
    if (dc !== undefined) this.#datacenters.set(id, dc);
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

  /** Returns the links to or from the node that have been changed or that cross datacenters. */
  nonDefaultLinksOf(node: NodeId): LinkChange[] {
    const crossing = [...this.#datacenters]
      .filter(([, dc]) => dc !== this.datacenterOf(node))
      .flatMap(([peer]) => [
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
  }

  set(from: NodeId, to: NodeId, state: LinkState): LinkChange {
    const change = { from, to, state };
    this.#cuts += Number(state.cut) - Number(this.#stateOf(from, to).cut);
    this.#changed.set(linkKey(from, to), change);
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
    const { link, interDcLink = link } = this.#settings;
    return Math.min(minLatencyUs(link), minLatencyUs(interDcLink));
  }
}
