// Measures grading a class with five exercises, and compares it with an earlier release's `grade` in the same run.
// Usage: npm run bench:grading -- [--students 300] [--base CHECKOUT] [--base-students N] [--all-seeds]
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execaSync } from 'execa';
import { zipSync } from 'fflate';
import Papa from 'papaparse';
import { utf8 } from '../../src/base/bytes';
import { assignmentText } from '../../src/course/assignments/assignment-file';
import {
  assignmentOf,
  exerciseItem,
  resultWithJitter,
  solvedSubmission,
} from '../../src/course/assignments/testing/simulated-students';
import { referenceAttempt } from '../../src/course/grading/solvability';
import { requireTask } from '../../src/course/grading/task';
import { ensureLibrary } from '../build/library.mjs';
import { root } from '../install.mjs';

const EXERCISES = ['two-truths', 'bring-it-home', 'strict-and-stale', 'keep-writing', 'zombie'];

const { values } = parseArgs({
  options: {
    students: { type: 'string', default: '300' },
    base: { type: 'string' }, // a checkout in which lib/ is built
    'base-students': { type: 'string' },
    'all-seeds': { type: 'boolean' },
  },
});
const studentIds = (count: string): readonly string[] => Array.from({ length: Number(count) }, (_, i) => `${i + 1}`);
const folder = mkdtempSync(join(tmpdir(), 'ringside-grading-'));
const writeInput = (name: string, content: string | Uint8Array): void => writeFileSync(join(folder, name), content);

/** Returns the wall and CPU time per result. Throws unless every result is graded as solved. */
function measureGrading(label: string, checkout: string, args: readonly string[], students: number) {
  const command = ['--require', './cpu.cjs', join(checkout, 'lib', 'ringside-lab.js'), 'grade', ...args];
  const { stdout, stderr, durationMs } = execaSync(process.execPath, command, { cwd: folder });
  const results = students * EXERCISES.length;
  const rows = Papa.parse<Record<string, string>>(stdout, { header: true }).data;
  const solved = rows.reduce((sum, { points, verdict }) => sum + Number(points ?? verdict === 'solved'), 0);
  if (solved !== results) throw new Error(`${label}: only ${solved} of ${results} results were graded as solved`);
  const wallMs = durationMs / results;
  const cpuMs = Number(stderr.split('\n').at(-1)) / 1000 / results;
  console.log(
    `${label}: ${results} results in ${(durationMs / 1000).toFixed(1)} s; each ${wallMs.toFixed(0)} ms, ${cpuMs.toFixed(0)} ms of CPU`,
  );
  return { wallMs, cpuMs };
}

try {
  await ensureLibrary();
  writeInput(
    'cpu.cjs',
    'process.on("exit", () => console.error("%d", process.cpuUsage().user + process.cpuUsage().system))',
  );
  const assignment = assignmentOf(...EXERCISES.map((name) => exerciseItem(name, { points: 1 })));
  const ids = studentIds(values.students);
  writeInput('assignment.json', assignmentText(assignment));
  writeInput(
    'class.zip',
    zipSync(
      Object.fromEntries(
        ids.map((id) => [`student_${id}_1_work.json`, utf8(solvedSubmission(assignment, 'Student', id))]),
      ),
    ),
  );
  const current = measureGrading(
    'current',
    root,
    ['class.zip', '--assignment', 'assignment.json', ...(values['all-seeds'] ? ['--all-seeds'] : [])],
    ids.length,
  );
  if (values.base !== undefined) {
    // The base checkout gets the same solutions as separate result files, one per student and exercise.
    const baseIds = studentIds(values['base-students'] ?? values.students);
    mkdirSync(join(folder, 'results'));
    for (const id of baseIds)
      for (const name of EXERCISES)
        writeInput(
          `results/${id}-${name}.json`,
          resultWithJitter(referenceAttempt(requireTask(`exercise=${name}`)), id),
        );
    const base = measureGrading('base', resolve(values.base), ['results'], baseIds.length);
    console.log(
      `speed-up: ${(base.wallMs / current.wallMs).toFixed(1)}× wall time, ${(base.cpuMs / current.cpuMs).toFixed(1)}× CPU time`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
