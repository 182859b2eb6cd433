// Measures grading a class with five exercises, with the command `grade` and on the page. It can compare the command
// with an earlier release's in the same run.
// Usage: npm run bench:grading -- [--students 300] [--base CHECKOUT] [--base-students N] [--all-seeds]
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execaSync } from 'execa';
import { zipSync } from 'fflate';
import Papa from 'papaparse';
import { utf8 } from '#base/bytes.ts';
import { assignmentText } from '#course/assignments/assignment-file.ts';
import {
  assignmentOf,
  exerciseItem,
  resultWithJitter,
  solvedSubmission,
} from '#course/assignments/testing/simulated-students.ts';
import { referenceAttempt } from '#course/grading/solvability.ts';
import { requireTask } from '#course/grading/task.ts';
import { ensureLibrary } from '../build/library.mjs';
import { ensureBuild } from '../build.mjs';
import { root } from '../install.mjs';
import { withBenchPage } from './page-scenes';

const EXERCISES = ['two-truths', 'bring-it-home', 'strict-and-stale', 'keep-writing', 'zombie'];
const PAGE_TIMEOUT_MS = 3_600_000;

const { values } = parseArgs({
  options: {
    students: { type: 'string', default: '300' },
    base: { type: 'string' }, // a checkout in which lib/ is built
    'base-students': { type: 'string' },
    'all-seeds': { type: 'boolean' },
  },
});
const studentIds = (count: string): readonly string[] => Array.from({ length: Number(count) }, (_, i) => `${i + 1}`);
using temporary = mkdtempDisposableSync(join(tmpdir(), 'ringside-grading-'));
const folder = temporary.path;
const writeInput = (name: string, content: string | Uint8Array): void => writeFileSync(join(folder, name), content);

/** Prints the times, and returns them per result. Throws unless `points`, a CSV file, has every result as solved. */
function report(label: string, students: number, points: string, total: { wallMs: number; cpuMs: number }) {
  const results = students * EXERCISES.length;
  const rows = Papa.parse<Record<string, string>>(points, { header: true, skipEmptyLines: true }).data;
  const solved = rows.reduce((sum, row) => sum + Number(row.points ?? row.verdict === 'solved'), 0);
  if (solved !== results) throw new Error(`${label}: only ${solved} of ${results} results were graded as solved`);

  const wallMs = total.wallMs / results;
  const cpuMs = total.cpuMs / results;
  console.log(
    `${label}: ${results} results in ${(total.wallMs / 1000).toFixed(1)} s; each ${wallMs.toFixed(0)} ms, ${cpuMs.toFixed(0)} ms of CPU`,
  );
  return { wallMs, cpuMs };
}

function measureGrading(label: string, checkout: string, args: readonly string[], students: number) {
  const command = ['--require', './cpu.cjs', join(checkout, 'lib', 'ringside-lab.js'), 'grade', ...args];
  const { stdout, stderr, durationMs } = execaSync(process.execPath, command, { cwd: folder });
  return report(label, students, stdout, { wallMs: durationMs, cpuMs: Number(stderr.split('\n').at(-1)) / 1000 });
}

/** Measures from the choice of the submissions until the points are saved. */
const measureGradingPage = (students: number) =>
  withBenchPage(root, async ({ page, address, measure }) => {
    const choose = (label: string, name: string) =>
      page.getByLabel(label, { exact: true }).setInputFiles(join(folder, name));
    page.setDefaultTimeout(PAGE_TIMEOUT_MS);
    await page.goto(`${address}#grade`);
    await choose('Choose assignment file', 'assignment.json');
    await page.getByRole('checkbox', { name: 'Replay every seed' }).setChecked(values['all-seeds'] === true);

    const download = page.waitForEvent('download');
    const { wall, browser } = await measure(async () => {
      await choose('Choose submissions', 'class.zip');
      await page.getByRole('button', { name: 'Save points and feedback' }).click();
    });
    const points = readFileSync(await (await download).path(), 'utf8');
    return report('page', students, points, { wallMs: 1000 * wall, cpuMs: 1000 * browser });
  });

await ensureLibrary();
if (!ensureBuild()) throw new Error('The page could not be built.');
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
await measureGradingPage(ids.length);
if (values.base !== undefined) {
  // The base checkout gets the same solutions as separate result files, one per student and exercise.
  const baseIds = studentIds(values['base-students'] ?? values.students);
  mkdirSync(join(folder, 'results'));
  for (const id of baseIds)
    for (const name of EXERCISES)
      writeInput(`results/${id}-${name}.json`, resultWithJitter(referenceAttempt(requireTask(`exercise=${name}`)), id));
  const base = measureGrading('base', resolve(values.base), ['results'], baseIds.length);
  console.log(
    `speed-up: ${(base.wallMs / current.wallMs).toFixed(1)}× wall time, ${(base.cpuMs / current.cpuMs).toFixed(1)}× CPU time`,
  );
}
