// Groups similar observations into the rows of the behaviour table, losses first.
import { groupBy } from '#base/collections.ts';
import { ACTIONS, type ActionKind, isSimilarAction, REMOVALS } from '../model/actions';
import { locationText } from '../model/diff';
import { type Field, isPathWithin } from '../model/field';
import { mirrored, namesPath, parseTitle, type RowTitle, SIDES, titleText } from '../model/intended';
import { type ModelSpec, typeText } from '../model/model-spec';
import { hasAssumedType } from '../model/resolve-model';
import { isMergedWhole } from './judge';
import { judgedPlaces } from './judged-places';
import { isLoss, type Observation, TIMINGS } from './observations';
import { fateOfDropped } from './own-conflict';

const STATUSES = ['lost', 'failed', 'intended', 'clash', 'declined', 'note', 'kept'] as const;

export interface BehaviourRow
  extends Pick<Observation, 'paths' | 'outcomes' | 'problem' | 'example' | 'conflict' | 'divergence' | 'isErratic'> {
  /** The title, such as `stops: local empties it, remote adds an item`. List it in `model.intended` to excuse the row. */
  readonly situation: string;
  /** `situation` without the model's notation for paths. `model.intended` accepts either. */
  readonly title: string;
  /** What the function does in general, such as `the later side wins`. The report shows such rows as one. */
  readonly behaviour: string | undefined;
  /** As for an observation. `intended`: the model excuses the loss or failure. */
  readonly status: (typeof STATUSES)[number];
  /** What excuses the row. For a lost or failed row, it is an assumption that the user has not accepted. */
  readonly excuse: string | undefined;
  /** For each side: true if the diagram of the row's conflict calls its edit overruled. */
  readonly overruled: readonly boolean[];
  /** True if `model.intended` excuses the row. */
  readonly isMarked?: boolean;
  /** What the edit did to a field other than its own. */
  readonly sideEffect?: string | undefined;
}

type Entry = Omit<BehaviourRow, 'situation' | 'title' | 'behaviour' | 'sideEffect' | 'overruled'> &
  Pick<Observation, 'sideEffect'> &
  RowTitle;

/** True if a title is the entry's situation, or if each of the entry's lost edits is one that a title makes alone. */
export function isCovered(
  titles: readonly RowTitle[],
  { paths, actions, timing, outcomes }: Omit<Entry, 'status' | 'excuse'>,
): boolean {
  const near = titles.filter((title) => namesPath(title, paths[0] ?? '') && (title.timing ?? timing) === timing);
  const isLostAlone = (i: number) =>
    near.some((title) => title.actions[1 - i] === undefined && isSimilarAction(title.actions[i], actions[i]));
  const lost = [0, 1].filter((i) => isLoss(outcomes[i]));
  const isSame = ({ actions: named }: RowTitle) =>
    named.every(
      (one, i) =>
        one === actions[i] ||
        (one === ACTIONS.change && ![...named, ...actions].includes(undefined) && actions[i] !== ACTIONS.elsewhere),
    );
  return near.some(isSame) || (lost.length > 0 && lost.every(isLostAlone));
}

export const isProblem = (row: Pick<BehaviourRow, 'status'> | undefined): boolean =>
  row?.status === 'lost' || row?.status === 'failed';

/** True for a type that lets one side win, if the checker inferred it: only the user can accept such losses. */
export const needsAcceptance = (field: Observation['excusedBy']): field is Field =>
  typeof field === 'object' && field.source !== 'given' && (isMergedWhole(field) || field.spec.by !== undefined);

function withExcuse({ excusedBy, ...seen }: Observation, stated: ModelSpec, winner: ModelSpec['winner']): Entry {
  const { status, outcomes, timing = 'tie' } = seen;
  if (status === 'clash' && winner && outcomes[SIDES.indexOf(winner)] === 'kept' && timing === 'tie')
    return { ...seen, excuse: `conflicts are won by ${winner}` };
  const excusing = (excuse: string, isAccepted = false) =>
    ({ ...seen, status: isAccepted ? 'intended' : status, excuse }) as const;
  if (isProblem(seen) && isCovered(stated.intended?.flatMap(parseTitle) ?? [], seen))
    return { ...excusing('it is listed in model.intended', true), isMarked: true };
  if (!isProblem(seen) || excusedBy === undefined) return { ...seen, excuse: undefined };
  if (excusedBy === 'declines') return excusing('the function reports a conflict (declines)', stated.declines);
  const { path, spec, source } = excusedBy;
  const isInferred = source === 'inferred' && !hasAssumedType(excusedBy) && !needsAcceptance(excusedBy);
  const excuse = `${path === seen.paths[0] ? 'it' : locationText(path)} is ${isInferred ? 'inferred to be ' : ''}${typeText(spec)}`;
  return excusing(excuse, isInferred || (source === 'given' && stated.fields !== undefined));
}

const resultKey = ({ outcomes, status, excuse }: Entry): string => [outcomes[0], outcomes[1], status, excuse].join();
const entryKey = (entry: Entry): string => titleText(entry) + resultKey(entry);

/** Every group has at least one entry. */
const groupsOf = (entries: Iterable<Entry>, keyOf: (entry: Entry) => string) =>
  [...groupBy(entries, keyOf).values()] as [Entry, ...Entry[]][];

