// Finds the merge function among the declarations of a source file, and reads its parameters, without a parser.

/** Matches a top-level function declaration and captures its name in group 1 or 2. */
const DECLARATION =
  /^(?:export\s+)?(?:(?:async\s+)?function\s+([\w$]+)|(?:const|let|var)\s+([\w$]+)(?::[^=\n]+)?\s*=(?=\s*(?:async\s*)?(?:function\b|[(<]|[\w$]+\s*=>)))/gm;

const withoutComments = (source: string): string => source.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').trim();

/** Returns the parameters at the start of a function's text, each with its type and default value. */
export function parseParameters(text: string): readonly string[] {
  const code = withoutComments(text);
  const [, bare] = /^\s*(?:async\s+)?([\w$]+)\s*=>/.exec(code) ?? [];
  if (bare !== undefined) return [bare];
  const parameters = [''];
  let depth = 0;
  for (const character of code.slice(code.indexOf('(') + 1).replaceAll('=>', '=')) {
    if (')]}>'.includes(character) && depth-- === 0) break;
    if (depth === 0 && character === ',') parameters.push('');
    else parameters[parameters.length - 1] += character;
    if ('([{<'.includes(character)) depth++;
  }
  return parameters.map((one) => one.trim()).filter(Boolean);
}

/**
 * Returns the name of the file's only exported function. Returns undefined if another function (`merge`, or else the
 * last one) is more likely to be the merge function.
 */
export function soleExportedFunction(source: string): string | undefined {
  const code = withoutComments(source);
  const listed: readonly string[] = /^export\s*\{([^}]*)\}/m.exec(code)?.[1]?.match(/[\w$]+/g) ?? [];
  const functions = [...code.matchAll(DECLARATION)].map((match, i, all) => {
    const name = match[1] ?? match[2] ?? '';
    const end = all[i + 1]?.index ?? code.length;
    const elsewhere = (code.slice(0, match.index) + code.slice(end)).replace(/^export\s*\{[^}]*\}/m, '');
    return {
      name,
      isExported: match[0].startsWith('export') || listed.includes(name),
      isHelper: elsewhere.match(/(?<![\w$.])[\w$]+/g)?.includes(name) === true,
      arity: parseParameters(code.slice(match.index + match[0].length)).length,
    };
  });
  const [exported, ...more] = functions.filter(({ isExported }) => isExported);
  const other = functions.find(({ name }) => name === 'merge') ?? functions.at(-1);
  if (exported === undefined || other === undefined || more.length > 0) return undefined;
  if (exported === other) return exported.name;
  const isPreferred =
    other.isHelper ||
    exported.arity > other.arity ||
    /merge|resolve/i.test(exported.name) > /merge|resolve/i.test(other.name);
  return isPreferred && !exported.isHelper ? exported.name : undefined;
}

/** Returns the parameters of the merge function that the sandbox will call. */
export function mergeFunctionParameters(source: string): readonly string[] {
  const code = withoutComments(source);
  if (code.startsWith('(')) return parseParameters(code);
  const declared = [...code.matchAll(DECLARATION)];
  const exported = /^(?:export\s+default|module\.exports\s*=)\s*(?=([\w$]*))/m.exec(code);
  const name = exported?.[1] ?? soleExportedFunction(source) ?? 'merge';
  const main =
    declared.find(([, a, b]) => (a ?? b) === name) ??
    exported ??
    /function merge\b|const merge =|;\s*\n(?=\(.*=>)/.exec(code) ??
    declared.at(-1);
  return parseParameters(main ? code.slice(main.index + main[0].length) : code);
}
