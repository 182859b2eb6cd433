// Checks that every rule in docs/semantics.md is named by a passing test (“rule 12”, “rules 10, 12, 25–27”). Tests of
// checkers, trace projections, the UI and scripts do not count, because they do not exercise the store.
import { relative, resolve } from 'node:path';
import { root } from '../install.mjs';
import { testsIn } from './reports.mjs';

export const RULE_COUNT = 48;

const NUMBERS = /\brules?\s+(\d+(?:\s*(?:,\s*and|,|–|-|and)\s*\d+)*)/giu;
const RANGE = /(\d+)\s*[–-]\s*(\d+)|(\d+)/gu;

/**
 * Returns the numbers of the rules that a text names, in order.
 * @param {string} text
 * @returns {number[]}
 */
export function ruleNumbersIn(text) {
  const rules = new Set();
  for (const [, numbers = ''] of text.matchAll(NUMBERS)) {
    for (const [, from, to, single] of numbers.matchAll(RANGE)) {
      for (let rule = Number(from ?? single); rule <= Number(to ?? single); rule++) rules.add(rule);
    }
  }
  return [...rules].sort((a, b) => a - b);
}

const EXCLUDED_PATHS = /^(?:scripts|src[\\/](?:simulator[\\/](?:checks|trace)|laboratory|\w+[\\/]page))[\\/]/u;

/**
 * Returns the full names of the passed tests that count, from a Vitest or Playwright JSON report.
 * @param {string} path
 */
export const passedTests = (path, checkout = root) =>
  testsIn(path)
    .filter(({ file, isPassed }) => isPassed && !EXCLUDED_PATHS.test(relative(checkout, resolve(checkout, file))))
    .map(({ name }) => name);

/** @param {readonly string[]} names the names of the passed tests */
export function uncoveredRules(names) {
  const covered = new Set(names.flatMap(ruleNumbersIn));
  return Array.from({ length: RULE_COUNT }, (_, i) => i + 1).filter((rule) => !covered.has(rule));
}

/**
 * The `rules` stage: returns whether every rule has a passing test.
 * @param {readonly string[]} reportPaths
 * @param {(text: string) => void} say
 */
export function checkRuleCoverage(reportPaths, say) {
  if (reportPaths.length === 0) {
    say('This stage needs test results from the same run: use --only unit,rules.\n');
    return false;
  }
  const missing = uncoveredRules(reportPaths.flatMap((path) => passedTests(path)));
  if (missing.length > 0) say(`No passed test names rule ${missing.join(', ')}.\n`);
  return missing.length === 0;
}
