// The debugger's verdicts on responses that were recorded from CouchDB 3.3 and PouchDB 9. It needs no database.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { thrownMessage } from '#base/lab-error.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { obstacleOf, readConflictExport } from '#simulator/interop/data/database-export.ts';
import { BUG, CALL, FIX, moduleOf } from './guide';

const textOf = (name: string) => readFileSync(fixturePath('couchdb', name), 'utf8');

const FUNCTIONS = {
  bug: BUG,
  fix: FIX,
  remote: 'const mergeLists = (base, local, remote) => remote',
  emptying: 'const mergeLists = (base, local) => ({ ...local, items: [] })',
};

async function judge(source: string, leaves: string, baseName: string): Promise<string> {
  const [conflict] = readConflictExport(textOf(leaves))?.conflicts ?? [];
  const obstacle = conflict && obstacleOf(conflict);
  if (obstacle !== undefined) return obstacle;

  const base = baseName === '' ? conflict?.base : JSON.parse(textOf(baseName));
  const { own } = await runOwnCheck({ base, siblings: conflict?.siblings }, { module: moduleOf(source), call: CALL });
  return `${own.verdict.tone}: ${own.verdict.text}`;
}

it.each<[keyof typeof FUNCTIONS, string, string, RegExp]>([
  ['bug', 'uneven.open_revs.json', '', /^neutral.*not fetched.*\/uneven\?open_revs=all&revs=true/],
  ['bug', 'uneven.open_revs.json', 'uneven.base.json', /^bad.*brought back/],
  ['fix', 'uneven.open_revs.json', 'uneven.base.json', /^neutral.*may not be the nearest/],
  ['fix', 'uneven.revs.json', 'uneven.base.json', /^good/],
  ['bug', 'deep.revs.json', '', /^neutral.*not fetched.*\/deep\?rev=3-d253d3e328590aa43983e173a58e048e$/],
  ['bug', 'deep.revs.json', 'deep.rev1.json', /^The base is revision 1-.*ancestor is 3-d253/],
  ['bug', 'deep.revs.json', 'two.base.json', /different documents/],
  ['fix', 'deep.revs.json', 'deep.base.json', /^good/],
  ['bug', 'deep.with-base.json', '', /^bad.*remote removed items\["tea"\]/],
  ['fix', 'again.revs.json', 'again.base.json', /^good: 3 edits/],
  ['fix', 'two.after-resolution.json', '', /no conflict left/],
  ['fix', 'attached.revs.json', 'attached.base.json', /^bad.*_attachments/],
  ['bug', 'two.conflicts.json', 'two.base.json', /^"list:1" has leaf.*\/list%3A1\?open_revs=all&revs=true/],
  ['bug', 'two.pouch-conflicts-log.txt', 'two.base.json', /^"list:1" has leaf/],
  ['bug', 'all.find.json', '', /^"again" has leaf/],
  ['bug', 'all.changes-bare.json', '', /^"list:1" has leaf/],
  ['bug', 'all.all_docs-bare.json', '', /shows no conflict.*_changes/],
  ['bug', 'two.pouch-log.txt', '', /console\.dir/],
  ['fix', 'two.pouch-dir.txt', 'two.base.json', /^good/],
  ['fix', 'two.curl-i.txt', 'two.base.json', /^good/],
  ['fix', 'two.no-accept.txt', 'two.base.json', /^good/],
  ['fix', 'attached.no-accept.txt', '', /Accept: application\/json/],
  ['fix', 'unauthorized.json', '', /error of the database/],
  ['fix', 'two.revs.json', 'unauthorized.json', /error of the database/],
  ['fix', 'compacted.revs.json', 'compacted.base.json', /^neutral.*compaction/],
  ['remote', 'compacted.revs.json', 'compacted.base.json', /^warning.*removals were not checked/],
  ['remote', 'two.revs.json', '', /^neutral.*may have added or another removed/],
  ['emptying', 'two.revs.json', '', /^bad/],
  ['fix', 'both-created.revs.json', '', /^neutral.*never was a base/],
  ['remote', 'both-created.revs.json', '', /^bad/],
])('the function "%s" on %s with the base "%s"', async (name, leaves, base, expected) => {
  expect(await judge(FUNCTIONS[name], leaves, base).catch(thrownMessage)).toMatch(expected);
});

it('an older ancestor does not stand in for the nearest one', () => {
  const text = `[${textOf('deep.revs.json')}, ${textOf('deep.rev1.json')}]`;
  expect(readConflictExport(text)?.conflicts).toMatchObject([{ base: undefined, siblings: { length: 2 } }]);
});

it.each([
  ['page-tombstone-leaf.txt', [{ plan: 'pro' }, undefined]],
  ['riak-request-first.txt', [['atlas'], ['novel']]],
])('the same reader finds Riak’s siblings in %s', (name, siblings) => {
  expect(readConflictExport(textOf(`../merging/${name}`))?.conflicts[0]?.siblings).toEqual(siblings);
});
