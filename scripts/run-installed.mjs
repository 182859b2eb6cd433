// Builds lib/ and runs the `ringside-lab` command from it. The `assign` subcommand needs lib/, because it packs a copy
// into the autograder. So does `debug`, because a thread that loads Ringside from source takes seconds to start.
import { requirePackages } from './install.mjs';

requirePackages();
const { ensureLibrary } = await import('./build-library.mjs');
await ensureLibrary();
const command = '../lib/ringside-lab.js'; // not a literal import, because the file exists only after the build
await import(command);
