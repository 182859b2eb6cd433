// Checks the user's own conflict. The debugger and the report both take their account of it from here.

import { tryIgnoringLabError } from '#base/lab-error.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { parseCall } from '#simulator/sandbox/modules/call-line.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Ancestry, ancestryText, bodiesOf, isNewKey, mergedBeforeText } from '../model/ancestry';
import { declarationsText, findAbsentPaths, isDeclared, modelFor } from '../model/declarations';
import { locationText, valueText } from '../model/diff';
import { findSumsAndSorts } from '../model/edit-outcomes';
import type { EditedPlace } from '../model/edited-place';
import { type Conflict, isSame, propertyOf, textOf } from '../model/field';
import { findJsonStrings, type JsonStrings } from '../model/json-strings';
import { isModelGiven, type ModelSpec } from '../model/model-spec';
import { resolveModel, rulesOf } from '../model/resolve-model';
import { plainConflict, toPlain, untagUndefined } from '../model/tagged';
import { hasNewMarkers } from '../model/text-edits';
import { type Difference, findDifferences } from '../values/differences';
import type { CallDoubt } from './call-doubt';
import { divergenceText, reorderingText } from './divergence';
import { compareWithExpected, type Expectation } from './expected';
import {
  describeOwnConflict,
  findingsAsGiven,
  findingsAt,
  isDefect,
  type MergeOutcome,
  type OwnConflict,
  type OwnFinding,
  swappedText,
} from './own-conflict';
import { plainFindingText } from './plain-words';
import { readResult } from './read-result';
import { findSameChanges, sameChangeText } from './same-change';
import { decideVerdict, type Ground, isDoubtful, passes, type Verdict } from './verdict';

/** What a function did with the user's conflict. */
export interface OwnRun {
  readonly conflict: Conflict;
  /** In the given order, and with the siblings reversed. */
  readonly results: readonly [MergeOutcome, MergeOutcome];
  readonly withDates?: boolean;
  readonly call?: string | undefined;
  readonly doubt?: CallDoubt | undefined;
  readonly ancestry?: Ancestry | undefined;
  /** The same conflict with other revision ids, if PouchDB needs them and the data has none. */
  readonly alternatives?: readonly Pick<OwnRun, 'conflict' | 'results'>[];
}

export interface OwnContext {
  readonly model: ModelSpec;
  readonly expected?: OptionalJson;
  /** False if the code cannot look inside strings that hold JSON text, so that they are compared whole. */
  readonly readsJson: boolean;
  /** True if a table shows the counts and the paths, so that the verdict names only the worst finding, in plain words. */
  readonly isPlain?: boolean;
  readonly sideNames?: Conflict['sideNames'];
}

export interface OwnCheck extends OwnConflict, Pick<OwnRun, 'conflict' | 'results'> {
  /** `edits`, and whether two devices agree. */
  readonly summary: string;
  /** How the results of the two argument orders differ, if they do. */
  readonly divergence: string | undefined;
  /** True if they differ, and nothing declares that the arguments have fixed roles. */
  readonly diverges: boolean;
  readonly expectation: Expectation | undefined;
  /** The fields that hold JSON text. The findings are about the data inside them. */
  readonly json: JsonStrings | undefined;
  /** The differences that are neither a loss nor an obstacle to a green verdict, such as a final newline. */
  readonly notes: readonly string[];
  /** The declared paths that this conflict lacks. */
  readonly absentPaths: readonly string[];
  /** The verdict on this conflict alone. */
  readonly verdict: Verdict;
}

