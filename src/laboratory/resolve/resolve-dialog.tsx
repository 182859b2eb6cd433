// Dialog that replaces a key's siblings with a chosen or merged value. Unless the client has just read them all, it first
// reads every reachable replica.
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { findSiblingAncestry, type SiblingAncestry } from '#simulator/analysis/siblings/common-ancestor.ts';
import type { ObservableLab, OperationResult, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import { returnedVersions } from '#simulator/trace/events/response-values.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { actorNotes } from '#simulator/trace/text/shared-text.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { TextArea } from '../components/fields';
import { SegmentedControl } from '../components/segmented-control';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { type ParsedValue, parseValueInput, toValueInput, type ValueType, vectorClockText } from '../format/values';
import { useShows } from '../screen/use-screen';
import { alternativeProposal, describeProposal, proposeMerge } from '../selectors/merge-proposal';
import { formOf } from '../state/clients';
import { useUiStore } from '../state/ui-store';
import { SiblingCards } from './sibling-cards';
import { describeUnseenVersions, dropsText, siblingsOf } from './sibling-text';

const TYPES = [
  { value: 'string', label: 'text' },
  { value: 'json', label: 'JSON' },
  { value: 'bytes', label: 'bytes' },
] as const;

/** The siblings that the dialog has read. `ids` includes the tombstones, after the versions that have `values`. */
interface ReadSiblings {
  readonly lab: ObservableLab;
  readonly key: string;
  readonly ids: readonly string[];
  readonly values: readonly PlainValue[];
  readonly ancestry: SiblingAncestry | undefined;
}

/** The value that a merge function returned, or why there is none to store. Undefined deletes the key. */
export type MergeToolResult = { readonly value: PlainValue | undefined } | { readonly problem: string };

/** A product in which the user runs their own merge function on the siblings. */
export interface MergeTool {
  /** The text of the button that calls `open`. */
  readonly label: string;
  readonly open: (siblings: ReadSiblings) => void;
  /** Returns undefined if the user has not run a function on this key. */
  readonly resultFor: (siblings: ReadSiblings) => MergeToolResult | undefined;
  /** Is called when the conflict is resolved. */
  readonly forgetResult: () => void;
}

export function ResolveDialog({ tool, onClose }: { readonly tool?: MergeTool; readonly onClose: () => void }) {
  const keyName = useUiStore((ui) => ui.selectedKey);
  const name = useUiStore((ui) => ui.client);
  const lab = useLab();
  const actions = useActions();
  const canAct = useCanAct();
  const { response, isPending, readAll } = useReadAllReplicas(name, keyName);
  const request = response?.request;
  const read = useViewSelector(({ view }) => (request === undefined ? undefined : view.requests.recent.get(request)));
  const unseenWarning = useViewSelector(({ view }) =>
    read === undefined ? undefined : describeUnseenVersions(read, view),
  );
  const [edited, setEdited] = useState<TypedValue>();

  const siblings = response?.outcome === 'ok' ? (response.siblings ?? []) : undefined;
  // A tombstone also counts as a sibling.
  const hasNoConflict = read === undefined || returnedVersions(read).length < 2;
  const ancestry = useMemo(
    () => (request === undefined ? undefined : findSiblingAncestry(lab, request)),
    [lab, request],
  );
  const history = lab.trace.latest().versions.get(keyName);
  const cards = read === undefined ? [] : siblingsOf(read, siblings ?? [], history);
  const dropsOf = (written: PlainValue) => dropsText(history, ancestry?.base, cards, written);
  const proposal = proposeMerge(siblings ?? [], ancestry);
  // A response lists only values, so the tombstones go last.
  const versions = (read?.siblings ?? []).toSorted(
    (a, b) => Number(a.value === undefined) - Number(b.value === undefined),
  );
  const ids = versions.map(({ dot }) => versionId(dot));
  const readSiblings = { lab, key: keyName, ids, values: siblings ?? [], ancestry };
  const toolResult = tool?.resultFor(readSiblings);
  const ofFunction = toolResult !== undefined && 'value' in toolResult ? toolResult.value : undefined;
  const functionDeletes = toolResult !== undefined && 'value' in toolResult && ofFunction === undefined;
  const suggestion = ofFunction === undefined ? (proposal.threeWay ?? proposal.union) : ofFunction;
  const merged = edited ?? (suggestion === undefined ? { text: '', type: 'json' as const } : toValueInput(suggestion));
  const value = parseValueInput(merged.text, merged.type);
  const proposesDeletion = functionDeletes && edited === undefined;
  const drops = value.ok && merged.text !== '' ? dropsOf(value.value) : undefined;

  const context = response?.context === undefined ? {} : { context: response.context };
  const closeAndPut = (chosen: PlainValue) => {
    onClose();
    tool?.forgetResult();
    void actions.put(name, keyName, chosen, context);
  };
  const closeAndDeleteKey = () => {
    onClose();
    tool?.forgetResult();
    void actions.remove(name, keyName, context);
  };

  return (
    <DialogFrame
      title={`Resolve ${keyName}`}
      description={`The value that ${name} writes replaces all the versions shown here.`}
      wide={hasNoConflict ? false : 'full'}
      isProjected
      readOnly // otherwise Enter would replace the proposed merge with the first sibling
      onClose={onClose}
      footer={
        siblings === undefined ? undefined : hasNoConflict ? (
          <Button onClick={onClose}>Close</Button>
        ) : (
          <PutControls
            drops={drops}
            proposesDeletion={proposesDeletion}
            onDelete={closeAndDeleteKey}
            onPut={value.ok ? () => closeAndPut(value.value) : undefined}
          />
        )
      }
    >
      {siblings === undefined ? (
        <ReadAllStatus response={response} isPending={isPending} onRetry={readAll} />
      ) : (
        <div className="space-y-2">
          {hasNoConflict ? (
            <p role="status">
              {read?.merged === undefined
                ? 'There is no conflict: all replicas that responded agree.'
                : 'There is no conflict: the store merges the siblings automatically.'}
            </p>
          ) : (
            <div className="grid gap-3 small:gap-2 low:grid-cols-[minmax(0,1fr)_27%]">
              <SiblingCards
                siblings={cards}
                base={ancestry?.base}
                dropsOf={dropsOf}
                disabled={!canAct}
                onEdit={(sibling) => setEdited(toValueInput(sibling))}
                onKeep={closeAndPut}
              />
              <MergedValueEditor
                value={merged}
                read={value}
                about={
                  ofFunction === undefined ? describeProposal(proposal) : 'Or store the result of your merge function'
                }
                other={alternativeProposal(proposal)}
                onChange={setEdited}
              >
                {toolResult !== undefined && ofFunction === undefined && <NoToolValue result={toolResult} />}
                {tool !== undefined && <ToolButton tool={tool} siblings={readSiblings} />}
              </MergedValueEditor>
            </div>
          )}
          {unseenWarning !== undefined && (
            <p role="status" className="break-words">
              {unseenWarning}
            </p>
          )}
          <p className="text-xs text-ink-2">
            context: <span className="font-mono text-ink">{vectorClockText(read?.context ?? [])}</span>{' '}
            {actorNotes(read?.context?.map(({ actor }) => actor) ?? []).join(' ')}
          </p>
        </div>
      )}
    </DialogFrame>
  );
}

interface PutControlsProps {
  /** Says which changes the merged value drops. */
  readonly drops: string | undefined;
  readonly proposesDeletion: boolean;
  readonly onDelete: () => void;
  /** Undefined while the merged value is invalid. */
  readonly onPut: (() => void) | undefined;
}

function PutControls({ drops, proposesDeletion, onDelete, onPut }: PutControlsProps) {
  const canAct = useCanAct();
  const size = 'text-lg small:text-sm';

  return (
    <>
      <p
        aria-live="polite"
        className="min-w-0 flex-1 text-2xl font-semibold break-words text-bad small:text-sm max-sm:basis-full max-sm:empty:sr-only"
      >
        {drops !== undefined && `This value ${drops}`}
      </p>
      <Button look={proposesDeletion ? 'primary' : 'plain'} className={size} disabled={!canAct} onClick={onDelete}>
        Delete the key
      </Button>
      <Button
        look={proposesDeletion ? 'plain' : 'primary'}
        className={size}
        disabled={!canAct || !onPut}
        onClick={onPut}
      >
        Put merged value
      </Button>
    </>
  );
}

function NoToolValue({ result }: { readonly result: MergeToolResult }) {
  return (
    <p role="status" className="text-sm">
      {'problem' in result
        ? `${result.problem}, so your function’s result is not filled in.`
        : 'Your merge function deletes the key.'}
    </p>
  );
}

/** Shows nothing for binary siblings, which a merge function cannot take. */
function ToolButton({ tool, siblings }: { readonly tool: MergeTool; readonly siblings: ReadSiblings }) {
  const isShown = useShows('debug-button');
  if (!isShown || siblings.values.some((value) => value instanceof Uint8Array)) return null;

  return (
    <Button size="small" className="ml-auto" data-testid="debug-siblings" onClick={() => tool.open(siblings)}>
      {tool.label}
    </Button>
  );
}

interface ReadAllStatusProps {
  readonly response: OperationResult | undefined;
  readonly isPending: boolean;
  readonly onRetry: () => void;
}

/** Shows that the read of all replicas is pending or has failed. */
function ReadAllStatus({ response, isPending, onRetry }: ReadAllStatusProps) {
  const isPaused = useViewSelector((_, { transport }) => transport === 'paused');
  const { togglePlay } = useActions();
  const canAct = useCanAct();
  if (isPending)
    return (
      <>
        <p role="status" className="text-ink-2">
          Reading from every node that may hold a version of this key…
          {isPaused && ' The lab is paused. Press Play to receive the responses.'}
        </p>
        {isPaused && (
          <Button className="mt-3" onClick={() => void togglePlay()}>
            Play
          </Button>
        )}
      </>
    );
  return (
    <>
      <p role="status" className="text-ink-2">
        {response?.reason ?? 'The key could not be read'}.
      </p>
      <Button className="mt-3" disabled={!canAct} onClick={onRetry}>
        Read again
      </Button>
    </>
  );
}

/** Returns the client's last response if that was a get of the key's siblings, and it has missed no version. */
function siblingsJustRead(lab: ObservableLab, client: string, key: string): OperationResult | undefined {
  const { result } = formOf(useUiStore.getState(), client).given ?? {};
  const view = lab.trace.latest();
  const read = result && view.requests.recent.get(result.request);
  if (read?.op !== 'get' || read.key !== key || returnedVersions(read).length < 2) return undefined;

  return keyStateOf(view, key).siblings.every(({ dot }) => covers(read.context, dot)) ? result : undefined;
}

/** Reads a key from all reachable replicas, on mount if necessary and on retry. A pending or rejected read has no `response`. */
function useReadAllReplicas(client: string, key: string) {
  const { get } = useActions();
  const lab = useLab();
  const [justRead] = useState(() => siblingsJustRead(lab, client, key));
  const [response, setResponse] = useState(justRead);
  const [isPending, setPending] = useState(justRead === undefined);
  const readAll = useCallback(() => {
    setPending(true);
    setResponse(undefined);
    void get(client, key, { all: true }).then((result) => {
      setResponse(result);
      setPending(false);
    });
  }, [get, client, key]);
  useEffect(() => (justRead === undefined ? readAll() : undefined), [readAll, justRead]);
  return { response, isPending, readAll };
}

interface TypedValue {
  readonly text: string;
  readonly type: ValueType;
}

interface MergedValueProps {
  readonly value: TypedValue;
  readonly read: ParsedValue;
  /** Label describing the prefilled value. */
  readonly about: string;
  /** Another proposed value, and the text of the link that selects it. */
  readonly other: { readonly words: string; readonly value: PlainValue } | undefined;
  readonly onChange: (value: TypedValue) => void;
  /** Further notes and controls, below the value. */
  readonly children: ReactNode;
}

/** Editor for the value that replaces the siblings, prefilled with a proposed merge. */
function MergedValueEditor({ value, read, about, other, onChange, children }: MergedValueProps) {
  const isEmpty = value.text === '';
  const kind = read.ok ? `${read.as}${read.note === undefined ? '' : `. ${read.note}`}` : read.problem;
  return (
    <div className="min-w-0 space-y-1.5">
      <label htmlFor="merged" className="block text-lg leading-tight text-ink-2 small:text-xs">
        {about}
      </label>
      <TextArea
        id="merged"
        rows={1}
        value={value.text}
        onChange={(typed) => onChange({ text: typed, type: value.type })}
        spellCheck={false}
        className="block max-h-[5.5lh] resize-y py-1.5 text-[clamp(0.8125rem,min(1.6vw,3.4dvh),1.5rem)]! leading-snug field-sizing-content"
      />
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs">
        <SegmentedControl
          small
          label="Merged value stored as"
          value={value.type}
          options={TYPES}
          onChange={(type) => onChange({ text: value.text, type })}
        />
        <span className={read.ok || isEmpty ? 'text-ink-2' : 'text-bad'}>{isEmpty ? 'type a value' : kind}</span>
        {other !== undefined && (
          <Button look="link" className="text-sm" onClick={() => onChange(toValueInput(other.value))}>
            {other.words}
          </Button>
        )}
        {children}
      </div>
    </div>
  );
}
