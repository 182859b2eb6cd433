// The model of the edit table: one row for each edited place, the worst first, and the fields that nobody changed.
import { countOf } from '#base/text/count-of.ts';
import { truncateEnd } from '#base/text/truncate.ts';
import type { Expectation } from '../conflicts/checker/expected';
import { judgedPlaces } from '../conflicts/checker/judged-places';
import { isStamp, type MergeOutcome, rankOfPlace } from '../conflicts/checker/own-conflict';
import { titleOf } from '../conflicts/checker/plain-words';
import { readResult } from '../conflicts/checker/read-result';
import type { Tone } from '../conflicts/checker/verdict';
import { inferContainerSpec } from '../conflicts/model/containers';
import { withoutIgnoredFields } from '../conflicts/model/declarations';
import { inSameOrder } from '../conflicts/model/diff';
import { editedPlaces } from '../conflicts/model/edit-outcomes';
import { type EditedPlace, isWithin, type Move, type PlaceStep, valueAt } from '../conflicts/model/edited-place';
import {
  type Conflict,
  entriesOf,
  isArray,
  isList,
  isObject,
  isSame,
  itemId,
  keyFields,
  textOf,
} from '../conflicts/model/field';
import type { JsonStrings } from '../conflicts/model/json-strings';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { NAMES } from '../conflicts/model/occurrences';
import { contentOf, literalText } from '../conflicts/model/tagged';
import {
  changeLines,
  itemsLine,
  type Line,
  label,
  pathText,
  shortText,
  textLines,
  type Value,
  valueLines,
} from './cell-content';
import { type Remark, remark, remarksOn } from './row-remarks';

export interface Cell {
  readonly lines: readonly Line[];
  /** The sibling whose colour fills the cell. */
  readonly side?: number | undefined;
  /** Set for an edit that the result lacks. */
  readonly loss?: Tone | undefined;
}

/** The cells of a row, in the order of the columns. */
interface Cells {
  readonly base: Cell;
  readonly sides: readonly Cell[];
  readonly result: Cell;
  readonly expected: Cell | undefined;
}

export interface EditRow extends Cells {
  readonly at: string;
  /** The path of the list or object that the row is in. Empty at the top of the document. */
  readonly group: string;
  readonly name: string;
  /** The title of the item that the row is about. */
  readonly title: string | undefined;
  /** For an item of a short list of plain values: that list in each version. */
  readonly list: Cells | undefined;
  readonly remarks: readonly Remark[];
  /** That of the worst remark. Undefined if the row is not judged. */
  readonly tone: Tone | undefined;
  /** For a text: its versions, for the word diff. */
  readonly texts: { readonly base: string; readonly sides: readonly Value[]; readonly result: Value } | undefined;
}

export interface TableInput {
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
  readonly json: JsonStrings | undefined;
  readonly model: ModelSpec;
  /** If there is one, it decides which rows are wrong, together with the declarations. */
  readonly expectation: Expectation | undefined;
  /** True if the result may not be the function's fault, so that no row is judged. */
  readonly isDoubtful: boolean;
}

/** The whole versions, or their parts at one place. */
interface Versions extends Conflict {
  readonly merged: Value;
  readonly expected: Value;
}

interface Table extends Versions, Pick<TableInput, 'model' | 'expectation'> {
  readonly hasResult: boolean;
  readonly isJudged: boolean;
}

const MAX_LISTED_LENGTH = 70;
const MAX_COPIES = 2;
const TEXT_START_LENGTH = 40;
const TONE_ORDER: readonly (Tone | undefined)[] = ['bad', 'neutral', 'warning', undefined, 'good'];

const wordCell = (word: string): Cell => ({ lines: [[label(word)]] });

function partsAt({ base, siblings, merged, expected }: Versions, steps: readonly PlaceStep[]): Versions {
  const partOf = (value: Value) => valueAt(value, steps);
  return { base: partOf(base), siblings: siblings.map(partOf), merged: partOf(merged), expected: partOf(expected) };
}

