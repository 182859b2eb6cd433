// `npm run bench:merge [-- --rounds 5]`: times `check-merge` with its random search against `check-merge --own`, for a
// correct merge of a list of 100 small objects. Each measurement is a whole command, and the rounds interleave them.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../install.mjs';
import { median } from './variants';

const ITEM_COUNT = 100;

const MERGE_MODULE = `export function merge(base, local, remote) {
  const [old, ours, theirs] = [base, local, remote].map(({ tasks }) => new Map(tasks.map((task) => [task.id, task])));
  const choose = (o, a, b) => (a === o ? b : b === o || a > b ? a : b);
  const tasks = [...new Set([...ours.keys(), ...theirs.keys()])].sort().flatMap((id) => {
    const [o, a, b] = [old, ours, theirs].map((side) => side.get(id));
    if (!a || !b) return o ? [] : (a ?? b);
    return { id, title: choose(o?.title, a.title, b.title), done: choose(o?.done, a.done, b.done) };
  });
  return { tasks };
}`;

function writeInputs(folder: string): readonly string[] {
  const taskOf = (i: number) => ({ id: `t${String(i).padStart(3, '0')}`, title: `Task ${i}`, done: false });
  const tasks = Array.from({ length: ITEM_COUNT }, (_, i) => taskOf(i));
  const conflict = {
    base: { tasks },
    local: { tasks: [...tasks.with(3, { ...taskOf(3), done: true }), taskOf(ITEM_COUNT)] },
    remote: { tasks: tasks.with(7, { ...taskOf(7), title: 'Renamed' }).slice(1) },
    model: { fields: { tasks: 'keyed-list', 'tasks[].title': 'register', 'tasks[].done': 'register' } },
  };

  const conflictFile = join(folder, 'conflict.json');
  const moduleFile = join(folder, 'merge.mjs');
  writeFileSync(conflictFile, JSON.stringify(conflict));
  writeFileSync(moduleFile, MERGE_MODULE);
  return [conflictFile, '--module', moduleFile];
}

/** Throws unless the merge passes, because a search that stops early would look fast. */
function timeCheckMs(args: readonly string[]): number {
  const begun = performance.now();
  execFileSync(process.execPath, [join(root, 'scripts/run.mjs'), 'check-merge', ...args]);
  return performance.now() - begun;
}

function compareTimes(args: readonly string[], rounds: number): void {
  timeCheckMs([...args, '--own']); // builds the command

  const ratios = Array.from({ length: rounds }, () => {
    const ownMs = timeCheckMs([...args, '--own']);
    const searchMs = timeCheckMs(args);
    console.log(`--own ${Math.round(ownMs)} ms, search ${Math.round(searchMs)} ms`);
    return searchMs / ownMs;
  });
  console.log(`search / --own: ${median(ratios).toFixed(2)}`);
}

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '5' } } });
using temporary = mkdtempDisposableSync(join(tmpdir(), 'ringside-merge-'));
const folder = temporary.path;
compareTimes(writeInputs(folder), Number(values.rounds));
