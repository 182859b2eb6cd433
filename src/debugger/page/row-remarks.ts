// Words what became of the edits in one row of the edit table.
import { TONE_MARKS } from '../conflicts/checker/conflict-list';
import {
  fateOfDropped,
  findingsAt,
  goesBackInTime,
  isDefect,
  requirementText,
} from '../conflicts/checker/own-conflict';
import { counterValue, isSameChange } from '../conflicts/checker/same-change';
import type { Tone } from '../conflicts/checker/verdict';
import { isSummed, typeName } from '../conflicts/model/edit-outcomes';
import { type EditedPlace, removes, type SiblingEdit } from '../conflicts/model/edited-place';
import { isArray } from '../conflicts/model/field';
import { sideName } from '../conflicts/model/intended';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { visibleWords } from './cell-content';

export interface Remark {
  readonly tone: Tone;
  readonly text: string;
}

export const remark = (tone: Tone, text: string): Remark => ({ tone, text: `${TONE_MARKS[tone]} ${text}` });

function keptText(place: EditedPlace): string {
  const { edits, merged, ruling, kind } = place;
  if (kind === 'moved') return 'moved';
  if (ruling?.spec.type === 'max') return 'the maximum';
  if (ruling?.spec.type === 'min') return 'the minimum';
  if (edits.some(({ value }) => goesBackInTime(value, merged))) return 'the later time';
  if (isSummed(place) && merged === counterValue(place)) return 'added up';
  if (edits.some(({ outcome }) => outcome === 'combined')) return 'combined';
  return ['kept', 'kept', 'both kept'][edits.length] ?? 'all kept';
}

function droppedRemark(place: EditedPlace, edit: SiblingEdit): Remark {
  const fate = fateOfDropped(place, edit);
  const owner = `${sideName(edit.sibling, place.sideNames)}’s`;
  const deed = place.kind === 'order' ? 'order' : removes(edit) ? 'removal' : 'edit';
  if (edit.isHidden) return remark('warning', `${owner} edit is in a record that is marked as deleted`);
  if (fate === 'overruled') {
    const time = goesBackInTime(place.merged, edit.value) ? ' by an earlier time' : '';
    // Without the base, the overruled value may be the old one.
    const what = place.isBaseUnknown && deed === 'edit' ? 'value' : deed;
    return remark('warning', `${owner} ${what} is overruled${time}`);
  }
  if (place.ruling?.status === 'met') return remark('warning', `${owner} ${deed} is lost, as the data model allows`);

  const change = place.text?.changes.find(({ sibling, loss }) => sibling === edit.sibling && loss === 'lost');
  if (change !== undefined) {
    const subject = change.line === undefined ? 'the text' : `line ${change.line}`;
    const problem =
      change.added === '' ? `still has “${visibleWords(change.removed)}”` : `lacks “${visibleWords(change.added)}”`;
    return remark('bad', `${subject} ${problem}: ${owner} edit is lost`);
  }
  return remark('bad', fate === 'brought back' ? `brought back: ${owner} removal is lost` : `${owner} ${deed} is lost`);
}

/** For a finding that is not about one side's edit. Undefined if only the finding's own text says enough. */
function placeRemarkText(place: EditedPlace): string | undefined {
  const { kind, edits, merged, needsBase, text, move, moveProblem, possibleRemoval, ruling } = place;
  if (kind === 'moved') return ['lost in the move', 'the move is lost', 'in both places'][move?.copyCount ?? 0];
  if (possibleRemoval !== undefined) return `may have been removed: ${possibleRemoval}`;
  if (kind === 'duplicated' && isArray(merged)) return `appears ${merged.length} times`;
  if (kind === 'retyped') return `wrong type: ${typeName(merged ?? null)}`;
  if (kind === 'copy') return 'a copy of one side';
  if (needsBase) return 'cannot be checked without the base';
  if (text !== undefined || moveProblem !== undefined || ruling?.status === 'misfit') return undefined;
  if (kind === 'order') return 'no side chose this order';
  if (edits.some(({ outcome }) => outcome === 'unresolved')) return 'left unresolved';
  return merged === undefined ? 'lost, although no side removed it' : 'no side wrote this';
}

/** The worst first. REQUIRES: the merge has a result. */
export function remarksOn(place: EditedPlace, model: ModelSpec): readonly Remark[] {
  const { edits, ruling, kind, moveProblem } = place;
  const findings = findingsAt(place);
  const [worst] = findings;
  if (isSameChange(place, model))
    return [remark('neutral', `the same change: a counter would be ${counterValue(place)}`)];
  if (worst === undefined) {
    const isSaved = edits.some(({ outcome }) => outcome === 'unresolved');
    return [isSaved ? remark('warning', 'left unresolved') : remark('good', keptText(place))];
  }

  const isBroken = ruling?.status === 'broken' && kind !== 'duplicated' && kind !== 'retyped';
  if (isBroken && (worst.fate === 'wrong' || ruling.spec.type === 'counter'))
    return [remark('bad', requirementText(place) ?? worst.text)];

  const isAboutEdit = ({ fate }: typeof worst) =>
    moveProblem === undefined &&
    edits.some((edit) => edit.outcome === 'dropped' && fateOfDropped(place, edit) === fate);
  const ofPlace = findings
    .filter((finding) => !isAboutEdit(finding))
    .map((finding) => {
      const tone = isDefect(finding) ? 'bad' : finding.fate === 'unexplained' ? 'neutral' : 'warning';
      return remark(tone, placeRemarkText(place) ?? finding.text);
    });
  const dropped = findings.some(isAboutEdit) ? edits.filter(({ outcome }) => outcome === 'dropped') : [];
  const remarks = [...ofPlace, ...dropped.map((edit) => droppedRemark(place, edit))];
  return remarks.toSorted((a, b) => Number(b.tone === 'bad') - Number(a.tone === 'bad'));
}
