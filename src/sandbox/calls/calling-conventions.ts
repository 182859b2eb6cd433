// Adapts a merge to the user's function signature: builds the arguments and interprets the result. The calling
// conventions of frameworks follow their source code: rxdb 17 (replication-protocol/conflicts.ts), WatermelonDB 0.28
// (sync/impl/helpers.js) and pouch-resolve-conflicts 1.2.
import { isRecord } from '../../base/collections';
import { type Argument, parseSignature, type Signature } from '../../base/text/merge-signature';
import type { Json } from '../../protocol/value';
import type { OptionalJson } from '../../protocol/versions/three-way';

type Fields = Readonly<Record<string, Json>>;

interface Inputs {
  readonly base: OptionalJson;
  readonly local: OptionalJson;
  readonly remote: OptionalJson;
}

export interface Resolution {
  readonly value: OptionalJson;
  /** True if the function returned no merged value, so the siblings stay. */
  readonly isDeclined?: boolean;
  /** True if the object that the function returned lists conflicts or reports a failure. */
  readonly reportsConflict?: boolean;
  /** Why the framework would not store or replicate this result. Nodes ignore it; the merge checker reports it. */
  readonly flaw?: string | undefined;
}

export interface PreparedCall {
  /** The function's arguments: JSON values in which any part may be undefined. */
  readonly args: readonly unknown[];
  /** The property of the result that holds the merged value. */
  readonly wrapper?: string;
  read(result: OptionalJson): Resolution;
}

const fieldsOf = (value: OptionalJson): Fields => (isRecord(value) ? value : {});
const isSameJson = (a: OptionalJson, b: OptionalJson): boolean => JSON.stringify(a) === JSON.stringify(b);

let last: { readonly text: string; readonly signature: Signature | undefined } | undefined;

/**
 * Builds the call's arguments. If RxDB, WatermelonDB or PouchDB would resolve these inputs without calling the
 * function, returns that resolution instead. REQUIRES: the signature is valid.
 */
export function prepareCall(
  text: string,
  base: OptionalJson,
  [local, remote]: readonly OptionalJson[],
): PreparedCall | Resolution {
  if (last?.text !== text) last = { text, signature: parseSignature(text) };
  const { signature } = last;
  if (signature === undefined) throw new Error(`broken invariant: ${text} is a valid signature`);
  const inputs = { base, local, remote };
  const { framework, wrapper } = signature;
  const args = signature.args.map((argument) => argumentValue(argument, inputs));
  if (framework !== undefined && base !== undefined) {
    if (isSameJson(remote, base)) return { value: local };
    if (isSameJson(local, base) && framework !== 'watermelondb') return { value: remote };
  }
  const call =
    framework === undefined
      ? { args, read: (value: OptionalJson) => resolutionFromReturnValue(value, inputs) }
      : FRAMEWORKS[framework](inputs, args);
  if (wrapper === undefined || !('args' in call)) return call;
  return {
    args: call.args,
    wrapper,
    read(result) {
      const fields = typeof result === 'object' ? (result as Fields | null) : undefined;
      const reportsConflict = Object.entries(fields ?? {}).some(
        ([name, part]) => name !== wrapper && signalsConflict(name, part),
      );
      const resolution = call.read(fields?.[wrapper]);
      return {
        ...resolution,
        reportsConflict,
        ...(reportsConflict && resolution.value == null && { isDeclined: true }),
      };
    },
  };
}

function argumentValue(argument: Argument, inputs: Inputs): unknown {
  if ('literal' in argument) return argument.literal;
  if ('items' in argument) return argument.items.map((item) => argumentValue(item, inputs));
  if ('fields' in argument)
    return Object.fromEntries(argument.fields.map(([name, part]) => [name, argumentValue(part, inputs)]));
  return argument.role === 'siblings' ? [inputs.local, inputs.remote] : inputs[argument.role];
}

/** True if the return value means "no result": undefined, or null or false when no input is null or a boolean. */
const meansNoValue = (value: OptionalJson, inputs: readonly OptionalJson[]): boolean =>
  value === undefined ||
  ((value === null || value === false) && inputs.every((one) => one !== null && typeof one !== 'boolean'));

function resolutionFromReturnValue(value: OptionalJson, { base, local, remote }: Inputs): Resolution {
  if (!meansNoValue(value, [base, local, remote])) return { value };
  return { value: undefined, isDeclined: local !== undefined && remote !== undefined };
}

