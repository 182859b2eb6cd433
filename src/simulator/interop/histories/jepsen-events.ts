// Parses a Jepsen history from EDN, JSON, JSON Lines, history.txt or jepsen.log.
import { rejectData } from '../data/data-file';
import { parseJsonDocuments } from '../data/json-documents';
import { isObject } from '../data/records';
import { ednText, parseEdn, withoutTag } from './edn';
import { checkEventCount, MAX_EVENTS } from './space-time';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

export interface JepsenEvent {
  readonly process: string;
  readonly type: (typeof TYPES)[number];
  /** The operation's name. Transaction histories may omit it. */
  readonly f: string | undefined;
  readonly key?: unknown;
  /** Null stands for EDN's nil. */
  readonly value: unknown;
  /** True for a Maelstrom "final" read, which is made after all faults have healed. */
  readonly isFinal?: boolean;
}

interface JepsenEvents {
  readonly syntax: 'EDN' | 'JSON' | 'jepsen.log' | 'text';
  readonly events: readonly JepsenEvent[];
  readonly notes: readonly string[];
}

const SAMPLE_CHARACTERS = 50_000;
const COLUMNS = String.raw`:?([\w-]+)[ \t]+:(invoke|ok|fail|info)[ \t]+:?(\S+)[ \t]*(.*)`;
const TEXT_EVENT = new RegExp(String.raw`^[ \t]*${COLUMNS}`, 'm');
/** Matches an operation in jepsen.log. Some Jepsen forks print a timestamp in brackets after the logger's name. */
const LOGGED_EVENT = new RegExp(
  String.raw`jepsen\.(?:util|print|generator\.interpreter)(?::| -)?[ \t]+(?:\[[\d ]+\] )?${COLUMNS}`,
);
/** Recognises a jepsen.log by its start-up lines, even if the test failed before any operation ran. */
const LOG_START = /\bINFO\s.{0,100}\bjepsen\.(?:core|cli)\b/;
/** Matches a line that begins with the EDN map of an invocation. */
const EDN_INVOCATION = /^[ \t[(]*(?:#[\w.$]+ ?)?\{(?=:)(?=.*:process\s).*:type\s+:invoke\b/m;

function detectSyntax(text: string): JepsenEvents['syntax'] | undefined {
  const sample = text.slice(0, SAMPLE_CHARACTERS).replace(/^[ \t[(]*;.*/gm, '');
  if (/^[\s[(]*(?:#[\w.$]+\s*)?\{\s*:[a-z]/.test(sample)) return 'EDN';
  if (/^[\s[]*\{\s*"/.test(sample))
    return /"type"\s*:\s*":?invoke"/.test(sample) && /"(?:process|f)"\s*:/.test(sample) ? 'JSON' : undefined;
  if (LOGGED_EVENT.test(text)) return 'jepsen.log';
  if (TEXT_EVENT.test(sample)) return 'text';
  if (LOG_START.test(sample)) return 'jepsen.log';
  // A history below a title or a shell prompt must be rejected as one. Its commas would let it pass for a table.
  return EDN_INVOCATION.test(sample) ? 'EDN' : undefined;
}

export const isJepsen = (text: string): boolean => detectSyntax(text) !== undefined;

/**
 * Decodes a jepsen.log that is not valid UTF-8, such as one with a Windows error message. Returns undefined for any
 * other file, or if an operation's line has invalid bytes.
 */
export function decodeJepsenLog(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder().decode(bytes);
  const isDamagedOperationLine = (line: string) => /[\ufffd\0]/.test(line) && LOGGED_EVENT.test(line);
  return detectSyntax(text) === 'jepsen.log' && !text.split(/[\r\n]/).some(isDamagedOperationLine) ? text : undefined;
}

/** Parses a Jepsen history in any supported syntax. Throws LabError `bad-data`. */
export function parseJepsen(text: string): JepsenEvents {
  const syntax = detectSyntax(text) ?? (/^\s*[[{]/.test(text) ? 'JSON' : 'text');
  const { events, notes } =
    syntax === 'EDN' || syntax === 'JSON'
      ? { events: parseEventMaps(text, syntax), notes: [] }
      : parseEventLines(text, syntax);
  return events.length === 0 ? rejectData('it contains no Jepsen operations') : { syntax, events, notes };
}

function parseEventMaps(text: string, syntax: 'EDN' | 'JSON'): readonly JepsenEvent[] {
  const values =
    syntax === 'EDN'
      ? (parseEdn(text) ?? rejectData('its EDN has unbalanced brackets or quotes: check whether the file is truncated'))
      : parseJsonDocuments(text, false, MAX_EVENTS).documents.map(({ value }) => value);
  const maps = values.flatMap((value) => fieldsOf(value).history ?? value);
  checkEventCount(maps.length);
  return maps.map((map, i) => {
    const { process, type: typeName, f, key, value, 'final?': final } = fieldsOf(map);
    const type = TYPES.find((name) => name === keywordName(typeName));
    if (process === undefined || type === undefined)
      return rejectData(
        `entry ${i + 1} is not a Jepsen operation: it needs a :process and a :type (${TYPES.join(', ')})`,
      );
    return {
      process: keywordName(process),
      type,
      f: f === undefined || f === null ? undefined : keywordName(f),
      key,
      value: (syntax === 'EDN' ? withoutTag(value) : value) ?? null,
      isFinal: final === true,
    };
  });
}

/** Strips the leading colon that some EDN-to-JSON converters leave on keywords. */
const keywordName = (value: unknown): string =>
  typeof value === 'object' ? ednText(value) : String(value).replace(/^:/, '');

function fieldsOf(tagged: unknown): Readonly<Record<string, unknown>> {
  const map = withoutTag(tagged);
  if (map instanceof Map) return Object.fromEntries(map);
  return isObject(map) ? map : {};
}

function parseEventLines(text: string, syntax: 'jepsen.log' | 'text'): Omit<JepsenEvents, 'syntax'> {
  // In jepsen.log, require the logger prefix, because the final analysis may repeat operations without it.
  const pattern = syntax === 'text' ? TEXT_EVENT : LOGGED_EVENT;
  const events: JepsenEvent[] = [];
  const ignored: number[] = [];
  let isFinal = false;
  const isMaelstrom = text.includes('maelstrom.');
  for (const [i, line] of text.split(/\r\n|\r|\n/).entries()) {
    const [, process, typeName, f, rest = ''] = pattern.exec(line) ?? [];
    const type = TYPES.find((name) => name === typeName);
    if (process === undefined || type === undefined) {
      if (events.length > 0 && /jepsen\.core\W+Running test/.test(line))
        return rejectData(`a second test starts on line ${i + 1}: split the log there`);
      if (syntax === 'text' && /^\s*\d+\s+:/.test(line))
        return rejectData(`line ${i + 1} is not a complete Jepsen operation`);
      // Logs omit the :final? field, so treat everything after Maelstrom's recovery message as final.
      isFinal ||= isMaelstrom && line.includes('Waiting for recovery');
      if (line.trim() !== '') ignored.push(i + 1);
      continue;
    }
    const [column = ''] = rest.split('\t', 1);
    // The checker does not use the value of a failed or indeterminate completion, which may be free text.
    const [value = null] =
      parseEdn(column) ??
      (type === 'fail' || type === 'info' ? [column] : rejectData(`the value on line ${i + 1} is not valid EDN`));
    checkEventCount(events.push({ process, type, f: f === 'nil' ? undefined : f, value, isFinal }));
  }
  const isExpected = syntax === 'jepsen.log' || ignored.length === 0;
  return {
    events,
    notes: isExpected
      ? []
      : [`Ignored lines that are not operations: ${ignored.length}, starting at line ${ignored[0]}.`],
  };
}
