// Applies the search's field rules (field-rules.ts) to the user's own conflict. Only the types that the user declared
// count here, so a guessed type never makes that conflict wrong.
import { tryIgnoringLabError } from '#base/lab-error.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { containerSpecAt, inferContainerSpec } from '../model/containers';
import { modelFor, modelWithin } from '../model/declarations';
import { entryLocation, locationText, withIdLabels } from '../model/diff';
import { sumOfEdits } from '../model/edit-outcomes';
import type { Ruling, Site } from '../model/edited-place';
import {
  clockPath,
  compareFieldValues,
  distinct,
  entriesOf,
  type Field,
  isArray,
  isCollection,
  isList,
  isPresent,
  isSame,
  keyFields,
  mapInnerFields,
  propertyAt,
  propertyOf,
  ROOT,
} from '../model/field';
import { mapConflict } from '../model/json-strings';
import { type FieldSpec, type ModelSpec, type RemovalPolicy, specText } from '../model/model-spec';
import { declaredSpec, describeMismatch, resolveModel, rulesOf } from '../model/resolve-model';
import { findSoftDeletion, isJudgedAsRemoval, type SoftDeletion } from '../model/soft-deletion';
import { contentOf, plainConflict, tagOf, toPlain } from '../model/tagged';
import { checkResult, type FieldError, findMisplacedItems } from './field-rules';

export interface SiteRuling extends Site {
  readonly ruling: Ruling;
  /** What the ruling covers: all of the value, which entries it has, or the order of the list that `list` describes. */
  readonly scope: 'value' | 'entries' | 'order';
  readonly list?: FieldSpec;
}

const namesOf = ({ steps }: Site): readonly string[] => steps.map(({ id }) => id);
const nameOf = ({ at }: Site): string => locationText(withIdLabels(at));

/** The field tree of one site. Undefined if a declaration inside it contradicts the data. */
function resolveSite(site: Site, model: ModelSpec): Field | undefined {
  const plain = plainConflict(site);
  return tryIgnoringLabError(() => resolveModel(plain, modelFor(plain, modelWithin(model, namesOf(site)))));
}

/**
 * A rule is about two siblings. With more, a result is correct if it can follow from correct merges in pairs. Returns
 * undefined if the rule cannot list the results of those merges.
 */
function applyRule(field: Field, site: Site, policy: RemovalPolicy | false = false) {
  const { base, siblings } = plainConflict(site);
  const changed = siblings.filter((one) => !isSame(one, base));
  const [first, ...others] =
    siblings.length === 2 ? siblings : [...changed, base, base].slice(0, Math.max(2, changed.length));
  const check = (ours: OptionalJson, theirs: OptionalJson, merged: OptionalJson) =>
    checkResult(field, { base, siblings: [ours, theirs] }, merged, policy, withIdLabels(site.at));
  const correctResults = (ours: OptionalJson, theirs: OptionalJson) =>
    [ours, theirs, ...(check(ours, theirs, ours)?.allowed ?? [])].filter(
      (one) => check(ours, theirs, one) === undefined,
    );

  let soFar = [first];
  for (const theirs of others.slice(0, -1)) soFar = distinct(soFar.flatMap((ours) => correctResults(ours, theirs)));
  if (soFar.length === 0) return undefined;

  const errors = soFar.map((ours) => check(ours, others.at(-1), toPlain(site.merged)));
  return errors.every((error): error is FieldError => error !== undefined) ? errors : [];
}

function rulingFrom(errors: readonly FieldError[], spec: FieldSpec, listsValues = true): Ruling {
  if (errors.length === 0) return { status: 'met', spec };

  const allowed = listsValues ? distinct(errors.flatMap((error) => error.allowed ?? [])) : [];
  return { status: 'broken', spec, message: errors[0]?.message, allowed: allowed.length > 0 ? allowed : undefined };
}

