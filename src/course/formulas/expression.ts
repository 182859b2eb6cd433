// Parses lesson formulas such as `HintStored(owner = 'n4').count > 1`, and rejects unknown names.
import jsep from 'jsep';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { EVENT_KINDS } from '#simulator/trace/events/event-class.ts';
import type { ViewName } from '#simulator/trace/views/views.ts';

export type Expression =
  | { readonly type: 'Literal'; readonly value: unknown }
  | { readonly type: 'Identifier'; readonly name: string }
  | { readonly type: 'ArrayExpression'; readonly elements: readonly Expression[] }
  | { readonly type: 'UnaryExpression'; readonly operator: string; readonly argument: Expression }
  | {
      readonly type: 'BinaryExpression';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly type: 'MemberExpression';
      readonly computed: boolean;
      readonly object: Expression;
      readonly property: Expression;
    }
  | { readonly type: 'CallExpression'; readonly callee: Expression; readonly arguments: readonly Expression[] };

const BINARY: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  '=': 3,
  '!=': 3,
  '<': 4,
  '<=': 4,
  '>': 4,
  '>=': 4,
  in: 4,
  '+': 5,
  '-': 5,
  '*': 6,
  '/': 6,
};

jsep.removeAllBinaryOps();
jsep.removeAllUnaryOps();
for (const [operator, precedence] of Object.entries(BINARY)) jsep.addBinaryOp(operator, precedence);
for (const operator of ['not', '-']) jsep.addUnaryOp(operator);
jsep.addLiteral('none', undefined);

/** The fields of `ClusterView` that formulas can refer to by name. */
const VIEWS: { readonly [Name in ViewName]: true } = {
  loads: true,
  traffic: true,
  cluster: true,
  nodes: true,
  links: true,
  messages: true,
  membership: true,
  suspicions: true,
  records: true,
  requests: true,
  versions: true,
  hints: true,
  merkle: true,
  storage: true,
  counts: true,
  ring: true,
  transfers: true,
};

export const isViewName = (name: string): name is ViewName => Object.hasOwn(VIEWS, name);

const KINDS: ReadonlySet<string> = new Set(EVENT_KINDS);
export const isEventKind = (name: string): boolean => KINDS.has(name);

/** Built-in functions and their argument counts. */
const FUNCTIONS: Readonly<Record<string, readonly [least: number, most: number]>> = {
  owners: [1, 1],
  walk: [1, 1],
  tokens: [1, 1],
  holders: [1, 1],
  hash: [1, 1],
  share: [1, 1],
  keysOf: [1, 1],
  score: [1, 1],
  percent: [1, 1],
  ms: [1, 1],
  seconds: [1, 1],
  min: [1, 9],
  max: [1, 9],
  sum: [1, 1],
  /** Evaluates its argument at the start of the step. */
  before: [1, 1],
  /** Evaluates its argument over the whole lesson so far instead of the current step. */
  soFar: [1, 1],
  /** Evaluates its second argument in the comparison cluster with the given title. */
  beside: [2, 2],
};

/** Lessons that are older than these functions and views may use them as their own names. */
const ADDED_NAMES = ['hash', 'score', 'records'];

export const isReservedName = (name: string): boolean =>
  !ADDED_NAMES.includes(name) && (isViewName(name) || isEventKind(name) || Object.hasOwn(FUNCTIONS, name));

/** `names` are the request and variable names that the lesson has defined so far. Throws LabError `bad-claim`. */
export function parseExpression(text: string, names: ReadonlySet<string>): Expression {
  const expression = parseSyntax(text);
  checkExpression(expression, text, names, false);
  return expression;
}

function parseSyntax(text: string): Expression {
  try {
    return jsep(text) as unknown as Expression;
  } catch (thrown) {
    throw formulaError(text, `cannot be read: ${thrownMessage(thrown)}`);
  }
}

/** Throws on unknown names, except inside an event filter, where they may be fields of the event. */
function checkExpression(
  expression: Expression,
  text: string,
  names: ReadonlySet<string>,
  inEventFilter: boolean,
): void {
  if (expression.type === 'CallExpression') checkCall(expression, text, names, inEventFilter);
  else if (expression.type === 'Identifier') {
    const { name } = expression;
    if (inEventFilter || names.has(name) || isViewName(name) || isEventKind(name)) return;

    const advice = didYouMean(name, [...names, ...Object.keys(VIEWS), ...EVENT_KINDS]);
    throw formulaError(text, `there is no '${name}'${advice || `: strings need quotes, as in '${name}'`}`);
  } else for (const operand of operandsOf(expression, text)) checkExpression(operand, text, names, inEventFilter);
}

function operandsOf(expression: Expression, text: string): readonly Expression[] {
  switch (expression.type) {
    case 'Literal':
      return [];
    case 'ArrayExpression':
      return expression.elements;
    case 'UnaryExpression':
      return [expression.argument];
    case 'BinaryExpression':
      return [expression.left, expression.right];
    case 'MemberExpression':
      return expression.computed ? [expression.object, expression.property] : [expression.object];
    default:
      throw formulaError(text, "is not a single formula such as first.outcome = 'ok'");
  }
}

function checkCall(
  { callee, arguments: given }: Extract<Expression, { type: 'CallExpression' }>,
  text: string,
  names: ReadonlySet<string>,
  inEventFilter: boolean,
): void {
  if (callee.type !== 'Identifier') throw formulaError(text, 'only a function or an event name can take arguments');
  const { name } = callee;
  if (isEventKind(name)) {
    for (const condition of given) checkExpression(condition, text, names, true);
    return;
  }
  const count = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
  if (count === undefined) {
    const known = [...Object.keys(FUNCTIONS), ...EVENT_KINDS];
    const advice = didYouMean(name, known) || `; there are ${known.slice(0, 14).join(', ')}`;
    throw formulaError(text, `there is no function or event '${name}'${advice}`);
  }

  const [least, most] = count;
  if (given.length < least || given.length > most)
    throw formulaError(text, `${name} takes ${least === most ? least : `${least} to ${most}`} argument(s)`);
  for (const argument of given) checkExpression(argument, text, names, inEventFilter);
}

const formulaError = (text: string, why: string): LabError => new LabError('bad-claim', `${why}, in “${text}”`);
