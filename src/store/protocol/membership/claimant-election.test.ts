// Tests elections of the claimant, the one node that may change the ring, when nodes lose their disks.
import { describe, expect, it } from 'vitest';
import { type LabTime, labTime, nodeId } from '#base/ids.ts';
import type { Input } from '../inputs';
import type { Message } from '../messages';
import type { ProtocolNode } from '../node';
import type { Output } from '../outputs';
import { initialConfiguration } from '../ring/configuration';
import { settingsFrom } from '../settings';
import { freshNode } from '../testing/fresh-node';

interface Asked {
  readonly term: number;
  readonly incarnation: number;
}

function startedNode(): ProtocolNode {
  const node = freshNode('n3');
  node.start(labTime(0));
  return node;
}

/** Sends each claim (a vote request) from n2 to n3 in order, and returns whether n3 granted it. */
function answersTo(claims: readonly Asked[]): boolean[] {
  const node = startedNode();
  return claims.flatMap(({ term, incarnation }, i) => {
    const now = labTime(1000 * (i + 1));
    const message = { kind: 'ClaimRing' as const, term, incarnation };
    const first = node.step({ kind: 'Message', from: nodeId('n2'), message }, now, i);
    const later = first.flatMap((output) =>
      output.kind === 'Write'
        ? node.step({ kind: 'StorageDone', op: output.op, result: { kind: 'Written' } }, now, i)
        : [],
    );
    return [...first, ...later].flatMap((output) =>
      output.kind === 'Send' && output.message.kind === 'PromiseRing' ? [output.message.granted] : [],
    );
  });
}

describe('in a claimant election (rule 33)', () => {
  it('a voter grants its vote again when the same candidate retries the same term', () => {
    expect(
      answersTo([
        { term: 1, incarnation: 1 },
        { term: 1, incarnation: 1 },
      ]),
    ).toEqual([true, true]);
  });

  it('a voter does not respond to a duplicate vote request until its vote is durable', () => {
    const node = startedNode();
    const outputs = [1, 2].flatMap((ms) => {
      const message = { kind: 'ClaimRing' as const, term: 1, incarnation: 1 };
      return node.step({ kind: 'Message', from: nodeId('n2'), message }, labTime(1000 * ms), ms);
    });
    expect(outputs.map(({ kind }) => kind)).toEqual(['Write']);
  });

  it('a candidate that lost its disk is denied a second vote in the same term, so that no term is won twice', () => {
    expect(
      answersTo([
        { term: 1, incarnation: 1 },
        { term: 1, incarnation: 2 },
        { term: 2, incarnation: 2 },
      ]),
    ).toEqual([true, false, true]);
  });

  it('a candidate for term 2 that lost its disk still adopts the ring of term 1’s winner (swarm seed 148)', () => {
    const node = freshNode('n3', { incarnation: 2 }); // restarted with an empty disk
    const stored = (outputs: readonly Output[], now: LabTime): Output[] =>
      outputs.flatMap((output) =>
        output.kind === 'Write'
          ? [
              ...output.release,
              ...node.step({ kind: 'StorageDone', op: output.op, result: { kind: 'Written' } }, now, 0),
            ]
          : [],
      );
    const kinds = (outputs: readonly Output[]): string[] =>
      outputs.flatMap((output) => (output.kind === 'Event' ? [output.event.kind] : []));
    expect(kinds(stored(node.start(labTime(0)), labTime(0)))).toContain('ClaimantSought');
    const refusal: Message = {
      kind: 'PromiseRing',
      term: 1,
      granted: false,
      incarnation: 1,
      incarnations: {},
      ring: initialConfiguration(settingsFrom({})),
    };
    node.step({ kind: 'Message', from: nodeId('n2'), message: refusal }, labTime(1000), 1);
    const startsElectionAt = (ms: number): boolean => {
      const ticked = node.step({ kind: 'Timer', timer: { kind: 'GossipTick' } }, labTime(1000 * ms), ms);
      return kinds(stored(ticked, labTime(1000 * ms))).includes('ClaimantSought');
    };
    expect([1000, 2000, 3000, 4000, 5000].some(startsElectionAt)).toBe(true); // now a candidate for term 2
    const ring = { ...initialConfiguration(settingsFrom({})), term: 1, epoch: 1, claimant: nodeId('n2') };
    const followed = node.step(
      { kind: 'Message', from: nodeId('n2'), message: { kind: 'AdoptRing', ring } },
      labTime(6_000_000),
      6000,
    );
    expect(kinds(stored(followed, labTime(6_000_000)))).toContain('RingAdopted');
  });
});

describe('a vote from a node that then lost its disk (rule 33)', () => {
  it('is discarded by the candidate once another voter reports that node’s new incarnation', () => {
    const node = freshNode('n1', { incarnation: 2 }); // wiped, so it needs 3 votes from the other 4 nodes
    node.start(labTime(0));
    const ring = initialConfiguration(settingsFrom({}));
    let ms = 0;
    const step = (input: Input): Output[] => {
      ms += 1;
      const outputs = node.step(input, labTime(1000 * ms), ms);
      return outputs.flatMap((output) =>
        output.kind === 'Write'
          ? [...output.release, ...step({ kind: 'StorageDone', op: output.op, result: { kind: 'Written' } })]
          : [output],
      );
    };
    const promise = (from: string, incarnation: number, incarnations: Record<string, number> = {}): Output[] => {
      const message = { kind: 'PromiseRing', term: 1, granted: true, incarnation, incarnations, ring } as const;
      return step({ kind: 'Message', from: nodeId(from), message });
    };
    const becomesClaimant = (outputs: readonly Output[]): boolean =>
      outputs.some((output) => output.kind === 'Event' && output.event.kind === 'RingAdopted');
    step({ kind: 'StorageDone', op: 1, result: { kind: 'Written' } }); // the candidate's claim is durable
    expect(becomesClaimant([...promise('n2', 1), ...promise('n3', 1), ...promise('n4', 1, { n2: 2 })])).toBe(false);
    const asked = step({ kind: 'Timer', timer: { kind: 'GossipTick' } }).flatMap((output) =>
      output.kind === 'Send' && output.message.kind === 'ClaimRing' ? [output.to] : [],
    );
    expect(asked).toEqual(['n2', 'n5']);
    expect(becomesClaimant(promise('n5', 1, { n1: 1 }))).toBe(false); // made to the candidate before its disk loss
    expect(becomesClaimant(promise('n2', 2))).toBe(true);
  });
});
