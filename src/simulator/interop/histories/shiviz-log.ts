// Parses a ShiViz log. As in ShiViz's file upload, line 1 may be a regular expression for events and line 2 a delimiter
// between executions.
import { thrownMessage } from '#base/lab-error.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { rejectData } from '../data/data-file';
import { assignColumns, checkEventCount, type Execution, type SpaceTime } from './space-time';

const CLOCK = /\{\s*"(?:[^"\\]|\\.)*"\s*:\s*\d+(?:\s*,\s*"(?:[^"\\]|\\.)*"\s*:\s*\d+)*\s*\}/;
const SAMPLE_LINES = 100;
const DEFAULT_DELIMITER = '=== (?<trace>.*) ===';
const REQUIRED_GROUPS = ['(?<host>', '(?<clock>', '(?<event>'];
const HEADER_SEARCH_LINES = 5;

const findPatternLine = (lines: readonly string[]): number =>
  lines.slice(0, HEADER_SEARCH_LINES).findIndex((line) => line.includes('(?<clock>'));

/** `isNamedAsData` rules out a log that does not describe its own format. */
export function isShiviz(text: string, isNamedAsData: boolean): boolean {
  const lines = text
    .slice(0, 20_000)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '');
  if (findPatternLine(lines) !== -1) return true;
  if (isNamedAsData) return false;
  if (/^=== .* ===$/.test(lines[0] ?? '') && /\{\\?"[^"]+"\s*:\s*\d/.test(text)) return true;
  return lines.filter(hasVectorClock).length * 3 > lines.length;
}

/** Parses a ShiViz log into its executions. Throws LabError `bad-data`. */
export function parseShiviz(text: string) {
  const lines = text.trim().split(/\r\n|\r|\n/);
  const { pattern, delimiter, log } = splitHeader(lines.map((line) => (line.trim() === '' ? '' : line)));

  const executions: Execution[] = [];
  let total = 0;
  let unmatched = 0;
  for (const { name, body } of splitExecutions(log, delimiter)) {
    const { events, rest } =
      pattern === undefined
        ? { events: inferEvents(body), rest: '' }
        : matchEvents(normaliseSpacingIfUnmatched(body, pattern), pattern);
    total += events.length;
    checkEventCount(total);
    unmatched += rest.split('\n').filter((line) => line.trim() !== '').length;
    if (events.length > 0)
      executions.push({ name: name || `Execution ${executions.length + 1}`, diagram: diagramFromClocks(events) });
  }
  if (total === 0)
    return rejectData(
      pattern === undefined
        ? 'no events with vector clocks were found: put the log’s ShiViz regular expression on line 1'
        : 'its regular expression matches no events',
    );
  return {
    format: `ShiViz log (${pattern === undefined ? 'layout inferred' : 'with its own regular expression'})`,
    executions,
    notes: unmatched === 0 ? [] : [`Ignored lines that do not match the regular expression: ${unmatched}.`],
  };
}

