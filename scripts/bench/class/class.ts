// `npm run bench:class [-- --only votes|page|failover]`: measures the built classroom server on loopback.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runFailover } from '#course/classroom/testing/failover.ts';
import { ensureLibrary } from '../../build/library.mjs';
import { ensureBuild } from '../../build.mjs';
import { root } from '../../install.mjs';
import { measureTeacherPage } from './teacher-page';
import { measureVotes } from './votes';

const STUDENTS = 300;
const command = [process.execPath, join(root, 'lib', 'ringside-lab.js'), 'class'];

const PARTS: Readonly<Record<string, () => Promise<unknown>>> = {
  votes: () => measureVotes(command, STUDENTS),
  page: () => measureTeacherPage(command, STUDENTS),
  failover: () => runFailover(command, 10, STUDENTS),
};

const { only } = parseArgs({ options: { only: { type: 'string' } } }).values;
if (only !== undefined && !(only in PARTS)) throw new Error(`--only must be one of ${Object.keys(PARTS).join(', ')}.`);
if (!ensureBuild()) process.exit(1);
await ensureLibrary();
for (const [name, measure] of Object.entries(PARTS)) if ((only ?? name) === name) console.log(name, await measure());
