// The `debug` subcommand: serves the conflict debugger for a function that runs in Node, with its real imports.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { pageFolder } from '#simulator/cli/installed-page.ts';
import { openInBrowser } from '#simulator/cli/page.mjs';
import { serve } from '#simulator/cli/serve.mjs';
import type { OptionsOf } from '#simulator/cli/shared-options.ts';
import { validateCall } from '../conflicts/calls/module-run';
import { parseMergeCheck } from '../conflicts/checker/check-input';
import type { debugCommand } from './command-options';
import { conflictFileReader, readModelFile, rejectAddresses, scanWithProgress } from './conflict-source';
import { type DebugData, debugServer } from './debug-server';
import { requireModuleFile } from './merge-module';
import { WatchedModule } from './watched-module';

/** Loading may take this many times as long as a call. */
const LOAD_FACTOR = 3;
const MIN_LOAD_SECONDS = 30;

export async function run(
  path: string,
  conflictPath: string | undefined,
  values: OptionsOf<typeof debugCommand>,
): Promise<void> {
  rejectAddresses([path, conflictPath ?? '']);
  if (path.endsWith('.json'))
    throw new LabError('usage', 'Name the file with your function, and then at most one conflict file.');

  const { call, couchdb, timeout: timeoutSeconds } = values;
  if (couchdb !== undefined && conflictPath !== undefined)
    throw new LabError('usage', 'Give either a conflict file or --couchdb.');
  requireModuleFile(path);
  if (call !== undefined) validateCall(call);
  const readModel = () => readModelFile(values.model, values.encoding);
  await readModel(); // a mistake in it should not cost a scan

  const scanned = couchdb === undefined ? undefined : await scanWithProgress(couchdb);
  if (scanned?.unfinished !== undefined) console.error(scanned.unfinished);

  const readFile = conflictPath === undefined ? undefined : conflictFileReader(conflictPath, values.encoding);
  const readConflict = async (): Promise<DebugData> => {
    const source = (await readFile?.()) ?? { exported: scanned };
    const model = await readModel();
    return 'file' in source
      ? { file: { ...parseMergeCheck(source.file), ...(model && { model }) } }
      : { ...source, model };
  };
  const { file } = await readConflict();
  if (file?.call !== undefined && call === undefined)
    console.log(`The call in ${conflictPath} is not used, because a file may not run code. Give it with --call.`);

  const loadSeconds = Math.max(MIN_LOAD_SECONDS, LOAD_FACTOR * timeoutSeconds);
  const module = new WatchedModule(
    { path, timeoutSeconds, loadSeconds },
    [conflictPath, values.model].filter((one) => one !== undefined),
  );
  if (call === undefined) {
    const chosen = await module.run({ kind: 'choose', input: file && { base: file.base, siblings: file.siblings } });
    if (chosen.warning !== undefined) console.error(`Warning: ${chosen.warning}`);
    // The page shows an error in the code, and saving the file can fix it.
    if ('error' in chosen && !chosen.isLoadError && !chosen.hasEnded) throw new LabError('bad-arguments', chosen.error);
    console.log('value' in chosen ? `Calling ${chosen.value}. To call it in another way, use --call.` : chosen.error);
  }

  const { pagePath, singleUsePath, intercept } = debugServer({ path, module, call, readConflict });
  const { port } = await serve(pageFolder(), values.port, undefined, { intercept }).catch((thrown: unknown) => {
    throw new LabError('no-port', thrownMessage(thrown), { cause: thrown });
  });
  const address = `http://localhost:${port}${pagePath}`;
  console.log(`\nDebug ${path} at: ${address}\nSave a file to run it again. Stop with Ctrl-C.`);
  // Other users of this computer can read the browser's command line, so that must not have the token.
  if (values.open === true) void openInBrowser(`http://localhost:${port}${singleUsePath()}`);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit());
}