/** The parts at a place, or at the start of its steps. Each version has a moved item at its new place or its old one. */
function partsOf({ move, kind, steps }: EditedPlace, table: Versions, length = steps.length): Versions {
  if (move === undefined || length < move.to.length) return partsAt(table, steps.slice(0, length));

  const inner = kind === 'moved' ? [] : steps.slice(move.to.length, length);
  const partOf = (value: Value) => valueAt(valueAt(value, move.to) ?? valueAt(value, move.from), inner);
  const { base, siblings, merged, expected } = table;
  return { base: partOf(base), siblings: siblings.map(partOf), merged: partOf(merged), expected: partOf(expected) };
}

function namesOf(place: EditedPlace, table: Table): Pick<EditRow, 'group' | 'name' | 'title'> {
  const { steps, kind, list } = place;
  if (kind === 'order') {
    const name = list?.key === undefined ? 'order' : `order, by ${keyFields(list).join(', ')}`;
    return { group: pathText(steps), name, title: undefined };
  }

  const item = steps.findLastIndex(({ spec }) => isList(spec));
  const start = item < 0 ? Math.max(0, steps.length - 1) : item;
  const { base, siblings } = partsOf(place, table, item + 1);
  const title = item >= 0 && item < steps.length - 1 ? [base, ...siblings].map(titleOf).find(Boolean) : undefined;
  return { group: pathText(steps.slice(0, start)), name: pathText(steps.slice(start)) || 'whole value', title };
}

/** Each version's items in one line. An item that a side added has that side's colour. */
function listCells(parts: Versions, spec: PlaceStep['spec'], table: Table): Cells {
  const idsOf = (value: Value) => [...entriesOf(spec, contentOf(value)).keys()];
  const old = new Set(idsOf(parts.base));
  const sides = parts.siblings.map(idsOf);
  const merged = idsOf(parts.merged);
  const adderOf = (id: string) => {
    const adders = [...sides.keys()].filter((side) => sides[side]?.includes(id));
    return old.has(id) || adders.length !== 1 ? undefined : adders[0];
  };

  const shared = [[...old], ...sides, merged].filter((ids) => ids.length > 0);
  const common = shared.map((ids) => ids.filter((id) => shared.every((other) => other.includes(id))));
  const focus = common[0]?.findIndex((id, i) => common.some((ids) => ids[i] !== id));
  const cellOf = (value: Value): Cell => {
    const items = contentOf(value);
    if (!isArray(items)) return { lines: valueLines(value, { all: [], keys: [] }) };
    return {
      lines: [
        itemsLine(
          items.map((item) => itemId(spec, item)),
          adderOf,
          focus,
        ),
      ],
    };
  };
  return {
    base: cellOf(parts.base),
    sides: parts.siblings.map(cellOf),
    result: cellOf(parts.merged),
    expected: table.expectation && cellOf(parts.expected),
  };
}

function textCells({ text }: EditedPlace, { base, siblings, merged, expected }: Versions, table: Table): Cells {
  const old = String(base);
  const changes = (text?.changes ?? []).map((one) => ({
    ...one,
    side: one.sibling,
    isLost: table.isJudged && one.loss === 'lost',
  }));
  const cellOf = (value: Value): Cell => ({
    lines: typeof value === 'string' ? textLines(old, value, changes) : valueLines(value, { all: [], keys: [] }),
  });
  const sideCell = (value: Value, side: number): Cell => {
    const own = changes.filter((one) => one.side === side);
    return own.length === 0 ? cellOf(value) : { lines: changeLines(old, own) };
  };
  const start = truncateEnd(old.trim().split(/\r?\n/, 1).join(), TEXT_START_LENGTH);
  const size = start === old ? [] : [[label(countOf(old.length, 'character'))]];
  return {
    base: { lines: [[{ text: literalText(start) }], ...size] },
    sides: siblings.map(sideCell),
    result: cellOf(merged),
    expected: table.expectation && cellOf(expected),
  };
}

