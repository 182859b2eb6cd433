// Derives everything that the conflict debugger shows from its form.

import { useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { obstacleOf } from '#simulator/interop/data/database-export.ts';
import type { DebugRun } from '../conflicts/calls/debug-run';
import { isSearchable } from '../conflicts/checker/check-input';
import type { SharedConflict } from '../conflicts/checker/conflict-link';
import { checkOwnConflict, type OwnRun, withReportedVerdict } from '../conflicts/checker/own-check';
import type { DraftInput } from '../conflicts/copied-test/draft';
import type { TestedFile } from '../conflicts/copied-test/test-command';
import type { TestedCode } from '../conflicts/copied-test/test-source';
import { bodiesOf, mergedBeforeText, namesMetadata } from '../conflicts/model/ancestry';
import { modelFor } from '../conflicts/model/declarations';
import type { Conflict } from '../conflicts/model/field';
import { mentionsJsonParse } from '../conflicts/model/json-strings';
import { plainConflict } from '../conflicts/model/tagged';
import { mergeFunctionSourceFor, TEMPLATE_CALL } from '../conflicts/model-template';
import { codeFor, isOwnCode, readConflict, readExpected, useConflictForm, useConflictOnCluster } from './conflict-form';
import { useIsListed, useOpenExport } from './conflict-import';
import { useDataModel } from './model-editor';
import { type NodeModule, useNodeModule, useNodeRun } from './node-module';
import { useMergeCheck } from './use-merge-check';
import { usePreview } from './use-preview';

const NO_CONFLICT: Conflict = { base: undefined, siblings: [null, null] };

/** Returns `value`, or the last one that was defined. A new `origin` forgets that one. */
function useLastDefined<T>(value: T | undefined, origin = ''): T | undefined {
  const [last, setLast] = useState({ value, origin });
  if (value !== undefined && (value !== last.value || origin !== last.origin)) setLast({ value, origin });
  return value ?? (last.origin === origin ? last.value : undefined);
}

export function attempt<T>(read: () => T): { readonly value?: T; readonly error?: string } {
  try {
    return { value: read() };
  } catch (thrown) {
    return { error: thrownMessage(thrown) };
  }
}

export type DebuggerState = ReturnType<typeof useDebugger>;

/** An error from Node is a whole sentence, which may begin with a path. */
function blockerOf({ observed, failure }: DebugRun, isInNode: boolean): string | undefined {
  if (observed !== undefined || failure === undefined) return undefined;

  const { error } = failure;
  return isInNode ? error : `${error.charAt(0).toUpperCase()}${error.slice(1)}${/[.?!…]$/.test(error) ? '' : '.'}`;
}

/** Parses the base and the siblings. While they cannot be read, `conflict` is the last one that could. */
function useFormData() {
  const { base, siblings, model } = useConflictForm();
  const data = useMemo(() => attempt(() => readConflict(base, siblings)), [base, siblings]);
  const check = useLastDefined(data.value);
  const conflict = useMemo(() => (check ? { base: check.base, siblings: check.siblings } : NO_CONFLICT), [check]);
  const keepsMetadata = namesMetadata(model);
  const plain = useMemo(() => plainConflict(keepsMetadata ? conflict : bodiesOf(conflict)), [conflict, keepsMetadata]);

  const { exported, chosen } = useOpenExport() ?? {};
  const prompt =
    exported?.conflicts.length && !chosen ? 'Choose a conflict from the list.' : 'Fill in Local and Remote.';
  const obstacle = chosen && obstacleOf(chosen);
  const asWritten = check?.asWritten ?? NO_CONFLICT;
  return { data, conflict, plain, obstacle, prompt, ancestry: check?.ancestry, asWritten };
}

/** The data model as the user edits it, and the part of it that is about this conflict. */
function useFormModel(conflict: Conflict) {
  const text = useConflictForm((form) => form.model);
  const isShared = useOpenExport() !== undefined;
  const modelState = useDataModel(conflict, text, isShared);
  const { model: whole } = modelState;
  const model = useMemo(() => (isShared ? modelFor(conflict, whole) : whole), [isShared, conflict, whole]);
  return { modelState, model };
}

/** Undefined until the function has been called. */
function testedCodeOf(run: DebugRun, status: NodeModule['status'], pasted: TestedFile): TestedCode | undefined {
  const { call, bindings = [], shape, skippedImports } = run;
  if (call === undefined) return undefined;
  if (status === undefined) return { ...pasted, call, bindings, shape, skippedImports };

  const { path, folder, source, project, tsconfig } = status;
  const file = { fileName: path.replace(/.*[\\/]/, ''), folder, source, project, tsconfig, hasUnknownImports: true };
  return { ...file, call, bindings, shape, skippedImports };
}

export function useDebugger() {
  const form = useConflictForm();
  const { imports, generation } = form;

  const node = useNodeModule();
  const status = node?.status;
  const { data, conflict, plain, obstacle, prompt, ancestry, asWritten } = useFormData();
  const expected = useMemo(() => attempt(() => readExpected(form.expected)), [form.expected]);

  const { modelState, model } = useFormModel(plain);
  const { root } = modelState;
  const template = useMemo(() => mergeFunctionSourceFor(root, plain, model), [root, plain, model]);
  const mergeFunction = codeFor(form.code, conflict) ?? template;
  // An earlier verdict stays on the page only if it is about an earlier version of this function, and never
  // beside a database's documents that cannot be judged.
  const hasRevision = form.siblings.some((text) => /\b_?rev\b/.test(text));
  const origin = JSON.stringify([
    generation,
    isOwnCode(form.code),
    form.fileName,
    data.value === undefined && hasRevision,
  ]);
  const call = form.call?.trim() || (mergeFunction === template && node === undefined ? TEMPLATE_CALL : undefined);

  const record = node ? undefined : form.observed;
  const recorded = useMemo(() => record && { ...record, conflict, ancestry }, [record, conflict, ancestry]);
  const canRun = data.value !== undefined && recorded === undefined && (!node || (status && !node.error));
  // A saved file changes `status`, and so makes a new request.
  const { invariant } = model;
  const request = useMemo(() => {
    const code = status ? {} : { mergeFunction, imports, call };
    return canRun ? { ...asWritten, ...code, ...(invariant !== undefined && { model: { invariant } }) } : undefined;
  }, [canRun, asWritten, status, mergeFunction, imports, call, invariant]);
  const { previewed: inSandbox, retry } = usePreview(node ? undefined : request);
  const inNode = useNodeRun(node, request);
  const previewed = node ? inNode : inSandbox;
  const run: DebugRun = (recorded ? { call: recorded.call } : previewed?.preview) ?? {};

  const ran = useMemo(
    () => run.observed && { ...run.observed, call: run.call, doubt: run.doubt, ancestry },
    [run.observed, run.call, run.doubt, ancestry],
  );
  const isCurrent = recorded !== undefined || (previewed?.request === request && run.observed !== undefined);
  const observed = useLastDefined<OwnRun>(isCurrent ? (recorded ?? ran) : undefined, origin);
  const readsJson =
    (recorded ?? node) !== undefined || mentionsJsonParse(mergeFunction, call, ...Object.values(imports));
  const cluster = useConflictOnCluster();
  const { model: wholeModel } = modelState;
  const alone = useMemo(() => {
    const sideNames = cluster?.sides.map(({ name }) => name);
    const context = { model: wholeModel, expected: expected.value, readsJson, sideNames, isPlain: true };
    return observed && checkOwnConflict(observed, context);
  }, [observed, wholeModel, expected, readsJson, cluster]);

  // A list has real conflicts in place of invented ones.
  const isListed = useIsListed();
  const hasSearch = useMemo(() => !isListed && isSearchable(conflict), [isListed, conflict]);
  // The checker would blame the function for a call that we guessed wrongly, or for a base that the database lacks.
  const canCheck =
    hasSearch &&
    isCurrent &&
    modelState.error === undefined &&
    run.doubt === undefined &&
    alone?.verdict.kind !== 'needs-base';
  const checkRequest = useMemo(
    () =>
      canCheck && request ? { input: { ...request, call: run.call, model }, generation, origin, node } : undefined,
    [canCheck, request, run.call, model, generation, origin, node],
  );
  const check = useMergeCheck(checkRequest);
  const checked = hasSearch && check.checked?.request.origin === origin ? check.checked : undefined;
  const own = alone && withReportedVerdict(alone, checked?.report.own);

  const isReadable = data.value !== undefined && expected.error === undefined;
  const error =
    node?.error ?? (isReadable ? blockerOf(run, node !== undefined) : (data.error ?? expected.error ?? obstacle));
  const code = recorded ? { observed: form.observed } : { call: call ?? run.call, mergeFunction, imports };
  const work: SharedConflict = { ...asWritten, expected: expected.value, model, ...code };
  const tested = testedCodeOf(run, status, { fileName: form.fileName, source: mergeFunction, imports });
  const canDraft = own !== undefined && isCurrent && data.value !== undefined;
  const draftInput: DraftInput | undefined = canDraft
    ? { conflict: own.conflict, result: own.results[0], json: own.json, model, caveat: mergedBeforeText(ancestry) }
    : undefined;

  return {
    /** The current result, from which an expected value can be drafted. */
    draftInput,
    /** The whole form as a `check-merge` file. Undefined while a field cannot be read. */
    work: isReadable && modelState.error === undefined ? work : undefined,
    /** Set if the function runs in the user's Node, and not in the sandbox. */
    node,
    /** Set if the siblings are those of a key on a cluster. */
    cluster,
    modelState,
    template,
    mergeFunction,
    run,
    retry,
    /** The last result of code that ran. */
    own,
    /** True if `own` is not about the current code and data. */
    isStale: !(isCurrent && isReadable),
    /** Why there will be no current result until the user changes something. */
    problem: error ?? (isReadable ? undefined : prompt),
    /** False if `problem` only asks for a conflict. */
    isError: error !== undefined,
    check: { ...check, checked },
    /** What a copied test imports and calls. */
    tested,
  };
}
