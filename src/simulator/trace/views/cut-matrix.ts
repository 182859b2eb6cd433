// The cut links of a large partition. Splitting 1,000 nodes in half cuts 500,000, which is too many for an entry each
// in every checkpoint. So they are stored in one row for each sender, and copies share a row until it changes.
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';

export interface CutLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly since: LabTime;
}

/** How many of a node's outgoing links are cut, and when the latest was cut. */
export type CutsBySender = ReadonlyMap<NodeId, { readonly count: number; readonly since: number }>;

/** When each link of one sender was cut, by the receiver's column. */
type Row = Map<number, LabTime>;

interface Derived {
  /** The last result of `sidesBetween`. `key` names the nodes that it was for. */
  partition?: { readonly key: string; readonly sides: readonly (readonly NodeId[])[] };
  senders?: CutsBySender;
}

/** Up to this many links are handled one by one. It covers every link of 64 nodes. */
export const MAX_LISTED_LINKS = 4096;

/** Reads like a map from directions, such as `n1>n2`, to links. */
export class CutMatrix implements ReadonlyMap<string, CutLink> {
  size = 0;
  /** Results that were derived from these links. Copies share them, and a change discards them. */
  derived: Derived = {};
  #rows = new Map<NodeId, Row>();
  /** Receivers are numbered, because comparing names in so many rows is slow. Copies share these, which only grow. */
  #receivers: NodeId[] = [];
  #columns = new Map<NodeId, number>();
  /** The senders whose rows no copy shares. */
  readonly #owned = new Set<NodeId>();

  constructor(links: Iterable<CutLink> = []) {
    for (const { from, to, since } of links) this.add(from, to, since);
  }

  copy(): CutMatrix {
    const copy = new CutMatrix();
    copy.#rows = new Map(this.#rows);
    copy.#receivers = this.#receivers;
    copy.#columns = this.#columns;
    copy.size = this.size;
    copy.derived = this.derived;
    this.#owned.clear();
    return copy;
  }

  get rowCount(): number {
    return this.#rows.size;
  }

  get senders(): CutsBySender {
    this.derived.senders ??= new Map(
      [...this.#rows]
        .filter(([, row]) => row.size > 0)
        .map(([from, row]) => [from, { count: row.size, since: Math.max(...row.values()) }]),
    );
    return this.derived.senders;
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#rows.get(from)?.has(this.#columnOf(to)) === true;
  }

  /** A link that is already cut keeps its time. */
  add(from: NodeId, to: NodeId, since: LabTime): void {
    const column = getOrInsert(this.#columns, to, () => this.#receivers.push(to) - 1);
    if (this.#rows.get(from)?.has(column)) return;

    this.#writableRow(from).set(column, since);
    this.size++;
  }

  remove(from: NodeId, to: NodeId): void {
    if (!this.isCut(from, to)) return;
    this.#writableRow(from).delete(this.#columnOf(to));
    this.size--;
  }

  get(key: string): CutLink | undefined {
    const [from, to] = key.split('>') as [NodeId, NodeId];
    const since = this.#rows.get(from)?.get(this.#columnOf(to));
    return since === undefined ? undefined : { from, to, since };
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  *values(): MapIterator<CutLink> {
    for (const [from, row] of this.#rows)
      for (const [column, since] of row) yield { from, to: this.#receivers[column] as NodeId, since };
  }

  *entries(): MapIterator<[string, CutLink]> {
    for (const link of this.values()) yield [`${link.from}>${link.to}`, link];
  }

  *keys(): MapIterator<string> {
    for (const [key] of this) yield key;
  }

  forEach(visit: (link: CutLink, key: string, map: this) => void): void {
    for (const [key, link] of this) visit(link, key, this);
  }

  [Symbol.iterator](): MapIterator<[string, CutLink]> {
    return this.entries();
  }

  #columnOf(to: NodeId): number {
    return this.#columns.get(to) ?? -1;
  }

  #writableRow(from: NodeId): Row {
    this.derived = {};
    const row = this.#rows.get(from);
    if (row !== undefined && this.#owned.has(from)) return row;

    const copy = new Map(row);
    this.#rows.set(from, copy);
    this.#owned.add(from);
    return copy;
  }
}

export const cutsBySender = (cut: ReadonlyMap<string, CutLink>): CutsBySender =>
  (cut instanceof CutMatrix ? cut : new CutMatrix(cut.values())).senders;