function signalsConflict(name: string, value: Json): boolean {
  if (/^(ok|success|clean|resolved|merged)$/.test(name)) return value === false;
  if (/^(status|type|kind|outcome)$/.test(name)) return /^(conflict|manual|unresolved)/i.test(String(value));
  if (!/conflict|clash|unresolved|^1$/i.test(name)) return false;
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}

/** The metadata that each framework keeps in a document. */
export const FRAMEWORK_FIELDS = {
  rxdb: ['_deleted', '_meta', '_rev', '_attachments'],
  watermelondb: ['id', '_status', '_changed'],
  pouchdb: ['_id', '_rev', '_conflicts'],
};

/** Strips a framework's metadata fields (`names`) from the result, except those that the user's own data also has. */
function stripMetadataFields(names: readonly string[], result: OptionalJson, { local, remote }: Inputs): Resolution {
  if (!isRecord(result)) return { value: result || undefined, isDeclined: !result };
  const own = { ...fieldsOf(local), ...fieldsOf(remote) };
  if (result._deleted === true && !('_deleted' in own)) return { value: undefined };
  return { value: Object.fromEntries(Object.entries(result).filter(([name]) => name in own || !names.includes(name))) };
}

const FRAMEWORKS = {
  rxdb(inputs: Inputs): PreparedCall {
    const { base, local, remote } = inputs;
    const documentState = (value: OptionalJson) => ({
      _deleted: value === undefined,
      ...fieldsOf(value ?? base ?? local ?? remote),
    });
    const input = {
      newDocumentState: documentState(local),
      realMasterState: documentState(remote),
      ...(base !== undefined && { assumedMasterState: documentState(base) }),
    };
    return {
      args: [input, 'replication-resolve-conflict'],
      read(result) {
        // Before RxDB 16, a conflict handler returned { isEqual, documentData }.
        const { isEqual, documentData } = fieldsOf(result);
        const document = isEqual === true ? documentState(remote) : isEqual === false ? documentData : result;
        return stripMetadataFields(FRAMEWORK_FIELDS.rxdb, document, inputs);
      },
    };
  },
  watermelondb(inputs: Inputs, [table = 'records']: readonly unknown[]): PreparedCall | Resolution {
    if (inputs.local === undefined || inputs.remote === undefined) return { value: undefined };
    const base = fieldsOf(inputs.base);
    const own = fieldsOf(inputs.local);
    const theirs = fieldsOf(inputs.remote);
    const changed = Object.keys(own).filter((name) => name !== 'id' && !isSameJson(own[name], base[name]));
    const status = { _status: changed.length > 0 ? 'updated' : 'synced', _changed: changed.join() };
    const local = { id: 'record', ...own, ...status };
    const remote = { id: 'record', ...theirs };
    const resolved = {
      ...local,
      ...remote,
      ...status,
      ...Object.fromEntries(changed.map((name) => [name, own[name]])),
    };
    return {
      args: [table, local, remote, resolved],
      read(result) {
        const { id, _status, _changed, ...columns } = fieldsOf(result);
        const isPushNeeded = changed.some((name) => name in columns && !isSameJson(columns[name], theirs[name]));
        const flaw =
          id !== local.id
            ? 'the result lacks the record’s id, so WatermelonDB does not update that record'
            : _status === 'synced' && isPushNeeded
              ? 'the result’s _status is "synced", so WatermelonDB never pushes it to the server'
              : undefined;
        return { ...stripMetadataFields(FRAMEWORK_FIELDS.watermelondb, result, inputs), flaw };
      },
    };
  },
  pouchdb(inputs: Inputs): PreparedCall | Resolution {
    const { local, remote } = inputs;
    // In PouchDB, a deleted leaf revision is not listed in _conflicts, and loses to any other revision.
    if (local === undefined || remote === undefined) return { value: local ?? remote };
    // As in CouchDB, a revision id depends only on the content.
    const leafRevision = (value: Json) => {
      const hash = [...JSON.stringify(value)].reduce(
        (sum, character) => Math.imul(sum, 31) + character.charCodeAt(0),
        7,
      );
      return { _id: 'document', _rev: `2-${(hash >>> 0).toString(16).padStart(32, '0')}`, ...fieldsOf(value) };
    };
    const leaves = [leafRevision(local), leafRevision(remote)];
    return {
      args: leaves,
      read(result) {
        const { _id, _rev } = fieldsOf(result);
        const flaw = leaves.some((leaf) => leaf._id === _id && leaf._rev === _rev)
          ? undefined
          : 'the result lacks the _id and _rev of either revision, so pouch-resolve-conflicts cannot write it and deletes the other revisions';
        return { ...stripMetadataFields(FRAMEWORK_FIELDS.pouchdb, result, inputs), flaw };
      },
    };
  },
};
