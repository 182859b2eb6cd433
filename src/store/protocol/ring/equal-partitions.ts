// Placement `equal-partitions`, Dynamo's strategy 3: Q fixed, equal ranges whose owners change (DeCandia et al., SOSP
// 2007, section 6.2). Every node computes the same assignment by replaying all joins and changes. A node with capacity
// c counts as c equal "units". A joining unit takes partitions from the units that have the most, and a leaving unit
// gives its partitions to those that have the fewest. Only the partitions of the joining or leaving node move (rule 5).
import type { NodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { NodeSettings } from '../settings';
import type { RingChange } from './configuration';
import { equalRanges, type Placement } from './placement';

/**
 * Splits the ring into equal partitions and assigns them to nodes. REQUIRES: at least one partition per unit of
 * capacity, so that every node owns some. Validation of settings and ring changes ensures this.
 */
export const equalPartitionsPlacement = (
  nodes: readonly NodeSettings[],
  changes: readonly RingChange[],
  partitions: number,
): Placement => ({
  tokens: equalRanges(assignPartitions(nodes, changes, partitions)),
  placeOf: (token) => token,
});

/** One unit of a node's capacity. */
interface Unit {
  node: NodeId;
  /** The number of partitions that this unit owns; undefined once it has left. */
  load: number | undefined;
}

interface Assignment {
  readonly units: Unit[];
  /** For each partition, the index of the unit that owns it. */
  readonly owners: number[];
  /** The partition numbers in a fixed random order, so that the partitions of a unit form no regular pattern. */
  readonly shuffled: readonly number[];
}

/** Returns the owner of each partition. Every unit of capacity gets an equal share, rounded up or down. */
function assignPartitions(
  nodes: readonly NodeSettings[],
  changes: readonly RingChange[],
  partitions: number,
): NodeId[] {
  const owners = new Array<number>(partitions).fill(0);
  const shuffled = randomStream(0, `${partitions} partitions`).sample([...owners.keys()], partitions);
  const assignment: Assignment = { units: [], owners, shuffled };
  for (const { id, capacity } of nodes) addCapacityUnits(assignment, id, 0, capacity);
  for (const change of changes) {
    if (change.kind === 'add') addCapacityUnits(assignment, change.member.id, 0, change.member.capacity);
    else if (change.kind === 'remove') removeCapacityUnits(assignment, change.node, 0);
    else replaceCapacityUnits(assignment, change.node, change.member);
  }
  return owners.map((unit) => assignment.units[unit]?.node as NodeId);
}

function addCapacityUnits(assignment: Assignment, node: NodeId, from: number, to: number): void {
  for (let i = from; i < to; i++) {
    if (assignment.units.length === 0) assignment.units.push({ node, load: assignment.owners.length });
    else addCapacityUnit(assignment, node, `${node}#${i}`);
  }
}

/** Reduces a node's capacity to `keep` units, and gives the other units' partitions away. */
function removeCapacityUnits(assignment: Assignment, node: NodeId, keep: number): void {
  const indexes = [...assignment.units.keys()].filter((i) => assignment.units[i]?.node === node);
  for (const index of indexes.slice(keep)) removeCapacityUnit(assignment, index);
}

// Replaces a node. The new node inherits the old one's partitions, then gains or loses some to match its own capacity.
function replaceCapacityUnits(assignment: Assignment, old: NodeId, { id, capacity }: NodeSettings): void {
  removeCapacityUnits(assignment, old, capacity);
  const kept = assignment.units.filter(({ node, load }) => node === old && load !== undefined);
  for (const unit of kept) unit.node = id;
  addCapacityUnits(assignment, id, kept.length, capacity);
}

/**
 * Adds one unit of capacity and gives it a fair share of the partitions. It takes them first from units that own more
 * than ceil(share), then from units that own more than floor(share).
 */
function addCapacityUnit({ units, owners, shuffled }: Assignment, node: NodeId, name: string): void {
  const { start, stride } = partitionOrderFor(name, owners.length);
  const newUnit = units.length;
  const present = units.filter(({ load }) => load !== undefined);
  const share = owners.length / (present.length + 1);
  let taken = 0;
  for (const maxLoad of [Math.ceil(share), Math.floor(share)]) {
    const surplus = present.reduce((sum, { load = 0 }) => sum + Math.max(0, load - maxLoad), 0);
    const enough = Math.min(taken + surplus, Math.floor(share));
    for (let i = 0; taken < enough; i++) {
      const partition = shuffled[(start + i * stride) % shuffled.length] ?? 0;
      const index = owners[partition] ?? 0;
      const owner = units[index];
      if (index === newUnit || owner?.load === undefined || owner.load <= maxLoad) continue;
      owners[partition] = newUnit;
      owner.load -= 1;
      taken++;
    }
  }
  units.push({ node, load: taken });
}

/**
 * Removes one unit of capacity. Each of its partitions goes to the unit that has the fewest (the earliest on a tie).
 * REQUIRES: another unit remains.
 */
function removeCapacityUnit({ units, owners, shuffled }: Assignment, leavingUnit: number): void {
  const gone = units[leavingUnit] as Unit;
  gone.load = undefined;
  for (const partition of shuffled) {
    if (owners[partition] !== leavingUnit) continue;
    let least = -1;
    units.forEach(({ load }, i) => {
      if (load !== undefined && (least < 0 || load < (units[least]?.load ?? 0))) least = i;
    });
    const recipient = units[least] as Unit;
    recipient.load = (recipient.load ?? 0) + 1;
    owners[partition] = least;
  }
}

/** Returns a traversal order seeded by `name`. A stride coprime with the partition count visits each partition once. */
function partitionOrderFor(name: string, partitions: number): { start: number; stride: number } {
  const random = randomStream(0, name);
  const start = random.integer(0, partitions - 1);
  let stride = random.integer(1, partitions);
  while (greatestCommonDivisor(stride, partitions) > 1) stride++;
  return { start, stride };
}

const greatestCommonDivisor = (a: number, b: number): number => (b === 0 ? a : greatestCommonDivisor(b, a % b));
