// Runs each situation in both argument orders and records what happened to each edit. The outcomes are facts about the
// function; the data model decides only whether a loss is excused.
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { ACTIONS, type ActionKind } from '../model/actions';
import { diff, valueText } from '../model/diff';
import { editedPlacesOf, isLost, typeName } from '../model/edit-outcomes';
import type { EditedPlace, SiblingEdit } from '../model/edited-place';
import {
  allFields,
  type Conflict,
  clockPath,
  type Field,
  isCollection,
  isList,
  isPathWithin,
  isPresent,
  isRecord,
  isStamp,
  repeatedIds,
  textOf,
} from '../model/field';
import type { RowTitle } from '../model/intended';
import { mapConflict } from '../model/json-strings';
import { divergenceText } from './divergence';
import { isMergedWhole, judgeMerge } from './judge';
import type { Subject } from './laws';
import { applyEdit, type Edit, listSituations, type Site, type Situation, valueAt } from './situations';

/** `changed`: the result may include the edit, but does not follow from the edits. */
export type Fate = 'kept' | 'combined' | 'changed' | 'lost' | 'brought back' | 'duplicated';

/** What an edit did to a field other than its own. `edit-lost`: it undid the other side's edit of that field. */
interface SideEffect {
  readonly kind: 'edit-lost' | 'removed' | 'changed';
  readonly at: string;
}

export interface Observation extends RowTitle {
  /** What happened to the local and the remote edit. Undefined if there is no such edit at this path, or no result. */
  readonly outcomes: readonly (Fate | undefined)[];
  /** `note`: a plain record drops a key that it does not know. `clash`: no result could keep both edits. */
  readonly status: 'lost' | 'failed' | 'note' | 'clash' | 'declined' | 'kept';
  readonly problem: string | undefined;
  /** The field whose type excuses the loss or failure, or the model property that does. */
  readonly excusedBy: Field | 'declines' | undefined;
  readonly sideEffect?: SideEffect | undefined;
  /** How the result differs in the other argument order, if it does. */
  readonly divergence?: string | undefined;
  /** The results differ although the timestamps do not tie, and no fixed side wins this situation. */
  readonly isErratic?: boolean;
  /** The values at the path. */
  readonly example: Conflict & { readonly merged: OptionalJson };
  /** The whole values. */
  readonly conflict: Conflict & { readonly merged: OptionalJson };
}

export const MAX_OBSERVATIONS = 3000;
export const isLoss = (fate: Fate | undefined): boolean =>
  fate === 'lost' || fate === 'brought back' || fate === 'duplicated';

/** Finds an item that occurs more than once in a list at or around the site. */
function findDuplicate(
  site: Site,
  merged: OptionalJson,
  inner?: string,
): { id: string; isEdited: boolean } | undefined {
  const { field, parent } = site;
  const repeated = isList(field.spec) && !field.spec.repeats ? repeatedIds(field.spec, valueAt(site, merged)) : [];
  const id = repeated.find((one) => one === inner) ?? repeated[0];
  return id === undefined ? parent && findDuplicate(parent.site, merged, parent.id) : { id, isEdited: id === inner };
}

/** Words the loss of an edit, or the copies of its item. */
function describeLoss({ steps, base, merged, kind }: EditedPlace, { value }: SiblingEdit): [Fate, string] {
  const [entry] = steps;
  const label = entry?.spec.type === 'record' ? `"${entry.id}"` : valueText(value ?? base);
  if (kind === 'order') return ['lost', 'the move is undone'];
  if (value === undefined) return ['brought back', `${entry ? label : valueText(merged)} is back`];
  if (kind === 'duplicated') return ['duplicated', `${label} appears twice`];
  if (entry === undefined && kind === 'retyped') return ['lost', `it has become ${typeName(merged ?? null)}`];
  if (entry === undefined) return ['lost', `${valueText(value, base)} is missing`];

  const isItemMissing = steps.length === 1 && merged === undefined;
  return ['lost', isItemMissing ? `${label} is missing` : `${valueText(value)} is missing from the new item`];
}