function splitHeader(lines: readonly string[]) {
  const at = findPatternLine(lines);
  const pattern = lines[at]?.trim();
  const second = pattern === undefined ? '' : (lines[at + 1]?.trim() ?? '');
  // Line 2 may be a delimiter or the start of the log. A delimiter has regex syntax or is a line such as `===`.
  const isDelimiter =
    /\(\?<|\\[dswS]|\.[*+]|^\^|^\W+$/.test(second) ||
    (second !== '' && !startsWithEvent(lines.slice(at + 1, at + 50), pattern) && lines.includes(second, at + 2));
  return {
    pattern,
    delimiter: isDelimiter ? second : DEFAULT_DELIMITER,
    log: lines.slice(at + (isDelimiter ? 2 : 1)).join('\n'),
  };
}

const startsWithEvent = (lines: readonly string[], pattern = ''): boolean =>
  lines.join('\n').search(compileEventPattern(pattern)) === 0;

/** Anchors the expression to whole lines, as ShiViz does, but tolerates trailing spaces. */
function compileEventPattern(source: string): RegExp {
  try {
    return new RegExp(`^(?:${new RegExp(source).source})[ \\t]*$`, 'gm');
  } catch (thrown) {
    return rejectData(`its ShiViz header is not valid: ${thrownMessage(thrown)}`);
  }
}

/** Trims line ends if the pattern matches nothing, because trailing spaces can break a multi-line pattern. */
function normaliseSpacingIfUnmatched(log: string, pattern: string): string {
  if (compileEventPattern(pattern).test(log)) return log;

  const lines = log.split('\n').map((line) => line.trimEnd());
  return lines.join('\n');
}

function splitExecutions(
  log: string,
  delimiter: string,
): readonly { readonly name: string | undefined; readonly body: string }[] {
  const matches = [...log.matchAll(compileEventPattern(delimiter))];
  return [undefined, ...matches].map((match, i) => ({
    name: match?.groups?.trace,
    body: log.slice(match === undefined ? 0 : match.index + match[0].length, matches[i]?.index),
  }));
}

/** Returns the events that the pattern matches, and the text that it did not match. */
function matchEvents(
  body: string,
  pattern: string,
): { readonly events: readonly ClockedEvent[]; readonly rest: string } {
  const missing = REQUIRED_GROUPS.find((group) => !pattern.includes(group));
  if (missing !== undefined) return rejectData(`its regular expression has no ${missing}…) group`);
  const expression = compileEventPattern(pattern);
  const events: ClockedEvent[] = [];
  for (const { groups: { host = '', clock: clockText = '', event = '' } = {} } of body.matchAll(expression)) {
    const clock = parseClock(clockText);
    if (!clock.has(host.trim()))
      return rejectData(
        `event ${events.length + 1} needs a JSON vector clock that includes its host “${host.slice(0, 40)}”, but has “${clockText.slice(0, 60)}”`,
      );
    checkEventCount(events.push({ host: host.trim(), clock, text: event.trim() }));
  }
  return { events, rest: body.replace(expression, '') };
}

/** Returns an empty clock for invalid text. TLC, the TLA+ model checker, prints clocks with escaped quotes. */
function parseClock(text: string): ReadonlyMap<string, number> {
  const clock = tryParseJson(/^\s*\{\s*\\"/.test(text) ? text.replaceAll('\\"', '"') : text);
  const entries = Object.entries((clock ?? {}) as Record<string, number>);
  return new Map(entries.every(([, count]) => Number.isInteger(count)) ? entries : []);
}

/** True if the line has a vector clock and, outside it, one of its host names. A JSON field's name does not count. */
function hasVectorClock(line: string): boolean {
  const clock = CLOCK.exec(line)?.[0];
  if (clock === undefined) return false;
  const normaliseWords = (text: string): string => ` ${text.replace(/[^\p{L}\p{N}]+/gu, ' ').trim()} `;
  const rest = normaliseWords(line.replace(clock, ' ').replace(/"[^"]*"\s*:/g, ' '));
  return [...parseClock(clock).keys()].some((host) => rest.includes(normaliseWords(host)));
}

/** Parses `alice {"alice":2,"bob":1}`, optionally after GoVector's timestamp. */
function parseHostLine(line: string): { readonly host: string; readonly clock: string } | undefined {
  const clock = CLOCK.exec(line);
  if (clock === null || line.slice(clock.index + clock[0].length).trim() !== '') return undefined;
  const prefix = line.slice(0, clock.index).trim();
  const host = [prefix, prefix.replace(/^\d+\s+/, '')].find((name) => parseClock(clock[0]).has(name));
  return host === undefined ? undefined : { host, clock: clock[0] };
}

/**
 * Reads a log that has no regular expression of its own. The host and clock are either on the event's line or on a
 * separate line before or after it. Throws LabError `bad-data`.
 */
function inferEvents(log: string): readonly ClockedEvent[] {
  const filled = log.split('\n').filter((line) => line.trim() !== '');
  const clockFirst = parseHostLine(filled[0] ?? '') !== undefined;
  // If clocks have their own lines, anything that resembles a clock on another line is event text.
  const hasHostLines = filled.slice(0, SAMPLE_LINES).some((line) => parseHostLine(line) !== undefined);
  const events: ClockedEvent[] = [];
  const counts = new Map<string, number>();
  let words: string[] = [];
  for (const line of filled) {
    const own = parseHostLine(line);
    const inline = hasHostLines ? undefined : CLOCK.exec(line)?.[0];
    if (own === undefined && inline === undefined) {
      const last = events.at(-1);
      if (!clockFirst) words.push(line.trim());
      else if (last !== undefined) events[events.length - 1] = { ...last, text: `${last.text} ${line.trim()}`.trim() };
      continue;
    }
    const clock = parseClock(own?.clock ?? inline ?? '{}');
    const rest = inline === undefined ? '' : line.replace(inline, '').replace(/\s+/g, ' ').trim();
    const host = own?.host ?? inferHost(rest, clock, counts);
    counts.set(host, clock.get(host) ?? 0);
    events.push({ host, clock, text: inline === undefined ? words.join(' ') : rest });
    words = [];
    checkEventCount(events.length);
  }
  return events;
}

/** Guesses which host logged an event: one whose counter grew by one, preferably a host named in the line. */
function inferHost(text: string, clock: ReadonlyMap<string, number>, counts: ReadonlyMap<string, number>): string {
  const next = [...clock.keys()].filter((host) => clock.get(host) === (counts.get(host) ?? 0) + 1);
  return next.find((host) => text.includes(host)) ?? next[0] ?? clock.keys().next().value ?? '';
}

interface ClockedEvent {
  readonly host: string;
  readonly text: string;
  readonly clock: ReadonlyMap<string, number>;
}

const clockSum = ({ clock }: ClockedEvent): number => [...clock.values()].reduce((sum, count) => sum + count, 0);

/** Keeps the file order if it is causal. Otherwise sorts by clock sum, which is consistent with happens-before. */
function inCausalOrder(events: readonly ClockedEvent[]): readonly ClockedEvent[] {
  const seen = new Map<string, number>();
  const isInOrder = events.every(({ host, clock }) => {
    seen.set(host, clock.get(host) ?? 0);
    return [...clock].every(([other, count]) => other === host || count <= (seen.get(other) ?? 0));
  });
  if (isInOrder) return events;
  const sums = new Map(events.map((event) => [event, clockSum(event)]));
  return events.toSorted((a, b) => (sums.get(a) ?? 0) - (sums.get(b) ?? 0));
}

/** Builds a space-time diagram. An event is taken to receive a message if its clock's entry for another host grew. */
function diagramFromClocks(logged: readonly ClockedEvent[]): SpaceTime {
  const events = inCausalOrder(logged);
  const rowOf = new Map<string, number>();
  const known = new Map<string, ReadonlyMap<string, number>>();
  const arrows = events.flatMap(({ host, clock }, to) => {
    rowOf.set(`${clock.get(host)} ${host}`, to);
    const before = known.get(host);
    known.set(host, clock);
    const advanced = [...clock].filter(([other, count]) => other !== host && count > (before?.get(other) ?? 0));
    const from = advanced.flatMap(([other, count]) => rowOf.get(`${count} ${other}`) ?? []);
    // Draw no arrow from a send event that another sender had already seen: it is only an indirect cause.
    const isDirectCause = (row: number): boolean => {
      const { host: sender, clock: sent } = events[row] as ClockedEvent;
      return !from.some((other) => other !== row && (events[other]?.clock.get(sender) ?? 0) >= (sent.get(sender) ?? 0));
    };
    return from.filter(isDirectCause).map((row) => ({ from: row, to }));
  });
  return { ...assignColumns(events), arrows, spans: [] };
}
