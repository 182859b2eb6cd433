// Builds a run that reproduces a conflict on a cluster.

import { labTime, requestId, usFromMs } from '../../../base/ids';
import { withSignature } from '../../../base/text/merge-signature';
import type { Command } from '../../../cluster/conductor/commands/command';
import type { Run } from '../../../lab/runs/run-file';
import { MAX_FUNCTION_CHARACTERS, settingsFrom } from '../../../protocol/settings';
import { toTagAndPayload, valueFrom } from '../../../protocol/value';
import { MAX_ANCESTOR_BYTES } from '../../../protocol/versions/superseded';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { compileCustomMerge, validateMergeSource } from '../../../sandbox/merge-function';
import { parseCall } from '../../../sandbox/modules/call-line';
import type { LoadedModules } from '../../../sandbox/modules/load-modules';
import { textOf } from '../model/field';
import { mergeInOrder, ordersWithBase } from '../model/merge-order';
import { hasTags, toPlain } from '../model/tagged';
import { CLIENTS } from './edits';
import type { Law } from './laws';
import type { MergedConflict } from './report';

const KEY = 'conflict';
const STEP_MS = 500;

type Replayed = Omit<MergedConflict, 'places'> & { readonly law?: Law };

/** `obstacle` is a clause that says why a cluster cannot reproduce the conflict. */
export type Replay = { readonly run: Run } | { readonly obstacle: string };

/** True if nodes load this source and get the conflict's result from it. */
async function reproduces(conflict: Replayed, source: string): Promise<boolean> {
  const [order] = ordersWithBase(conflict);
  if (order === undefined || source.length > MAX_FUNCTION_CHARACTERS || (await validateMergeSource(source)))
    return false;

  const result = mergeInOrder(order, await compileCustomMerge(source));
  if (conflict.error !== undefined) return !result.ok;
  return result.ok && textOf(result.value) === textOf(toPlain(conflict.merged));
}

/** The nodes get `source` itself if that is enough, and otherwise a bundle of the modules and the call. */
export async function buildReplay(
  conflict: Replayed,
  source: string,
  modules: LoadedModules,
  call: string,
): Promise<Replay> {
  const { caller, signature, withDates } = parseCall(call);
  if (withDates || hasTags([conflict.base, conflict.siblings]))
    return { obstacle: 'nodes store only JSON, without Date, Map, Set, undefined or NaN' };

  const { base = null, siblings, law } = conflict;
  // A counterexample gets its run despite these two limits, because the run still shows how siblings arise.
  if (law === undefined && siblings.length > CLIENTS.length)
    return { obstacle: `a replay has at most ${CLIENTS.length} siblings` };
  if (law === undefined && toTagAndPayload(valueFrom(base)).payloadBytes > MAX_ANCESTOR_BYTES)
    return { obstacle: `nodes keep only ancestors of up to ${MAX_ANCESTOR_BYTES / 1024} KiB` };

  const bundle = withSignature(modules.bundle(caller), signature);
  // A function that nodes call wrongly also fails, so a failure is no evidence that `source` is enough.
  for (const candidate of conflict.error === undefined ? [source, bundle] : [bundle])
    if (await reproduces(conflict, candidate)) return { run: conflictRun(conflict, candidate) };

  return bundle.length > MAX_FUNCTION_CHARACTERS
    ? {
        obstacle: `the code is too long for a node, which takes ${MAX_FUNCTION_CHARACTERS.toLocaleString('en')} characters`,
      }
    : { obstacle: 'nodes store only JSON, and would get a different result' };
}

/** Builds a replayable run in which clients write the siblings and the nodes merge them. */
function conflictRun({ base, siblings, law }: Replayed, mergeFunction: string): Run {
  const settings = settingsFrom({ conflicts: 'merge', mergeFunction });
  const commands: Command[] = [];
  // With one coordinator, the siblings are merged in the order in which they were written.
  const via = settings.nodes[0]?.id;
  const requestHeader = (key: string, client: string) => ({
    request: requestId(`r${commands.length + 1}`),
    key,
    client,
  });
  const read = (key: string, client: string) =>
    commands.push({ kind: 'Request', via, request: { ...requestHeader(key, client), op: 'get', all: true } });
  const write = (key: string, client: string, value: OptionalJson) => {
    const operation =
      value === undefined ? ({ op: 'delete' } as const) : ({ op: 'put', value: valueFrom(value) } as const);
    commands.push({ kind: 'Request', via, request: { ...requestHeader(key, client), ...operation, context: 'known' } });
  };
  const writeConflict = (key: string, values: readonly OptionalJson[]) => {
    const clients = CLIENTS.slice(0, values.length);
    if (base !== undefined) {
      write(key, CLIENTS[0], base);
      for (const client of clients.slice(1)) read(key, client);
    }
    for (const [i, client] of clients.entries()) write(key, client, values[i]);
    read(key, 'reader');
  };
  if (law === 'commutativity' || law === 'associativity')
    writeConflict(`${KEY}-reordered`, [...siblings.slice(1), siblings[0]]);
  writeConflict(KEY, siblings);
  const timeOfStep = (index: number) => labTime(usFromMs((index + 1) * STEP_MS));
  return {
    name: law === undefined ? 'Your conflict' : `Merge counterexample (${law})`,
    settings,
    seed: 1,
    commands: commands.map((command, i) => ({ at: timeOfStep(i), command })),
    until: timeOfStep(commands.length),
    trace: undefined,
    shown: { key: KEY, request: requestId(`r${commands.length}`) },
  };
}
