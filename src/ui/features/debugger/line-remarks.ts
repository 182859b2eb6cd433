// Words the verdict on each edit for the line of the diagram that shows it.
import type { Expectation } from '../../../conflicts/checker/expected';
import { fateOfChange, fateOfDropped } from '../../../conflicts/checker/own-conflict';
import { valueText } from '../../../conflicts/model/diff';
import { type EditedPlace, isSummed, type SiblingEdit } from '../../../conflicts/model/edit-outcomes';
import { textOf } from '../../../conflicts/model/field';
import { sideName } from '../../../conflicts/model/intended';
import { hasLines } from '../../../conflicts/model/text-edits';
import type { DocumentLine } from './document-lines';
import type { Remark } from './text-diff';
import { withVisibleSpace } from './text-lines';

const OUTCOMES = {
  kept: { text: '✓ kept', look: 'good' },
  combined: { text: '+ combined', look: 'good' },
  unresolved: { text: '! left unresolved', look: 'warning' },
  unknown: { text: '? cannot judge', look: 'neutral' },
} as const;

const wrong = (text: string): Remark => ({ text: `✗ ${text}`, look: 'bad' });
const dropped = (fate: string, detail = ''): Remark =>
  fate === 'overruled' ? { text: `! ${fate}${detail}`, look: 'warning' } : wrong(fate + detail);

/** The changes of a text have remarks of their own only if it is drawn as lines. */
const changesOf = ({ text, base, edits }: EditedPlace) =>
  [base, ...edits.map(({ value }) => value)].some(hasLines) ? text?.changes : undefined;

/** What became of a side's edit. If the side lost words of a text, only the changes that the result shows are kept. */
export function sideRemarks(line: DocumentLine, place: EditedPlace, side: number): readonly Remark[] {
  const edit = place.edits.find(({ sibling }) => sibling === side);
  if (edit?.outcome === undefined) return [];

  const remark = edit.outcome === 'dropped' ? dropped(fateOfDropped(place, edit)) : OUTCOMES[edit.outcome];
  const changes = changesOf(place)?.filter(({ sibling }) => sibling === side);
  if (changes === undefined || !line.value || !(hasLines(line.value) || hasLines(line.reference)))
    return line.role === 'first'
      ? [place.kind === 'order' ? { ...remark, text: `new order ${remark.text}` } : remark]
      : [];

  return changes.flatMap((change) => {
    if (!line.segments.some(({ from }) => from === change.from)) return [];
    if (change.outcome !== undefined) return OUTCOMES[change.outcome];
    if (edit.outcome !== 'dropped') return remark;
    if (change.loss !== undefined) return dropped(fateOfChange(change));
    return change.newPhrase !== undefined && String(place.merged).includes(change.newPhrase) ? OUTCOMES.kept : [];
  });
}

function deedText({ kind, base, merged, isBaseUnknown }: EditedPlace, { value }: SiblingEdit): string {
  if (value === undefined) return 'removed this';
  if (isBaseUnknown) return `has ${merged === undefined ? 'this' : valueText(value, merged)}`;
  if (base === undefined && merged === undefined) return 'added this';
  return `${kind === 'order' ? 'ordered this as' : 'set this to'} ${valueText(value, merged)}`;
}

/** Marks the lines of a merged text at which a side's change is missing, or a word that no side removed. */
function textRemarks({ number, segments }: DocumentLine, place: EditedPlace): readonly Remark[] {
  const { changes = [], missingWord } = place.text ?? {};
  const lacksWord = missingWord && segments.some(({ kind, text }) => kind === 'removed' && text.includes(missingWord));
  const lost = changes.flatMap((change) => {
    const { sibling, line = 1, loss, removed, added } = change;
    const isAfter = removed === '' && added.endsWith('\n') && line > 1;
    const isDropped = place.edits.some((one) => one.sibling === sibling && one.outcome === 'dropped');
    if (loss === undefined || !isDropped || number !== line - Number(isAfter)) return [];

    const deed = isAfter ? 'added a line after this' : `${added === '' ? 'removed' : 'changed'} text here`;
    return dropped(fateOfChange(change), `: ${sideName(sibling)} ${deed}`);
  });
  return lacksWord ? [...lost, wrong(`lacks ${valueText(missingWord)}`)] : lost;
}

/** What the result gets wrong at this place. */
export function resultRemarks(line: DocumentLine, place: EditedPlace): readonly Remark[] {
  const { kind, edits, merged } = place;
  if (line.role === 'text') return textRemarks(line, place);
  if (line.role === 'last' || (changesOf(place) && line.segments.length === 0)) return [];

  if (place.moves !== undefined && merged !== undefined)
    return [{ text: '! the other side moved this elsewhere', look: 'warning' }];
  if (kind === 'duplicated') return [wrong(kind)];
  if (kind === 'retyped') return [wrong('wrong type')];
  if (edits.length === 0 && kind === 'order') return [{ text: '? no side chose this order', look: 'new' }];
  if (edits.length === 0 && merged === undefined) return [wrong('lost: no side removed this')];
  return edits.flatMap((edit) =>
    edit.outcome === 'dropped'
      ? dropped(fateOfDropped(place, edit), `: ${sideName(edit.sibling)} ${deedText(place, edit)}`)
      : [],
  );
}

/** For a line whose reference is the expected value. */
export function expectedRemarks(line: DocumentLine, { tolerated }: Expectation): readonly Remark[] {
  const { role, segments, value, reference, isReordered } = line;
  const isTolerated = tolerated.some(
    (one) => textOf(one.actual) === textOf(value) && textOf(one.expected) === textOf(reference),
  );
  if (isReordered) return [wrong('expected another order')];
  if (
    role === 'last' ||
    isTolerated ||
    textOf(value) === textOf(reference) ||
    segments.every(({ kind }) => kind === 'same')
  )
    return [];
  if (role === 'first')
    return [
      wrong(
        reference === undefined
          ? 'not expected'
          : `expected ${value === undefined ? 'here' : valueText(reference, value)}`,
      ),
    ];

  const removed = segments
    .filter(({ kind }) => kind === 'removed')
    .map(({ text }) => valueText(withVisibleSpace(text.trim() || text)));
  return [wrong(removed.length === 0 ? 'not expected' : `expected ${removed.join(', ')}`)];
}

export function newValueRemarks({ role, segments }: DocumentLine, places: readonly EditedPlace[]): readonly Remark[] {
  if (role === 'last' || !segments.some(({ kind }) => kind === 'new')) return [];
  return [{ text: places.some(isSummed) ? '+ both changes added up' : '? no side wrote this', look: 'new' }];
}
