// Import rules, checked by `npm run imports`. scripts/lint/import-table.test.ts shows that each rule can fail.
import { fileURLToPath } from 'node:url';

const ENGINE = ['base', 'protocol', 'storage', 'sandbox', 'cluster', 'trace', 'checks'];
const FEATURES = ['analysis', 'conflicts', 'course', 'interop'];

/** The layers (top-level folders) that each layer may import. `types of x` allows only `import type`. */
const MAY_IMPORT = {
  base: [],
  protocol: ['base'],
  storage: ['base'],
  sandbox: ['base', 'types of protocol'],
  cluster: ['base', 'protocol', 'storage', 'sandbox'],
  trace: ['base', 'protocol/ring', 'types of protocol', 'types of storage', 'types of cluster'],
  checks: ['base', 'protocol/ring', 'trace'],
  lab: ENGINE,
  analysis: [...ENGINE, 'lab'],
  conflicts: [...ENGINE, 'lab'],
  course: [...ENGINE, 'lab', 'analysis'],
  interop: [...ENGINE, 'lab', 'analysis', 'conflicts', 'course'],
  swarm: ['base', 'protocol', 'storage', 'cluster', 'trace', 'checks', 'lab'],
  entrypoints: [...ENGINE, 'lab', 'analysis', 'conflicts'],
  classroom: ['base', 'trace', 'lab'],
  student: ['base', 'course', 'classroom'],
  cli: ['base', 'protocol', 'trace', 'lab', 'swarm', 'classroom', ...FEATURES],
  ui: ['base', 'trace', 'checks', 'lab', 'classroom', ...FEATURES],
  integration: [...ENGINE, 'lab', 'entrypoints', 'swarm', 'ui', ...FEATURES],
};

/**
 * Allowed imports within src/simulator/cluster. Code that runs a node must not depend on the conductor, or the reverse.
 * @type {Record<string, string[]>}
 */
const CLUSTER_IMPORTS = {
  wire: [],
  node: ['wire'],
  executors: ['wire', 'node'],
  conductor: ['wire'],
};

/** Libraries that any folder may use. All shipped libraries are bundled, so they are devDependencies. */
const IN_ALL = [
  '@exodus/bytes',
  '@noble/hashes',
  'fflate',
  'jsep',
  'jsonc-parser',
  'leven',
  'lossless-json',
  'pure-rand',
  'snappyjs',
  'tinyqueue',
  'uint8-varint',
  'zod',
];

/** Libraries that ship in some folders only. */
const ONLY_IN = {
  ui: [
    'react',
    'react-dom',
    'zustand',
    'd3',
    'd3-[^/]+',
    '@types/d3[^/]*',
    'radix-ui',
    '@radix-ui',
    'cmdk',
    'sonner',
    'lucide-react',
    '@fontsource-variable',
    'codemirror',
    '@codemirror',
    '@lezer',
    'uqr',
  ],
  'ui/service-worker': ['workbox-[^/]+'],
  'classroom/server': ['socket[.]io', '@socket[.]io', '@redis', 'rate-limiter-flexible'],
  classroom: ['socket[.]io-client'],
  cli: ['@commander-js', 'get-stream', 'get-tsconfig', 'mrmime', 'open', 'sirv', 'tinyglobby'],
  sandbox: ['quickjs-emscripten-core', '@jitl', 'sucrase'],
  '(sandbox|conflicts)': ['acorn'],
  conflicts: ['diff'],
  '(cli|interop)': ['csv-stringify', 'edn-data', 'papaparse', '@types/papaparse'],
  '(storage/indexeddb|lab/runs|ui/browser)': ['idb'],
  '(cluster|lab|ui)': ['comlink'],
};

// Tests, and the contract suites that tests of several places share.
export const TESTS = String.raw`\.test\.tsx?$|-contract\.ts$|/testing/`;
const TEST_LIBRARIES = ['vitest', '@vitest', 'fast-check', 'classic-level'];

const TYPES_OF = 'types of ';
const TYPE_ONLY = ['type-only', 'type-import'];

/** @param {string} folder */
const inside = (folder) => `^src/${folder}/`;
/** @param {string[]} words */
const anyOf = (words) => `(${words.join('|')})`;
/** @param {string[]} names */
const library = (names) => `(^|node_modules/)${anyOf(names)}(/|$)`;

const layerRules = Object.entries(MAY_IMPORT).flatMap(([folder, allowed]) => {
  const typesOf = allowed.filter((name) => name.startsWith(TYPES_OF)).map((name) => name.slice(TYPES_OF.length));
  const valuesOf = [folder, ...allowed.filter((name) => !name.startsWith(TYPES_OF))];
  const reachable = [...valuesOf, ...typesOf];
  const beyond = {
    name: `${folder}-imports`,
    comment: `src/${folder} may import ${allowed.join(', ') || 'no other folder'}.`,
    severity: 'error',
    from: { path: inside(folder) },
    to: { path: '^(src|scripts|e2e)/', pathNot: inside(anyOf(reachable)) },
  };
  const valuesOfTypes = {
    name: `${folder}-imports-types`,
    comment: `src/${folder} may import only types of ${typesOf.join(', ')}: write \`import type\`.`,
    severity: 'error',
    from: { path: inside(folder) },
    to: { path: inside(anyOf(typesOf)), pathNot: inside(anyOf(valuesOf)), dependencyTypesNot: TYPE_ONLY },
  };
  return typesOf.length === 0 ? [beyond] : [beyond, valuesOfTypes];
});

