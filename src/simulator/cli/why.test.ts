// What `lab` says of runs that it once described wrongly, incompletely or at too great a length.
import { afterEach, expect, test, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { lab } from './testing/plain-lab';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function outputOf(name: string, ...options: string[]): Promise<string> {
  const lines: string[] = [];
  for (const method of ['log', 'warn'] as const)
    vi.spyOn(console, method).mockImplementation((line) => void lines.push(line));
  await lab([fixturePath('why', `${name}.json`), ...options]);
  return lines.join('\n').replace(/ {2,}/g, ' | ');
}

test('--why answers each of several questions, and the plain output has their numbers', async () => {
  expect(await outputOf('cp-write-back', '--why', 'r1', '--why', 'r2')).toMatch(/^The put succ.*\n\nThe get returned/s);
  expect(await outputOf('cp-write-back')).toMatch(/^put .* \(r1\)$/m);
});

test.each([
  [
    'stale-read-half-cause',
    'r2',
    [
      'n2 lost “oak” in a disk wipe',
      'n2 (coordinator) | no value after 1 ms | Stored “oak” at 0.002 s. Disk wiped at 2.107 s.',
    ],
  ],
  ['sloppy-stale-read', 'r3', ['by the crash of n3.', 'Remedy: ']],
  [
    'joined-called-not-home',
    'r2',
    [
      'the addition of n6 and the partition',
      /Remedy: Let each ring change.*\nPrice: The put of “oak” does not succeed/,
      'Joined the ring at 5.609 s. Missed “oak” at 12.002 s (n3 used an outdated ring)',
    ],
  ],
  ['two-of-six-crashes', 'r2', ['by the crashes of n4 and n8.', 'Restart n4 and n8. In the replay, the put succeeds']],
  ['race', 'r4', ['depends on message delays', 'Remedy: Retry the write']],
  [
    'dead-link-called-reachable',
    'r1',
    [
      'loses every message. Running when skipped, but no heartbeat had arrived for 5 s',
      'by the link fault between n1 and n2.',
    ],
  ],
  ['ended-link-fault-omitted', 'r1', ['lost every message from 0.000 s to 9.000 s. Marked down']],
  ['purge-wait-unexplained', 'shelf:2', [/n5 .*Down since.*Cannot confirm the purge/]],
  ['cp-write-back', 'r2', ['Got “oak” from the write-back']],
  [
    'cp-write-back-times-out',
    'r10',
    ['required replicas confirmed the newest version.', /n3 .*Did not acknowledge the write-back in time/],
  ],
  ['rejected-key-not-found', 'shelf:2', ['shelf:2 has no value.', 'Its only write, r1, did not succeed.']],
  ['failed-write-omits-n', 'r1', [/W=2 needs every copy/]],
  ['stalled-removal-omitted', 'r1', [/n3 .*Being removed, but still a home replica: the ring change waits .*n2/]],
  [
    'blind-put-unmarked',
    'r6',
    ['write back with the read’s context', /put r2 .*without a context/, '1 earlier write is not listed'],
  ],
  ['delete-leaves-value', 'r3', ['The delete succeeded, but “elm” survives.']],
  ['unknown-write-fate', 'r1', ['It was not rolled back, and is stored on']],
  [
    'sloppy-success-unexplained',
    'r1',
    ['needed W=3, and the last response came from n2', 'n4 (fallback for n3) | acknowledged'],
  ],
  ['grace-expires-hint', 'r4', ['returned “alive”, although it was deleted', 'purged the tombstone after 10 s']],
  ['slow-clock-discards', 'r4', ['last-write-wins chose']],
])('%s with --why %s', { tags: 'long' }, async (name, subject, parts) => {
  const output = await outputOf(name, '--why', subject);
  for (const part of parts) expect(output).toMatch(part);
});

test.each([
  ['pw-blamed-on-reachability', '--why r1', /PW=2[\s\S]*n4 n5 \| not asked \| Down since 0.000 s. Marked down by n3/],
  ['pw-blamed-on-reachability', '--check', /Failed: put r1 of shelf:4: PW=2: it needed 2 home replicas[\s\S]*--why r1/],
  ['corruption-not-named-as-cause', '--why r9', /n2 .*A bit flipped on disk.*block failed its checksum/],
  ['corruption-called-no-fault', '--story', /With n2 on a damaged disk, 9 of 91 reads were stale/],
  ['dead-owner-after-join', '--check', /Waiting: n3 is down but is still a home replica/],
  ['resurrection-spread-called-repair', '--story', /deleted “oak” spreads to n1[\s\S]*deleted “oak” spreads to n2/],
  ['resurrection-spread-called-repair', '--why shelf:4', /Purged the tombstone[\s\S]*Missed the delete/],
  [
    'rolling-restore-undone',
    '--why shelf:4',
    /(\nn\d .*import.*Got “oak” from disk.*Got “elm” from anti-entropy.*){3}/,
  ],
  ['deaf-node-suspects-one', '--story', /n3 has seen no new heartbeat of n1, n2, n4 and n5/],
  [
    'deaf-node-suspects-one',
    '--why r1',
    /n4 n5 .*link to n3 is cut.*Suspected[\s\S]*n1 n2 .*link to n3 is cut.*Suspected/,
  ],
  ['three-restores-counted-as-two', '--check', /LOST 1 acknowledged write, beyond the guarantee: 3 disks were lost/],
  ['replaced-write-listed-as-missing', '--check --json', /^(?![\s\S]*put r1 of)[\s\S]*put r2 of shelf:4/],
  ['cp-write-back', '--story', /n1 writes the newest version back to itself and n2, and responds once a quorum/],
  ['replaces-wrong-value', '--story', /desk wrote “elm” itself, so “ash” replaces it/],
  ['handoff-untold', '--story', /n3 hands shelf:2 to .*n6, n1 and n2.* and then deletes its copy/],
  ['failed-write-omits-n', '--why r1 --json', /"settings": "Changes that helped: no crash of n1; restart n1/],
  ['cut-links-unnamed', '--story', /The links n1–n3, n3–n4 and n3–n5 are cut/],
  ['flip-without-table', '--story', /n2 has no SSTable, so no bit was flipped/],
  ['one-loss-many-checks', '--why r3', /“elm” was discarded[\s\S]*n2’s clock was 20 s ahead[\s\S]*last-write-wins/],
  ['superseded-called-lost', '--why r3', /and missed “two”(?![\s\S]*(lost|three))/],
])('%s with %s', { tags: 'long' }, async (name, options, expected) => {
  expect(await outputOf(name, ...options.split(' '))).toMatch(expected);
});

test.each([
  ['hint-told-as-resurrection', /deleted “oak” returns|Resurrected/g, 0],
  ['corruption-not-named-as-cause', /finds corrupt data/g, 1],
  ['corruption-not-named-as-cause', /no bit was flipped/g, 0],
  ['blind-put-flood', /without a context/g, 2],
  ['blind-put-flood', /17 more writes have no context/g, 1],
  ['one-loss-many-checks', /^ \| [\d.]+ ms \| /gm, 0],
  ['replaced-write-listed-as-missing', /put r1 of|^Lost: /gm, 1],
])('%s says %s %i times', { tags: 'long' }, async (name, pattern, times) => {
  expect((await outputOf(name, '--story', '--check')).match(pattern) ?? []).toHaveLength(times);
});

test.each([
  ['local-quorums', 'r3', /local quorum in east and the read’s in west[\s\S]*healed[\s\S]*W=local_quorum/],
  ['failed-write-wins', 'r3', /n3 .*Discarded “1, 2”[\s\S]*not succeed .*PW=2: 1 of 2 required home replicas/],
  ['hot-key', 'r2', /queued behind other requests[\s\S]*60 operations per second on the one key hot:1/],
  ['slow-disks', 'r2', /A disk access takes up to 4000 ms/],
  ['rebuilt-from-stale', 'r3', /Disk wiped[\s\S]*Has the only copy/],
  ['stale-replacements', 'r3', /n6 .*“old” from n1 in a range transfer.*in place of n2[\s\S]*Replaced by n6/],
  [
    'hint-outlives-purge',
    'r4',
    /n4 still had the deleted value as a hint[\s\S]*n4 .*Down since 0.133 s. Restarted at 6/,
  ],
  ['empty-fallback', 'r2', /n1 n3 \| not awaited \| Stored “block” by [\s\S]*A fallback has only hints/],
])('--why names each cause in %s', { tags: 'long' }, async (name, request, expected) => {
  expect(await outputOf(name, '--why', request)).toMatch(expected);
});

test.each([
  ['quorum-without-overlap', 'r2', 'R . W ≤ N.*Remedy: '],
  ['regions-without-overlap', 'r2', 'each_quorum'],
  ['repair-slower-than-grace', 'r3', 'Remedy: Purge tombstones only'],
  ['cp-is-not-compare-and-set', 'r3', '^(?!.*linearizable \\(cp).*Remedy: '],
  ['price-discarded', 'r2', '^(?!.*is (discarded|dropped)).*Price: '],
  ['price-overwritten', 'r2', '^(?!.*is dropped).*Price: '],
  ['price-after-ten-seconds', 'r2', 'Or: Use majorities'],
  ['told-to-read-first', 'r5', '^(?!.*Read first).*Remedy: '],
  ['healed-after-cut', 'r2', 'healed at 0.107 s. Cut off from n1 since 0.107 s'],
  [
    'right-answer-called-stale',
    'r4',
    '^(?!.*(backwards|missed the|Remedy))(.*which is right, although no responder){2}',
  ],
  ['two-nodes-need-a-third', 'r1', 'needs every copy.*Or: Grow to three nodes'],
  ['one-copy-needs-a-second', 'r2', 'n2, was down.*Restart n2.*returns “oak”.*N=3'],
  ['merge-never-tried', 'r5', 'Keep siblings'],
  [
    'merge-restores-removed-item',
    'r5',
    'removed “oak” is back.*function “merge”.*Remedy: Use a merge.*the built-in merge',
  ],
  ['undone-delete-unexplained', 'r2', 'later undone: “oak” is back.*Remedy: Purge tombstones only.*n3 .*Down since'],
  ['cut-blamed-for-siblings', 'r5', '^(?!.*had been cut off).*without any fault'],
  ['region-outage-split-up', 'r1', '^(?!.*no crash).*by the outage of west'],
  ['named-context', 'r5', 'It also happens in a replay without any fault'],
  ['faultless-with-another-seed', 'r6', 'without any fault, with other message delays'],
  ['hint-for-a-removed-node', 'r5', '^(?!.*Handed the key off).*Handed off and deleted the hint for n3'],
])('--check --why is right about %s', { tags: 'long' }, async (name, request, expected) => {
  expect(await outputOf(name, '--check', '--why', request)).toMatch(new RegExp(expected, 's'));
});

test.each([
  ['lecture-run', 'r6', /^(?!.*budget).*Remedy: Let n1 and n5 catch up.*Or: Use quorums of home replicas/s],
  ['lecture-run', 'r9', /^(?!.*budget).*Remedy: Read the siblings/s],
  [
    'traffic-15-minutes',
    'r2',
    /^(?!.*budget).*by the crash of n1.*In the replay, the put succeeds.*traffic on other keys/s,
  ],
  ['idle-100-minutes', 'r3', /^(?!.*budget).*Or: Use majorities/s],
])(
  '--why stays within its budget for %s, %s',
  { tags: 'nightly', timeout: 120_000 },
  async (name, request, expected) => {
    expect(await outputOf(name, '--why', request)).toMatch(expected);
  },
);

test('--why adds a field to --json only when it is given', { tags: 'long' }, async () => {
  const parsed = async (...options: string[]) =>
    JSON.parse((await outputOf('flip-without-table', '--json', ...options)).replace(/^[^{]*|\|/g, ''));
  expect(await parsed()).not.toHaveProperty('why');
  expect((await parsed('--why', 'shelf:4')).why).toMatchObject([{ headline: expect.stringContaining('has “oak”') }]);
});

test('--why rejects an unknown name, and a comparison', { tags: 'long' }, async () => {
  await expect(outputOf('stale-read-half-cause', '--why', 'r9')).rejects.toThrow('no request or key named "r9"');
  await expect(outputOf('stale-read-half-cause', '--why', 'r1', '--seeds', '2')).rejects.toThrow(
    '--why applies to a single run',
  );
});
