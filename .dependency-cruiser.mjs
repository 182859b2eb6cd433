// Import rules, checked by `npm run imports`. scripts/lint/import-table.test.ts shows that each rule can fail.
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folders of src. Each imports only those before it. */
const HOMES = ['base', 'store', 'simulator', 'laboratory', 'debugger', 'course', 'app', 'integration'];

const PROTOCOL = 'store/protocol';
const STORAGE = 'store/storage';
/** @param {string[]} names */
const simulator = (...names) => names.map((name) => `simulator/${name}`);
const ENGINE = [PROTOCOL, STORAGE, ...simulator('sandbox', 'cluster', 'trace', 'checks')];
const LAB = [...ENGINE, 'simulator/lab'];

/** These layers may import only base and what is listed here. `types of x` allows only `import type`. */
const MAY_IMPORT = {
  [PROTOCOL]: [],
  [STORAGE]: [],
  'simulator/sandbox': [`types of ${PROTOCOL}`],
  'simulator/cluster': [PROTOCOL, STORAGE, 'simulator/sandbox'],
  'simulator/trace': [`${PROTOCOL}/ring`, `types of ${PROTOCOL}`, `types of ${STORAGE}`, 'types of simulator/cluster'],
  'simulator/checks': [`${PROTOCOL}/ring`, 'simulator/trace'],
  'simulator/lab': ENGINE,
  'simulator/analysis': LAB,
  'simulator/interop': [...LAB, 'simulator/analysis'],
  'simulator/swarm': [PROTOCOL, STORAGE, ...simulator('cluster', 'trace', 'checks', 'lab')],
  'simulator/cli': [PROTOCOL, ...simulator('trace', 'lab', 'analysis', 'interop', 'swarm')],
  'course/classroom': simulator('trace', 'lab', 'cli'),
};

/** The page's code: the laboratory, and the folder `page` of each home above it. */
const PAGE = String.raw`^src/(laboratory/|[a-z]+/page/|app/main\.ts)`;