function valueCells(place: EditedPlace, { base, siblings, merged, expected }: Versions, table: Table): Cells {
  const { steps, edits, kind } = place;
  const keys = steps.slice(-1).flatMap(({ spec }) => keyFields(spec));
  const context = { all: [base, ...siblings, merged, expected], keys };
  const cellOf = (value: Value): Cell => ({ lines: valueLines(value, context) });
  const showsChange = edits.length > 1 && typeof base === 'number' && !isStamp(place.at);

  const sideCell = (value: Value, side: number): Cell => {
    const edit = edits.find(({ sibling }) => sibling === side);
    if (steps.length > 0 && edit !== undefined && edit.value === undefined) return { lines: [[{ text: '− removed' }]] };
    if (table.base === undefined || edit === undefined)
      return value === undefined && steps.length === 0 ? wordCell('deleted') : cellOf(value);
    if (value === undefined) return { lines: [[{ text: '− deleted' }]] };

    const [first = [], ...rest] = valueLines(value, context);
    if (base === undefined && isObject(value)) return { lines: [[{ text: '+ added' }], first, ...rest] };

    const change = showsChange && typeof value === 'number' ? Number((value - base).toPrecision(10)) : undefined;
    const suffix = change === undefined ? [] : [label(` (${change < 0 ? '−' : '+'}${Math.abs(change)})`)];
    return { lines: [[...(base === undefined ? [{ text: '+ ' }] : []), ...first, ...suffix], ...rest] };
  };
  const resultCell = (): Cell => {
    if (kind !== 'duplicated' || !isArray(place.merged))
      return merged === undefined && steps.length === 0 ? wordCell('deleted') : cellOf(merged);
    return {
      lines: place.merged.slice(0, MAX_COPIES).flatMap((copy, i) => [[label(`copy ${i + 1}`)], ...cellOf(copy).lines]),
    };
  };
  return {
    base: cellOf(base),
    sides: siblings.map(sideCell),
    result: resultCell(),
    expected: table.expectation && cellOf(expected),
  };
}

/** Each version's copies of a moved item, under the name of the collection that has them. */
function moveCells({ from, to, movers }: Move, table: Table): Cells {
  const versions = [table.base, ...table.siblings, table.merged, table.expected];
  const keys = from.slice(-1).flatMap(({ spec }) => keyFields(spec));
  const context = { all: versions.flatMap((one) => [valueAt(one, from), valueAt(one, to)]), keys };
  const fork = from.findIndex(({ id }, i) => id !== to[i]?.id);

  const cellOf = (version: Value, word = 'in'): Cell => {
    const lines = [from, to].flatMap((steps) => {
      const item = valueAt(version, steps);
      const heading = [label(`${word} ${pathText(steps.slice(fork, fork + 1))}`)];
      return item === undefined ? [] : [heading, ...valueLines(item, context)];
    });
    return lines.length === 0 ? wordCell('missing') : { lines };
  };
  return {
    base: cellOf(table.base),
    sides: table.siblings.map((side, i) => cellOf(side, movers.includes(i) ? 'moved to' : 'in')),
    result: cellOf(table.merged),
    expected: table.expectation && cellOf(table.expected),
  };
}

function cellsOf(place: EditedPlace, parts: Versions, table: Table): Cells {
  const { kind, move, list, text } = place;
  if (kind === 'moved' && move !== undefined) return moveCells(move, table);
  if (list !== undefined) return listCells(parts, list, table);
  return text === undefined ? valueCells(place, parts, table) : textCells(place, parts, table);
}

