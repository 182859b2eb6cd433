// The scripts of package.json that are not test stages, and how the nightly tier starts each.

export interface Command {
  /** The smallest arguments that still do real work. `{folder}` stands for an empty temporary folder. */
  readonly args: readonly string[];
  readonly input?: string;
  /** What the output must contain. */
  readonly prints?: RegExp;
  /** A file that the command must write. */
  readonly writes?: string;
  /** A server: it must print its address, and serve a page with this text there. */
  readonly serves?: RegExp;
}

const RELEASED = 'src/integration/fixtures/released';
const ASSIGNMENT = `${RELEASED}/ece28458/homework/assignment.json`;
const ANY_PORT = ['--port', '0'];
const ONE_ROUND = ['--rounds', '1'];
const PAGE = /<title>Ringside/;

export const COMMANDS: Readonly<Record<string, Command>> = {
  start: { args: ANY_PORT, serves: PAGE },
  dev: { args: ANY_PORT, serves: /@vite\/client/ },
  debug: {
    args: ['src/integration/fixtures/merging/modules/path-alias/src/merge.ts', ...ANY_PORT],
    prints: /Debug .* at: /,
    serves: PAGE,
  },
  class: { args: ANY_PORT, prints: /Teacher link/, serves: PAGE },

  lab: { args: ['examples/siblings.json', '--check'], prints: /trace [0-9a-f]+.*convergence.*holds/s },
  example: { args: ['examples/replica-failures.ts'], prints: /\bcp\b/ },
  'check-merge': { args: [`${RELEASED}/f3726980/conflict.json`], prints: /As expected/ },
  assign: { args: [ASSIGNMENT], prints: /#assignment=\S+/ },
  grade: {
    args: [`${RELEASED}/ece28458/homework/student-a.json`, '--assignment', ASSIGNMENT],
    prints: /Student A.*3 of 3/,
  },

  prepare: { args: [], writes: '.npmignore' },
  site: { args: ['{folder}/site.zip'], writes: '{folder}/site.zip' },
  // With this option, Biome formats its input instead of the checkout.
  format: { args: ['--stdin-file-path=example.ts'], input: 'export const a="b"', prints: /export const a = 'b';/ },
  record: { args: ['application', '--into', '{folder}'], writes: '{folder}/docs/pictures/application-siblings.png' },
  gallery: { args: ['--only', 'calm 390', '--into', '{folder}'], prints: /^1 screenshots/m },

  bench: { args: ['--only', 'memory', '--operations', '1000'], prints: /heap without the log +\d/ },
  'bench:class': { args: ['--only', 'votes'], prints: /all at once.*p99 \d/ },
  'bench:couchdb': {
    args: ['--documents', '1000', '--conflicts', '10', ...ONE_ROUND],
    prints: /scan \/ direct reading: \d/,
  },
  'bench:designs': { args: ONE_ROUND, prints: /ten times the duration \/ page: \d/ },
  'bench:grading': { args: ['--students', '1'], prints: /current: 5 results in \d.*page: 5 results in \d/s },
  'bench:merge': { args: ONE_ROUND, prints: /search \/ --own: \d/ },
  'bench:opening': { args: ONE_ROUND, prints: /64 workers created, a put answered +\d/ },
  'bench:page': { args: ['--base', '.', '--only', 'start', ...ONE_ROUND], prints: /Start-up.*, current +\d/s },
  'bench:storage': { args: ['1000', '1'], prints: /range scan to raw getAll +\d/ },
  'bench:why': { args: [], prints: /\d plain replays/ },
};
