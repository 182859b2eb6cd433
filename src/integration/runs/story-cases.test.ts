// Runs that end badly: the story of each must state its main fact, and none of the wrong sentences that it once had.
// @module-tag long
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

/** The story must contain `says`, in this order, and must not match `never`. */
type Cases = Readonly<Record<string, { readonly says: readonly string[]; readonly never: RegExp }>>;

const CASES: Cases = {
  'w1-lost': {
    says: [
      '“ink” has the clock [n2:2] and replaces “pen” [n2:1] on n2.',
      'ann’s acknowledged “ink” is lost: no node in the ring has a copy.',
      'No quorum can return “ink”',
    ],
    never: /stale|overlap/,
  },
  abandon: {
    says: [
      'needs a majority',
      'is appointed claimant',
      'n1, n2 and n5 are abandoned',
      '“pen” is lost',
      'no node in the ring has a copy',
    ],
    never: /overlap|marks n1 as up|seed node/,
  },
  'lww-skew': {
    says: ['n1 keeps “old”', 'discards bob’s acknowledged “new”', 'n2’s clock was 60 s ahead'],
    never: /stores “new”|concurrent/,
  },
  'lww-skew-partition': {
    says: [
      'discards bob’s acknowledged “new”',
      'n2’s clock was 60 s ahead',
      'n2 keeps “old”',
      'latest timestamp, “old”',
    ],
    never: /newest|n2 now has “old”/,
  },
  'lww-overwrite': { says: ['replaces “two”'], never: /discards|clock was/ },
  'paused-coordinator': {
    says: ['The retry has duplicated ann’s put', 'one write by ann'],
    never: /without a context/,
  },
  paused: { says: ['but n5 is paused', 'n5 resumes'], never: /can reach n5[\s\S]*n5 resumes/ },
  'replace-dead': { says: ['n6 has taken its place'], never: /marks n1 as up|is lost/ },
  resurrection: {
    says: ['purges the tombstone of cart', 'The deleted “pen” returns', 'although it was deleted'],
    never: /newest|stale/,
  },
  modulo: { says: ['83.3 % of all key hashes change owner', 'moved 5 of the 6 keys'], never: /takes over some/ },
  'cp-conflict': {
    says: ['a majority already has it', 'bob’s put fails: conflict with a version'],
    never: /responds once a quorum/,
  },
  'cp-minority': { says: ['cp mode never uses fallbacks'], never: /no fallback to try/ },
  pw: {
    says: [
      'PW=2: 1 of 2 required home replicas acknowledged',
      'Fallbacks do not count towards PW',
      'home replicas, and 1 seemed up',
    ],
    never: /: P?W=2\./,
  },
  'dc-each-quorum': {
    says: ['east already has its majority', 'ann’s put fails: it needed 2 replicas in west, and 1 seemed up.'],
    never: /each_quorum/,
  },
  'one-way-cut': {
    says: [
      'The links from n1 and n5 to n2 are cut, in that direction only.',
      'n5 has stored the write',
      'n1 has stored the write',
    ],
    never: /2 links/,
  },
  'hint-holder-dies': { says: ['The wipe destroys n3’s hint of cart for n5'], never: /is lost/ },
  'wipe-one': { says: ['The read found that n2 has no value'], never: /only no value|is lost/ },
  merge: {
    says: ['returns a merged value “items: cup, ink, …”', 'both changed note'],
    never: /wrote (“.*”) without having read \1/,
  },
  'long-keys': { says: ['bruno'], never: /put (\S+) =[\s\S]*to get \1\./ },
  'cp-abandoned-returns': {
    says: [
      'ann’s acknowledged “OLD” is lost',
      'n2 restarts.',
      'n2 does not hand off its data',
      'n3 returns “NEW” to bob.',
    ],
    never: /stale|No quorum|returns “OLD”|brings back|finished its handoffs/,
  },
  'purge-drops-write': {
    says: ['purges the tombstone', 'n3 keeps “NEW” as a hint', 'n1 returns “NEW” to ann'],
    never: /overlap|discards|deleted/,
  },
  'lww-resurrection': {
    says: ['“ZOMBIE” is lost', 'purges the tombstone of cart', 'n2 restarts.', 'n1 returns no value to ann.'],
    never: /newest of these|returns “ZOMBIE”|brings back/,
  },
};