function differsFromExpected(place: EditedPlace, table: Versions, { isMet, tolerated }: Expectation): boolean {
  const { kind, list, move } = place;
  const { merged, expected } = partsOf(place, table);
  if (isMet) return false;
  if (kind === 'moved' && move !== undefined)
    return [move.from, move.to].some((steps) => !isSame(valueAt(table.merged, steps), valueAt(table.expected, steps)));
  if (kind === 'duplicated') return true;
  if (list !== undefined) return !inSameOrder(entriesOf(list, merged), entriesOf(list, expected));
  return (
    !isSame(merged, expected) && !tolerated.some((one) => isSame(one.actual, merged) && isSame(one.expected, expected))
  );
}

function remarksOf(place: EditedPlace, table: Table): readonly Remark[] {
  const { isJudged, expectation, model } = table;
  if (!isJudged) return [];
  if (expectation === undefined) return remarksOn(place, model);
  if (differsFromExpected(place, table, expectation)) return [remark('bad', 'not as expected')];
  return place.ruling?.status === 'broken' ? remarksOn(place, model) : [remark('good', 'as expected')];
}

function withResult<T extends Cells>(cells: T, { base, isBaseUnknown, hasResult }: Table): T {
  const noBase = wordCell(isBaseUnknown ? 'unknown' : 'none');
  return { ...cells, ...(base === undefined && { base: noBase }), ...(!hasResult && { result: wordCell('none') }) };
}

function shortListOf({ steps, kind, move }: EditedPlace, table: Table): Cells | undefined {
  const { spec } = steps.at(-1) ?? {};
  if (kind === 'order' || move !== undefined || spec === undefined || !isList(spec) || spec.key !== undefined)
    return undefined;

  const parts = partsAt(table, steps.slice(0, -1));
  const isShort = [parts.base, ...parts.siblings, parts.merged].every((one) => textOf(one).length <= MAX_LISTED_LENGTH);
  return isShort ? withResult(listCells(parts, spec, table), table) : undefined;
}

function rowOf(place: EditedPlace, table: Table): EditRow {
  const { at, edits, list, text, kind, move } = place;
  const parts = partsOf(place, table);
  const remarks = remarksOf(place, table);
  const tone = remarks[0]?.tone;
  const cells = cellsOf(place, parts, table);

  const sides = cells.sides.map((cell, side): Cell => {
    const edit = edits.find(({ sibling }) => sibling === side);
    if (edit === undefined && kind === 'moved' && move?.editors.includes(side)) return { ...cell, side };
    if (edit === undefined) {
      // The base lacks an item that only a tombstone shows to be removed.
      const isShown =
        list !== undefined ||
        (kind === 'marked' && !isSame(parts.siblings[side], parts.base)) ||
        table.base === undefined ||
        (parts.base === undefined && parts.siblings[side] !== undefined);
      return isShown ? cell : wordCell('unchanged');
    }

    const isLost = edit.outcome === 'dropped' && (tone === 'bad' || tone === 'warning');
    return { ...cell, side, loss: isLost ? tone : undefined };
  });
  const winners = edits.filter(({ outcome }) => outcome === 'kept');
  const result = {
    ...cells.result,
    side: winners.length === 1 && !text && kind !== 'duplicated' && kind !== 'moved' ? winners[0]?.sibling : undefined,
  };
  const texts = text && { base: String(parts.base), sides: parts.siblings, result: parts.merged };
  return withResult(
    { ...cells, ...namesOf(place, table), at, sides, result, list: shortListOf(place, table), remarks, tone, texts },
    table,
  );
}

