// A rule counts as covered only when a test that names it has passed.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { passedTests, RULE_COUNT, ruleNumbersIn, uncoveredRules } from './rule-coverage.mjs';

const folder = mkdtempSync(join(tmpdir(), 'rules-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function reportOf(report: unknown): string {
  const path = join(folder, 'report.json');
  writeFileSync(path, JSON.stringify(report));
  return path;
}

test.each([
  ['rule 12: concurrent writes', [12]],
  ['rules 10, 12, 17, 25–27: nothing is lost', [10, 12, 17, 25, 26, 27]],
  ['rules 16 and 18, of cp', [16, 18]],
  ['Rules 22-24 in a transcript', [22, 23, 24]],
  ['rules 3, 4, and 6; also rule 9', [3, 4, 6, 9]],
  ['12 nodes rule the ring', []],
  ['ruler 5, misrule 6', []],
])('ruleNumbersIn finds the rule numbers in “%s”', (text, rules) => {
  expect(ruleNumbersIn(text)).toEqual(rules);
});

test('rule coverage counts only the passed tests of a Vitest report, in a clone below any folder', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'rule 1: a' },
    { status: 'failed', fullName: 'rule 2: b' },
    { status: 'skipped', fullName: 'rule 3: c' },
  ];
  expect(
    passedTests(
      reportOf({ testResults: [{ name: '/scripts/repo/src/simulator/lab/a.test.ts', assertionResults }] }),
      '/scripts/repo',
    ),
  ).toEqual(['rule 1: a']);
});

test.each([
  '/repo/scripts/a.test.ts',
  '/repo/src/simulator/checks/a.test.ts',
  join('/repo/src/simulator/trace/a.test.ts'),
])('rule coverage ignores tests that do not exercise the store: %s', (name) => {
  const assertionResults = [{ status: 'passed', fullName: 'rule 1: a' }];
  expect(passedTests(reportOf({ testResults: [{ name, assertionResults }] }), '/repo')).toEqual([]);
});

test('rule coverage counts only the passed tests of a Playwright report, including their suite names', () => {
  const spec = (title: string, ok: boolean, status: string) => ({
    title,
    ok,
    file: 'page.spec.ts',
    tests: [{ status }],
  });
  const inner = { title: 'rule 4:', specs: [spec('holds', true, 'expected'), spec('once', true, 'flaky')] };
  const specs = [spec('fails', false, 'unexpected'), spec('skipped', true, 'skipped')];
  expect(passedTests(reportOf({ suites: [{ title: 'page.spec.ts', specs, suites: [inner] }] }))).toEqual([
    'page.spec.ts rule 4: holds',
  ]);
});

test('a missing report yields no passed tests', () => {
  expect(passedTests(join(folder, 'missing.json'))).toEqual([]);
});

test('uncoveredRules lists the rules that no test names', () => {
  const all = Array.from({ length: RULE_COUNT }, (_, i) => `rule ${i + 1}`);
  expect(uncoveredRules(all)).toEqual([]);
  expect(uncoveredRules(all.filter((name) => name !== 'rule 5' && name !== 'rule 37'))).toEqual([5, 37]);
  expect(uncoveredRules(['rules 1–44'])).toEqual([45, 46, 47, 48]);
});