/** Sums up what became of the edit that sibling `side` made at `site`. A loss comes with what is wrong with the result. */
function fateAt(site: Site, side: number, conflict: Conflict, merged: OptionalJson): [Fate, string?] {
  const isContainer = isCollection(site.field.spec) || isRecord(site.field.spec);
  // The table also shows the losses that a field's type excuses, so a scalar is compared as if it had a strict type.
  const field: Field = isContainer ? site.field : { ...site.field, spec: { type: 'max' } };
  const values = mapConflict(conflict, (one) => valueAt(site, one));
  const edits = editedPlacesOf(field, values, valueAt(site, merged)).flatMap((place) =>
    place.edits.filter(({ sibling }) => sibling === side).map((edit) => ({ place, edit })),
  );

  const loss = edits.find(({ place, edit }) => place.kind === 'duplicated' || isLost(place, edit));
  if (loss !== undefined) return describeLoss(loss.place, loss.edit);

  const outcomes = edits.map(({ edit }) => edit.outcome);
  if (outcomes.includes('unknown')) return ['changed'];
  return [outcomes.includes('combined') ? 'combined' : 'kept'];
}

/** Returns the outermost field around the site that lets one side's value win. */
function enclosingWinner({ parent, owner }: Site): Field | undefined {
  if (parent === undefined) return owner;
  const { field, owner: outer } = parent.site;
  return (
    enclosingWinner(parent.site) ?? (!outer && (isMergedWhole(field) || clockPath(field, parent.id)) ? field : owner)
  );
}

type Finding = Pick<Observation, 'outcomes' | 'status' | 'problem' | 'excusedBy' | 'sideEffect'> & {
  readonly merged?: OptionalJson;
};

const isDeletedFlag = ({ parent }: Site): boolean =>
  parent !== undefined && parent.id === parent.site.field.spec.deletedFlag;

/** Describes what an uncontested edit at `site` did to another field, or to the other side's edit of another field. */
function* findSideEffect(
  { root, code }: Subject,
  site: Site,
  edits: readonly (Edit | undefined)[],
  conflict: Observation['conflict'],
): Steps<SideEffect | undefined> {
  const { base, siblings, merged } = conflict;
  const side = edits.findIndex((edit) => edit === undefined || edit.action === ACTIONS.elsewhere);
  const other = edits[side];
  if (side < 0 || isDeletedFlag(site)) return undefined;
  if (other !== undefined && isLoss(fateAt(other.site, side, conflict, merged)[0])) {
    const uncontested = { base, siblings: siblings.with(1 - side, base) };
    const alone = yield* wait(code.merge(uncontested));
    const isKeptAlone = 'value' in alone && !isLoss(fateAt(other.site, side, uncontested, alone.value)[0]);
    if (isKeptAlone) return { kind: 'edit-lost', at: other.site.path };
  }
  const [changes = [], ...others] = siblings.map((one) => diff(root, one, merged));
  const change = changes.find(
    ({ field, at, after }) =>
      !isStamp(field) &&
      !isPathWithin(field.path, site.path) &&
      (after === undefined || !isPathWithin(site.path, field.path)) &&
      others.flat().some((one) => one.at === at),
  );
  return change && { kind: change.after === undefined ? 'removed' : 'changed', at: change.at };
}

