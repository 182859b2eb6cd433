// Checks that every documentation link resolves and that every rule cited in the source is documented.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RULE_COUNT, ruleNumbersIn } from '../test/rule-coverage.mjs';

const ROOT = join(import.meta.dirname, '../..');

const textOf = (path: string): string => readFileSync(path, 'utf8');
const pagesIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(folder, name));

const PAGES = ['.', 'docs', 'examples'].flatMap((folder) => pagesIn(join(ROOT, folder)));

/** Returns a page's text without fenced code blocks. */
const proseOf = (page: string): string => textOf(page).replace(/^```.*?^```$/gmsu, '');

/** Returns the anchors that GitHub generates from a page's headings. */
function anchorsOf(page: string): ReadonlySet<string> {
  const seen = new Map<string, number>();
  const anchors = [...proseOf(page).matchAll(/^#{1,6} +(.+)$/gmu)].map(([, heading = '']) => {
    const words = heading.replace(/\[([^\]]*)\]\([^)]*\)/gu, '$1').toLowerCase();
    const anchor = words.replace(/[^\p{L}\p{N}\- _]/gu, '').replaceAll(' ', '-');
    const before = seen.get(anchor) ?? 0;
    seen.set(anchor, before + 1);
    return before === 0 ? anchor : `${anchor}-${before}`;
  });
  return new Set(anchors);
}

function brokenLinksOf(page: string): string[] {
  const targets = [...proseOf(page).matchAll(/\]\(([^)\s]+)\)/gu)].map(([, target = '']) => target);
  return targets.filter((target) => {
    if (/^[a-z]+:/u.test(target)) return false;
    const [path = '', anchor] = target.split('#');
    const file = path === '' ? page : join(dirname(page), path);
    if (!existsSync(file)) return true;
    return anchor !== undefined && (statSync(file).isDirectory() || !anchorsOf(file).has(anchor));
  });
}

describe('the documentation', () => {
  it.each(PAGES.map((page) => relative(ROOT, page)))('has no broken links in %s', (page) => {
    expect(brokenLinksOf(join(ROOT, page))).toEqual([]);
  });

  it('has every page linked from the README', () => {
    const readme = textOf(join(ROOT, 'README.md'));
    const unreached = pagesIn(join(ROOT, 'docs')).filter(
      (page) => !readme.includes(`(${relative(ROOT, page).replaceAll(sep, '/')})`),
    );
    expect(unreached).toEqual([]);
  });

  it('defines every rule cited in the source', () => {
    const headings = [...textOf(join(ROOT, 'docs/semantics.md')).matchAll(/^### Rule (\d+): \S/gmu)];
    const rules = headings.map(([, number]) => Number(number));
    expect(rules).toEqual(Array.from({ length: RULE_COUNT }, (_, i) => i + 1));
    const sources = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(tsx?|txt)$/u.test(name))
      .map((name) => join(ROOT, 'src', name));
    const unknown = sources.filter((path) => ruleNumbersIn(textOf(path)).some((rule) => !rules.includes(rule)));
    expect(unknown.map((path) => relative(ROOT, path))).toEqual([]);
  });
});
