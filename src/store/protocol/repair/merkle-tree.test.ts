import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { valueFrom } from '../value';
import { EMPTY_CLOCK } from '../versions/clock';
import { createVersion, EMPTY_SET, mergeSets, sameSets, type VersionSet } from '../versions/version-set';
import { formatHash, MerkleTree, replicaDigest, sameHash } from './merkle-tree';

const write = (stored: VersionSet, actor: string, value: string | undefined, timeMs = 0): VersionSet =>
  createVersion(stored, {
    context: stored.clock,
    value: value === undefined ? undefined : valueFrom(value),
    actor,
    above: 0,
    timeMs,
    writtenUs: timeMs,
  }).set;

const root = (tree: MerkleTree): string => formatHash(tree.hash(0, 0));

describe('the digest of a replica (rule 29)', () => {
  const one = write(EMPTY_SET, 'n1', 'a');

  it('changes if the key, the clock or the value changes', () => {
    const others = [write(EMPTY_SET, 'n1', 'b'), write(EMPTY_SET, 'n2', 'a'), write(one, 'n1', 'a'), EMPTY_SET];
    const digests = [
      replicaDigest('k', one),
      replicaDigest('j', one),
      replicaDigest('k', write(EMPTY_SET, 'n1', undefined)),
      ...others.map((set) => replicaDigest('k', set)),
    ];
    expect(new Set(digests.map((digest) => formatHash(digest))).size).toBe(digests.length);
  });

  it('ignores clock timestamps, which do not affect a merge', () => {
    const late = write(EMPTY_SET, 'n1', 'a', 99_000);
    expect(sameSets(mergeSets(one, late), one)).toBe(true);
    expect(sameHash(replicaDigest('k', one), replicaDigest('k', late))).toBe(true);
  });

  it('differs exactly when the replicas differ', async () => {
    const writes = fc.array(fc.tuple(fc.constantFrom('n1', 'n2'), fc.constantFrom('x', 'y', undefined)), {
      maxLength: 4,
    });
    const set = writes.map((all) => all.reduce((stored, [actor, value]) => write(stored, actor, value), EMPTY_SET));
    await fc.assert(
      fc.property(set, set, (a, b) => sameHash(replicaDigest('k', a), replicaDigest('k', b)) === sameSets(a, b)),
    );
  });
});

describe('a Merkle tree (rule 29)', () => {
  const change = fc.record({
    bucket: fc.integer({ min: 0, max: 7 }),
    key: fc.constantFrom('a', 'b', 'c', 'd', 'e'),
    // An undefined digest deletes the key.
    digest: fc.option(fc.integer({ min: 0, max: 3 }), { nil: undefined }),
    asked: fc.boolean(),
  });

  it('has the same hashes after incremental updates as when built from scratch', async () => {
    const digests = ['p', 'q', 'r', 's'].map((value) => replicaDigest('k', write(EMPTY_SET, 'n1', value)));
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 30 }), (changes) => {
        const tree = new MerkleTree(8);
        const held = new Map<string, [number, string, Uint8Array]>();
        for (const { bucket, key, digest, asked } of changes) {
          const found = digest === undefined ? undefined : digests[digest];
          if (found === undefined) tree.delete(bucket, key);
          else tree.put(bucket, key, found.slice());
          if (found === undefined) held.delete(`${bucket} ${key}`);
          else held.set(`${bucket} ${key}`, [bucket, key, found]);
          if (asked) tree.hash(0, 0);
        }
        const rebuilt = new MerkleTree(8);
        for (const [bucket, key, digest] of [...held.values()].reverse()) rebuilt.put(bucket, key, digest.slice());
        expect(tree.keys).toBe(held.size);
        for (let level = 0; level <= tree.depth; level++) {
          for (let index = 0; index < 2 ** level; index++) {
            expect(formatHash(tree.hash(level, index))).toBe(formatHash(rebuilt.hash(level, index)));
          }
        }
      }),
    );
  });

  it('has no hash for an empty subtree, and distinguishes left and right children', () => {
    const digest = replicaDigest('k', write(EMPTY_SET, 'n1', 'v'));
    const left = new MerkleTree(4);
    const right = new MerkleTree(4);
    left.put(0, 'k', digest);
    right.put(1, 'k', digest.slice());
    expect(left.hash(1, 1)).toBeUndefined();
    expect(root(left)).not.toBe(root(right));
    left.delete(0, 'k');
    expect(left.hash(0, 0)).toBeUndefined();
  });

  it('lists a bucket’s entries in key order', () => {
    const tree = new MerkleTree(4);
    for (const key of ['b', 'a', 'c']) tree.put(2, key, replicaDigest(key, { clock: EMPTY_CLOCK, siblings: [] }));
    expect(tree.listBucket(2).map(({ key }) => key)).toEqual(['a', 'b', 'c']);
    expect(tree.listBucket(1)).toEqual([]);
  });
});
