// Reads a function's parameters from its source text, without a parser.

export const withoutComments = (source: string): string => source.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').trim();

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

/** A parameter's name, without its type and default value. Empty for a destructuring pattern. */
export const parameterName = (parameter: string): string => /^[\w$.]*/.exec(parameter)?.[0] ?? '';
