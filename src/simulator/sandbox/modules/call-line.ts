// A call is a JavaScript expression that says how to merge `base`, `local` and `remote`. This file parses calls, and
// translates signatures into them.
import { type AnyNode, parse } from 'acorn';
import { LabError } from '#base/lab-error.ts';
import { type Argument, parseSignature, SIGNATURES, type Signature, WITH_DATES } from '../merge-signature';
import { PARSER_OPTIONS, syntaxMessage } from './parse-source';

export interface CallPlan {
  /** The source of a function that makes the call. */
  readonly caller: string;
  /** The signature of `caller`, for `prepareCall`. */
  readonly signature: string;
  /** The source of a function that calls an RxDB handler's `isEqual`, and returns a boolean or "promise". */
  readonly isEqualCaller: string | undefined;
  /** True if the times in the data are passed as Date objects. */
  readonly withDates: boolean;
  /** The call without `withDates(…)` around it. */
  readonly expression: string;
  readonly framework: Signature['framework'];
  /** The property of the result that holds the merged value. */
  readonly wrapper: string | undefined;
  /** True if the call uses `siblings`. The debugger then passes all of them at once. Nodes always merge in pairs. */
  readonly takesAll: boolean;
}

const FRAMEWORKS = ['rxdb', 'watermelondb', 'pouchdb'];
export const isIdentifier = (name: string): boolean => /^[a-z_$][\w$]*$/i.test(name);

// A signature may come from a file and be applied outside the sandbox, so none of its text may become code.
function argumentText(argument: Argument): string {
  if ('role' in argument) return argument.role === 'siblings' ? '[local, remote]' : argument.role;
  if ('literal' in argument) return String(JSON.stringify(argument.literal));
  if ('items' in argument) return `[${argument.items.map(argumentText).join(', ')}]`;

  const fields = argument.fields.map(([name, part]) => {
    if ('role' in part && argumentText(part) === name) return name;
    return `${isIdentifier(name) ? name : JSON.stringify(name)}: ${argumentText(part)}`;
  });
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

export const withProperty = (call: string, name: string): string =>
  isIdentifier(name) ? `${call}.${name}` : `${call}[${JSON.stringify(name)}]`;

/** REQUIRES: the signature is valid. */
export function callFromSignature(callee: string, signature: string): string {
  const { framework, args = [], wrapper } = parseSignature(signature) ?? {};
  const texts = args.map(argumentText);

  const call = framework ? `${framework}(${[callee, ...texts].join(', ')})` : `${callee}(${texts.join(', ')})`;
  const value = wrapper === undefined ? call : withProperty(call, wrapper);
  return signature.endsWith(WITH_DATES) ? `withDates(${value})` : value;
}

function parseExpression(text: string): AnyNode {
  let problem = 'it must be one expression';
  try {
    const options = {
      ...PARSER_OPTIONS,
      sourceType: 'script',
      allowAwaitOutsideFunction: true,
      preserveParens: true,
    } as const;
    const [statement, ...more] = parse(text, options).body;
    if (statement?.type === 'ExpressionStatement' && more.length === 0) return statement.expression;
  } catch (thrown) {
    problem = `syntax error: ${syntaxMessage(thrown as Error)}`;
  }
  throw new LabError('bad-arguments', `Invalid call: ${problem}. Write a call such as merge(base, local, remote).`);
}

/** Returns the name and the arguments if `node` calls one of `names`. */
function matchCall(node: AnyNode, names: readonly string[]) {
  if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier') return undefined;
  const [first, second] = node.arguments;
  return first && names.includes(node.callee.name) ? { name: node.callee.name, first, second } : undefined;
}

/** Splits `merge(…).name` into the call and the name, because the rest of the result may report a conflict. */
function splitWrapper(node: AnyNode): { readonly inner: AnyNode; readonly wrapper?: string } {
  if (node.type !== 'MemberExpression') return { inner: node };

  const { object, property, computed } = node;
  if (property.type === 'Identifier' && !computed && isIdentifier(property.name))
    return { inner: object, wrapper: property.name };
  const isWord = property.type === 'Literal' && /^[\w$]+$/.test(String(property.value));
  return isWord ? { inner: object, wrapper: String(property.value) } : { inner: node };
}

/** True if the expression reads the variable. A property with that name does not count. */
function usesVariable(node: unknown, name: string): boolean {
  if (typeof node !== 'object' || node === null) return false;

  const { type, computed } = node as { readonly type?: string; readonly computed?: boolean };
  if (type === 'Identifier') return 'name' in node && node.name === name;
  const isPropertyName = (key: string) => !computed && (key === 'key' || key === 'property');
  return Object.entries(node).some(([key, part]) => !isPropertyName(key) && usesVariable(part, name));
}

/** Code that awaits a result and copies its property `name`, which may be a getter. */
const unwrapping = (expression: string, name: string): string => `((result) => {
  const pick = (whole) => whole && { ...([Object, Array].includes(whole.constructor) && whole), "${name}": whole["${name}"] };
  return typeof result?.then === 'function' ? result.then(pick) : pick(result);
})((${expression}))`;

const isEqualCallerOf = (handler: string): string => `(...$args) => {
  const $result = (${handler}).isEqual?.(...$args);
  return $result?.then ? 'promise' : Boolean($result);
}`;

/** A list of conflicts needs the same call thousands of times. */
let last: { readonly call: string; readonly plan: CallPlan } | undefined;

/** Throws LabError `bad-arguments`. */
export function parseCall(call: string): CallPlan {
  if (last?.call !== call) last = { call, plan: planCall(call) };
  return last.plan;
}

function planCall(call: string): CallPlan {
  const text = call.trimStart().startsWith('{') ? `(${call}\n)` : call;
  const textOf = ({ start, end }: AnyNode) => text.slice(start, end);
  const whole = parseExpression(text);
  const dates = matchCall(whole, ['withDates']);
  const { inner, wrapper } = splitWrapper(dates?.first ?? whole);
  const framework = matchCall(inner, FRAMEWORKS);

  const plan = (signature: string, parameters: string, body: string, isEqualCaller?: string): CallPlan => ({
    caller: `${/\bawait\b/.test(body) ? 'async ' : ''}(${parameters}) => (${wrapper ? unwrapping(body, wrapper) : body})`,
    signature: wrapper ? `${signature} => { ${wrapper} }` : signature,
    isEqualCaller,
    withDates: dates !== undefined,
    expression: textOf(dates?.first ?? whole),
    framework: parseSignature(signature)?.framework,
    wrapper,
    takesAll: framework === undefined && usesVariable(inner, 'siblings'),
  });

  if (framework === undefined) {
    const body = textOf(inner);
    return /\bsiblings\b|\[local, remote\]/.test(body)
      ? plan(SIGNATURES[0], 'base, siblings, [local, remote] = siblings', body)
      : plan('(base, local, remote)', 'base, local, remote', body);
  }

  const { name, first, second } = framework;
  const callee = `(${textOf(first)})`;
  if (name === 'watermelondb' && second)
    return plan(name, '$table, ...$args', `${callee}(${textOf(second)}, ...$args)`);
  if (name !== 'rxdb') return plan(name, '...$args', `${callee}(...$args)`);

  const body = `typeof ${callee} === 'function' ? ${callee}(...$args) : ${callee}.resolve(...$args)`;
  return plan(name, '...$args', body, isEqualCallerOf(textOf(first).replace(/\.resolve$/, '')));
}
