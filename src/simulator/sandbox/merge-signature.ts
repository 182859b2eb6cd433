// A signature describes how a merge function takes arguments and returns its result. It is stored as a comment in the
// function's source, so saved runs and shared links include it.
import { parameterName } from '#base/text/parameters.ts';

/** The usual signatures, the default first. `parseSignature` accepts more. */
export const SIGNATURES = [
  '(base, siblings)',
  '(siblings)',
  '(a, b)',
  '(base, ours, theirs)',
  '(local, remote, base)',
  '(local, base, remote)',
  'rxdb',
  'watermelondb',
  'pouchdb',
] as const;

export type Role = 'base' | 'local' | 'remote' | 'siblings';

export type Argument =
  | { readonly role: Role }
  | { readonly literal: string | number | boolean | null | undefined }
  | { readonly items: readonly Argument[] }
  | { readonly fields: readonly (readonly [string, Argument])[] };

export interface Signature {
  readonly framework: 'rxdb' | 'watermelondb' | 'pouchdb' | undefined;
  /** The arguments to pass to the merge function. For WatermelonDB, this holds only the table name, if one is given. */
  readonly args: readonly Argument[];
  /** The property of the result that holds the merged value. */
  readonly wrapper: string | undefined;
}

const ROLE_WORDS: readonly (readonly [Role, RegExp])[] = [
  ['base', /^(o|was)$|\b(base|baseline|ancestor|orig|original|parent|common|shadow|assumed|last)\b/],
  ['siblings', /^(all|s)$|\b(siblings|versions|leaves|replicas)\b/],
  ['local', /^(a|x|l)$|\b(ours?|local|mine|my|client|device|left|current|existing|first)\b/],
  ['remote', /^(b|y|r)$|\b(theirs?|remote|server|cloud|master|upstream|incoming|other|right|second)\b/],
];

const splitIntoWords = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('_', ' ')
    .trim()
    .toLowerCase();

/** The role that a parameter's name suggests. */
export const roleOf = (name: string): Role | undefined =>
  ROLE_WORDS.find(([, words]) => words.test(splitIntoWords(name)))?.[0];

/** True if a parameter name identifies a side of the merge, such as `local` or `server` (but not `a`). */
export const isSideName = (name: string): boolean =>
  /\b(ours?|theirs?|local|remote|mine|client|server|device|cloud|master|upstream|incoming|existing)\b/.test(
    splitIntoWords(name),
  );

export const rolesIn = (args: readonly Argument[]): readonly Role[] =>
  args.flatMap((one) =>
    'role' in one
      ? one.role
      : rolesIn('items' in one ? one.items : 'fields' in one ? one.fields.map(([, part]) => part) : []),
  );

/** Suffix for a signature whose function expects timestamps as Date objects. */
export const WITH_DATES = ' with dates';

