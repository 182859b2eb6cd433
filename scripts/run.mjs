// `node scripts/run.mjs SUBCOMMAND [args]`: installs missing packages and runs a subcommand from source.
import { requirePackages } from './install.mjs';

requirePackages();
const { register } = await import('tsx/esm/api');
register();
await import('../src/cli/npm-run.ts');