function misfit(site: Site, spec: FieldSpec, reason = 'the data lacks what its options name'): SiteRuling {
  const message = `the type ${specText(spec)} does not fit ${nameOf(site)}: ${reason}`;
  return { ...site, scope: 'value', ruling: { status: 'misfit', spec, message } };
}

/** For a type whose rule is about the whole value, such as a counter or a last-write-wins object. */
function ruleOnValue(site: Site, spec: FieldSpec, model: ModelSpec): readonly SiteRuling[] {
  const { base, siblings, isBaseUnknown } = site;
  const dependsOnBase = spec.type === 'counter' || spec.type === 'text' || isList(spec) || siblings.includes(undefined);
  if (isBaseUnknown && dependsOnBase) return [];
  if (spec.type === 'counter' && sumOfEdits(base, siblings.filter(isPresent)) < (spec.min ?? -Infinity)) return [];

  const field = resolveSite(site, model);
  if (field === undefined) return [misfit(site, spec, describeMismatch(spec, [plainConflict(site)]))];

  const errors = applyRule(field, site);
  const isWholeRule = !isList(spec) && !spec.deletedFlag;
  return errors === undefined ? [] : [{ ...site, scope: 'value', ruling: rulingFrom(errors, field.spec, isWholeRule) }];
}

/** Judges only whether the entry exists, so it can find a mistake but cannot approve the entry's content. */
function ruleOnRemoval(site: Site, spec: FieldSpec, policy: RemovalPolicy): readonly SiteRuling[] {
  const update = site.siblings.find((one) => one !== undefined && !isSame(one, site.base));
  if (update === undefined) return [];

  const register = resolveModel({ base: undefined, siblings: [0, 1] }, { fields: { [ROOT]: 'register' } });
  const pair = { ...site, siblings: [undefined, update], merged: site.merged === undefined ? undefined : update };
  const errors = applyRule(register, pair, policy) ?? [];
  return errors.length === 0
    ? []
    : [{ ...site, scope: 'value', ruling: rulingFrom(errors, { ...spec, conflict: policy }) }];
}

/** The policy for removals also holds for a record that is marked as deleted. */
function ruleOnMark(
  site: Site,
  { removers, editors, isRemoved }: SoftDeletion,
  spec: FieldSpec,
): readonly SiteRuling[] {
  if (spec.conflict === undefined || editors.length === 0) return [];

  const removalWins = spec.conflict === 'remove-wins';
  if (removalWins === isRemoved) return [];

  const allowed = (removalWins ? removers : editors).map((side) => toPlain(site.siblings[side]));
  const message = `${nameOf(site)} ${isRemoved ? 'is' : 'is not'} deleted, although the data model says ${spec.conflict}`;
  return [{ ...site, scope: 'value', ruling: { status: 'broken', spec, allowed, message } }];
}

function ruleOnOrder(site: Site, list: FieldSpec, spec: FieldSpec): readonly SiteRuling[] {
  const { base, siblings, merged, isBaseUnknown } = site;
  if (!isArray(merged) || !(spec.sorted || (spec.type === 'ordered-list' && !isBaseUnknown))) return [];

  const items = entriesOf(list, merged);
  const [key] = keyFields(list);
  const keys = merged.map((item) => toPlain(key === undefined ? item : propertyAt(item, key)));
  const sides = siblings.filter(isPresent).map((side) => entriesOf(list, side));
  const isSorted = keys.every((one, i) => i === 0 || compareFieldValues(spec, keys[i - 1], one) <= 0);
  const misplaced = spec.sorted ? undefined : findMisplacedItems(entriesOf(list, base), sides, items);
  const isMet = spec.sorted ? isSorted : misplaced === undefined;

  const [first, second] =
    misplaced?.map((id) => (key === undefined ? id : `${keyFields(list).join(', ')} ${id}`)) ?? [];
  const name = site.at === ROOT ? '' : ` ${nameOf(site)}`;
  const message = spec.sorted
    ? `the sorted list${name} is not sorted`
    : `${first} must come before ${second} in the ordered list${name}`;
  return [
    { ...site, scope: 'order', list, ruling: isMet ? { status: 'met', spec } : { status: 'broken', spec, message } },
  ];
}

