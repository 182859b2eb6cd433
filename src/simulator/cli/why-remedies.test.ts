// @module-tag long
// The cause, remedy and price of runs in which Why? once claimed too much, or too little.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { create } from '../lab/node-lab';
import { parseScript, runScript } from '../lab/scripts/script';
import { explain } from './why';

const read = (name: string) => readFileSync(fixturePath('why', `${name}.json`), 'utf8');

async function explanationOf(name: string, request: string) {
  const { script } = parseScript(read(name));
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);

  const [explanation] = (await explain(lab, [request], true)) ?? [];
  await lab.close();
  return explanation ?? expect.unreachable();
}

async function expectAnswer(name: string, request: string, summary: RegExp): Promise<void> {
  const { text } = await explanationOf(name, request);
  const [first = ''] = text.split('\n\n').map((part) => part.replace(/\s+/g, ' '));
  expect(first).toMatch(/^The .* Cause: .* Remedy: .* Price: /);
  expect(first).toMatch(summary);

  const headings = readFileSync('docs/semantics.md', 'utf8').match(/(?<=^#+ ).*/gm) ?? [];
  const anchors = headings.map((heading) => heading.toLowerCase().replaceAll('`', '').replace(/\W+/g, '-'));
  expect(anchors).toEqual(expect.arrayContaining(text.match(/(?<=semantics\.md#)[\w-]+/g) ?? []));
}

type Case = [name: string, request: string, summary: RegExp];

test.for<Case>([
  ['local-quorum', 'r1', /outage of west.*W=local_quorum.*only a majority in its own datacenter/],
  ['purge-early-read', 'r3', /confirms them, and use R=2/],
  ['clock-limit-counter', 'r4', /survived a delete.*truncated.*clock limit of 10/],
  ['other-region', 'r2', /Repair n3.*Or: Use R=local_quorum/],
  ['delete-still-ignored', 'r3', /Correct n1’s clock.*no value/],
  ['text-cart', 'r4', /as siblings. A three-way merge/],
  ['siblings-by-loss', 'r3', /write back with/],
  ['empty-read', 'r2', /All replicas were down.*Restart/],
  ['negative-price', 'r4', /Keep siblings/],
  ['partition', 'r1', /A partition.*side with most of this key’s replicas/],
  ['finished-join', 'r2', /^(?!.*exposed by).*overlap\. \(docs/],
  ['clock-offset', 'r1', /Or: .*W=2/],
  ['discarded-and-resurrected', 'r14', /“v6” was discarded. Cause: (?!.*purged).*Keep siblings/],
  ['read-all', 'r4', /Use cp/],
  ['sibling-explosion', 'r8', /Remedy: Use dotted version vectors/],
  ['overlap-remains', 'r1', /Two of four.*Restart/],
  ['forwarded-twice', 'r3', /survived a delete.*retry duplicated/],
  ['read-discards', 'r3', /“tea” was discarded.*had not seen.*Keep siblings/],
  ['early-wipe-counter', 'r2', /[Rr]epair n2/],
  ['two-deletes', 'r1', /The delete r2 had not seen the delete r1/],
])('%s, %s', (each) => expectAnswer(...each));

test.for<Case>([
  ['local-quorum-counter', 'r1', /Two of three replicas in east/],
  ['purge', 'r3', /A purge waits for every replica/],
  ['clock-limit', 'r4', /A purge waits for every replica/],
  ['region-preset', 'r1', /only a majority in its own datacenter/],
  ['context-under-lww', 'r3', /had not seen.*Keep siblings/],
  ['context-under-lww-counter', 'r4', /had not seen.*Keep siblings/],
  ['seat-in-partition', 'r4', /the partition.*PR=2 and PW=2.*“held by a” does not succeed/],
  ['seat-in-partition', 'r6', /the partition.*write back with/],
  ['four-remedies', 'r3', /Repair n3/],
  ['idle-with-paused-node', 'r3', /the crash of n3/],
])('%s, %s', { tags: 'nightly', timeout: 120_000 }, (each) => expectAnswer(...each));

/** Returns the path of each field, with `[]` for the items of a list. */
function fieldsOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((each) => fieldsOf(each, `${path}[]`)).concat(path);
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([name, own]) => fieldsOf(own, `${path}.${name}`));
}

test.each(['490dd679', 'bd2fd933', '10f0e110'])('--json keeps the fields of release %s', async (release) => {
  const [released] = JSON.parse(read(`early-wipe-output-${release}`)).why;
  const { json } = await explanationOf('early-wipe', 'r2');
  const fields = fieldsOf(released).filter((field) => field !== '.experiments.others[]');

  expect(fieldsOf(json)).toEqual(expect.arrayContaining(fields));
  expect(json).toHaveProperty(
    'experiments.lines',
    expect.arrayContaining([
      expect.objectContaining({ change: 'no crash of n3', verdict: 'cause' }),
      expect.objectContaining({ change: 'R=2', verdict: 'helped', reason: expect.stringContaining('overlap') }),
    ]),
  );
});
