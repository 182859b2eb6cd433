// Previews the keys and values in a file before importing them.

import { useContext, useEffect, useRef, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import {
  describeLayout,
  type Entry,
  type ImportOptions,
  type NumberFormat,
  type ParsedData,
  type SkippedEntry,
} from '#simulator/interop/data/data-file.ts';
import { type PutReport, putEntries } from '#simulator/interop/data/put-entries.ts';
import { readDataInWorker } from '#simulator/interop/files/files-client.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { Announced } from '../announcer/announced';
import { showError, toast } from '../browser/toast';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Labelled, Select } from '../components/fields';
import { WorkProgress } from '../components/work-progress';
import { FileHandlersContext } from '../context/file-handlers';
import { useLab } from '../context/lab-context';
import { useCanAct, usePage } from '../context/page-context';
import { toValueInput } from '../format/values';
import { asOneAction } from '../state/action-history';
import { runImport, useIsImporting } from '../state/importing';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { FormatField } from './format-field';

const NUMBERS: Readonly<Record<NumberFormat, string>> = {
  point: '1,234.5',
  comma: '1.234,5',
  digits: 'integers only',
  text: 'keep as text',
};

interface DataPreviewProps {
  readonly name: string;
  readonly format: string;
  readonly onClose: () => void;
}