/** True if the model or the framework says that local and remote are not interchangeable, as a client and a server are. */
const hasDeclaredRoles = ({ winner, waive = [] }: ModelSpec, call = ''): boolean =>
  winner !== undefined || waive.includes('commutativity') || /^(withDates\()?(rxdb|watermelondb)\(/.test(call.trim());

/** Says how the result changes if each device passes its own version first. */
function findDivergence({ conflict, results }: OwnRun, own: OwnConflict, { model }: OwnContext) {
  const [given, swapped] = results;
  if ('error' in given) return undefined;
  if ('error' in swapped) return `with the arguments swapped, there is no result (${swapped.error})`;

  if (given === swapped) return undefined;

  // Each device puts its own text first between conflict markers, which is no disagreement.
  const isUnresolved = own.findings.some(({ fate }) => fate === 'left unresolved');
  const hasMarkers = (value: OptionalJson) => typeof value === 'string' && hasNewMarkers([], value);
  const isBetweenMarkers = ({ actual, expected }: Difference) => hasMarkers(actual) && hasMarkers(expected);
  if (isUnresolved && findDifferences(given.value, swapped.value).every(isBetweenMarkers)) return undefined;

  const plain = plainConflict(conflict);
  const root = tryIgnoringLabError(() => resolveModel(plain, modelFor(plain, model))) ?? resolveModel(plain, {});
  const difference = divergenceText(root, toPlain(given.value), toPlain(swapped.value));
  if (difference !== undefined || model.edits !== undefined) return difference;

  // An inferred type cannot say that a difference, such as the order of a list, does not matter.
  const open = findDifferences(given.value, swapped.value).find(({ keys = [] }) => !isDeclared(model, keys));
  if (open === undefined) return undefined;

  const finding = own.findings.find(({ order }) => order === 'swapped');
  return (
    reorderingText(given.value, swapped.value, model) ??
    `with the arguments swapped, ${finding?.text ?? swappedText(open)}`
  );
}

function summaryOf({ edits }: OwnConflict, [given, swapped]: OwnRun['results'], divergence: string | undefined) {
  if ('error' in given || 'error' in swapped) return edits;
  if (divergence !== undefined) return `${edits} Two devices end up different.`;

  const isIdentical = given === swapped || textOf(toPlain(given.value)) === textOf(toPlain(swapped.value));
  return `${edits} Two devices end up the same${isIdentical ? '' : ', apart from item order or fields that are not compared'}.`;
}

const cannotJudge = (kind: Ground['kind'], reason: string): Ground => ({ kind, text: `Cannot judge: ${reason}.` });

function sandboxGrounds(result: MergeOutcome): readonly Ground[] {
  const { unsupported } = result;
  if (unsupported !== undefined)
    return [cannotJudge('not-reproduced', `the sandbox cannot reproduce ${unsupported}. Run the function in Node`)];
  return 'error' in result && result.needsProgram ? [cannotJudge('not-reproduced', result.error)] : [];
}

function callGrounds(
  doubt: CallDoubt | undefined,
  expectation: Expectation | undefined,
  given: MergeOutcome,
): readonly Ground[] {
  if (doubt?.kind === 'candidates') {
    const { candidates } = doubt;
    const results = candidates.map(({ call, result }) =>
      'value' in result ? `${call} gives ${valueText(result.value)}` : `${call} fails`,
    );
    const asked = 'Which one does your program make?';
    const text = `Cannot judge: ${candidates.length} calls fit this code, and their results differ. ${asked}`;
    const question = `Several calls fit this code: ${results.join('; ')}. ${asked} Give it in "call" or with --call.`;
    return [{ kind: 'uncertain-call', text, question }];
  }
  if (doubt === undefined || expectation?.isMet) return [];

  const flaw =
    doubt.kind === 'misfit'
      ? `may not fit: ${'error' in given ? given.error : `it gives ${valueText(given.value)}`}`
      : `leaves out the parameter${doubt.names.length > 1 ? 's' : ''} ${joinWithAnd(doubt.names)}`;
  return [cannotJudge('uncertain-call', `the guessed call ${flaw}. Write the call as your program makes it`)];
}

const devicesText = (divergence: string): string => `Two devices would end up different: ${divergence}.`;
const alsoDivergent = (text: string, divergence: string | undefined): string =>
  divergence === undefined ? text : `${text} Two devices would also end up different.`;

/** With a data model, a match is only one passing conflict among those that the model asks for. */
function expectationGround({ isMet, headline }: Expectation, divergence: string | undefined, model: ModelSpec): Ground {
  if (!isMet) return { kind: 'unexpected', text: alsoDivergent(headline, divergence) };

  const isDecisive = !isModelGiven(model);
  if (divergence === undefined) return { kind: isDecisive ? 'expected' : 'kept', text: headline };
  return { kind: isDecisive ? 'expected-but-divergent' : 'divergent', text: `${headline} ${devicesText(divergence)}` };
}

function findingText({ places }: OwnConflict, finding: OwnFinding, { isPlain }: OwnContext): string {
  const place = isPlain ? places.find(({ at }) => at === finding.at) : undefined;
  return place === undefined ? finding.text : plainFindingText(place, finding);
}

/** The counts and the worst finding, or only that finding if the wording is plain. */
function editsText(own: OwnConflict, context: OwnContext): string {
  const [worst, ...others] = findingsAsGiven(own);
  if (worst === undefined) return own.edits;
  if (context.isPlain && worst.fate !== 'no result')
    return `${findingText(own, worst, context).replace(/^(both|the|local|remote|sibling|all) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;

  // After several counts, a colon alone would attach the worst finding to the last of them.
  const label = others.some(({ fate }) => fate !== worst.fate) ? '. The most serious' : '';
  return `${own.edits.slice(0, -1)}${label}: ${worst.text}.`;
}

const ALLOWED = 'Your data model allows this.';

/** A field that the function adds is usually bookkeeping, which the model can exclude. */
function unexplainedAdvice({ places }: OwnConflict, { at }: OwnFinding): string {
  const { edits = [], base, steps = [], ruling, kind } = places.find((place) => place.at === at) ?? {};
  if (ruling?.status === 'misfit') return 'Correct the data model';

  const isNewField =
    edits.length === 0 && base === undefined && kind === undefined && steps.at(-1)?.spec.type === 'record';
  return isNewField ? 'Fill in Expected, or give it the type "ignore" in the data model' : 'Fill in Expected';
}

/** `isEdited` is true if a side changed anything, even a field that is not judged. */
function editsGround(own: OwnConflict, divergence: string | undefined, context: OwnContext, isEdited: boolean): Ground {
  const [worst] = findingsAsGiven(own);
  const text = editsText(own, context);
  if (worst !== undefined && isDefect(worst)) return { kind: 'loss', text: alsoDivergent(text, divergence) };
  if (worst?.isAllowed) return { kind: 'excused', text: `${alsoDivergent(text, divergence)} ${ALLOWED}` };
  if (worst?.fate === 'left unresolved') return { kind: 'unresolved', text: alsoDivergent(text, divergence) };

  const unexplained =
    worst?.fate === 'unexplained'
      ? cannotJudge('no-evidence', `${findingText(own, worst, context)}. ${unexplainedAdvice(own, worst)}`)
      : undefined;
  // If that number is a counter, an edit is lost.
  const [sameChange] = worst === undefined ? findSameChanges(own.places, context.model) : [];
  const question = sameChange && sameChangeText(sameChange);
  if (divergence !== undefined)
    return { kind: 'divergent', text: `${devicesText(divergence)} ${unexplained?.text ?? question ?? own.edits}` };
  if (unexplained !== undefined) return unexplained;
  if (own.editCount === 0 && !isEdited)
    return cannotJudge('no-evidence', 'neither side edited anything. Change the data, or fill in Expected');
  if (question !== undefined) return { kind: 'same-change', text: question };
  return { kind: worst === undefined ? 'kept' : 'overruled', text };
}

/** True if the function returned the argument in one position, whichever side that was. */
function returnsOneArgument({ conflict: { siblings }, results: [given, swapped] }: OwnRun): boolean {
  if ('error' in given || 'error' in swapped || isSame(given.value, swapped.value)) return false;
  return siblings.some((side, i) => isSame(given.value, side) && isSame(swapped.value, siblings.at(-1 - i)));
}

/** A function that ignores one side loses its edits, whichever of them are removals. */
function removalGrounds(run: OwnRun, own: OwnConflict, divergence: string | undefined): readonly Ground[] {
  const paths = new Set(own.places.flatMap(({ at, possibleRemoval }) => (possibleRemoval === undefined ? [] : at)));
  const findings = findingsAsGiven(own);
  const doubt = findings.find(({ at }) => paths.has(at));
  if (doubt === undefined || findings.some(isDefect)) return [];
  if (returnsOneArgument(run))
    return [{ kind: 'loss', text: 'The function returns one side unchanged, so it loses the edits of the other.' }];

  const advice = 'Declare the list’s "tombstones" in the data model, or fill in Expected';
  const { text } = cannotJudge('possible-removal', `${doubt.text}. ${advice}`);
  return [{ kind: 'possible-removal', text: alsoDivergent(text, divergence) }];
}

/** The first finding that contradicts a declared type or the invariant. */
export function findBrokenDeclaration(own: OwnConflict): OwnFinding | undefined {
  const isBroken = ({ ruling }: EditedPlace) => ruling?.status === 'broken';
  const paths = own.places.filter(isBroken).map(({ at }) => at);
  return findingsAsGiven(own).find((one) => one.fate === 'wrong' || (isDefect(one) && paths.includes(one.at)));
}

/** An expected value cannot make a result correct that the user's own declarations reject. */
function declarationGrounds(
  own: OwnConflict,
  expectation: Expectation | undefined,
  context: OwnContext,
): readonly Ground[] {
  const broken = expectation?.isMet ? findBrokenDeclaration(own) : undefined;
  if (broken === undefined) return [];
  return [{ kind: 'loss', text: `As expected, but against your data model: ${findingText(own, broken, context)}.` }];
}

/** Correct programs add up counters, sort lists and set timestamps. Only the user can tell whether theirs should. */
function withRemarks(ground: Ground, { conflict, result, stamps }: ReturnType<typeof readResult>): Ground {
  if (ground.kind === 'loss' || 'error' in result) return ground;

  const { summed, sorted } = findSumsAndSorts(conflict, result);
  const sums = summed.map(locationText);
  const unasked = [...stamps, ...sorted.map((at) => `${locationText(at)} is sorted`)];
  const remarks = [
    ...(sums.length > 0 ? [`The changes to ${joinWithAnd(sums)} were added up.`] : []),
    ...(unasked.length > 0 ? [`No side asked for this: ${joinWithAnd(unasked)}.`] : []),
  ];
  return { ...ground, text: [ground.text, ...remarks].join(' ') };
}

/** An item too many or too few shifts the indexes of its list, so the edit says more than the first difference. */
function namingTheEdit(
  expectation: Expectation,
  own: OwnConflict,
  approved: () => OwnConflict,
  context: OwnContext,
): Expectation {
  if (!expectation.differences[0]?.keys?.some((key) => typeof key === 'number')) return expectation;

  const accepted = approved().findings.map(({ at }) => at);
  const edit = findingsAsGiven(own).find((one) => isDefect(one) && one.at.endsWith(']') && !accepted.includes(one.at));
  return edit === undefined
    ? expectation
    : { ...expectation, headline: `Not as expected: ${findingText(own, edit, context)}.` };
}

/** A function that parses its arguments throws a SyntaxError if they are not text. */
function parsingAdvice({ conflict, results: [result], call = '' }: OwnRun): string {
  const hasFailedToParse = 'error' in result && /\bSyntaxError: /.test(result.error);
  if (!hasFailedToParse || conflict.siblings.some((one) => typeof one === 'string') || call.includes('JSON.'))
    return '';

  const converted = call.replace(/(?<=[([,] ?)(base|local|remote)(?= ?[,)\]])/g, 'JSON.stringify($1)');
  return ` If the function takes and returns JSON text, convert in the call: JSON.parse(${converted})`;
}

/** A database's conflict may lack its base through no fault of the function. Only a loss under every base is certain. */
function missingBaseGrounds(
  { ancestry, call = '' }: OwnRun,
  own: OwnConflict,
  { conflict, result }: ReturnType<typeof readResult>,
): readonly Ground[] {
  if (ancestry === undefined || conflict.base !== undefined) return [];

  const defects = findingsAsGiven(own).filter(isDefect);
  const places = 'value' in result ? own.places : [];
  if (defects.length === 0)
    return places
      .filter(({ needsBase }) => needsBase)
      .flatMap(findingsAt)
      .map(({ text }) => cannotJudge('needs-base', text));
  if ('error' in result) {
    const mayNeedBase = /\b(base|rxdb)\b/.test(call) || result.declinedWith !== undefined;
    return mayNeedBase
      ? [cannotJudge('needs-base', `without a base, the function gives no result (${result.error})`)]
      : [];
  }

  const oneSided = places.filter(
    ({ edits, kind, merged }) =>
      kind === undefined && merged === undefined && edits.length > 0 && edits.length < conflict.siblings.length,
  );
  const mayBeRemovals =
    ancestry.base !== 'never existed' && defects.every(({ at }) => oneSided.some((one) => one.at === at));
  const reason = `the result lacks ${locationText(defects[0]?.at ?? '')}, which one side may have added or another removed`;
  return mayBeRemovals ? [cannotJudge('needs-base', reason)] : [];
}

/** Whether an edit is kept or lost depends on the base. A failure, a lost type or a duplicate does not. */
function mergedBeforeGrounds(
  { ancestry }: OwnRun,
  own: OwnConflict,
  expectation: Expectation | undefined,
): readonly Ground[] {
  const reason = mergedBeforeText(ancestry);
  const isBroken = findingsAsGiven(own).some(({ fate }) => ['no result', 'corrupted', 'duplicated'].includes(fate));
  if (reason === undefined || (isBroken && expectation === undefined)) return [];
  return [{ kind: 'merged-before', text: `${expectation?.headline ?? 'Cannot judge.'} ${reason}` }];
}

/** Adds to a verdict what it leaves open. A base that may hide edits allows no green. */
function withCaveats(verdict: Verdict, run: OwnRun, { expected, model }: OwnContext): Verdict {
  const hasExpected = expected !== undefined;
  const {
    conflict,
    ancestry,
    call,
    results: [result],
  } = run;
  const { length } = conflict.siblings;
  const isPairwise = length > 2 && call !== undefined && !tryIgnoringLabError(() => parseCall(call))?.takesAll;
  const hasUncheckedRemovals = conflict.base === undefined && 'value' in result && !hasExpected && !isDoubtful(verdict);
  const hasTombstones = rulesOf(model).some(({ spec }) => spec.tombstones !== undefined);
  const isUnverified =
    ancestry !== undefined && (ancestry.base === 'unverified' || conflict.isBaseUnknown) && !hasExpected;
  const text = [
    verdict.text + parsingAdvice(run),
    'value' in result && result.isUncalled && 'The database resolves a deletion without calling the function.',
    isPairwise && verdict.kind !== 'uncertain-call' && `The ${length} siblings were merged in pairs.`,
    result.localTime &&
      `The function parses ${valueText(result.localTime)}, so its result depends on the machine’s time zone.`,
    hasUncheckedRemovals &&
      `Without a base, ${hasTombstones ? 'removals that left no tombstone' : 'removals'} were not checked.`,
    hasUncheckedRemovals &&
      conflict.isBaseUnknown &&
      verdict.tone !== 'good' &&
      'It is unknown which side changed a value.',
    ancestry && (!hasExpected || verdict.tone !== 'good' || ancestry.hasSeveralForks) && ancestryText(ancestry),
    verdict.kind === 'needs-base' && mergedBeforeText(ancestry),
    !hasExpected && declarationsText(modelFor(conflict, model)),
  ]
    .filter(Boolean)
    .join(' ');

  if (passes(verdict) && (isUnverified || ancestry?.hasSeveralForks))
    return decideVerdict([{ kind: 'uncertain-base', text }]);
  return { ...verdict, text };
}

export function checkOwnConflict(run: OwnRun, context: OwnContext): OwnCheck {
  const own = checkRun(run, context);
  if (own.verdict.tone === 'bad') return own;

  const others = (run.alternatives ?? []).map((one) => checkRun({ ...run, ...one }, context));
  const wrong = others.find(({ verdict, findings }) => verdict.tone === 'bad' && findings.some(isDefect));
  const worse = wrong ?? others.find(({ verdict }) => passes(own.verdict) && !passes(verdict));
  if (worse === undefined) return own;

  const revisions = joinWithAnd(worse.conflict.siblings.map((one) => String(propertyOf(one, '_rev') ?? 'a deletion')));
  if (wrong === undefined && own.expectation?.isMet) {
    const text = `${own.verdict.text} With the revisions ${revisions}, the result would differ.`;
    return { ...own, verdict: decideVerdict([{ kind: 'expected-but-divergent', text }]) };
  }
  return {
    ...worse,
    verdict: { ...worse.verdict, text: `${worse.verdict.text} This is with the revisions ${revisions}.` },
  };
}

function checkRun(run: OwnRun, context: OwnContext): OwnCheck {
  const { results, withDates = false, call, doubt, ancestry } = run;
  const { model, expected, readsJson, sideNames } = context;
  const isBaseUnknown = run.conflict.base === undefined && !isNewKey(ancestry, model);
  const conflict = { ...run.conflict, ...(isBaseUnknown && { isBaseUnknown }), ...(sideNames && { sideNames }) };

  const json = readsJson ? findJsonStrings(plainConflict(conflict), model) : undefined;
  const read = (result: MergeOutcome) => readResult(conflict, result, json, model);
  const given = read(results[0]);
  const swapped = JSON.stringify(results[0]) === JSON.stringify(results[1]) ? given : read(results[1]);
  const parsed = { conflict: given.conflict, results: [given.result, swapped.result] } as const;

  const isPouchDb = /^\s*(withDates\()?pouchdb\(/.test(call ?? '');
  const own = describeOwnConflict(parsed.conflict, parsed.results, isPouchDb ? { declines: true, ...model } : model);
  const describeExpected = () => {
    const { result } = read({ value: untagUndefined(expected) });
    return describeOwnConflict(parsed.conflict, [result, result], model);
  };
  const expectation =
    expected === undefined
      ? undefined
      : namingTheEdit(
          compareWithExpected({ conflict, expected, model, withDates }, results[0]),
          own,
          describeExpected,
          context,
        );

  const divergence = findDivergence(parsed, own, context);
  const undeclared = hasDeclaredRoles(model, call) ? undefined : divergence;
  const bodies = bodiesOf(conflict);
  const isEdited =
    isModelGiven(model) && bodies.siblings.some((one) => !isSame(one, bodies.base ?? bodies.siblings[0]));
  const ofEdits = () => withRemarks(editsGround(own, undeclared, context, isEdited), given);
  const decided = decideVerdict([
    ...results.flatMap(sandboxGrounds),
    ...callGrounds(doubt, expectation, results[0]),
    ...(expectation?.isMet || (expectation && 'value' in given.result) ? [] : missingBaseGrounds(run, own, given)),
    ...mergedBeforeGrounds(run, own, expectation),
    expectation ? expectationGround(expectation, undeclared, model) : ofEdits(),
    ...(expectation ? [] : removalGrounds(parsed, own, undeclared)),
    ...declarationGrounds(own, expectation, context),
  ]);
  const verdict = withCaveats(decided, { ...run, conflict }, context);

  const summary = summaryOf(own, parsed.results, divergence);
  const diverges = undeclared !== undefined && !isDoubtful(verdict);
  const { notes } = expectation ?? given;
  const absentPaths = findAbsentPaths(conflict, 'value' in results[0] ? results[0].value : undefined, model);
  return { ...own, conflict, results, summary, divergence, diverges, expectation, json, notes, absentPaths, verdict };
}

/** The ground for a loss in the user's conflict, if the checker found that their data model allows it. */
export const excuseOf = ({ verdict }: OwnCheck): Ground => ({
  kind: 'excused',
  text: `${verdict.text} ${ALLOWED}`,
});

/** Adds what the checker found. `reported` may be about earlier code, so it counts only if it is about the same loss. */
export function withReportedVerdict(
  own: OwnCheck,
  reported: Pick<OwnCheck, 'verdict' | 'findings'> | undefined,
): OwnCheck {
  const lossesOf = ({ findings }: Pick<OwnCheck, 'findings'>) =>
    findings.map(({ fate, at }) => `${fate} ${at}`).join('\n');
  const isExcused =
    reported?.verdict.kind === 'excused' &&
    ['loss', 'unresolved'].includes(own.verdict.kind) &&
    lossesOf(reported) === lossesOf(own);
  return isExcused && own.expectation === undefined ? { ...own, verdict: decideVerdict([excuseOf(own)]) } : own;
}