const clusterRules = Object.entries(CLUSTER_IMPORTS).map(([part, allowed]) => ({
  name: `cluster-${part}-imports`,
  comment: `src/simulator/cluster/${part} may import ${allowed.join(', ') || 'no other part'} of src/simulator/cluster.`,
  severity: 'error',
  from: { path: inside(`cluster/${part}`), pathNot: TESTS },
  to: {
    path: inside(
      `cluster/${anyOf(Object.keys(CLUSTER_IMPORTS).filter((other) => other !== part && !allowed.includes(other)))}`,
    ),
  },
}));

const libraryRules = Object.entries(ONLY_IN).map(([folder, names]) => ({
  name: `libraries-of-${folder.replace(/\W+/g, '-').replace(/^-|-$/g, '')}`,
  comment: `${names.join(', ')}: only in src/${folder}.`,
  severity: 'error',
  from: { path: '^src/', pathNot: [inside(folder), inside('integration')] },
  to: { path: library(names) },
}));

const generalRules = [
  {
    name: 'known-layer',
    comment: 'Unknown top-level folder. Add it to MAY_IMPORT or move the file.',
    severity: 'error',
    from: { path: '^src/', pathNot: [TESTS, inside(anyOf(Object.keys(MAY_IMPORT)))] },
    to: {},
  },
  {
    name: 'node-only-in-cli',
    comment:
      'Node built-ins exist only in src/simulator/cli, the classroom server and tests: everything else also runs in a browser.',
    severity: 'error',
    from: { path: '^src/', pathNot: [inside('(cli|classroom/server)'), TESTS] },
    to: { dependencyTypes: ['core'] },
  },
  {
    name: 'test-libraries-only-in-tests',
    comment: 'vitest, fast-check and the oracle belong to tests and to the contract suites they share.',
    severity: 'error',
    from: { path: '^src/', pathNot: TESTS },
    to: { path: library(TEST_LIBRARIES) },
  },
  {
    name: 'no-tests-in-the-product',
    comment: 'Product code must not import tests or contract suites.',
    severity: 'error',
    from: { path: '^src/', pathNot: [TESTS, '^src/simulator/swarm/run-seed'] }, // the swarm runs the referee
    to: { path: TESTS },
  },
  {
    name: 'independent-referee',
    comment: 'Only referee.ts may run code that computes statements. The checks must not share its mistakes.',
    severity: 'error',
    from: { path: '^src/simulator/swarm/testing/referee/', pathNot: 'referee(\\.sweep\\.test)?\\.ts$' },
    to: { path: '^src/(trace|checks|lab)/', dependencyTypesNot: ['type-only'] },
  },
  {
    name: 'views-below-features',
    comment: 'Features use views, and not the reverse. Pass the control in through ui/context/view-controls.ts.',
    severity: 'error',
    from: { path: inside('ui/views'), pathNot: String.raw`\.test\.tsx$` }, // a test mounts a view with its features
    to: { path: inside('ui/(features|app|embed)') },
  },
  {
    name: 'shipped-libraries-only',
    comment: 'A library used by product code is bundled. List it in IN_ALL or ONLY_IN.',
    severity: 'error',
    from: { path: '^src/', pathNot: TESTS },
    to: {
      path: '(^|/)node_modules/',
      pathNot: library([...IN_ALL, ...Object.values(ONLY_IN).flat()]),
      dependencyTypesNot: TYPE_ONLY,
    },
  },
  {
    name: 'declared-libraries-only',
    comment: 'This is only a transitive dependency. Add it to package.json.',
    severity: 'error',
    from: { path: '^src/', pathNot: TESTS },
    to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'], dependencyTypesNot: TYPE_ONLY },
  },
  {
    name: 'no-cycles',
    comment: 'Circular import (type imports count). Merge the files or extract what they share.',
    severity: 'error',
    from: { path: '^src/' },
    to: { circular: true },
  },
  {
    name: 'resolvable',
    comment: 'This import cannot be resolved.',
    severity: 'error',
    from: { path: '^src/' },
    to: { couldNotResolve: true, pathNot: [String.raw`\?`] },
  },
];

export default {
  forbidden: [...layerRules, ...clusterRules, ...libraryRules, ...generalRules],
  options: {
    exclude: { path: '^src/integration/fixtures/' },
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: fileURLToPath(new URL('tsconfig.json', import.meta.url)) },
    combinedDependencies: false,
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'types', 'default'] },
  },
};
