// Wraps a script as a module for LINK_SCRIPT. A top-level statement that fails, for example because it needs a missing
// import, does not stop the module from loading: the names that it declares throw its error when they are used.
import type { AnyNode, Expression, Pattern, VariableDeclarator } from 'acorn';
import type { ParsedSource } from './parse-source';

function boundNames(pattern: Pattern | null): readonly string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ArrayPattern':
      return pattern.elements.flatMap(boundNames);
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => boundNames(one.type === 'Property' ? one.value : one));
    case 'AssignmentPattern':
      return boundNames(pattern.left);
    case 'RestElement':
      return boundNames(pattern.argument);
    default:
      return [];
  }
}

function declaredNames(node: AnyNode): readonly string[] {
  if (node.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => boundNames(id));
  return node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration' ? boundNames(node.id) : [];
}

/** The names that an expression assigns with `exports.name = …`. */
function exportedNames(node: Expression): readonly string[] {
  if (node.type === 'SequenceExpression') return node.expressions.flatMap(exportedNames);
  if (node.type !== 'AssignmentExpression' || node.left.type !== 'MemberExpression') return [];

  const { object, property } = node.left;
  const isExport = object.type === 'Identifier' && object.name === 'exports';
  return isExport && property.type === 'Identifier' ? [property.name] : [];
}

const cannotFail = ({ init }: VariableDeclarator): boolean =>
  !init || ['ArrowFunctionExpression', 'FunctionExpression', 'Literal'].includes(init.type);

const guard = (code: string, names: readonly string[] = [], exported: readonly string[] = []): string =>
  `;try { ${code} } catch ($error) { $skip($error, ${JSON.stringify(names)}, ${JSON.stringify(exported)}); }`;

/** Returns the source of an object with the module's top-level `names` and its `factory`. Line numbers are kept. */
export function moduleFactory({ code, program }: ParsedSource): string {
  const statements = program.body.filter(({ type }) => type !== 'EmptyStatement');
  const textOf = ({ start, end }: AnyNode) => code.slice(start, end);

  // A guarded declaration becomes an assignment to a property of the module's scope, which `$skip` can replace.
  const rewrite = (node: AnyNode): string => {
    const names = declaredNames(node);
    if (node.type === 'FunctionDeclaration') return textOf(node);
    if (node.type === 'ClassDeclaration') return guard(`${names[0]} = ${textOf(node)}`, names);

    if (node.type === 'VariableDeclaration') {
      if (node.declarations.every(cannotFail)) return textOf(node);
      const assignments = node.declarations.map((one, i, all) => {
        const lineBreaks = code.slice(all[i - 1]?.end ?? node.start, one.start).replace(/./g, '');
        return lineBreaks + guard(`(${textOf(one)})`, boundNames(one.id));
      });
      return assignments.join('') + (node.kind === 'const' ? `$freeze(${JSON.stringify(names)});` : '');
    }

    if (node.type !== 'ExpressionStatement') return guard(textOf(node));
    if (node.directive !== undefined) return textOf(node);
    const isResult = node === statements.at(-1) && node.expression.type !== 'AssignmentExpression';
    return guard((isResult ? '$module.result = ' : '') + textOf(node), [], exportedNames(node.expression));
  };

  const body = statements.map((node, i) => code.slice(statements[i - 1]?.end ?? 0, node.start) + rewrite(node));
  const names = JSON.stringify([...new Set(statements.flatMap(declaredNames))]);
  return `{ names: ${names}, factory($scope) { with ($scope) return function () { ${body.join('')}
;return ($code) => eval($code); }; } }`;
}
