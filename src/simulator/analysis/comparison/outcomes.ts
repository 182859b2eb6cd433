// The table of a short, hand-made run: what each design answered to each request, and what each key finally holds.
import type { LabTime, RequestId } from '#base/ids.ts';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ValueSummary } from '../../trace/events/event';
import { keyStateOf, replicaStatus } from '../../trace/facts/replicas';
import { OUTCOME_WORDS } from '../../trace/text/outcome-words';
import { countText, timeSpanText } from '../../trace/text/units';
import { valueLabel } from '../../trace/text/value-label';
import { kindOfMark } from '../../trace/traffic/outcomes';
import type { ClusterView, MarkKind, RequestView, TrafficMark } from '../../trace/views/views';

/** One step or command of a scenario. A step that only waits is neither logged nor skipped. */
export interface Action {
  readonly text: string;
  readonly logged?: LoggedCommand;
  /** The reason why the design could not apply it. */
  readonly skipped?: string | undefined;
}

export interface Cell {
  readonly kind: MarkKind | 'fault' | 'skipped';
  /** Names the cell's line. */
  readonly label: string;
  readonly text: string;
  readonly detail?: string | undefined;
  /** Equal for cells that a client could not tell apart, except by their latency. */
  readonly signature: string;
  /** Where the laboratory opens. Without a time, at the end. */
  readonly place: { readonly at?: LabTime; readonly request?: RequestId; readonly key?: string };
}

export interface Outcomes {
  /** By the action's position in the scenario. */
  readonly actions: ReadonlyMap<number, Cell>;
  readonly keys: ReadonlyMap<string, Cell>;
}

const MAX_ACTIONS = 150;
const VALUE_CHARACTERS = 32;
const MAX_LISTED_VALUES = 3;

const READ_PREFIXES: Partial<Record<MarkKind, string>> = { stale: 'stale: ', backward: 'went backwards: ' };

type Values = readonly (ValueSummary | undefined)[];

/** Returns undefined if the run is too long for a table. */
export function outcomesOf(actions: readonly Action[], view: ClusterView): Outcomes | undefined {
  if (actions.filter(({ logged, skipped }) => logged ?? skipped).length > MAX_ACTIONS) return undefined;

  const marks = new Map(view.traffic.slices.flatMap((slice) => slice.marks.map((mark) => [mark.request, mark])));
  const cells = new Map<number, Cell>();
  const above: RequestView[] = [];
  const openAt = (at: number) => above.filter(({ answeredAt }) => answeredAt === undefined || answeredAt > at);

  for (const [i, { text: label, logged, skipped }] of actions.entries()) {
    if (skipped !== undefined)
      cells.set(i, { kind: 'skipped', label, text: 'skipped', detail: skipped, signature: 'skipped', place: {} });
    if (logged === undefined) continue;

    const { at, command } = logged;
    if (command.kind !== 'Request') {
      const detail = openAt(at).length > 0 ? 'before a request above was answered' : undefined;
      cells.set(i, { kind: 'fault', label, text: 'applied', detail, signature: '', place: { at } });
      continue;
    }

    const request = view.requests.recent.get(command.request.request);
    const unanswered: Cell = { kind: 'unanswered', label, text: 'no response', signature: 'none', place: { at } };
    const cell = (request && responseCell(request, marks.get(request.request), view)) ?? unanswered;
    // The lines suggest an order, which requests that overlap do not have.
    const overlaps = request && openAt(request.startedAt).some(({ op, key }) => op !== 'get' && key === request.key);
    const notes = [cell.detail, overlaps && 'sent before a write above was answered'];
    cells.set(i, { ...cell, detail: notes.filter(Boolean).join('; ') });
    if (request !== undefined) above.push(request);
  }

  const written = [...view.requests.recent.values()].flatMap(({ op, key }) => (op === 'get' ? [] : key));
  return { actions: cells, keys: new Map([...new Set(written)].map((key) => [key, keyCell(key, view)])) };
}

