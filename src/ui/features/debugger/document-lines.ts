// Lays out a version as indented lines, with what differs from a reference version. Items are matched as in the verdict.
import { entryLocation, inSameOrder, valueText } from '../../../conflicts/model/diff';
import { inferContainerSpec, typeName } from '../../../conflicts/model/edit-outcomes';
import { type Conflict, entriesOf, isArray, isList, itemPath, ROOT, textOf } from '../../../conflicts/model/field';
import { contentOf, literalText, tagOf } from '../../../conflicts/model/tagged';
import { hasLines } from '../../../conflicts/model/text-edits';
import { diffLines, type Line, type Segment } from './text-lines';

type Value = Conflict['base'];

/** The values at one location. */
export interface Versions {
  readonly value: Value;
  readonly reference: Value;
  /** The base, the siblings and the result. They decide what identifies an item. */
  readonly all: readonly Value[];
  /** Set for a result: the inputs, so that what none of them has is marked. */
  readonly inputs?: readonly Value[] | undefined;
  /** More versions whose entries get a line if `value` lacks them. */
  readonly others?: readonly Value[] | undefined;
}

interface Position {
  readonly at: string;
  /** The location of the container. */
  readonly within: string;
  readonly depth: number;
  /** A property's name, with its colon. */
  readonly label: string;
}

export interface DocumentLine extends Line, Position, Pick<Versions, 'value' | 'reference'> {
  /** `first`: a value begins here. `text`: a line of a text. `last`: a closing bracket. */
  readonly role: 'first' | 'text' | 'last';
  /** True for a list whose items have another order than in the reference. */
  readonly isReordered?: boolean;
}

const isPhrase = (value: Value): value is string => typeof value === 'string' && !/^[\w:.+-]*$/.test(value);

/** Only a phrase is compared word by word. */
function scalarSegments({ value, reference, inputs }: Versions): Segment[] {
  const text = literalText(value);
  const isSame = textOf(value) === textOf(reference);
  if (!isSame && isPhrase(value) && typeof reference === 'string') {
    const segments = diffLines(literalText(reference), text, inputs?.map(literalText)).flatMap((line) => line.segments);
    return segments.map((one) => ({ kind: one.kind, text: one.text.replace(/\n$/, '') }));
  }

  const removed: Segment[] = isSame || reference === undefined ? [] : [{ kind: 'removed', text: valueText(reference) }];
  return [...removed, { kind: inputs ? 'new' : isSame ? 'same' : 'added', text }];
}

function containerLines(versions: Versions, line: Omit<DocumentLine, 'segments'>): readonly DocumentLine[] {
  const { value = null, reference, all, inputs, others = [] } = versions;
  const inferred = inferContainerSpec(
    all.filter((one) => one !== undefined),
    all.at(-1),
  );
  const spec = inferred ?? { type: 'record' };
  const partsOf = (one: Value) => {
    const content = tagOf(contentOf(one)) ? undefined : contentOf(one);
    const parts = entriesOf(spec, content);
    return isArray(content) && parts.size < content.length ? entriesOf({ ...spec, repeats: true }, content) : parts;
  };
  const [own, old] = [partsOf(value), partsOf(reference)];
  const [allParts, inputParts, otherParts] = [all.map(partsOf), inputs?.map(partsOf), others.map(partsOf)];
  const isSequence = isArray(contentOf(value));
  const isIndex = isSequence && !isList(spec);
  // An item without an id may have another index in an input.
  const known = new Set(isIndex ? inputParts?.flatMap((parts) => [...parts.values()].map(textOf)) : []);

  // An entry that the value lacks goes after the one that it followed.
  const ids = [...own.keys()];
  for (const order of [old, ...otherParts].map((parts) => [...parts.keys()]))
    for (const [i, id] of order.entries())
      if (!own.has(id) && !ids.includes(id)) ids.splice(ids.indexOf(order[i - 1] ?? '') + 1, 0, id);

  const entries = ids.flatMap((id) => {
    const itemId = isList(spec) ? id.replace(/\++$/, '') : id; // a repeated item has a suffix
    const part = {
      value: own.get(id),
      reference: old.get(id),
      all: allParts.map((parts) => parts.get(itemId)),
      inputs: known.has(textOf(own.get(id))) ? undefined : inputParts?.map((parts) => parts.get(itemId)),
      others: otherParts.map((parts) => parts.get(id)),
    };
    const at = isIndex ? itemPath(line.at, id) : entryLocation(spec, line.at, itemId);
    // An item shows its index or its id, unless it is its own id.
    const name = isSequence || /^[\w$]+$/.test(id) ? itemId : JSON.stringify(id);
    const label = spec.type === 'set' ? '' : `${isSequence ? `[${name}]` : name}: `;
    return linesOf(part, { at, within: line.at, depth: line.depth + 1, label });
  });

  const hasSameType = reference !== undefined && typeName(reference) === typeName(value);
  const isNew = inputs?.every((one) => one === undefined || typeName(one) !== typeName(value));
  const kind = isNew ? 'new' : hasSameType ? 'same' : 'added';
  const [open, close] = isSequence ? ['[', ']'] : ['{', '}'];
  const first = { ...line, isReordered: isArray(value) && isList(spec) && !inSameOrder(old, own) };
  const opening = (tagOf(value) ? `${tagOf(value)} ` : '') + open;
  if (entries.length === 0) return [{ ...first, segments: [{ kind, text: opening + close }] }];

  const last: DocumentLine = { ...line, role: 'last', label: '', segments: [{ kind, text: close }] };
  return [{ ...first, segments: [{ kind, text: opening }] }, ...entries, last];
}

function linesOf(given: Versions, position: Position): readonly DocumentLine[] {
  const { value, reference, others = [] } = given;
  // Nothing inside a value is new if an input has all of it.
  const text = textOf(value);
  const versions = given.inputs?.some((one) => textOf(one) === text) ? { ...given, inputs: undefined } : given;
  const line = { ...position, value, reference, number: undefined, role: 'first' } as const;

  if (value === undefined) {
    const lacking = [reference, ...others].find((one) => one !== undefined);
    return [{ ...line, segments: [{ kind: 'removed', text: lacking === undefined ? '' : valueText(lacking) }] }];
  }
  if (typeof value === 'string' && (hasLines(value) || hasLines(reference))) {
    const asText = (one: Value) => (typeof one === 'string' ? one : '');
    const place = { within: position.at, label: '', role: 'text' } as const;
    const lines = diffLines(asText(reference), value, versions.inputs?.map(asText));
    const heading = position.label === '' && typeof reference === 'string' ? [] : [{ ...line, segments: [] }];
    return [...heading, ...lines.map((one) => ({ ...line, ...place, ...one }))];
  }

  const content = contentOf(value);
  const isContainer = typeof content === 'object' && content !== null && tagOf(content) === undefined;
  return isContainer ? containerLines(versions, line) : [{ ...line, segments: scalarSegments(versions) }];
}

export const documentLines = (versions: Versions): readonly DocumentLine[] =>
  linesOf(versions, { at: ROOT, within: ROOT, depth: 0, label: '' });
