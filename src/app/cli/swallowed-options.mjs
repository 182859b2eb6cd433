// Detects options that npm consumed instead of passing them on. That happens without the `--` separator, which
// PowerShell removes before it calls npm 10. Plain JavaScript, because `npm start` uses it before installation.

/** Names that are also common in .npmrc files, where they have a value other than `true`. */
const NPM_SETTINGS = ['--timeout', '--jobs'];

/**
 * Returns an error message if npm consumed any of the options of `npm run SCRIPT`. They cannot be restored: npm
 * separates options from their values, and leaves no trace of `--save`, `--format` and `--plan`.
 * @param {string} script
 * @param {readonly string[]} options the script's options, such as `--check`
 * @param {readonly string[]} args the arguments that arrived
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function swallowedOptionsMessage(script, options, args, env = process.env) {
  const isThisScript = env.npm_package_name === 'ringside-lab' && env.npm_lifecycle_event === script;
  if (!isThisScript || args.some((arg) => arg.startsWith('--'))) return undefined;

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
 * Exits with a message if npm consumed any of `options`.
 * @param {string} script
 * @param {readonly string[]} options
 * @param {readonly string[]} args
 */
export function rejectSwallowedOptions(script, options, exitCode = 2, args = process.argv.slice(2)) {
  const message = swallowedOptionsMessage(script, options, args);
  if (message === undefined) return;

  console.error(message);
  process.exit(exitCode);
}