function childSite(site: Site, spec: FieldSpec, id: string, partOf: (value: OptionalJson) => OptionalJson): Site {
  const step = { spec, tag: tagOf(site.siblings.find(isPresent)), id, isMapKey: false };
  return {
    ...mapConflict(site, partOf),
    at: entryLocation(spec, site.at, id),
    steps: [...site.steps, step],
    merged: partOf(site.merged),
  };
}

/** Returns the record with only the rules of the named fields. The content of a collection's items is left out. */
function focusOnFields(record: Field, names: readonly string[]): Field {
  const kept = names.map((name) => record.children.get(name));
  const focused = mapInnerFields(record, (child) => {
    if (!kept.includes(child)) return { ...child, spec: { type: 'ignore' } };
    return { ...child, item: child.item && { ...child.item, spec: { type: 'custom' } } };
  });
  return { ...focused, spec: { type: 'record', by: record.spec.by }, rules: { ...record.rules, extraFields: true } };
}

/** For the fields whose rule needs another field of their record: a timestamp, or a list of tombstones. */
function rulesWithinRecord(site: Site, declared: FieldSpec | undefined, model: ModelSpec): readonly SiteRuling[] {
  const depth = site.steps.length;
  const mayHaveTombstones = rulesOf(model).some(
    ({ segments, spec }) => spec.tombstones && segments.length === depth + 1,
  );
  const hasClocks = declared?.type === 'record' && declared.by !== undefined;
  if ((!hasClocks && !mayHaveTombstones) || !site.siblings.every(isPresent)) return [];

  const record = resolveSite(site, model);
  if (record === undefined) return hasClocks ? [misfit(site, declared)] : [];

  return [...record.children].flatMap(([name, child]): readonly SiteRuling[] => {
    const part = childSite(site, { type: 'record' }, name, (value) => propertyOf(contentOf(value), name));
    const { tombstones } = child.spec;
    if (child.source === 'given' && tombstones !== undefined && !site.isBaseUnknown) {
      const errors = applyRule(focusOnFields(record, [name, tombstones]), site);
      if (errors === undefined) return [];

      const marks = childSite(site, { type: 'record' }, tombstones, (value) => propertyAt(value, tombstones));
      const ruling = rulingFrom(errors, child.spec, false);
      const isAboutMarks = errors[0]?.path === record.children.get(tombstones)?.path;
      if (errors.length > 0) return isAboutMarks ? [{ ...marks, scope: 'value', ruling }] : [];
      return [
        { ...part, scope: 'entries', ruling },
        { ...marks, scope: 'value', ruling },
      ];
    }

    // That a field is a register is only a guess, unless it is declared or the result has one of its versions.
    const isRegister =
      child.source === 'given' || [part.base, ...part.siblings].some((one) => isSame(one, part.merged));
    const errors =
      hasClocks && isRegister && clockPath(record, name) ? applyRule(focusOnFields(record, [name]), site) : undefined;
    return errors === undefined
      ? []
      : [{ ...part, scope: 'value', ruling: rulingFrom(errors, { type: 'lww', by: clockPath(record, name) }) }];
  });
}

function isRuledWhole({ siblings, base, merged }: Site, spec: FieldSpec): boolean {
  const hasRepeats = (list: OptionalJson) => [...entriesOf(spec, list).keys()].some((id) => id.endsWith('+'));
  if (isCollection(spec)) return spec.repeats === true && [base, ...siblings, merged].some(hasRepeats);
  return spec.type !== 'record' || spec.atomic === true;
}

