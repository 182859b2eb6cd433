// Orders a file's functions by how much each looks like its merge function.
import { parseParameters } from '../../../base/text/main-function';
import { roleOf } from '../../../base/text/merge-signature';
import { MAX_FUNCTION_CHARACTERS } from '../../../protocol/settings';
import { functionNameOnNodes } from '../../../sandbox/merge-function';
import type { FoundFunction } from '../../../sandbox/modules/load-modules';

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

/** The function that a signature refers to: the one that a node would call, unless that only helps a method. */
export async function findMainFunction(
  source: string,
  ranked: readonly RankedFunction[],
): Promise<RankedFunction | undefined> {
  const [best] = ranked;
  const exported = ranked.find(({ isDefault }) => isDefault);
  if (exported || ranked.length < 2 || source.length > MAX_FUNCTION_CHARACTERS) return exported ?? best;

  const name = await functionNameOnNodes(source);
  const onNodes = ranked.find(({ callee }) => callee === name);
  return onNodes === undefined || (onNodes.isHelper && best?.callee.includes('.')) ? best : onNodes;
}
