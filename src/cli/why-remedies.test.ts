// @module-tag long
// The cause, remedy and price of runs in which Why? once claimed too much, or too little.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fixturePath } from '../base/testing/fixtures';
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

async function expectAnswer(name: string, request: string, summary: RegExp, details = /./): Promise<void> {
  const { text } = await explanationOf(name, request);
  const [first = '', ...rest] = text.split('\n\n').map((part) => part.replace(/\s+/g, ' '));
  expect(first).toMatch(/^The .* Cause: .* Remedy: .* Price: /);
  expect(first).toMatch(summary);
  expect(rest.join(' ')).toMatch(details);

  const headings = readFileSync('docs/semantics.md', 'utf8').match(/(?<=^#+ ).*/gm) ?? [];
  const anchors = headings.map((heading) => heading.toLowerCase().replace(/\W+/g, '-'));
  expect(anchors).toEqual(expect.arrayContaining(text.match(/(?<=semantics\.md#)[\w-]+/g) ?? []));
}

type Case = [name: string, request: string, summary: RegExp, details?: RegExp];

test.for<Case>([
  ['local-quorum', 'r1', /outage of west.*W=local_quorum.*needs 2 of east’s 3 replicas/],
  ['purge-early-read', 'r3', /confirms them, and use R=2/, /A purge waits for every replica/],
  ['clock-limit-counter', 'r4', /survived a delete.*truncated.*clock limit of 10/, /a deleted value can return/],
  ['other-region', 'r2', /Repair n3.*Or: Use R=local_quorum/, /R=local_quorum.*Majorities in east overlap/],
  ['delete-still-ignored', 'r3', /Correct n1’s clock.*no value/, /^(?!.*What help).*linearizable.*needs the context/],
  ['text-cart', 'r4', /as siblings. Price/, /^(?!.*What prevents)/],
  ['siblings-by-loss', 'r3', /write back with/, /^(?!.*is dropped).*no better.*last-write-wins; linearizable/],
  ['empty-read', 'r2', /All replicas were down.*Restart/, /no better.*sloppy quorum/],
  ['negative-price', 'r4', /Keep siblings/, /-30.*in this run: numbers merge as counters/],
  ['partition', 'r1', /A partition.*majority’s side/, /W=1.*needs 1 of the 3.*reads with R=2 can miss it/],
  ['finished-join', 'r2', /^(?!.*exposed by).*overlap\. \(docs/],
  ['clock-offset', 'r1', /Or: .*W=2/, /W=2.*needs 2 of the 3/],
  ['discarded-and-resurrected', 'r14', /“v6” was discarded. Cause: (?!.*purged).*Keep siblings/],
  ['read-all', 'r4', /Use cp/, /R=3. The read hears from every replica/],
  ['sibling-explosion', 'r8', /Remedy: Use dotted version vectors/],
  ['overlap-remains', 'r1', /Two of four.*Restart/, /W=2.*on only 2 nodes\..*N=5. The put needs/],
  ['forwarded-twice', 'r3', /survived a delete.*retry duplicated/, /^(?!.*(read first|not acknowledged))/],
  ['read-discards', 'r3', /“tea” was discarded.*had not seen.*Keep siblings/, /context does not change which/],
  ['early-wipe-counter', 'r2', /[Rr]epair n2/, /R=3. The quorums overlap in 2 replicas/],
])('%s, %s', (each) => expectAnswer(...each));

test.for<Case>([
  ['local-quorum-counter', 'r1', /Two of three replicas in east/, /W=quorum.*4 of the 6/],
  ['purge', 'r3', /A purge waits for every replica/, /confirmation, with R=2/],
  ['clock-limit', 'r4', /A purge waits for every replica/],
  ['region-preset', 'r1', /2 of east’s 3 replicas or their fallbacks/],
  ['context-under-lww', 'r3', /had not seen.*Keep siblings/, /context does not change which/],
  ['context-under-lww-counter', 'r4', /had not seen.*Keep siblings/, /context does not change which/],
  ['seat-in-partition', 'r4', /the partition.*PR=2 and PW=2.*“held by a” does not succeed/],
  ['seat-in-partition', 'r6', /the partition.*write back with/],
  ['four-remedies', 'r3', /Repair n3/, /^(?=.*“b” does not succeed).*What prevents it \(the get fails instead\): R=3/],
  ['idle-with-paused-node', 'r3', /the crash of n3/, /^(?!.*budget).*skip the stretches/],
])('%s, %s', { tags: 'nightly', timeout: 120_000 }, (each) => expectAnswer(...each));

/** Replaces each text by a matcher for any text, except the names of changes and their verdicts. */
function shapeOf(value: unknown, name = ''): unknown {
  if (Array.isArray(value)) return expect.arrayContaining(value.map((each) => shapeOf(each)));
  if (typeof value === 'string') return name === 'change' || name === 'verdict' ? value : expect.any(String);
  if (typeof value !== 'object' || value === null) return value;
  return expect.objectContaining(
    Object.fromEntries(Object.entries(value).map(([key, own]) => [key, shapeOf(own, key)])),
  );
}

test.each(['490dd679', 'bd2fd933', '10f0e110'])(
  '--json keeps the fields, lines and verdicts of release %s',
  async (release) => {
    const [released] = JSON.parse(read(`early-wipe-output-${release}`)).why;
    const { json } = await explanationOf('early-wipe', 'r2');

    expect(json).toEqual(shapeOf(released));
    // The one other line is the repair of n3, which those releases did not try.
    expect(json).toHaveProperty('experiments.lines.length', released.experiments.lines.length + 1);
  },
);
