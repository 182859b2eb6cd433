// The page's side of `ringside-lab debug`, where the function runs in the user's Node. The page sends only data.
import { useEffect, useState, useSyncExternalStore } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { textDigest } from '#base/sha256.ts';
import { currentHash, entryState, onHashChange, writeEntry } from '#laboratory/browser/address.ts';
import type { ConflictExport } from '#simulator/interop/data/database-export.ts';
import type { DebugRun } from '../conflicts/calls/debug-run';
import { conflictFile, type SharedConflict } from '../conflicts/checker/conflict-link';
import type { ListedVerdict } from '../conflicts/checker/conflict-list';
import type { ListInput } from '../conflicts/checker/judge-list';
import type { MergeReport } from '../conflicts/checker/report';
import { type ModuleStatus, parseResponse, TOKEN_PARAMETER } from '../conflicts/debug-protocol';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { UNDEFINED } from '../conflicts/model/tagged';
import { editForm, modelText, openModuleData } from './conflict-form';
import { openExport, resumeExport } from './conflict-import';

export interface NodeModule {
  readonly token: string;
  /** Undefined until the command has responded. */
  readonly status?: ModuleStatus | undefined;
  /** Why the command does not respond, or cannot read its conflict file. */
  readonly error?: string | undefined;
}

const RETRY_MS = 2000;
const STOPPED = 'The debug command has stopped. Run it again, and open the address that it prints.';

export const linkedToken = (): string | undefined =>
  new URLSearchParams(currentHash()).get(TOKEN_PARAMETER) ?? undefined;

async function post<T>(token: string, name: string, body: string, signal: AbortSignal): Promise<T> {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`debug/${name}`, { method: 'POST', headers, body, signal }).catch(() => undefined);
  if (response?.headers.get('Content-Type') !== 'application/json') throw new Error(STOPPED);

  const value = parseResponse(await response.text());
  if (!response.ok) throw new Error(String(value));
  return value as T;
}

/** The edits made on the page last, also through a reload, until the conflict file changes. */
function openIfChanged(conflict: SharedConflict | undefined): void {
  const conflictDigest = textDigest(conflict === undefined ? '' : conflictFile(conflict));
  if (entryState().conflictDigest === conflictDigest) return;

  openModuleData(conflict);
  writeEntry('replace', { state: { conflictDigest } });
}

function openExportIfChanged(exported: ConflictExport, conflictDigest: string): void {
  if (entryState().conflictDigest === conflictDigest) resumeExport(exported);
  else openExport(exported);
  writeEntry('replace', { state: { conflictDigest } });
}

/** As for the conflict file, edits on the page last until the file changes. A new export has cleared the model. */
function openModelIfChanged({ model, exportId }: ModuleStatus): void {
  if (model === undefined) return;

  const modelDigest = textDigest(JSON.stringify([model, exportId]));
  if (entryState().modelDigest !== modelDigest) editForm({ model: modelText(model) });
  writeEntry('replace', { state: { modelDigest } });
}

/** Reports the module's status after each save, until `signal` aborts. */
async function watchModule(token: string, signal: AbortSignal, onChange: (module: NodeModule) => void): Promise<void> {
  let status: ModuleStatus | undefined;
  let revision: number | undefined;
  let openedId: string | undefined;
  while (!signal.aborted) {
    try {
      status = await post<ModuleStatus>(token, 'status', JSON.stringify({ revision }), signal);
      const { exportId, conflictError } = status;
      if (exportId === undefined && conflictError === undefined) openIfChanged(status.conflict);
      if (exportId !== undefined && exportId !== openedId)
        openExportIfChanged(await post(token, 'export', '{}', signal), exportId);
      openedId = exportId;
      openModelIfChanged(status);

      if (status.revision !== revision) onChange({ token, status, error: status.conflictError });
      revision = status.revision;
    } catch (thrown) {
      if (!signal.aborted) onChange({ token, status, error: thrownMessage(thrown) });
      revision = undefined;
      await new Promise((resume) => setTimeout(resume, RETRY_MS));
    }
  }
}

/** Returns undefined unless the address is one that the command printed. The result changes with each save. */
export function useNodeModule(): NodeModule | undefined {
  const token = useSyncExternalStore(onHashChange, linkedToken);
  const [module, setModule] = useState<NodeModule>();
  useEffect(() => {
    const watching = new AbortController();
    if (token !== undefined) void watchModule(token, watching.signal, setModule);
    return () => watching.abort();
  }, [token]);

  if (token === undefined) return undefined;
  return module?.token === token ? module : { token };
}

/** Leaves out the model's code. Throws if the command's files lack that code. */
function modelFields({ status }: NodeModule, { edits, invariant, ...model }: ModelSpec = {}) {
  const inFile = status?.model ?? status?.conflict?.model;
  if (
    (edits && JSON.stringify(edits) !== JSON.stringify(inFile?.edits)) ||
    (invariant && invariant !== inFile?.invariant)
  )
    throw new Error(
      'The page sends no code to Node. Put edits and invariant in a conflict file, and give it to the command.',
    );
  return { model, usesFileCode: (edits ?? invariant) !== undefined };
}

const requestBody = (module: NodeModule, { base, siblings, expected, model }: SharedConflict): string =>
  conflictFile({ base, siblings, expected, ...modelFields(module, model) });

export const checkInNode = async (
  module: NodeModule,
  input: SharedConflict,
  signal: AbortSignal,
): Promise<MergeReport> => post(module.token, 'check', requestBody(module, input), signal);

export async function listInNode(
  module: NodeModule,
  input: Pick<ListInput, 'conflicts'> & { readonly model: ModelSpec },
  signal: AbortSignal,
): Promise<readonly ListedVerdict[]> {
  const conflicts = input.conflicts.map(({ key, base, siblings, incomplete }) => ({
    key,
    base,
    incomplete,
    siblings: siblings.map((one) => (one === undefined ? UNDEFINED : one)),
  }));
  return post(module.token, 'list', JSON.stringify({ conflicts, ...modelFields(module, input.model) }), signal);
}

/** Like `usePreview`, but in Node. It runs again after each save. */
export function useNodeRun<Request extends SharedConflict>(
  module: NodeModule | undefined,
  request: Request | undefined,
) {
  const [previewed, setPreviewed] = useState<{ readonly request: Request; readonly preview: DebugRun }>();
  useEffect(() => {
    if (module === undefined || request === undefined) return;

    const running = new AbortController();
    const run = async () => post<DebugRun>(module.token, 'run', requestBody(module, request), running.signal);
    void run()
      .catch((thrown: unknown) => ({ failure: { error: thrownMessage(thrown) } }))
      .then((preview) => running.signal.aborted || setPreviewed({ request, preview }));
    return () => running.abort();
  }, [module, request]);
  return previewed;
}
