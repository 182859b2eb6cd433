// Finds the merge function among a file's functions.

import { parseParameters, withoutComments } from '#base/text/parameters.ts';
import { roleOf } from '../merge-signature';
import type { FoundFunction } from './load-modules';

export interface RankedFunction extends FoundFunction {
  readonly parameters: readonly string[];
  readonly score: number;
  /** True if another plausible merge function calls this one. */
  readonly isHelper: boolean;
}

const MAX_FUNCTIONS = 60;
const MERGE_NAME = /merge|resolve|reconcile|combine|rebase/i;
const POINTS = { default: 6, handler: 10, exported: 3, exactName: 1, name: 4, roles: 2, arity: 4, helper: -3 };

const nameOf = ({ callee }: FoundFunction): string => callee.slice(callee.lastIndexOf('.') + 1);

function scoreAlone(found: FoundFunction): RankedFunction {
  const parameters = parseParameters(found.source);
  const words = parameters.join().match(/\w+/g) ?? [];
  const roles = new Set(words.flatMap((word) => roleOf(word) ?? []));
  const hasMergeName = MERGE_NAME.test(nameOf(found));

  const points = [
    found.isDefault && POINTS.default,
    found.isHandler && POINTS.handler,
    found.isExported && POINTS.exported,
    nameOf(found) === 'merge' && POINTS.exactName,
    hasMergeName && POINTS.name,
    roles.size > 1 && POINTS.roles,
    (parameters.length > 1 || roles.size > 1 || (hasMergeName && roles.size > 0)) && POINTS.arity,
  ];
  return { ...found, parameters, isHelper: false, score: points.map(Number).reduce((sum, one) => sum + one) };
}

const byScore = (a: RankedFunction, b: RankedFunction): number => b.score - a.score;

export function rankFunctions(functions: readonly FoundFunction[]): readonly RankedFunction[] {
  const best = functions.map(scoreAlone).toReversed().sort(byScore).slice(0, MAX_FUNCTIONS);
  const callers = best.map((one) => ({ ...one, words: new Set(one.source.match(/[\w$]+/g)) }));

  const ranked = best.map((one) => {
    // A variant such as `merge.withOptions` does not make `merge` a helper.
    const others = callers.filter(({ callee }) => !callee.startsWith(`${one.callee}.`));
    const isHelper = others.some(
      (other) =>
        nameOf(other) !== nameOf(one) && other.score >= one.score + POINTS.helper && other.words.has(nameOf(one)),
    );
    return { ...one, isHelper, score: one.score + (isHelper ? POINTS.helper : 0) };
  });
  return ranked.sort(byScore);
}

/** Matches the declaration of a function at the start of a line, and captures its name in group 1 or 2. */
const DECLARATION =
  /^(?:export\s+)?(?:(?:async\s+)?function\s+([\w$]+)|(?:const|let|var)\s+([\w$]+)(?::[^=\n]+)?\s*=\s*(?:async\s*)?(?:function\b|[(<]|[\w$]+\s*=>))/gm;

function lastDeclared(source: string, functions: readonly RankedFunction[]): RankedFunction | undefined {
  const names = [...withoutComments(source).matchAll(DECLARATION)].map(([, a, b]) => a ?? b);
  return names.flatMap((name) => functions.filter(({ callee }) => callee === name)).at(-1);
}

/** True if another function mentions this one. */
const isUsed = ({ callee }: FoundFunction, functions: readonly FoundFunction[]): boolean =>
  functions.some((other) => {
    const words: readonly string[] = withoutComments(other.source).match(/(?<![\w$.])[\w$]+/g) ?? [];
    return other.callee !== callee && words.includes(callee);
  });

/**
 * The function to call if there is no call: the default export, else a plausible sole export, else `merge`, else the
 * last function, unless that only helps an export or a method. Saved runs depend on this order.
 */
export function findMainFunction(source: string, functions: readonly FoundFunction[]): RankedFunction | undefined {
  const all = functions.map(scoreAlone);
  const exported = all.filter(({ isExported }) => isExported);
  const named = all.find(({ aliases }) => aliases.includes('merge'));
  const usual = named ?? lastDeclared(source, all);

  const ranked = rankFunctions(functions);
  const [best] = ranked;
  const chosen = all.find(({ isDefault }) => isDefault) ?? exported.find(({ isHandler }) => isHandler);
  if (chosen !== undefined || usual === undefined) return chosen ?? best;

  const [sole, ...others] = exported.filter(({ callee }) => !callee.includes('.'));
  if (sole !== undefined && others.length === 0) {
    const hasMergeName = ({ callee }: FoundFunction) => /merge|resolve/i.test(callee);
    const isPreferred =
      isUsed(usual, all) ||
      sole.parameters.length > usual.parameters.length ||
      hasMergeName(sole) > hasMergeName(usual);
    if (isPreferred && !isUsed(sole, all)) return sole;
  }

  const isHelper = ranked.some(({ callee, isHelper }) => isHelper && callee === usual.callee);
  const isOutranked = best?.callee.includes('.') || (best?.isExported && !usual.isExported && named === undefined);
  return isHelper && isOutranked ? best : usual;
}
