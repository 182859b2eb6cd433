// Shows an imported log or history as a space-time diagram. A history also gets a linearizability verdict.

import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { checkHistoryInWorker, minimiseInWorker } from '#simulator/interop/files/files-client.ts';
import type { HistoryVerdict } from '#simulator/interop/histories/check-history.ts';
import type { HistoryFile } from '#simulator/interop/histories/history-file.ts';
import {
  DEFAULT_BUDGET_SECONDS,
  describeMinimisation,
  type Minimisation,
  runMinimisation,
} from '#simulator/interop/histories/minimisation.ts';
import { filterRows, type SpaceTime } from '#simulator/interop/histories/space-time.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Checkbox, Input, Labelled, Select } from '../components/fields';
import { FileHandlersContext } from '../context/file-handlers';
import { SpaceTimeDiagram } from '../views/space-time/space-time-diagram';
import { FormatField } from './format-field';

const SYMBOLS = { true: '✓', false: '✗', undefined: '?' } as const;
const COLOURS = { true: 'text-ok', false: 'text-bad', undefined: 'text-ink-2' } as const;

interface HistoryDialogProps {
  readonly name: string;
  readonly file: HistoryFile;
  readonly isCheckable: boolean;
  readonly onClose: () => void;
}

export function HistoryDialog({ name, file: { format, executions, notes }, isCheckable, onClose }: HistoryDialogProps) {
  const [shown, setShown] = useState(0);
  const [onlyMarked, setOnlyMarked] = useState(false);
  const [initial, setInitial] = useState<string>();
  const check = useHistoryCheck(initial);

  // Highlight the counterexample's rows only after minimisation ends, because each change scrolls the diagram.
  const rows = check.minimisation?.state === 'running' ? undefined : check.minimisation?.rows;
  const whole = executions[shown]?.diagram as SpaceTime;
  const isFiltered = onlyMarked && rows !== undefined;
  const { diagram, marks } = useMemo(
    () => (isFiltered ? filterRows(whole, new Set(rows)) : { diagram: whole, marks: new Set(rows) }),
    [whole, rows, isFiltered],
  );

  return (
    <DialogFrame
      title={name}
      description={`${format}, ${countOf(whole.rows.length, 'event')}. Time runs downwards.`}
      wide="full"
      readOnly
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <div className="mb-3 space-y-3">
        {isCheckable && <CheckStatus {...check} />}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
        <div className="flex flex-wrap items-end gap-x-4 gap-y-2">
          <FormatField />
          {isCheckable && <InitialValueForm onSubmit={setInitial} />}
          {executions.length > 1 && (
            <Labelled small label="Execution" className="min-w-32">
              <Select
                value={shown}
                options={executions.map((execution, i) => [i, truncateMiddle(execution.name, 40)])}
                onChange={(value) => setShown(Number(value))}
              />
            </Labelled>
          )}
          {rows !== undefined && (
            <Checkbox className="min-h-8 gap-2" checked={onlyMarked} onChange={setOnlyMarked}>
              Show only the counterexample
            </Checkbox>
          )}
        </div>
      </div>
      <SpaceTimeDiagram key={`${shown} ${isFiltered}`} diagram={diagram} marked={marks} />
    </DialogFrame>
  );
}

function CheckStatus({ verdict, minimisation, cancel }: CheckState & { readonly cancel: () => void }) {
  const outcome = `${verdict?.valid}` as const;
  return (
    <div className="space-y-1 break-words">
      <p role="status" className="flex gap-2">
        <span aria-hidden className={`font-semibold ${COLOURS[outcome]}`}>
          {SYMBOLS[outcome]}
        </span>
        <span className="min-w-0">{verdict?.message ?? 'Checking the history…'}</span>
      </p>
      <p className="text-ink-2">{verdict?.assumptions.join(' ')}</p>
      {minimisation !== undefined && (
        <p className="flex items-center gap-3 text-ink-2 tabular-nums">
          {minimisation.state === 'running' && <Button onClick={cancel}>Cancel</Button>}
          {describeMinimisation(minimisation)}
        </p>
      )}
    </div>
  );
}

/** Asks for the initial value of a history's registers, as EDN text. An empty field submits undefined. */
function InitialValueForm({ onSubmit }: { readonly onSubmit: (initial: string | undefined) => void }) {
  const [text, setText] = useState('');
  return (
    <form
      className="flex items-end gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(text.trim() || undefined);
      }}
    >
      <Labelled small label="Initial value" className="w-28">
        <Input value={text} placeholder="nil" onChange={setText} />
      </Labelled>
      <Button type="submit">Check again</Button>
    </form>
  );
}

interface CheckState {
  /** Undefined while the check is running. */
  readonly verdict?: HistoryVerdict | undefined;
  readonly minimisation?: Minimisation;
}

/**
 * Checks the open history in the file worker, then minimises its counterexample. Checks again whenever `initial`
 * changes. `cancel` keeps the smallest counterexample so far.
 */
function useHistoryCheck(initial: string | undefined): CheckState & { readonly cancel: () => void } {
  const { createWorker } = useContext(FileHandlersContext);
  const [state, setState] = useState<CheckState>({});
  const controller = useRef<AbortController>(undefined);
  useEffect(() => {
    const own = new AbortController();
    controller.current = own;
    let isCurrent = true;
    const setStateIfCurrent = (next: CheckState): void => {
      if (isCurrent) setState(next);
    };
    const check = async (): Promise<void> => {
      setStateIfCurrent({});
      const verdict = await checkHistoryInWorker(createWorker, initial);
      setStateIfCurrent({ verdict });
      if (verdict?.valid !== false || !isCurrent) return;
      const onProgress = (minimisation: Minimisation): void => setStateIfCurrent({ verdict, minimisation });
      onProgress(
        await runMinimisation(() => minimiseInWorker(createWorker), {
          signal: own.signal,
          budgetSeconds: DEFAULT_BUDGET_SECONDS,
          onProgress,
        }),
      );
    };
    check().catch((thrown: unknown) => {
      const message = `The check failed: ${thrownMessage(thrown).replace(/\.$/, '')}.`;
      setStateIfCurrent({ verdict: { valid: undefined, linearizable: undefined, message, assumptions: [] } });
    });
    return () => {
      isCurrent = false;
      own.abort();
    };
  }, [createWorker, initial]);
  return { ...state, cancel: () => controller.current?.abort() };
}
