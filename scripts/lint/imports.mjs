// `npm run imports`: applies the rules of .dependency-cruiser.mjs to src and rejects import cycles between folders. The
// cycle check is our own, because dependency-cruiser counts a subfolder as part of its parent.
import { posix } from 'node:path';
import { cruise } from 'dependency-cruiser';
import config, { TESTS } from '../../.dependency-cruiser.mjs';

const { output } = await cruise(
  ['src'],
  {
    ...config.options,
    validate: true,
    ruleSet: /** @type {import('dependency-cruiser').IFlattenedRuleSet} */ (config),
  },
  config.options.enhancedResolveOptions,
);
if (typeof output === 'string') throw new Error(output);

const advice = new Map(config.forbidden.map(({ name, comment }) => [name, comment]));
const errors = [
  ...output.summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} → ${to}\n  ${advice.get(rule.name)}`),
  ...folderCycles(output.modules).map(
    (imports) => `no-folder-cycles: ${imports.join(', ')}\n  These folders import each other. Move what they share.`,
  ),
];
console.log(errors.length === 0 ? `No import errors in ${output.modules.length} modules.` : errors.join('\n'));
process.exitCode = errors.length === 0 ? 0 : 1;

/**
 * Finds import cycles between folders, ignoring tests. Returns each cycle as a list of imports that form it.
 * @param {import('dependency-cruiser').IModule[]} modules
 */
function folderCycles(modules) {
  // src/store/protocol is a single state machine, so it counts as one folder.
  const folderOf = (/** @type {string} */ file) =>
    file.startsWith('src/store/protocol/') ? 'src/store/protocol' : posix.dirname(file);
  /** @type {Map<string, Map<string, string>>} for each folder, one example import of each folder that it uses */
  const graph = new Map();
  for (const { source, dependencies } of modules.filter(({ source }) => !new RegExp(TESTS).test(source))) {
    const edges = graph.get(folderOf(source)) ?? new Map();
    graph.set(folderOf(source), edges);
    for (const { resolved } of dependencies)
      if (folderOf(resolved) !== folderOf(source)) edges.set(folderOf(resolved), `${source} → ${resolved}`);
  }
  /** @type {string[][]} */
  const cycles = [];
  const visited = new Set();
  /** @type {(folder: string, path: string[], imports: string[]) => void} */
  const visit = (folder, path, imports) => {
    if (path.includes(folder)) cycles.push(imports.slice(path.indexOf(folder)));
    if (visited.has(folder)) return;
    visited.add(folder);
    for (const [next, example] of graph.get(folder) ?? []) visit(next, [...path, folder], [...imports, example]);
  };
  for (const folder of graph.keys()) visit(folder, [], []);
  return cycles;
}