/** `edits` holds the situation's edits in the order of the conflict's siblings. */
function* observe(
  subject: Subject,
  { site, isClash }: Situation,
  edits: readonly (Edit | undefined)[],
  conflict: Conflict,
): Steps<Finding | undefined> {
  const { root, code, declines } = subject;
  const { base } = conflict;
  const ruledOutBy = edits.find((edit) => edit?.ruledOutBy)?.ruledOutBy;
  const isUnknownKey = isRecord(site.field.spec) && edits.some((edit) => edit?.action === ACTIONS.addKey);

  const result = yield* wait(code.merge(conflict));
  const judgement = judgeMerge(subject, conflict, result, site.path);
  const { failure } = judgement;
  if ('error' in result || failure !== undefined) {
    if (ruledOutBy !== undefined && !('error' in result)) return undefined;
    const isDeclined = 'error' in result && judgement.isDeclined;
    const status = isUnknownKey ? 'note' : isDeclined ? 'declined' : 'failed';
    return { outcomes: [], status, problem: failure, excusedBy: isDeclined ? undefined : ruledOutBy };
  }

  const merged = result.value;
  const fates = edits.map((edit, i): [Fate?, string?] => {
    // A soft deletion concerns the other fields of its record too.
    if (edit === undefined || (edit.action === ACTIONS.elsewhere && !isDeletedFlag(site))) return [];
    const [fate, problem] = fateAt(edit.site, i, conflict, merged);
    const duplicate = findDuplicate(edit.site, merged);
    if (duplicate === undefined || fate === 'duplicated') return problem ? [fate, problem] : [fate];
    const twice = `${duplicate.id} appears twice`;
    return isLoss(fate) && !duplicate.isEdited ? [fate, `${problem} and ${twice}`] : ['duplicated', twice];
  });

  const sideEffect = yield* findSideEffect(subject, site, edits, { ...conflict, merged });
  const outcomes = fates.map(([fate]) => fate);
  const losses = [...new Set(fates.flatMap(([, problem]) => problem ?? []))];
  const judged = (status: Finding['status'], excusedBy?: Finding['excusedBy'], problem = losses.join(' and ')) => ({
    outcomes,
    status,
    problem: problem || undefined,
    excusedBy,
    sideEffect,
    merged,
  });

  const isReported = judgement.isDeclined && declines;
  const broken = ruledOutBy || isReported ? undefined : judgement.broken;
  if (isUnknownKey) return losses.length === 0 ? undefined : judged('note');
  const { spec, source } = allFields(root).find(({ path }) => path === broken?.path) ?? site.field;
  const isGuess =
    [source, site.field.source].includes('ambiguous') ||
    (source !== 'given' && spec.type === 'counter' && edits[0]?.value === edits[1]?.value);

  if (losses.length === 0)
    return broken && !broken.isExtra && !isGuess ? judged('failed', undefined, broken.message) : judged('kept');
  if (broken !== undefined || (!site.owner && findDuplicate(site, merged))) return judged('lost');

  // Two changes of a number or of separate lines could be combined, so keeping one of them is a choice of the model.
  const start = valueAt(site, base);
  const isCombinable = typeof start === 'number' || (typeof start === 'string' && start.includes('\n'));
  if (isClash && outcomes.filter(isLoss).length === 1 && (!isCombinable || isReported)) return judged('clash');
  return judged('lost', ruledOutBy ?? (isReported ? 'declines' : (enclosingWinner(site) ?? site.field)));
}

/** Each entry gives how far the first and the second edit advance the timestamps. */
export const TIMINGS = [
  [0, 1],
  [1, 0],
  [0, 0],
] as const;