/** The places at which only the expected value differs from the others. */
function unexpectedPlaces(places: readonly EditedPlace[], table: Table): readonly EditedPlace[] {
  const { expectation, expected, merged, model, isJudged } = table;
  if (!isJudged || expectation === undefined || expectation.isMet) return [];

  const overlaps = (a: EditedPlace, b: EditedPlace) => {
    if (a.kind === 'order' || b.kind === 'order') return a.at === b.at;
    const paths = a.kind === 'moved' && a.move !== undefined ? [a.move.from, a.move.to] : [a.steps];
    return paths.some((steps) => isWithin(steps, b.steps) || isWithin(b.steps, steps));
  };
  return editedPlaces({ base: merged, siblings: [expected] }, undefined, model)
    .filter((one) => !places.some((place) => overlaps(place, one)) && differsFromExpected(one, table, expectation))
    .map(({ text, ...place }) => ({ ...place, edits: [] }));
}

export interface UnchangedField {
  readonly name: string;
  readonly text: string;
}

/** The largest parts that are the same in every version. */
function unchangedFields(versions: readonly Value[], steps: readonly PlaceStep[] = []): readonly UnchangedField[] {
  const [first] = versions;
  const present = versions.filter((one) => one !== undefined);
  if (present.length < versions.length) return [];
  if (steps.length > 0 && versions.every((one) => isSame(one, first)))
    return [{ name: pathText(steps), text: shortText(first) }];

  const spec = inferContainerSpec(present, undefined);
  if (spec === undefined) return [];

  const entries = versions.map((one) => entriesOf(spec, contentOf(one)));
  return [...(entries[0]?.keys() ?? [])].flatMap((id) =>
    unchangedFields(
      entries.map((one) => one.get(id)),
      [...steps, { spec, id, tag: undefined, isMapKey: false }],
    ),
  );
}

interface PlacedRow {
  readonly place: EditedPlace;
  readonly row: EditRow;
}

/** The row of a move shows the item's content too, so only the edits of it that went wrong need rows of their own. */
function withoutKeptContent(rows: readonly PlacedRow[]): readonly PlacedRow[] {
  const isContent = ({ move, kind }: EditedPlace) => move !== undefined && kind !== 'moved';
  return rows.filter(({ place, row }) => !isContent(place) || row.tone !== 'good');
}

export function editTableOf({ json, model, expectation, isDoubtful, ...given }: TableInput) {
  // The edits are judged without the notes, such as a new timestamp, but the result is shown with them.
  const { conflict, result, unsettled } = readResult(given.conflict, given.result, json, model);
  const hasResult = 'value' in unsettled;
  const merged = hasResult ? withoutIgnoredFields(unsettled.value, model) : undefined;
  const approved = readResult(given.conflict, { value: expectation?.value }, json).unsettled;
  const expected = 'value' in approved ? withoutIgnoredFields(approved.value, model) : undefined;
  const table: Table = {
    ...conflict,
    merged,
    expected,
    model,
    expectation,
    hasResult,
    isJudged: hasResult && !isDoubtful,
  };

  const places = judgedPlaces(conflict, 'value' in result ? result : undefined, model);
  const all = [...places, ...unexpectedPlaces(places, table)].map((place) => ({ place, row: rowOf(place, table) }));
  const rows = withoutKeptContent(all);
  // A kept edit stays near the problems of its list, so that the list's heading is not repeated.
  const troubled = new Set(rows.flatMap(({ row }) => (row.tone === 'good' ? [] : row.group)));
  const ranked = rows.map(({ place, row }) => {
    const isBookkeeping = isStamp(place.at) || NAMES.writer(place.steps.at(-1)?.id ?? '');
    const severity = [TONE_ORDER.indexOf(row.tone), table.isJudged ? rankOfPlace(place) : 0];
    return { row, ranks: [...severity, Number(isBookkeeping), Number(!troubled.has(row.group))] };
  });
  ranked.sort((a, b) => a.ranks.map((rank, i) => rank - (b.ranks[i] ?? 0)).find(Boolean) ?? 0);

  const versions = [
    ...(conflict.base === undefined ? [] : [conflict.base]),
    ...conflict.siblings,
    ...(hasResult ? [merged] : []),
  ];
  return { rows: ranked.map(({ row }) => row), unchanged: unchangedFields(versions), whole: unsettled };
}
