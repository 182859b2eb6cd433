// Evaluates lesson formulas against an interval of the trace.

import { type NodeId, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { preferenceListOf, type Ring, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { countMessage, type Figures, figuresOf } from '#simulator/trace/traffic/figures.ts';
import { CutMatrix } from '#simulator/trace/views/cut-matrix.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';
import { ownedShares } from '#store/protocol/ring/ring.ts';
import { scoreDay } from './busiest-day';
import { type Expression, isEventKind, isViewName } from './expression';
import { BEGINNING, type Binding, type FormulaScope, viewAtEnd } from './scope';
import { areValuesEqual, formatForError, isLess, requireNumber, subtract } from './values';

/** Throws LabError `bad-claim` if the formula refers to something that does not exist. */
export function evaluate(expression: Expression, scope: FormulaScope, event?: LabEvent): unknown {
  const evaluateOperand = (inner: Expression): unknown => evaluate(inner, scope, event);
  switch (expression.type) {
    case 'Literal':
      return expression.value;
    case 'Identifier':
      return resolveIdentifier(expression.name, scope, event);
    case 'ArrayExpression':
      return expression.elements.map(evaluateOperand);
    case 'UnaryExpression':
      return expression.operator === 'not'
        ? !toBoolean(evaluateOperand(expression.argument))
        : -requireNumber(evaluateOperand(expression.argument));
    case 'BinaryExpression':
      return evaluateBinary(expression, evaluateOperand);
    case 'MemberExpression': {
      const { object, property, computed } = expression;
      const name = computed ? evaluateOperand(property) : identifierName(property);
      if (identifierName(object) === 'traffic') return getTrafficMember(String(name), scope);
      return getMember(evaluateOperand(object), name);
    }
    case 'CallExpression':
      return evaluateCall(identifierName(expression.callee), expression.arguments, scope, event);
  }
}

/** A list, such as `HintStored(owner = 'n4')`, is true if it is non-empty. Throws LabError `bad-claim`. */
export function toBoolean(value: unknown): boolean {
  if (typeof value === 'boolean') return value;
  if (Array.isArray(value)) return value.length > 0;
  throw new LabError('bad-claim', `${formatForError(value)} is neither true nor false`);
}

const identifierName = (expression: Expression): string => (expression.type === 'Identifier' ? expression.name : '');

function resolveIdentifier(name: string, scope: FormulaScope, event: LabEvent | undefined): unknown {
  if (event !== undefined && Object.hasOwn(event, name)) return event[name as keyof LabEvent];
  const binding = scope.names.get(name);
  if (binding !== undefined) return evaluateBinding(name, binding, scope);
  if (isEventKind(name)) return eventsInScope(name, scope);
  if (isViewName(name)) return viewAtEnd(scope)[name];
  const what = event === undefined ? '' : `; ${event.kind} has ${Object.keys(event).join(', ')}`;
  throw new LabError('bad-claim', `there is no '${name}'${what}`);
}

function evaluateBinding(name: string, binding: Binding, scope: FormulaScope): unknown {
  switch (binding.kind) {
    case 'value':
      return binding.value;
    case 'let':
      return evaluate(binding.expression, { ...scope, from: binding.from, to: binding.to });
    case 'request':
      return requestResultFields(name, viewAtEnd(scope).requests.recent.get(binding.request));
  }
}

const eventsInScope = (kind: string, { trace, from, to }: FormulaScope): readonly LabEvent[] =>
  trace.events({ kind, from: from + 1, to });

function evaluateBinary(
  { operator, left, right }: Extract<Expression, { type: 'BinaryExpression' }>,
  valueOfOperand: (operand: Expression) => unknown,
): unknown {
  if (operator === 'and') return toBoolean(valueOfOperand(left)) && toBoolean(valueOfOperand(right));
  if (operator === 'or') return toBoolean(valueOfOperand(left)) || toBoolean(valueOfOperand(right));
  return OPERATORS[operator]?.(valueOfOperand(left), valueOfOperand(right));
}

/** The operators that always evaluate both operands. */
const OPERATORS: Readonly<Record<string, (left: unknown, right: unknown) => unknown>> = {
  '=': areValuesEqual,
  '!=': (left, right) => !areValuesEqual(left, right),
  '<': isLess,
  '<=': (left, right) => !isLess(right, left),
  '>': (left, right) => isLess(right, left),
  '>=': (left, right) => !isLess(left, right),
  in: isInCollection,
  '+': (left, right) => requireNumber(left) + requireNumber(right),
  '-': subtract,
  '*': (left, right) => requireNumber(left) * requireNumber(right),
  '/': (left, right) => divide(requireNumber(left), requireNumber(right)),
};

function divide(left: number, right: number): number {
  if (right === 0) throw new LabError('bad-claim', 'division by zero');
  return left / right;
}

function isInCollection(item: unknown, list: unknown): boolean {
  if (list instanceof Map) return list.has(item);
  if (list instanceof CutMatrix) return list.has(String(item));
  if (Array.isArray(list)) return list.some((one) => areValuesEqual(one, item));
  throw new LabError('bad-claim', `${formatForError(list)} is not a list`);
}

function evaluateCall(
  name: string,
  args: readonly Expression[],
  scope: FormulaScope,
  event: LabEvent | undefined,
): unknown {
  if (isEventKind(name))
    return eventsInScope(name, scope).filter((one) =>
      args.every((condition) => toBoolean(evaluate(condition, scope, one))),
    );
  const [first, second] = args;
  if (first === undefined) throw new LabError('bad-claim', `${name} needs an argument`);
  switch (name) {
    case 'before':
      return evaluate(first, { ...scope, from: BEGINNING, to: scope.from }, event);
    case 'soFar':
      return evaluate(first, { ...scope, from: BEGINNING }, event);
    case 'score': {
      const priceKey = String(evaluate(first, scope, event));
      return scoreDay(viewAtEnd(scope), priceKey, scope.from);
    }
    case 'beside':
      return second === undefined ? undefined : evaluate(second, comparisonScope(evaluate(first, scope), scope), event);
    default:
      return callFunction(
        name,
        args.map((one) => evaluate(one, scope, event)),
        viewAtEnd(scope),
      );
  }
}

function comparisonScope(title: unknown, scope: FormulaScope): FormulaScope {
  const trace = scope.beside.get(String(title));
  if (trace !== undefined) return { ...scope, trace };
  const titles = [...scope.beside.keys()].map((one) => `'${one}'`);
  throw new LabError(
    'bad-claim',
    `no comparison cluster is named ${formatForError(title)}; there are ${titles.join(', ') || 'none'}`,
  );
}

/** Returns the fields that a formula can read from a named request. Throws LabError `bad-claim`. */
function requestResultFields(name: string, view: RequestView | undefined): object {
  if (view === undefined)
    throw new LabError('bad-claim', `'${name}' has not been sent yet, or is older than the last 500 requests`);
  const { outcome, siblings, merged, startedAt, answeredAt, missed } = view;
  return {
    ...view,
    ok: outcome === 'ok',
    /** The values returned to the client: none, one or several siblings. */
    values: (merged === undefined ? (siblings ?? []) : [merged]).flatMap(({ value }) =>
      value === undefined ? [] : [value],
    ),
    stale: missed !== undefined,
    tookUs: answeredAt === undefined ? undefined : answeredAt - startedAt,
  };
}

/** `traffic` has the fields of its view, and the figures of a comparison over the whole scene so far. */
function getTrafficMember(name: string, scope: FormulaScope): unknown {
  const { traffic } = viewAtEnd(scope);
  if (Object.hasOwn(traffic, name)) return getMember(traffic, name);

  const value = getMember({ ...traffic, ...figuresSoFar(scope) }, name);
  if (value === null) throw new LabError('bad-claim', `this run has not measured traffic.${name}`);
  return value;
}

export function figuresSoFar(scope: FormulaScope): Figures {
  const messages = { request: 0, repair: 0 };
  for (const event of scope.trace.events({ kind: 'MessageSent', to: scope.to })) countMessage(messages, event);
  return figuresOf(viewAtEnd(scope), messages);
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth'];

/** Returns a field, map entry or list element by name. Throws LabError `bad-claim`. */
function getMember(value: unknown, name: unknown): unknown {
  if (value instanceof CutMatrix) return getMember(new Map(value), name);
  if (value instanceof Map)
    return value.has(name) ? value.get(name) : getListMember([...value.values()], name, [...value.keys()]);
  if (Array.isArray(value)) return getListMember(value, name);
  if (typeof value !== 'object' || value === null)
    throw new LabError('bad-claim', `${formatForError(value)} has no field '${String(name)}'`);
  if (Object.hasOwn(value, String(name))) return value[name as keyof typeof value];
  throw unknownMemberError(String(name), Object.keys(value));
}

function getListMember(list: readonly unknown[], name: unknown, keys: readonly unknown[] = []): unknown {
  if (name === 'count') return list.length;
  const place = name === 'last' ? list.length - 1 : ORDINALS.indexOf(String(name));
  if (place !== -1 || name === 'last') {
    if (place >= 0 && place < list.length) return list[place];
    throw new LabError('bad-claim', `a list of ${list.length} has no ${String(name)} element`);
  }
  if (typeof name === 'number')
    throw new LabError('bad-claim', `select a list element with ${ORDINALS.join(', ')} or last`);
  if (list.length === 0 && keys.length === 0) return [];
  const isPart = list.some((one) => typeof one === 'object' && one !== null && String(name) in one);
  if (!isPart) throw unknownMemberError(String(name), [...keys.map(String), 'count', 'last', ...ORDINALS]);
  return list.map((one) => getMember(one, name));
}

const unknownMemberError = (name: string, parts: readonly string[]): LabError =>
  new LabError(
    'bad-claim',
    `there is no '${name}'${didYouMean(name, parts) || ` among ${parts.slice(0, 30).join(', ')}`}`,
  );

/** Calls a built-in formula function. Throws LabError `bad-claim`. */
function callFunction(name: string, args: readonly unknown[], view: ClusterView): unknown {
  const [first] = args;
  switch (name) {
    case 'owners':
      return preferenceListOf(requireSettings(view), String(first), view.ring.changes);
    case 'walk':
      return ringWalkForKey(currentRing(view), String(first));
    case 'tokens':
      return tokenOwnersFrom(currentRing(view), String(first));
    case 'holders':
      return [...(view.versions.get(String(first))?.holders ?? [])]
        .flatMap(([node, { hasValue }]) => (hasValue ? [node] : []))
        .sort();
    case 'hash': {
      const ring = currentRing(view);
      const token = ring.tokenOf(String(first));
      return String(ring.tokenRange === undefined ? BigInt.asUintN(64, token) : ring.displayed(token));
    }
    case 'share':
      return ownedShares(currentRing(view)).get(nodeId(String(first))) ?? 0;
    case 'keysOf': {
      const ring = currentRing(view);
      return [...view.versions.keys()].filter((key) => ringWalkForKey(ring, key)[0] === first);
    }
    case 'percent':
      return Math.round(requireNumber(first) * 100);
    case 'ms':
      return requireNumber(first) / 1_000;
    case 'seconds':
      return requireNumber(first) / 1_000_000;
    case 'sum':
      return requireNumbers([first]).reduce((sum, one) => sum + one, 0);
    case 'min':
      return Math.min(...requireNumbers(args));
    case 'max':
      return Math.max(...requireNumbers(args));
    default:
      throw new LabError('bad-claim', `there is no function '${name}'`);
  }
}

const requireNumbers = (args: readonly unknown[]): readonly number[] => args.flat().map(requireNumber);

function requireSettings({ cluster }: ClusterView) {
  if (cluster.settings === undefined) throw new LabError('bad-claim', 'the cluster has not started');
  return cluster.settings;
}

const currentRing = (view: ClusterView): Ring => ringOf(requireSettings(view), view.ring.changes);

/** Returns the owner of each token, clockwise from the key and once around the ring. */
function tokenOwnersFrom({ tokens, tokenOf, arcOf }: Ring, key: string): readonly NodeId[] {
  const first = arcOf(tokenOf(key));
  return [...tokens.slice(first), ...tokens.slice(0, first)].map(({ node }) => node);
}

const ringWalkForKey = (ring: Ring, key: string) => ring.walk(ring.tokenOf(key));
