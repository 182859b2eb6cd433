// The `check-merge` subcommand: checks the merge function in a conflict file, or in a module given with `--module`.

import { parseArgs } from 'node:util';
import { runMergeCheck } from '../analysis/merging/checker/check-merge';
import { reportText } from '../analysis/merging/checker/report';
import { isObject } from '../analysis/merging/model/field';
import { readLiteral } from '../analysis/merging/values/read-literal';
import { LabError } from '../base/lab-error';
import { readText, writeOutputFile } from './files';
import { ModuleThread, parseTimeout, requireModuleFile } from './merge-module';
import type { ModuleJob } from './module-jobs';
import type { SubcommandMain } from './subcommand';

const EXIT_CODES = { passed: 0, counterexample: 1, inconclusive: 3 } as const;
const LOAD_SECONDS = 120;

/** Rejects with LabError `bad-arguments` on bad input, or if a call exceeds the time limit or ends the thread. */
async function checkModule(path: string, timeoutSeconds: number, job: Omit<ModuleJob, 'kind'>) {
  requireModuleFile(path);
  const thread = new ModuleThread({ path, timeoutSeconds, loadSeconds: LOAD_SECONDS });
  const reply = await thread.run({ ...job, kind: 'check' });
  thread.close();

  if ('error' in reply) throw new LabError('bad-arguments', reply.error);
  return reply.value;
}

export const run: SubcommandMain = async (args, { usage }) => {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      module: { type: 'string' },
      export: { type: 'string' },
      call: { type: 'string' },
      signature: { type: 'string' },
      accept: { type: 'boolean' },
      all: { type: 'boolean' },
      timeout: { type: 'string', default: '10' },
      json: { type: 'boolean' },
      save: { type: 'string' },
      page: { type: 'string' },
      encoding: { type: 'string' },
    },
  });
  const rejectArguments = (message: string): never => {
    throw new LabError('bad-arguments', `${message}\n${usage}`);
  };
  const { module, call, signature, save, page } = values;
  const [path = rejectArguments('Name one file to check.'), ...extra] = positionals;
  if (extra.length > 0) rejectArguments('Name one file to check, and a module with --module.');
  if (module === undefined && values.export !== undefined) rejectArguments('--export needs --module.');
  if (module !== undefined && save !== undefined)
    rejectArguments('--save needs mergeFunction, because nodes cannot load a module.');
  if (call !== undefined && (signature ?? values.export) !== undefined)
    rejectArguments('--call names the function and its arguments, so omit --export and --signature.');
  const timeoutSeconds = parseTimeout(values.timeout, usage);

  const content = await readText(path, values.encoding);
  const value = readLiteral(content, path);
  const checkWith = (changes: object) => {
    const input = isObject(value)
      ? { ...value, ...(signature !== undefined && { signature, call: undefined }), ...changes }
      : value;
    return module === undefined
      ? runMergeCheck(input, { call, page })
      : checkModule(module, timeoutSeconds, { input, exportName: values.export, call, page });
  };
  const first = await checkWith({});
  const accepted = values.accept ? first.suggestion : undefined;
  const result = accepted === undefined ? first : await checkWith(accepted);
  const { text, ...report } = result;
  const acceptance = accepted === undefined ? '' : `\nAccepted the suggestion: ${JSON.stringify(accepted)}`;
  console.log(
    values.json
      ? JSON.stringify({ ...report, accepted }, undefined, 2)
      : (values.all ? reportText(report, true) : text) + acceptance,
  );
  const { runFile, replayObstacle } = report.counterexample ?? {};
  if (save !== undefined && runFile) await writeOutputFile(save, runFile);
  if (save !== undefined && replayObstacle) console.error(`${save} was not saved: ${replayObstacle}.`);
  process.exitCode = EXIT_CODES[report.verdict];
};
