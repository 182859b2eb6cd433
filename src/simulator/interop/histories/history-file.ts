// Opens a Jepsen history or a ShiViz log.
import { isJsonOrJsonLines } from '../data/json-documents';
import { checkHistory, type HistoryCheck } from './check-history';
import { ednText } from './edn';
import { isJepsen, type JepsenEvent, parseJepsen } from './jepsen-events';
import { isShiviz, parseShiviz } from './shiviz-log';
import { assignColumns, type Execution, type SpaceTime, type Span } from './space-time';

const OUTCOME_SYMBOLS = { invoke: '', ok: '✓', fail: '✗', info: '?' } as const;

export interface HistorySource {
  readonly format: 'jepsen' | 'shiviz';
  readonly text: string;
}

export interface HistoryFile {
  /** Display name of the format. */
  readonly format: string;
  /** The separate runs recorded in the file. A Jepsen history has exactly one. */
  readonly executions: readonly Execution[];
  readonly notes: readonly string[];
}

export interface ParsedHistory {
  readonly file: HistoryFile;
  /** Checks the history, given the registers' initial value in EDN. Absent for ShiViz logs, which lack operations. */
  readonly check?: (initial?: string) => HistoryCheck;
}

export function detectHistoryFormat(text: string, name = ''): HistorySource['format'] | undefined {
  if (isJepsen(text)) return 'jepsen';

  // A table or a damaged JSON file can have objects that look like vector clocks.
  const isNamedAsData = /\.([ct]sv|jsonl?|ndjson)$/i.test(name);
  return isShiviz(text, isNamedAsData) && !isJsonOrJsonLines(text) ? 'shiviz' : undefined;
}

/** Throws LabError `bad-data` if the text is invalid. */
export function parseHistory({ format, text }: HistorySource): ParsedHistory {
  if (format === 'shiviz') return { file: parseShiviz(text) };
  const { syntax, events, notes } = parseJepsen(text);
  const diagram = jepsenDiagram(events);
  return {
    file: { format: `Jepsen history (${syntax})`, executions: [{ name: '', diagram }], notes },
    check: (initial) => checkHistory(events, diagram.spans, initial),
  };
}

function jepsenDiagram(events: readonly JepsenEvent[]): SpaceTime {
  const rows = events.map(({ process, type, f, key, value }) => {
    const parts = [
      f,
      key === undefined ? '' : ednText(key),
      value === null && type === 'invoke' ? '' : ednText(value),
      OUTCOME_SYMBOLS[type],
    ];
    return { host: process, text: parts.filter(Boolean).join(' ') };
  });
  return { ...assignColumns(rows), arrows: [], spans: pairEvents(events) };
}

/** Pairs each invocation with the next event of its process, and returns the pairs in invocation order. */
function pairEvents(events: readonly JepsenEvent[]): readonly Span[] {
  const pending = new Map<string, { from: number; to: number | undefined }>();
  const spans: Span[] = [];
  for (const [row, { process, type }] of events.entries()) {
    const open = pending.get(process);
    pending.delete(process);
    if (type === 'invoke') {
      const span = { from: row, to: undefined };
      pending.set(process, span);
      spans.push(span);
    } else if (open !== undefined && type !== 'info') open.to = row;
  }
  return spans;
}