/** The laboratory's folders that a view may import. */
const BELOW_PANELS = [
  'actions',
  'announcer',
  'browser',
  'components',
  'context',
  'format',
  'guidance',
  'playback',
  'screen',
  'selectors',
  'state',
  'testing',
  'views',
];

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
  '(laboratory|[a-z]+/page)': [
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
  'app/page/service-worker': ['workbox-[^/]+'],
  'course/classroom/server': ['@redis', 'socket[.]io', '@socket[.]io', 'rate-limiter-flexible'],
  'course/classroom': ['socket[.]io-client'],
  '[a-z]+/cli': ['@commander-js', 'get-stream', 'get-tsconfig', 'mrmime', 'open', 'sirv', 'tinyglobby'],
  'simulator/sandbox': ['quickjs-emscripten-core', '@jitl', 'sucrase'],
  '(simulator/sandbox|debugger/conflicts)': ['acorn'],
  'debugger/conflicts': ['diff'],
  '([a-z]+/cli|simulator/interop|course/gradebook)': ['csv-stringify', 'edn-data', 'papaparse', '@types/papaparse'],
  '(store/storage/indexeddb|simulator/lab/runs|laboratory/browser)': ['idb'],
  '(simulator/cluster|simulator/lab)': ['comlink'],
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

const homeRules = HOMES.map((home, i) => ({
  name: `${home}-imports`,
  comment: `src/${home} and its tests may import only the homes before it: ${HOMES.join(', ')}.`,
  severity: 'error',
  from: { path: inside(home) },
  to: { path: '^(src|scripts|e2e)/', pathNot: inside(anyOf(HOMES.slice(0, i + 1))) },
}));

const layerRules = Object.entries(MAY_IMPORT).flatMap(([folder, allowed]) => {
  const typesOf = allowed.filter((name) => name.startsWith(TYPES_OF)).map((name) => name.slice(TYPES_OF.length));
  const valuesOf = [folder, 'base', ...allowed.filter((name) => !name.startsWith(TYPES_OF))];
  const reachable = [...valuesOf, ...typesOf];
  const beyond = {
    name: `${basename(folder)}-imports`,
    comment: `src/${folder} may import ${['base', ...allowed].join(', ')}.`,
    severity: 'error',
    from: { path: inside(folder) },
    to: { path: '^(src|scripts|e2e)/', pathNot: inside(anyOf(reachable)) },
  };
  const valuesOfTypes = {
    name: `${basename(folder)}-imports-types`,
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
  from: { path: inside(`simulator/cluster/${part}`), pathNot: TESTS },
  to: {
    path: inside(
      `simulator/cluster/${anyOf(Object.keys(CLUSTER_IMPORTS).filter((other) => other !== part && !allowed.includes(other)))}`,
    ),
  },
}));

const libraryRules = Object.entries(ONLY_IN).map(([folder, names]) => ({
  name: `place-of-${names[0]?.replace(/^@|\W.*/g, '')}`,
  comment: `${names.join(', ')}: only in src/${folder}.`,
  severity: 'error',
  from: { path: '^src/', pathNot: [inside(folder), inside('integration')] },
  to: { path: library(names) },
}));

const generalRules = [
  {
    name: 'known-home',
    comment: 'Unknown folder. Move the file into a home, and in store and simulator into one of their layers.',
    severity: 'error',
    from: {
      path: '^src/',
      pathNot: inside(anyOf([...HOMES.filter((home) => !/store|simulator/.test(home)), ...Object.keys(MAY_IMPORT)])),
    },
    to: {},
  },
  {
    name: 'name-the-home',
    comment: 'An import from another home begins with its name, as in #base/ids.ts.',
    severity: 'error',
    from: { path: '^src/([a-z]+)/', pathNot: String.raw`\.mjs$` }, // plain Node loads those before the installation
    to: { path: '^src/', pathNot: '^src/$1/', dependencyTypesNot: ['aliased-subpath-import'] },
  },
  {
    name: 'page-uses-the-lab',
    comment: 'The page reaches the store and the cluster only through simulator/lab and simulator/trace.',
    severity: 'error',
    from: { path: PAGE },
    to: { path: inside('(store|simulator/(cluster|sandbox|swarm)|[a-z]+/cli)') },
  },
  {
    name: 'logic-without-page',
    comment:
      'Workers, commands and the students’ page load this code, so of the page it imports only its parts’ names.',
    severity: 'error',
    from: { path: inside('(debugger|course|app)'), pathNot: PAGE },
    to: { path: PAGE, pathNot: String.raw`^src/laboratory/guidance/parts\.ts$` },
  },
  {
    name: 'student-without-cluster',
    comment: 'The page for students’ phones loads no cluster.',
    severity: 'error',
    from: { path: inside('course/student') },
    to: { path: inside('(store|simulator)') },
  },
  {
    name: 'node-only-in-cli',
    comment:
      'Node built-ins exist only in the folders `cli`, the classroom server and tests: everything else also runs in a browser.',
    severity: 'error',
    from: { path: '^src/', pathNot: [inside('([a-z]+/cli|course/classroom/server)'), TESTS] },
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
    to: { path: '^src/simulator/(trace|checks|lab)/', dependencyTypesNot: ['type-only'] },
  },
  {
    name: 'views-below-panels',
    comment: 'Panels use views, and not the reverse. Pass the control in through laboratory/context/view-controls.ts.',
    severity: 'error',
    from: { path: inside('laboratory/views'), pathNot: String.raw`\.test\.tsx$` }, // a test mounts a view with its panels
    to: { path: inside('laboratory'), pathNot: inside(`laboratory/${anyOf(BELOW_PANELS)}`) },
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
  forbidden: [...homeRules, ...layerRules, ...clusterRules, ...libraryRules, ...generalRules],
  options: {
    exclude: { path: '^src/integration/fixtures/' },
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: fileURLToPath(new URL('tsconfig.json', import.meta.url)) },
    combinedDependencies: false,
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'types', 'default'] },
  },
};
