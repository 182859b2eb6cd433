// Adapts a merge to the user's function signature: builds the arguments and interprets the result. The calling
// conventions of frameworks follow their source code: rxdb 17 (replication-protocol/conflicts.ts), WatermelonDB 0.28
// (sync/impl/helpers.js) and pouch-resolve-conflicts 1.2. scripts/suites/databases compares them with those libraries.
import { isRecord } from '#base/collections.ts';
import {
  DELETED_BRANCH,
  inventRevisionId,
  isRevision,
  METADATA,
  NAMED_WINNER,
  rankLeaves,
} from '#base/couchdb-revision.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Argument, parseSignature, type Signature } from '../merge-signature';

type Fields = Readonly<Record<string, Json>>;

/**
 * Who makes the call. `own`: the debugger, for a conflict that really occurred. `search`: the checker, for one that it
 * invented. `node`: a cluster, whose siblings have no winner, and whose saved runs depend on the arguments.
 */
export type CallOrigin = 'own' | 'search' | 'node';

interface Inputs {
  readonly origin: CallOrigin;
  readonly base: OptionalJson;
  readonly local: OptionalJson;
  readonly remote: OptionalJson;
  /** Local, remote and any others. */
  readonly siblings: readonly OptionalJson[];
}

export interface Resolution {
  readonly value: OptionalJson;
  /** True if the function returned no merged value, so the siblings stay. */
  readonly isDeclined?: boolean;
  /** True if the object that the function returned lists conflicts or reports a failure. */
  readonly reportsConflict?: boolean;
  /** Why the framework would not store or replicate this result. Nodes ignore it; the merge checker reports it. */
  readonly flaw?: string | undefined;
  /** True if the framework resolves this conflict without calling the function. */
  readonly isUncalled?: boolean;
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
 * function, returns that resolution instead. REQUIRES: the signature is valid. For PouchDB, the siblings of
 * an `own` conflict come from `asPouchDbLeaves`.
 */
export function prepareCall(
  text: string,
  base: OptionalJson,
  siblings: readonly OptionalJson[],
  origin: CallOrigin = 'node',
): PreparedCall | Resolution {
  if (last?.text !== text) last = { text, signature: parseSignature(text) };
  const { signature } = last;
  if (signature === undefined) throw new Error(`broken invariant: ${text} is a valid signature`);
  const [local, remote] = siblings;
  const inputs = { base, local, remote, siblings, origin };
  const { framework, wrapper } = signature;
  const args = signature.args.map((argument) => argumentValue(argument, inputs));
  // A side that equals the base conflicts only if it was saved again, which nothing but a real conflict shows.
  if (framework !== undefined && base !== undefined && origin !== 'own') {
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
  return inputs[argument.role];
}

/** True if the return value means "no result": undefined, or null or false when no input is null or a boolean. */
const meansNoValue = (value: OptionalJson, inputs: readonly OptionalJson[]): boolean =>
  value === undefined ||
  ((value === null || value === false) && inputs.every((one) => one !== null && typeof one !== 'boolean'));

function resolutionFromReturnValue(value: OptionalJson, { base, siblings }: Inputs): Resolution {
  if (!meansNoValue(value, [base, ...siblings])) return { value };
  return { value: undefined, isDeclined: !siblings.includes(undefined) };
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

/** The only fields of a PouchDB document that may begin with an underscore, apart from those of a replication's. */
export const POUCHDB_FIELDS = [
  ...METADATA.filter((name) => name !== DELETED_BRANCH && name !== NAMED_WINNER),
  '_attachments',
  '_deleted',
  '_access',
  '_removed',
];

/** Puts the winner first, and lists the other leaves in its `_conflicts`. Deletions go last. */
export function asPouchDbLeaves(siblings: readonly OptionalJson[], namedWinner?: string): readonly OptionalJson[] {
  const leaves = siblings
    .filter((one) => one !== undefined)
    .map((one) => ({ _id: 'document', _rev: inventRevisionId(one), ...fieldsOf(one) }));
  const [winner, ...losers] = leaves.every(isRevision) ? rankLeaves(leaves, namedWinner) : leaves;
  if (losers.length === 0) return siblings;

  const deletions = siblings.filter((one) => one === undefined);
  return [{ ...winner, _conflicts: losers.map(({ _rev }) => _rev) }, ...losers, ...deletions];
}

/** pouch-resolve-conflicts passes a losing leaf, and then the winner or the result so far. */
function pouchDbArguments({ local, remote, origin }: Inputs): readonly Fields[] {
  const sides = [local, remote];
  if (origin === 'node')
    return sides.map((one) => ({ _id: 'document', _rev: inventRevisionId(one, 2), ...fieldsOf(one) }));
  return (origin === 'own' ? sides : asPouchDbLeaves(sides)).map(fieldsOf).reverse();
}

function pouchDbFlaw(result: Fields, leaves: readonly Fields[]): string | undefined {
  const { _id, _rev } = result;
  if (!_id || !_rev || !leaves.some((leaf) => leaf._id === _id && leaf._rev === _rev))
    return 'the result lacks the _id and _rev of either revision, so pouch-resolve-conflicts cannot write it and deletes the other revisions';

  const reserved = Object.keys(result).find(
    (name) => /^_(?!replication_)/.test(name) && !POUCHDB_FIELDS.includes(name),
  );
  return (
    reserved && `PouchDB rejects the field ${reserved}, because it begins with an underscore, so the conflict stays`
  );
}

function watermelonDbFlaw({ id, _status }: Fields, local: Fields, isPushNeeded: boolean): string | undefined {
  if (id !== local.id) return 'the result lacks the record’s id, so WatermelonDB does not update that record';
  if (_status === 'deleted') return 'the result’s _status is "deleted", so WatermelonDB deletes the record';
  if (_status === 'synced' && isPushNeeded)
    return 'the result’s _status is "synced", so WatermelonDB never pushes it to the server';
  return undefined;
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
    if (inputs.local === undefined || inputs.remote === undefined) return { value: undefined, isUncalled: true };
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
        const columns = fieldsOf(result);
        const isPushNeeded = changed.some(
          (name) =>
            !FRAMEWORK_FIELDS.watermelondb.includes(name) &&
            name in columns &&
            !isSameJson(columns[name], theirs[name]),
        );
        const flaw = watermelonDbFlaw(columns, local, isPushNeeded);
        return { ...stripMetadataFields(FRAMEWORK_FIELDS.watermelondb, result, inputs), flaw };
      },
    };
  },
  pouchdb(inputs: Inputs): PreparedCall | Resolution {
    const { local, remote } = inputs;
    // In PouchDB, a deleted leaf revision is not listed in _conflicts, and loses to any other revision.
    if (local === undefined || remote === undefined) return { value: local ?? remote, isUncalled: true };

    const leaves = pouchDbArguments(inputs);
    return {
      args: leaves,
      read(result) {
        const flaw = pouchDbFlaw(fieldsOf(result), leaves);
        return { ...stripMetadataFields(FRAMEWORK_FIELDS.pouchdb, result, inputs), flaw };
      },
    };
  },
};