function behaviourOf(
  { paths, status, outcomes, timing, problem, isMirrored, isErratic }: Entry,
  all: readonly Entry[],
) {
  const near = all.filter((one) => one.paths[0] === paths[0]);
  const loser = outcomes.findIndex(isLoss);
  const losesToLater = (one: Pick<Entry, 'timing' | 'outcomes'>) =>
    SIDES.some((side, i) => one.timing === side && isLoss(one.outcomes[1 - i]) && !isLoss(one.outcomes[i]));
  if (status === 'failed') return problem;
  if (loser < 0 || isErratic) return undefined;
  if (outcomes.includes('duplicated')) return 'items are duplicated';
  if (timing === 'tie' ? near.some(losesToLater) : losesToLater({ timing, outcomes })) return 'the later side wins';
  if (status === 'clash') return undefined;
  const isEverKept = (kinds?: readonly ActionKind[]) =>
    near.some((one) => {
      const action = one.actions[loser];
      return one.status === 'kept' && one.outcomes[loser] && action && (kinds?.includes(action.kind) ?? true);
    });
  const side = isMirrored ? '' : `${SIDES[loser]} `;
  if (!isEverKept()) return `${side}edits are lost`;
  return outcomes.includes('lost') || isEverKept(REMOVALS) ? undefined : `${side}removals are undone`;
}

function findOverruled(
  { conflict, outcomes }: Pick<Entry, 'conflict' | 'outcomes'>,
  model: ModelSpec,
): readonly boolean[] {
  const places = outcomes.some(isLoss) ? judgedPlaces(conflict, { value: conflict.merged }, model) : [];
  return outcomes.map((fate, side) => {
    const fates = places.flatMap((place) =>
      place.edits.flatMap((edit) => {
        if (edit.sibling !== side) return [];
        // A type such as `max` takes the other side's value.
        if (edit.outcome === 'combined' && place.ruling && place.edits.some(({ outcome }) => outcome === 'kept'))
          return 'overruled';
        return edit.outcome === 'dropped' ? fateOfDropped(place, edit) : [];
      }),
    );
    return isLoss(fate) && fate !== 'duplicated' && fates.length > 0 && fates.every((one) => one === 'overruled');
  });
}

const SIDE_EFFECTS = {
  'edit-lost': (place: string) => `the edit of ${place} is lost`,
  removed: (place: string) => `${place} disappears`,
  changed: (place: string) => `${place} changes too`,
};

/** `winner` is the side that the stated or the suggested model lets win. Losses at `ownPaths` come first. */
export function behaviourTable(
  observations: readonly Observation[],
  stated: ModelSpec,
  ownPaths: readonly string[],
  winner = stated.winner,
): readonly BehaviourRow[] {
  // Name the order of the timestamps only where it matters.
  const excused = observations.map((one) => withExcuse(one, stated, winner));
  const entries = groupsOf(excused, (entry) => entryKey({ ...entry, timing: undefined })).flatMap((group) =>
    new Set(group.map(({ timing }) => timing)).size < TIMINGS.length ? group : { ...group[0], timing: undefined },
  );

  // If an edit is lost even when it is the only one, its loss beside other edits is the same finding.
  const alone = entries.filter(({ actions }) => actions.includes(undefined));
  const isNews = (entry: Entry) =>
    alone.includes(entry) ||
    !(entry.status === 'kept'
      ? entry.actions.includes(ACTIONS.elsewhere)
      : isCovered(
          alone.filter(({ status, excuse }) => status === entry.status && excuse === entry.excuse),
          entry,
        ));

  const rows = new Map<string, Entry>();
  for (const [entry] of groupsOf(entries.filter(isNews), entryKey)) {
    const key = entryKey({ ...entry, ...mirrored(entry), outcomes: [entry.outcomes[1], entry.outcomes[0]] });
    const image = rows.get(key);
    if (image === undefined) rows.set(entryKey(entry), entry);
    // Where only the outcomes tell the two apart, show the same one for every path, so that the paths share a row.
    else
      rows.set(key, {
        ...(titleText(image) === titleText(entry) && key > entryKey(entry) ? entry : image),
        isMirrored: true,
      });
  }

  const rank = ({ status, excuse, outcomes, paths, isErratic }: BehaviourRow) =>
    (isErratic && status === 'lost' ? -2 : STATUSES.indexOf(status)) +
    (paths.some((path) => ownPaths.some((own) => isPathWithin(path, own))) && status === 'lost' ? -0.5 : 0) +
    (excuse !== undefined && isProblem({ status }) ? 1.2 : 0) +
    (outcomes.includes('duplicated') ? -0.1 : outcomes.includes('lost') ? 0 : 0.1);

  return groupsOf(rows.values(), (entry) => entryKey({ ...entry, paths: [] }))
    .map((group): BehaviourRow => {
      const { actions, timing, isMirrored, sideEffect: effect, ...row } = group[0];
      const paths = group.flatMap((entry) => entry.paths);
      const [situation = '', title = ''] = [paths, paths.map(locationText)].map((names) =>
        titleText({ paths: names, actions, timing, isMirrored }),
      );
      const [behaviour, ...others] = new Set(group.map((entry) => behaviourOf(entry, excused)));
      const sideEffect = effect && SIDE_EFFECTS[effect.kind](locationText(effect.at));
      const overruled = findOverruled(row, stated);
      return {
        ...row,
        overruled,
        sideEffect,
        paths,
        situation,
        title,
        behaviour: others.length === 0 ? behaviour : undefined,
      };
    })
    .sort((a, b) => rank(a) - rank(b));
}