export function DataPreview({ name, format, onClose }: DataPreviewProps) {
  const [options, setOptions] = useState<ImportOptions>({});
  const { parsed, isReading } = useParsedFile(options);
  const client = useUiStore((ui) => ui.client);
  const canAct = useCanAct();
  const { watching } = usePage();
  const { done, rejected, put, cancel } = useBulkPut(client, onClose);
  const isRead = typeof parsed === 'object';
  const count = isRead ? parsed.entries.length : 0;

  return (
    <DialogFrame
      title={name}
      description={isRead ? describeLayout(format, parsed) : `Format: ${format}.`}
      wide
      onClose={onClose}
      footer={
        done === undefined ? (
          <>
            {isReading && <WorkProgress label="Reading…" done={0} />}
            {!isReading && !canAct && (
              <p className="mr-auto text-ink-2">
                {watching ? 'This tab is read-only.' : 'Go back to now to write these keys.'}
              </p>
            )}
            <Button onClick={onClose}>Close</Button>
            <Button
              look="primary"
              disabled={isReading || count === 0 || !canAct}
              onClick={() => isRead && void put(parsed.entries)}
            >
              Put {isRead ? countOf(count, 'key') : 'keys'}
            </Button>
          </>
        ) : (
          <WorkProgress label="Keys written" done={done / count} onCancel={cancel}>
            {done.toLocaleString('en')} of {count.toLocaleString('en')}
          </WorkProgress>
        )
      }
    >
      {rejected !== undefined && (
        <Announced key={rejected.title} kind="notice" lead={rejected.title} className="mb-4">
          <SkippedRows {...rejected} open />
        </Announced>
      )}
      <fieldset disabled={done !== undefined} className="mb-4 flex flex-wrap gap-x-4 gap-y-2">
        <legend className="sr-only">Import options</legend>
        <FormatField />
        {isRead && <TableOptions parsed={parsed} onChange={(change) => setOptions({ ...options, ...change })} />}
      </fieldset>
      {isRead && (
        <div className="space-y-4">
          {count === 0 && (
            <p role="alert" className="text-bad">
              Nothing can be imported from this file. Check the format and the key.
            </p>
          )}
          {parsed.notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
          <SkippedRows
            title={`${countOf(parsed.skipped.length, 'row')} skipped`}
            all={parsed.skipped}
            open={count === 0}
          />
          <EntryTable entries={parsed.entries} />
        </div>
      )}
      {typeof parsed === 'string' && (
        <p>
          <span role="alert">This file cannot be read: {parsed}.</span>{' '}
          {Object.keys(options).length > 0 && (
            <Button look="link" onClick={() => setOptions({})}>
              Reset to detected options
            </Button>
          )}
        </p>
      )}
    </DialogFrame>
  );
}

interface ParseResult {
  readonly options: ImportOptions;
  /** The file's content, or an error message. */
  readonly parsed: ParsedData | string;
}

/** While `isReading`, `parsed` is the result for the earlier options, if there is one. */
function useParsedFile(options: ImportOptions) {
  const { createWorker } = useContext(FileHandlersContext);
  const [result, setResult] = useState<ParseResult>();
  useEffect(() => {
    let isCurrent = true;
    void readDataInWorker(createWorker, options)
      .catch(thrownMessage)
      .then((parsed) => isCurrent && setResult({ options, parsed }));
    return () => {
      isCurrent = false;
    };
  }, [createWorker, options]);
  return { parsed: result?.parsed, isReading: result?.options !== options };
}

const MAX_ROWS = 8;

function EntryTable({ entries }: { readonly entries: readonly Entry[] }) {
  if (entries.length === 0) return null;
  return (
    <div>
      <table className="w-full table-fixed text-left">
        <thead className="text-xs text-ink-2">
          <tr>
            <th className="w-2/5 pb-1 font-normal sm:w-1/4">Key</th>
            <th className="pb-1 font-normal">Value</th>
          </tr>
        </thead>
        <tbody translate="no" className="font-mono text-xs">
          {entries.slice(0, MAX_ROWS).map(({ key, values }) => (
            <tr key={key} className="border-t border-line align-top">
              <td className="py-1.5 pr-3 break-words">{truncateMiddle(key, 80)}</td>
              <td className="py-1.5 break-words">{values.map(valueText).join(' | ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {entries.length > MAX_ROWS && (
        <p className="border-t border-line pt-1.5 text-ink-2">
          and {(entries.length - MAX_ROWS).toLocaleString('en')} more
        </p>
      )}
    </div>
  );
}

const valueText = (value: PlainValue): string =>
  truncateMiddle(typeof value === 'string' ? `"${value}"` : toValueInput(value).text, 200);

const MAX_SKIPPED_ROWS = 100;

interface SkippedRowsProps {
  readonly title: string;
  readonly all: readonly SkippedEntry[];
  readonly open?: boolean;
}

function SkippedRows({ title, all, open = false }: SkippedRowsProps) {
  if (all.length === 0) return null;
  return (
    <details open={open}>
      <summary className="cursor-pointer">{title}</summary>
      <ul className="mt-1 space-y-0.5 pl-4 text-ink-2">
        {all.slice(0, MAX_SKIPPED_ROWS).map(({ location, reason }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list does not change
          <li key={i} className="break-words">
            {location}: {reason}
          </li>
        ))}
        {all.length > MAX_SKIPPED_ROWS && <li>and {(all.length - MAX_SKIPPED_ROWS).toLocaleString('en')} more</li>}
      </ul>
    </details>
  );
}

interface TableOptionsProps {
  readonly parsed: ParsedData;
  readonly onChange: (change: ImportOptions) => void;
}

/** Controls that override a table's detected key column, header row and number format. */
function TableOptions({ parsed: { columns, key, header, numbers }, onChange }: TableOptionsProps) {
  if (key === undefined) return null;
  return (
    <>
      <Labelled small label="Key column" className="min-w-32">
        <Select
          value={key}
          options={columns.map((name, i) => [i, truncateMiddle(name, 40)])}
          onChange={(value) => onChange({ key: Number(value) })}
        />
      </Labelled>
      {header !== undefined && (
        <Labelled small label="Column headers" className="min-w-32">
          <Select
            value={header}
            options={headerRowOptions(Math.max(10, header))}
            onChange={(value) => onChange({ header: Number(value), key: undefined })}
          />
        </Labelled>
      )}
      {numbers !== undefined && (
        <Labelled small label="Numbers" className="min-w-32">
          <Select
            value={numbers}
            options={Object.entries(NUMBERS)}
            onChange={(value) => onChange({ numbers: value as NumberFormat })}
          />
        </Labelled>
      )}
    </>
  );
}

const headerRowOptions = (lastRow: number) =>
  Array.from({ length: lastRow + 1 }, (_, row) => [row, row === 0 ? 'none' : `in row ${row}`] as const);

function summaryOf({ stored, rejected }: PutReport, total: number): string {
  const written = `${stored.toLocaleString('en')} of ${countOf(total, 'key')} written.`;
  return stored + rejected.length < total ? `The import was cancelled: ${written}` : written;
}

/** Each step of the progress bar costs a layout and a frame. */
const PROGRESS_STEPS = 50;

/** Writes imported entries to the cluster. Calls `onStored` only if none was rejected and the user did not cancel. */
function useBulkPut(client: string, onStored: () => void) {
  const lab = useLab();
  /** Number of entries written so far; undefined when idle. */
  const [done, setDone] = useState<number>();
  const [rejected, setRejected] = useState<SkippedRowsProps>();
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);

  const put = async (entries: readonly Entry[]): Promise<void> => {
    controller.current = new AbortController();
    const { signal } = controller.current;
    setRejected(undefined);
    setDone(0);
    let shownAt = 0;
    const resumeViews = () => useIsImporting.setState(false);
    signal.addEventListener('abort', resumeViews);
    const onProgress = (count: number): void => {
      // At the user's own speed, which returns after the last put, each put's caption would be waiting to be read.
      if (count === entries.length) resumeViews();
      if (count - shownAt < entries.length / PROGRESS_STEPS) return;
      shownAt = count;
      setDone(count);
    };

    const [first] = entries;
    useUiStore.getState().select({ selectedRequest: undefined });
    if (first !== undefined) setKey(first.key);

    useIsImporting.setState(true);
    try {
      const name = `the import of ${countOf(entries.length, 'key')}`;
      const write = () => putEntries(lab, client, entries, { signal, onProgress });
      const report = await runImport(lab, () => asOneAction(lab, name, write));
      const summary = summaryOf(report, entries.length);
      const all = report.rejected.map(({ key, reason }) => ({ location: key, reason }));
      if (all.length > 0) setRejected({ title: `${summary} Rejected:`, all });

      // After a cancellation, the dialog that lists the rejected keys may have been closed.
      if (all.length === 0) toast(summary);
      else if (signal.aborted) toast.error(`${summary} ${countOf(all.length, 'key')} rejected.`);
      if (all.length === 0 && !signal.aborted) onStored();
    } catch (thrown) {
      if (lab.status().phase !== 'closed') showError(thrown); // otherwise its cluster has been replaced
    }
    resumeViews();
    setDone(undefined);
  };
  return { done, rejected, put, cancel: () => controller.current?.abort() };
}
