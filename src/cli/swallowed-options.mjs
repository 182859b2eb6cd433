// Detects options that npm consumed instead of passing them on. That happens without the `--` separator, which
// PowerShell removes before it calls npm 10. Plain JavaScript, because `npm start` uses it before installation.

/** Names that are also common in .npmrc files, where they have a value other than `true`. */
const NPM_SETTINGS = ['--timeout', '--jobs'];

/**
 * npm takes these for switches of its own. Their values stay behind, where they look like one more input file.
 * @type {Readonly<Record<string, Readonly<Record<string, RegExp>>>>}
 */
const STRAY_VALUES = {
  lab: { '--format': /^(csv|jsonl?|couchdb|riak|dynamodb|jepsen|shiviz)$/, '--save': /./ },
  'check-merge': { '--save': /./ },
  grade: { '--save': /\.(csv|tsv)$/i },
  swarm: { '--plan': /./ }, // npm reads it as -p -l -a -n
};

/**
 * @param {string} script
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string | undefined>>} env
 */
const mayLackOptions = (script, args, env) =>
  env.npm_package_name === 'ringside-lab' &&
  env.npm_lifecycle_event === script &&
  !args.some((arg) => arg.startsWith('--'));

/**
 * Returns a warning if an argument looks like the value of a consumed option. It may also be meant as an input.
 * @param {string} script
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function strayValueWarning(script, args, env = process.env) {
  const inputCount = script === 'swarm' ? 0 : 1;
  if (args.length <= inputCount || !mayLackOptions(script, args, env)) return undefined;

  const [option] =
    Object.entries(STRAY_VALUES[script] ?? {}).find(([, value]) => args.some((arg) => value.test(arg))) ?? [];
  if (option === undefined) return undefined;

  return [
    `If you gave ${option}, npm did not pass it on. The "--" separator is missing, or PowerShell removed it.`,
    "In that case, give the same arguments to this command, in Ringside's folder:",
    `  ${env.npm_lifecycle_script}`,
  ].join('\n');
}

/**
 * Returns an error message if npm consumed any of the options of `npm run SCRIPT`. They cannot be restored: npm
 * separates options from their values, and leaves no trace of `--key` and `--only`.
 * @param {string} script
 * @param {readonly string[]} options the script's options, such as `--check`
 * @param {readonly string[]} args the arguments that arrived
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function swallowedOptionsMessage(script, options, args, env = process.env) {
  if (!mayLackOptions(script, args, env)) return undefined;

  const swallowed = options.filter((option) => {
    const value = env[`npm_config_${option.slice(2).replaceAll('-', '_')}`] ?? '';
    return NPM_SETTINGS.includes(option) ? value === 'true' : value !== '';
  });
  if (swallowed.length === 0) return undefined;

  return [
    `Nothing was run: npm did not pass on ${swallowed.join(', ')}. The "--" separator is missing, or PowerShell removed it.`,
    "Give the same arguments to this command, in Ringside's folder:",
    `  ${env.npm_lifecycle_script}`,
  ].join('\n');
}

/**
 * Exits with a message if npm consumed any of `options`, and warns if it may have.
 * @param {string} script
 * @param {readonly string[]} options
 * @param {readonly string[]} args
 */
export function rejectSwallowedOptions(script, options, exitCode = 2, args = process.argv.slice(2)) {
  const message = swallowedOptionsMessage(script, options, args);
  if (message !== undefined) {
    console.error(message);
    process.exit(exitCode);
  }

  const warning = strayValueWarning(script, args);
  if (warning !== undefined) console.error(warning);
}