/** Returns nothing if the model has its own edits, because clients then make no others. */
export function* observeSituations(subject: Subject, own: Conflict): Steps<readonly Observation[]> {
  const { root, code, deletes } = subject;
  const document = [own.base, ...own.siblings].find(isPresent);
  if (document === undefined || code.editNames.length > 0) return [];

  const observations: Observation[] = [];
  for (const situation of listSituations(root, document, deletes !== false)) {
    const { site, edits } = situation;
    const base = site.document;
    const sidesFor = (steps: readonly number[]) =>
      [edits[0], edits[1]].map((edit, i) => (edit ? applyEdit(edit, base, i, steps[i]) : base));
    const hasClock = edits.length > 1 && textOf(sidesFor([0, 0])[0]) !== textOf(sidesFor([1, 1])[0]);

    const first = observations.length;
    for (const steps of hasClock ? TIMINGS : TIMINGS.slice(-1)) {
      const sides = sidesFor(steps);
      if (sides.some((side) => code.checkInvariant(side, { base, siblings: [side, base] }) !== undefined)) continue;

      const pair: Observation[] = [];
      for (const isSwapped of [false, true]) {
        const inOrder = <T>([a, b]: readonly T[]) => (isSwapped ? [b, a] : [a, b]);
        const conflict = { base, siblings: inOrder(sides) };
        const found = yield* observe(subject, situation, inOrder(edits), conflict);
        if (found === undefined) continue;
        const { merged, ...judgement } = found;

        // Where one side's value may win, it does not matter how the sides changed it.
        const mayWin =
          found.status === 'lost' &&
          found.excusedBy !== undefined &&
          (situation.isClash ||
            (edits.length > 1 &&
              (found.excusedBy === enclosingWinner(site) || ['constant', 'ignore'].includes(site.field.spec.type))));
        const isAnyChange =
          (mayWin && !isDeletedFlag(site)) || (found.status === 'clash' && !isCollection(site.field.spec));
        const lead = (steps[0] - steps[1]) * (isSwapped ? -1 : 1);
        pair.push({
          ...judgement,
          paths: [site.path],
          actions: inOrder(edits).map((edit) =>
            isAnyChange && edit?.action !== ACTIONS.elsewhere ? ACTIONS.change : edit?.action,
          ),
          outcomes: found.outcomes.map((fate) => (isAnyChange && isLoss(fate) ? 'lost' : fate)),
          timing: hasClock ? (['remote', 'tie', 'local'] as const)[lead + 1] : undefined,
          isMirrored: false,
          conflict: { ...conflict, merged },
          example: { ...mapConflict(conflict, (one) => valueAt(site, one)), merged: valueAt(site, merged) },
        });
      }

      const [a, b] = pair.filter(({ outcomes }) => outcomes.length > 0);
      const divergence = a && b && divergenceText(root, a.conflict.merged, b.conflict.merged);
      observations.push(...pair.map((one) => ({ ...one, divergence })));
    }

    // A fixed side wins whichever edit is later, so its results differ in either order of the timestamps.
    const timed = observations.splice(first);
    const isUntied = ({ timing }: Observation) => timing === 'local' || timing === 'remote';
    const dependsOnTime = timed.some((one) => isUntied(one) && !one.divergence);
    observations.push(
      ...timed.map((one) => ({ ...one, isErratic: dependsOnTime && isUntied(one) && !!one.divergence })),
    );
    if (observations.length >= MAX_OBSERVATIONS) break;
  }

  // If the function ties a constant field to others, an edit of that field alone is a state that no client writes.
  const coupled = allFields(root).filter(({ path, spec }) => spec.type === 'constant' && isCoupled(observations, path));
  return observations.filter(({ paths }) => !coupled.some(({ path }) => path === paths[0]));
}

export const isCoupled = (observations: readonly Observation[], path: string): boolean =>
  observations.some(({ paths, sideEffect }) => paths[0] === path && sideEffect !== undefined);

/** True if edits of other fields change the field at `path`, while edits of that field alone have no effect. */
export const isRecomputed = (observations: readonly Observation[], path: string): boolean =>
  observations.some(({ sideEffect }) => sideEffect?.kind === 'changed' && sideEffect.at === path) &&
  !honoursMost(observations, path);

/** True if the function keeps most of the edits at `path`, or of those of some `kinds`, so that clients evidently make them. */
export function honoursMost(
  observations: readonly Observation[],
  path: string,
  kinds?: readonly ActionKind[],
  side?: number,
): boolean {
  const edits = observations
    .filter(({ paths, status }) => paths[0] === path && status !== 'clash')
    .flatMap(({ actions, outcomes }) =>
      actions.flatMap((one, i) =>
        one && one !== ACTIONS.elsewhere && (kinds?.includes(one.kind) ?? true) && i === (side ?? i)
          ? { fate: outcomes[i], isContested: actions[1 - i] !== undefined }
          : [],
      ),
    );
  // Many functions and libraries return early if one side is unchanged, which says nothing about the field.
  const telling = edits.some(({ isContested }) => isContested) ? edits.filter(({ isContested }) => isContested) : edits;
  return 2 * telling.filter(({ fate }) => fate !== undefined && !isLoss(fate)).length > telling.length;
}

/** Returns the side whose edit more often survives at the other's expense, if there is one. */
export function favouredSide(observations: readonly Observation[]): 'local' | 'remote' | undefined {
  const lead = observations.reduce(
    (sum, { outcomes }) => sum + Number(isLoss(outcomes[1])) - Number(isLoss(outcomes[0])),
    0,
  );
  return lead === 0 ? undefined : lead > 0 ? 'local' : 'remote';
}