const MAX_SIGNATURE_LENGTH = 500;
const SIGNATURE = /^(rxdb|watermelondb|pouchdb)?\s*(\(.*\))?\s*(?:=>\s*\{\s*([\w$]+)[^{}]*\})?(?: with dates)?$/i;
const TOKEN = /"(?:[^"\\]|\\["\\])*"|-?\d+(?:\.\d+)?|[\w$]+|\S/g;
const LITERAL = /^(".*"|-?(0|[1-9]\d*)(\.\d+)?|true|false|null)$/;

/** Parses text such as `(local, remote, base, "notes") => { merged }` or `rxdb`. Undefined if it is invalid. */
export function parseSignature(text: string): Signature | undefined {
  const [, name, list = '()', wrapper] = (text.length <= MAX_SIGNATURE_LENGTH && SIGNATURE.exec(text.trim())) || [];
  const tokens = list.match(TOKEN)?.slice(1) ?? [];
  let isValid = true;
  const parseListUntil = <T>(end: string, read: () => T): T[] => {
    const parts: T[] = [];
    while (isValid && tokens[0] !== end) {
      parts.push(read());
      if (tokens[0] !== end && tokens.shift() !== ',') isValid = false;
    }
    tokens.shift();
    return parts;
  };
  const parseArgument = (): Argument => {
    const token = tokens.shift() ?? '';
    if (token === '[') return { items: parseListUntil(']', parseArgument) };
    if (token === '{')
      return {
        fields: parseListUntil(
          '}',
          () => [(tokens[1] === ':' ? tokens.splice(0, 2) : tokens)[0] ?? '', parseArgument()] as const,
        ),
      };
    if (LITERAL.test(token)) return { literal: JSON.parse(token.replace(/\s/g, ' ')) };
    if (token === '_' || token === 'undefined') return { literal: undefined };
    const role = roleOf(token);
    isValid &&= role !== undefined;
    return { role: role ?? 'base' };
  };
  const args = parseListUntil(')', parseArgument);
  const framework = name?.toLowerCase() as Signature['framework'];
  const sides = rolesIn(args).filter((role) => role !== 'base');
  const isComplete = framework !== undefined || ['siblings', 'local,remote'].includes(sides.toSorted().join());
  return isValid && tokens.length === 0 && isComplete ? { framework, args, wrapper } : undefined;
}

const DIRECTIVE = /^[ \t]*\/\/ *@signature *(\S.*?)[ \t]*$\r?\n?/m;

/** Returns the signature declared in the source; undefined if it is missing or invalid. */
export function declaredSignature(source: string): string | undefined {
  const [, line = ''] = DIRECTIVE.exec(source) ?? [];
  // Ignore any free text after the arguments.
  const text = parseSignature(line) ? line : line.slice(0, line.lastIndexOf(')') + 1);
  const removeSpaces = (one: string) => one.replaceAll(' ', '');
  return parseSignature(text) && (SIGNATURES.find((known) => removeSpaces(known) === removeSpaces(text)) ?? text);
}

const withoutSignature = (source: string): string => source.replace(DIRECTIVE, '\n').trimEnd();

/** Declares the signature in a comment at the end of the source, so that line numbers do not change. */
export const withSignature = (source: string, signature: string): string =>
  `${withoutSignature(source)}\n// @signature ${signature}\n`;

/** Infers a signature from a function's parameters and source. */
export function likelySignature(parameters: readonly string[], source: string): string {
  const names = parameters.map(parameterName);
  const [first = '', second = ''] = parameters;
  if (/realMasterState|newDocumentState/.test(source)) return 'rxdb';
  if (names.length >= 3 && /^_?(table|collection)/i.test(first)) return 'watermelondb';
  // The function may take a single object, destructured in the parameter list or in the body.
  const unpacked = [...source.matchAll(/(\{[^{}]*\})\s*=\s*([\w$]+)/g)].find(([, , name]) => name === names[0]);
  const pattern = unpacked?.[1] ?? first;
  if (pattern.startsWith('{')) {
    const keys = (/^\{([^}]*)/.exec(pattern)?.[1] ?? '').split(',').map((key) => parameterName(key.trim()));
    const named = `({ ${keys.filter(roleOf).join(', ')} })`;
    if (parseSignature(named) !== undefined) return named;
  }
  if (parameters.length < 2) return roleOf(first) === 'base' || first === '' ? SIGNATURES[0] : '(siblings)';
  if (second.startsWith('[') || roleOf(parameterName(second)) === 'siblings') return SIGNATURES[0];
  const roles: (Role | '_' | undefined)[] = names
    .map(roleOf)
    .map((role, i, all) => (all.indexOf(role) === i && role !== 'siblings' ? role : undefined));
  const hasSides = roles.includes('local') && roles.includes('remote');
  const isThreeWay = roles.includes('base')
    ? names.length > 2
    : !hasSides && names.length > 2 && !parameters[2]?.includes('=');
  if (!isThreeWay && roles.includes('base')) roles[roles.indexOf('base')] = undefined;
  for (const role of [...(isThreeWay ? (['base'] as const) : []), 'local', 'remote'] as const)
    if (!roles.includes(role)) roles[roles.indexOf(undefined)] = role;
  const text = `(${roles
    .slice(0, roles.findLastIndex(Boolean) + 1)
    .map((role) => role ?? '_')
    .join(', ')})`;
  if (text === '(base, local, remote)') return '(base, ours, theirs)';
  return text === '(local, remote)' && !names.some(isSideName) ? '(a, b)' : text;
}

/** The text of a `@signature` comment that cannot be parsed. */
export const invalidSignature = (source: string): string | undefined =>
  declaredSignature(source) === undefined ? DIRECTIVE.exec(source)?.[1] : undefined;

/** Returns the signature that a function's parameters suggest, unless they also fit `(base, siblings)`. */
export function suggestedSignature(parameters: readonly string[], source: string): string | undefined {
  const [first = '', second, third] = parameters.map(parameterName);
  const likely = likelySignature(parameters, source);
  const isBaseFirst = /^(_.*|\.\.\..*|b)$/.test(first) || roleOf(first) === 'base';
  const isPair = second === undefined || roleOf(second) !== undefined || /.[2B]$/.test(second);
  const fitsDefault = third === undefined && likely !== 'rxdb' && (isBaseFirst || !isPair);
  return likely === SIGNATURES[0] || fitsDefault ? undefined : likely;
}