const FURTHER_CASES: Cases = {
  'forward-retried': {
    says: ['so n3 forwards it to n1', 'so n3 coordinates the write itself', 'That is stale: “b”'],
    never: /to n3\.|will coordinate|forwards the write to n1/,
  },
  'ca-unknown': {
    says: [
      'may or may not take effect',
      'returns “b” to the client, so the put whose outcome was unknown did take effect',
    ],
    never: /did take effect[\s\S]*did take effect/,
  },
  'lww-concurrent-read': {
    says: ['That misses “early”, which is concurrent', 'discards the client’s acknowledged “late”'],
    never: /stale: “early”/,
  },
  'lww-later-read': {
    says: ['so n5 returns “late”', 'n2 returns “early” to the client. That is stale: “late”'],
    never: /(stale:|misses) “early”/,
  },
  'dc-siblings': {
    says: ['returns both “b” and “c”', 'sends them “b” and “c”'],
    never: /are stale|newest version/,
  },
  'restore-older': {
    says: ['n2 restarts with the imported disk', '“b” is lost: no node in the ring has a copy'],
    never: /wiped|empty disk/,
  },
  'restore-same': { says: ['An import with 1 record replaces n2’s disk', 'returns “a”'], never: /lost|brings back/ },
  'remove-last-holder': { says: ['The current owners send', '“b” is lost'], never: /Those nodes/ },
  'corrupt-log': {
    says: ['n2’s disk is corrupt', '“b” is lost: no node in the ring has a copy'],
    never: /wiped/,
  },
  'delete-unseen': { says: ['phone asks n2 to get', 'it survives a delete that had not seen it'], never: /stale/ },
  'blind-deletes': {
    says: ['The delete does not replace “a”: c sent it without a context'],
    never: /replace the delete/,
  },
  'lost-delete': {
    says: ['acknowledged delete of cart is lost', 'The deleted “a” returns', 'No quorum can see the delete'],
    never: /stale/,
  },
  'merge-routine': {
    says: ['“qty: 3, c: red” has the clock', '“qty: 4, c: green” has the clock'],
    never: /^(.* has the clock .*)$[\s\S]*^\1$/m,
  },
  'overwrite-told-as-loss': { says: ['“two” has the clock [n1:2] and replaces “one”'], never: /discards|lost/ },
  'delivered-hint-blamed': {
    says: ['responded without that write, although'],
    never: /did not return it/,
  },
  'backward-read-untold': {
    says: ['did take effect', 'returns “old”', 'went back in time: an earlier one returned “new”, but only n1 has it'],
    never: /discards/,
  },
  'responds-with-a-version': { says: ['n4 itself has “v”, held as a hint'], never: /a version/ },
  'coordinator-stands-in': { says: ['so n2 tries itself'], never: /n2 tries n2/ },
  'slow-link': {
    says: ['The link between n2 and n5', 'asks n5 to put cart = “c”', 'n1 now has “b” and “c”'],
    never: /→/,
  },
  'duplicate-survives-delete': {
    says: [
      'A retry stored “a” twice, and the delete replaced only one',
      'returns “a” to the client: it survives a delete',
    ],
    never: /without a context/,
  },
};

it.each(Object.entries({ ...CASES, ...FURTHER_CASES }))(
  'states the main fact of %s',
  async (name, { says, never }) => {
    const file = new URL(`../fixtures/story/${name}.json`, import.meta.url);
    const { script } = parseScript(readFileSync(file, 'utf8'));
    const lab = await create(script.config, { seed: 1 });
    await runScript(lab, script);
    const story = beatsOf(lab.events())
      .flatMap(({ text, detail }) => [text, detail ?? []].flat())
      .join('\n');
    await lab.close();
    let position = 0;
    for (const sentence of says) {
      expect(story.slice(position)).toContain(sentence);
      position = story.indexOf(sentence, position);
    }
    expect(story).not.toMatch(never);
  },
  30_000,
);