/** A soft deletion with a policy, or against an update, has a rule for the whole record. */
function ruleOnSoftDeletion(site: Site, spec: FieldSpec, model: ModelSpec): readonly SiteRuling[] {
  const { deletedFlag = '', conflict } = spec;
  if (!site.siblings.some((side) => propertyAt(side, deletedFlag))) return [];

  // Without a policy, the rule goes on to the record's fields, whose types may be guesses.
  const rulings = ruleOnValue(site, spec, model);
  return rulings.filter(
    ({ ruling }) =>
      conflict !== undefined || (ruling.status === 'met' && site.siblings.some((side) => isSame(side, site.merged))),
  );
}

/** `removal` is the policy for a removal of this site's value against an update, and the type that has that policy. */
function rulingsAt(site: Site, model: ModelSpec, removal?: FieldSpec): readonly SiteRuling[] {
  const { base, siblings, merged, isBaseUnknown } = site;
  const names = namesOf(site);
  const isUntouched = siblings.every((one) => isSame(one, merged) && (isSame(one, base) || !isPresent(base)));
  if (isUntouched) return [];

  const isRemoved = base !== undefined && siblings.includes(undefined);
  if (isRemoved && removal?.conflict !== undefined) return ruleOnRemoval(site, removal, removal.conflict);

  const deletion = findSoftDeletion(site, model);
  const isMarked = deletion !== undefined && isJudgedAsRemoval(site, deletion);
  const ofMark = isMarked && removal !== undefined ? ruleOnMark(site, deletion, removal) : [];
  if (Object.keys(modelWithin(model, names).fields ?? {}).length === 0) return ofMark;

  const declared = declaredSpec(model, names);
  if (declared?.type === 'ignore') return [];
  const isContainer = [base, ...siblings].some((one) => isPresent(one) && typeof one === 'object');
  if (isRemoved && isContainer) return [];
  if (declared !== undefined && isRuledWhole(site, declared)) return ruleOnValue(site, declared, model);

  const softDeletion = declared?.deletedFlag === undefined ? [] : ruleOnSoftDeletion(site, declared, model);
  if (softDeletion.length > 0) return softDeletion;
  if (isMarked) return ofMark;

  const present = [base, ...siblings, merged].filter((one) => one !== undefined);
  const spec =
    merged === undefined ? undefined : containerSpecAt(model, names, site, () => inferContainerSpec(present, merged));
  const mismatch = declared && describeMismatch({ ...declared, key: declared.key ?? spec?.key }, [plainConflict(site)]);
  const hasInputs = [base, ...siblings].some((one) => Object.keys(one ?? {}).length > 0);
  const misfits = declared && mismatch !== undefined && hasInputs ? [misfit(site, declared, mismatch)] : [];
  if (spec === undefined) return misfits;

  const inRecord = isList(spec) ? [] : rulesWithinRecord(site, declared, model);
  const entries = new Map([base, ...siblings, merged].map((one) => [one, entriesOf(spec, contentOf(one))]));
  const ids = new Set([base, ...siblings].flatMap((one) => [...(entries.get(one)?.keys() ?? [])]));
  const inner = [...ids].flatMap((id) => {
    const child = childSite(site, spec, id, (value) => entries.get(value)?.get(id));
    const isRuled = inRecord.some(({ at, scope }) => at === child.at && scope === 'value');
    return isRuled
      ? []
      : rulingsAt(child, model, declared && isCollection(declared) && !isBaseUnknown ? declared : undefined);
  });
  const order = declared && isList(declared) && misfits.length === 0 ? ruleOnOrder(site, spec, declared) : [];
  return [...inner, ...inRecord, ...order, ...misfits];
}

/** The rulings on the places that a side or the merge changed. Where several cover one place, the first counts. */
export function findRulings(site: Site, model: ModelSpec): readonly SiteRuling[] {
  const { deletes } = model;
  const removal: FieldSpec | undefined =
    typeof deletes === 'string' ? { type: 'register', conflict: deletes } : undefined;
  return rulingsAt(site, model, removal);
}
