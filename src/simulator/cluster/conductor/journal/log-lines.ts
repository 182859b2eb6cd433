// Encodes a session's log as JSON lines: its initial state, then its commands. Bytes are base64; disk contents go in
// separate files.
import { fromBase64, toBase64 } from '#base/base64.ts';
import type { Value } from '#store/protocol/value.ts';
import type { LoggedCommand } from '../commands/command';
import type { ClusterSnapshot } from './cluster-snapshot';
import type { InitialDisk } from './initial-disks';

/** Everything needed to replay a session except its commands. */
export interface SessionStart {
  readonly session: number;
  /** The cluster's state at the start; undefined in the first session. */
  readonly standing: ClusterSnapshot | undefined;
  /** The nodes' disks at the start. Each disk's watermark identifies the last write that it stored. */
  readonly disks: readonly InitialDisk[];
}

/** `put` stores a disk copy separately and returns its file number. */
export function encodeSessionStart({ disks, ...rest }: SessionStart, put: (copy: Uint8Array) => number): string {
  const stored = disks.map(({ copy, ...disk }) => (copy === undefined ? disk : { ...disk, copy: put(copy) }));
  return JSON.stringify({ ...rest, disks: stored });
}

/** `copyOf` returns the disk copy stored under a file number. */
export function decodeSessionStart(line: string, copyOf: (file: number) => Uint8Array): SessionStart {
  const { session, standing, disks } = JSON.parse(line);
  const held = disks.map((disk: { copy?: number }) =>
    disk.copy === undefined ? disk : { ...disk, copy: copyOf(disk.copy) },
  );
  return { session, standing, disks: held };
}

type StoredValue = Exclude<Value, { type: 'bytes' }> | { readonly type: 'bytes'; readonly base64: string };

/** `put` stores an imported disk's zip separately and returns its file number. */
export function encodeCommandLine({ at, command }: LoggedCommand, put: (zip: Uint8Array) => number): string {
  if (command.kind === 'ImportDisk') {
    return JSON.stringify({ at, command: { ...command, zip: put(fromBase64(command.zip)) } });
  }
  if (command.kind !== 'Request' || command.request.op !== 'put' || command.request.value.type !== 'bytes') {
    return JSON.stringify({ at, command });
  }
  const value: StoredValue = { type: 'bytes', base64: toBase64(command.request.value.bytes) };
  return JSON.stringify({ at, command: { ...command, request: { ...command.request, value } } });
}

/** `zipOf` returns the zip stored under a file number. `checkJournal` validates the command later, before a replay. */
export function decodeCommandLine(line: string, zipOf: (file: number) => Uint8Array): LoggedCommand {
  const { at, command } = JSON.parse(line);
  if (command.kind === 'ImportDisk') return { at, command: { ...command, zip: toBase64(zipOf(command.zip)) } };
  const value: StoredValue | undefined = command.request?.value;
  if (value?.type === 'bytes') command.request.value = { type: 'bytes', bytes: fromBase64(value.base64) };
  return { at, command };
}
