import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { ownershipOf } from './ownership';

const alwaysUp = (): boolean => true;

describe('ownershipOf', () => {
  it('reports a key’s home replicas and the next token clockwise', () => {
    const settings = settingsFrom({});
    const ring = createRing(settings);
    const token = ring.tokenOf('cart');
    const { nextToken, owners, absent } = ownershipOf(settings, [], ring.arcOf(token), alwaysUp);
    expect(owners).toEqual(ring.preference(token, 3));
    expect(nextToken >= token).toBe(true);
    expect(ring.tokens.some((each) => each.token >= token && each.token < nextToken)).toBe(false);
    expect(absent).toEqual([]);
  });

  it('reports why a node was skipped: it is already a replica, or its rack already has one', () => {
    const racks = ['east', 'east', 'west', 'north'];
    const settings = settingsFrom({ nodes: racks.map((rack, i) => ({ id: `n${i + 1}`, rack })), tokensPerNode: 64 });
    const ring = createRing(settings);
    const all = ring.tokens.map((_, range) => ownershipOf(settings, [], range, alwaysUp));
    const passed = all.flatMap((each) => each.passedOver);
    expect(passed.some(({ node, hasCopy, rack }) => node === hasCopy && rack === undefined)).toBe(true);
    const byRack = passed.filter(({ node, hasCopy }) => node !== hasCopy);
    expect(new Set(byRack.map(({ rack }) => rack))).toEqual(new Set(['east']));
    for (const { owners, passedOver } of all) {
      for (const { node, hasCopy } of passedOver) expect(owners.includes(node)).toBe(node === hasCopy);
    }
  });

  it('names the fallback for a replica that is down, and none under strict quorums', () => {
    const downFirst = (settings: ReturnType<typeof settingsFrom>) => {
      const [first] = createRing(settings).homeReplicasOf(0, 1) as [NodeId];
      return ownershipOf(settings, [], 0, (node) => node !== first).absent;
    };
    const sloppy = settingsFrom({});
    expect(downFirst(sloppy)).toEqual([
      { node: createRing(sloppy).homeReplicasOf(0, 1)[0], fallback: createRing(sloppy).homeReplicasOf(0, 4)[3] },
    ]);
    expect(downFirst(settingsFrom({ consistency: 'cp' }))[0]?.fallback).toBeUndefined();
  });
});
