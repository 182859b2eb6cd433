// Builds a run that reproduces a conflict on a cluster.

import { withoutMetadata } from '#base/couchdb-revision.ts';
import { labTime, type NodeId, requestId, usFromMs } from '#base/ids.ts';
import { mergeInOrder } from '#simulator/analysis/siblings/merge-order.ts';
import type { Command } from '#simulator/cluster/conductor/commands/command.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { compileCustomMerge, type MergeCode } from '#simulator/sandbox/calls/merge-function.ts';
import { parseCall } from '#simulator/sandbox/modules/call-line.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { toTagAndPayload, valueFrom } from '#store/protocol/value.ts';
import { MAX_ANCESTOR_BYTES } from '#store/protocol/versions/superseded.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { textOf } from '../model/field';
import { hasTags, tagDates, toPlain } from '../model/tagged';
import { isSearchable } from './check-input';
import { CLIENTS } from './edits';
import type { Law } from './laws';
import type { MergedConflict } from './report';

const KEY = 'conflict';
const STEP_MS = 500;

type Replayed = Omit<MergedConflict, 'places'> & { readonly law?: Law };

/** `obstacle` is a clause that says why a cluster cannot reproduce the conflict. */
export type Replay = { readonly run: Run } | { readonly obstacle: string };

/** True if nodes get the conflict's result from this code. */
async function reproduces(conflict: Replayed, code: MergeCode): Promise<boolean> {
  const [first, ...others] = conflict.siblings;
  const order = { first, rest: others.map((sibling) => ({ base: conflict.base, sibling })) };
  const result = mergeInOrder(order, await compileCustomMerge(code));
  if (conflict.error !== undefined) return !result.ok;
  // A Date may come back as the same time in another format.
  const comparable = (value: OptionalJson) => textOf(tagDates(toPlain(withoutMetadata(value))));
  return result.ok && comparable(result.value) === comparable(conflict.merged);
}

export async function buildReplay(conflict: Replayed, code: MergeCode): Promise<Replay> {
  if (hasTags([conflict.base, conflict.siblings]))
    return { obstacle: 'nodes store only JSON, without Date, Map, Set, undefined or NaN' };

  const { base = null, siblings, law } = conflict;
  // A counterexample gets its run despite these two limits, because the run still shows how siblings arise.
  if (law === undefined && siblings.length > CLIENTS.length)
    return { obstacle: `a replay has at most ${CLIENTS.length} siblings` };
  if (law === undefined && toTagAndPayload(valueFrom(base)).payloadBytes > MAX_ANCESTOR_BYTES)
    return { obstacle: `nodes keep only ancestors of up to ${MAX_ANCESTOR_BYTES / 1024} KiB` };
  if (law === undefined && !isSearchable(conflict)) return { obstacle: 'the versions are too large for a replay' };

  if (await reproduces(conflict, code)) return { run: conflictRun(conflict, code) };

  if (siblings.length > 2 && code.mergeCall !== undefined && parseCall(code.mergeCall).takesAll)
    return { obstacle: 'nodes merge siblings in pairs, and would get a different result' };
  const cause = /\bpouchdb\(/.test(code.mergeCall ?? '') ? 'have no winning revision' : 'store only JSON';
  return { obstacle: `nodes ${cause}, and would get a different result` };
}

/** Builds a replayable run in which clients write the siblings and the nodes merge them. */
function conflictRun({ base, siblings, law }: Replayed, code: MergeCode): Run {
  const mergeImports = Object.keys(code.mergeImports ?? {}).length > 0 ? code.mergeImports : undefined;
  // Every node is a replica, so each one that a read asks holds the key.
  const settings = settingsFrom({ nodes: 3, conflicts: 'merge', ...code, mergeImports });
  const commands: Command[] = [];
  // Siblings are merged in the order of their coordinators, so each client writes through its own.
  const coordinators = new Map<string, NodeId | undefined>(CLIENTS.map((client, i) => [client, settings.nodes[i]?.id]));
  const viaOf = (client: string) => coordinators.get(client) ?? settings.nodes[0]?.id;
  const requestHeader = (key: string, client: string) => ({
    request: requestId(`r${commands.length + 1}`),
    key,
    client,
  });
  const read = (key: string, client: string) =>
    commands.push({
      kind: 'Request',
      via: viaOf(client),
      request: { ...requestHeader(key, client), op: 'get', all: true },
    });
  const write = (key: string, client: string, value: OptionalJson) => {
    const operation =
      value === undefined ? ({ op: 'delete' } as const) : ({ op: 'put', value: valueFrom(value) } as const);
    commands.push({
      kind: 'Request',
      via: viaOf(client),
      request: { ...requestHeader(key, client), ...operation, context: 'known' },
    });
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
    shown: { key: KEY, request: requestId(`r${commands.length}`), stage: 'versions' },
  };
}