function responseCell(response: RequestView, mark: TrafficMark | undefined, view: ClusterView): Cell | undefined {
  const { request, op, key, client, via, outcome, startedAt, answeredAt, merged, siblings = [] } = response;
  if (answeredAt === undefined) return undefined;

  const written = op === 'put' ? ` = ${valuesText([response.value], key, view)}` : '';
  const label = `${client === undefined ? op : `${client} ${op}s`} ${key}${written}${via === 'lab' ? '' : ` via ${via}`}`;
  const cell = { label, place: { at: answeredAt, request, key } };
  if (outcome !== 'ok') {
    const text = outcome === 'unknown' ? OUTCOME_WORDS.unknown.label : 'rejected';
    return { ...cell, kind: 'failed', text, detail: response.reason, signature: outcome };
  }

  const kind = mark === undefined ? 'ok' : kindOfMark(mark);
  const detail = timeSpanText(mark?.latencyUs ?? answeredAt - startedAt);
  if (kind === 'lost') return { ...cell, kind, text: 'acknowledged, later lost', detail, signature: kind };
  if (op !== 'get') return { ...cell, kind: 'ok', text: 'acknowledged', detail, signature: outcome };

  const values = merged === undefined ? siblings.map(({ value }) => value) : [merged.value];
  const prefix = READ_PREFIXES[kind] ?? '';
  return {
    ...cell,
    kind,
    text: prefix + valuesText(values, key, view),
    detail,
    signature: prefix + signatureOf(values),
  };
}

function keyCell(key: string, view: ClusterView): Cell {
  const state = keyStateOf(view, key);
  const values = state.siblings.map(({ value }) => value);
  const current = state.nodes.filter((node) => replicaStatus(state, node).lacks.length === 0).length;
  const doAgree = values.length === 0 || current >= Math.max(state.nodes.length, view.cluster.settings?.n ?? 0);
  return {
    kind: values.length > 1 ? 'siblings' : 'ok',
    label: `${key} finally holds`,
    text: valuesText(values, key, view),
    detail: doAgree ? undefined : 'replicas still differ',
    signature: signatureOf(values),
    place: { key },
  };
}

function valuesText(values: Values, key: string, view: ClusterView): string {
  if (values.every((value) => value === undefined)) return 'nothing';

  const others = [...(view.versions.get(key)?.versions.values() ?? [])].map(({ value }) => value);
  const listed = values.slice(0, MAX_LISTED_VALUES).map((value) => {
    const text = valueLabel(value, values.length > 1 ? values : others, VALUE_CHARACTERS);
    return value === undefined || text.includes('"') ? text : `“${text}”`;
  });
  if (values.length > listed.length) listed.push('…');
  return values.length === 1 ? listed.join() : `${countText(values.length, 'sibling')}:\n${listed.join('\n')}`;
}

/** Equal for the same values in any order. */
export function signatureOf(values: Values): string {
  if (values.every((value) => value === undefined)) return '';
  return values
    .map((value) => value?.digest ?? 'deleted')
    .sort()
    .join();
}

export interface OutcomeLine {
  readonly id: string;
  readonly label: string;
  readonly isFinal: boolean;
  readonly differs: boolean;
  /** One for each design. Undefined where the design has no result. */
  readonly cells: readonly (Cell | undefined)[];
}

/** Lines up the designs' outcomes. */
export function outcomeLines(designs: readonly (Outcomes | undefined)[]): readonly OutcomeLine[] {
  const lineOf = (id: string, isFinal: boolean, cellIn: (design: Outcomes) => Cell | undefined): OutcomeLine => {
    const cells = designs.map((design) => design && cellIn(design));
    const present = cells.filter((cell) => cell !== undefined);
    const label = (present.find(({ kind }) => kind !== 'skipped') ?? present[0])?.label ?? '';
    return { id, label, isFinal, cells, differs: new Set(present.map(({ signature }) => signature)).size > 1 };
  };

  const positions = new Set(designs.flatMap((design) => [...(design?.actions.keys() ?? [])]));
  const keys = new Set(designs.flatMap((design) => [...(design?.keys.keys() ?? [])]));
  return [
    ...[...positions].sort((a, b) => a - b).map((i) => lineOf(String(i), false, ({ actions }) => actions.get(i))),
    ...[...keys].map((key) => lineOf(`key ${key}`, true, (design) => design.keys.get(key))),
  ];
}
