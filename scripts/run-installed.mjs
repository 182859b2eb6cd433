// Builds lib/ and runs the `ringside-lab` command from it. `assign` needs the build, because an autograder contains it.
import { ensureLibrary } from './build-library.mjs';

await ensureLibrary();
const command = '../lib/ringside-lab.js'; // a variable, because the file exists only after the build
await import(command);
