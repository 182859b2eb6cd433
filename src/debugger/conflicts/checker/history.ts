// A history is a series of conflicts: clients edit one base concurrently, and the merge result is the next base.

import type { Steps } from '#base/maybe-promise.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Conflict, isPresent, textOf } from '../model/field';
import type { Coverage } from './coverage';
import { CLIENTS, type EditMix, editValue } from './edits';
import { checkConflict, isUsableResult, LAWS, type Subject, type Violation } from './laws';

const CONFLICTS_PER_HISTORY = 5;
/** Enough to grow a collection by dozens of items, or to reach most items of a long one. */
const EDITS_PER_CLIENT = { additions: 10, updates: 30 };

export interface History {
  readonly start: OptionalJson;
  readonly seed: number;
  readonly mix: EditMix;
}

/** An edit, stored as random seeds so that it stays valid when minimisation removes earlier edits. */
interface Step {
  readonly client: number;
  readonly where: number;
  readonly what: number;
  readonly deletes: boolean;
}

interface Round extends Omit<History, 'start'> {
  readonly index: number;
  readonly base: OptionalJson;
  readonly steps: readonly Step[];
}

/** Plays one history. Returns its first violation, shrunk to as few edits as possible. */
export function* playHistory(
  subject: Subject,
  { start, seed, mix }: History,
  coverage?: Coverage,
): Steps<Violation | undefined> {
  const random = randomStream(seed, 'merge history');
  let base = start;
  for (let index = 0; index < CONFLICTS_PER_HISTORY; index++) {
    const editsPerClient = mix === 'balanced' ? pick(random, [1, 1, 2, 3, 5]) : EDITS_PER_CLIENT[mix];
    const round = { seed, mix, index, base, steps: drawRandomEdits(random, editsPerClient) };
    const conflict = buildConflictFromEdits(subject, round, coverage);
    if (conflict === undefined) continue;
    const outcome = yield* checkConflict(subject, conflict);
    if ('law' in outcome) return yield* minimiseViolation(subject, round, start, outcome);
    coverage?.addConflict(conflict, outcome);
    if (isPresent(outcome.merged) && isUsableResult(outcome)) base = outcome.merged;
  }
  return undefined;
}

/** Clients often share a seed, so that they edit the same place or even make the same edit. */
function drawRandomEdits(random: RandomStream, editsPerClient: number): readonly Step[] {
  const drawSeed = () => random.integer(0, 2 ** 30);
  const clients = random.sample([...CLIENTS.keys()], random.chance(0.4) ? 3 : 2);
  return Array.from({ length: editsPerClient }, () => {
    const where = drawSeed();
    const what = drawSeed();
    return clients
      .filter(() => random.chance(0.9))
      .map((client) => ({
        client,
        where: random.chance(0.7) ? where : drawSeed(),
        what: random.chance(0.35) ? what : drawSeed(),
        deletes: random.chance(0.12 / editsPerClient),
      }));
  }).flat();
}

/** Applies each client's edits to the base. Returns undefined if they do not produce a conflict. */
function buildConflictFromEdits(
  { root, code, deletes }: Subject,
  { seed, mix, index, base, steps }: Round,
  coverage?: Coverage,
): Conflict | undefined {
  const values = new Map<number, OptionalJson>();
  for (const [position, step] of steps.entries()) {
    const { client } = step;
    const value = values.has(client) ? values.get(client) : base;
    if (deletes && base !== undefined && (step.deletes || value === undefined)) {
      values.set(client, undefined);
      continue;
    }
    const where = randomStream(step.where, 'where');
    const what = randomStream(step.what, 'what');
    const operation = code.editNames.length > 0 ? pick(what, code.editNames) : undefined;
    const ownSteps = steps.slice(0, position).filter((other) => other.client === client).length;
    const next =
      operation === undefined
        ? editValue(root, value, base, { client, round: seed + index, where, what, mix })
        : code.edit(operation, value, {
            client: CLIENTS[client] ?? '',
            id: `${CLIENTS[client]}-${index + 1}-${ownSteps + 1}`,
            tick: 100 * index + 2 * ownSteps + what.integer(1, 2),
            seed: what.chance(0.7) ? step.where : step.what,
          });
    // Discard an edit that breaks the invariant by itself, so that the merge is not blamed for it.
    const rejection = code.checkInvariant(next, { base, siblings: [next, base ?? next] });
    if (rejection !== undefined && isPresent(base)) coverage?.addRejection(rejection);
    else {
      values.set(client, next);
      if (operation !== undefined && textOf(next) !== textOf(value)) coverage?.addOperation(operation);
    }
  }
  const siblings = values.size === 1 ? [...values.values(), base] : [...values.values()];
  return siblings.length > 1 && (isPresent(base) || siblings.every(isPresent)) ? { base, siblings } : undefined;
}

/** Removes edits one at a time, as long as the same law or a more serious one is still violated. */
function* minimiseViolation(subject: Subject, round: Round, start: OptionalJson, found: Violation): Steps<Violation> {
  let smallest = found;
  let { base, steps } = round;
  function* keepIfFailing(otherBase: OptionalJson, otherSteps: readonly Step[]): Steps<void> {
    const conflict = buildConflictFromEdits(subject, { ...round, base: otherBase, steps: otherSteps });
    const outcome = conflict && (yield* checkConflict(subject, conflict));
    if (outcome !== undefined && 'law' in outcome && LAWS.indexOf(outcome.law) <= LAWS.indexOf(smallest.law))
      [smallest, base, steps] = [outcome, otherBase, otherSteps];
  }
  yield* keepIfFailing(start, steps);
  for (let before = Infinity; steps.length < before;) {
    before = steps.length;
    for (const step of steps.toReversed()) {
      const fewer = steps.filter((other) => other !== step);
      yield* keepIfFailing(base, fewer);
    }
  }
  return smallest;
}
