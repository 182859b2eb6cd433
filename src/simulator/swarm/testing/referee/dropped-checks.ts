// Checks the statement that a put drops changes of the siblings that it replaces, against the values that were written.
import { isDeepStrictEqual } from 'node:util';
import type { PathStep } from '#simulator/trace/facts/sibling-changes.ts';
import type { StatementOfKind } from '#simulator/trace/story/statements/statement.ts';
import { hasSeen, type Version } from './client-history';
import { type Claims, type Moment, ofAll } from './moment';

export function droppedClaims({ write, ancestor, drops }: StatementOfKind<'changes-dropped'>, m: Moment): Claims {
  const own = m.version(write);
  const base = m.version(ancestor);
  if (own === undefined || base === undefined) return { areVersions: false };

  const replaced = m.versions.filter((version) => descendsFrom(own, version));
  const siblings = replaced.filter((version) => !replaced.some((other) => descendsFrom(other, version)));

  return {
    isItsVersion: own.operation === m.operation,
    replacesSiblings: siblings.length > 1,
    ...ofAll(drops, ({ sibling, changes }) => {
      const version = m.version(sibling);
      if (version === undefined || !siblings.includes(version)) return { isAReplacedSibling: false };

      return ofAll(changes, ({ path, before, after }) => ({
        hasThatAncestor: descendsFrom(version, base),
        ancestorHadIt: isDeepStrictEqual(partOf(base, path), before && JSON.parse(before)),
        siblingWroteIt: isDeepStrictEqual(partOf(version, path), after && JSON.parse(after)),
        isAChange: !isDeepStrictEqual(partOf(version, path), partOf(base, path)),
        writeLacksIt: !isDeepStrictEqual(partOf(version, path), partOf(own, path)),
      }));
    }),
  };
}

const descendsFrom = (later: Version, earlier: Version): boolean =>
  later !== earlier && hasSeen(later.created.context, earlier.created.dot);

function partOf({ created: { value } }: Version, path: readonly PathStep[]): unknown {
  const whole: unknown = value?.type === 'json' ? JSON.parse(value.preview) : value?.preview;

  return path.reduce((part, step) => {
    if ('field' in step) return new Map(Object.entries(part ?? {})).get(step.field);

    const items: readonly unknown[] = Array.isArray(part) ? part : [];
    if ('item' in step) return items.find((item) => isDeepStrictEqual(item, JSON.parse(step.item)));
    return items.find((item) => String(Object(item)[step.idField]) === step.id);
  }, whole);
}
