// Tests how the checker calls a function: calling conventions, modules and wrong signatures.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { runMergeCheck } from './check-merge';

type Card = { readonly title: string; readonly colour: string };
type Time = { getTime(): number };
type Row = Card & Readonly<Record<string, unknown>>;

const CARD = {
  base: { title: 'Plan', colour: 'red' },
  siblings: [
    { title: 'Plan B', colour: 'red' },
    { title: 'Plan', colour: 'blue' },
  ],
  conflicts: 100,
};

const pick = (was: string, a: string, b: string) => (a === was ? b : b === was || a > b ? a : b);
const mergeCard = (base: Card, a: Card, b: Card): Card => ({
  title: pick(base.title, a.title, b.title),
  colour: pick(base.colour, a.colour, b.colour),
});

class Resolver {
  readonly #merge = mergeCard;
  async resolve(local: Card, remote: Card, ancestor: Card) {
    await Promise.resolve();
    return { merged: this.#merge(ancestor, local, remote), conflicts: [] };
  }
}

describe('a merge module passed to the checker', () => {
  it.each<[string, object, string]>([
    ['mergeCard', { mergeCard, limit: 3 }, '(base, ours, theirs)'],
    ['mergeCard', { mergeCard, pick }, '(base, ours, theirs)'],
    ['mergeCard', mergeCard, '(base, ours, theirs)'],
    ['Resolver.resolve', { Resolver }, '(local, remote, base) => { merged }'],
    ['resolve', new Resolver(), '(local, remote, base) => { merged }'],
    [
      'default',
      { default: ({ base, mine, theirs }: Record<'base' | 'mine' | 'theirs', Card>) => mergeCard(base, mine, theirs) },
      '({ base, mine, theirs })',
    ],
  ])('is searched for the function %s, which is then called directly (%#)', async (name, module, signature) => {
    const { verdict, call, text } = await runMergeCheck(CARD, { module });
    expect([verdict, call], text).toEqual(['passed', { name, signature, isDirect: true }]);
  });

  it('gets a counterexample that lists the edits but has no replay link', async () => {
    const { counterexample } = await runMergeCheck(CARD, { module: (_base: Card, a: Card, _b: Card) => a });
    expect(counterexample).toMatchObject({
      link: undefined,
      places: [{ edits: [{ outcome: 'kept' }] }, { at: 'colour', edits: [{ sibling: 1, outcome: 'dropped' }] }],
    });
  });

  it('receives timestamps as Date objects if its function needs them', async () => {
    const input = {
      base: '2026-01-01T10:00:00Z',
      siblings: ['2026-01-02T10:00:00Z', '2026-01-03T10:00:00Z'],
      model: { fields: { $: 'max' } },
      conflicts: 100,
    };
    const { verdict, call } = await runMergeCheck(input, {
      module: (a: Time, b: Time) => (a.getTime() > b.getTime() ? a : b),
    });
    expect([verdict, call.signature]).toEqual(['passed', '(a, b) with dates']);
  });

  it('passes the check even if its function mutates its arguments', async () => {
    const module = (base: Card, a: Card, b: Card) => Object.assign(a, mergeCard(base, a, b));
    expect((await runMergeCheck(CARD, { module })).verdict).toBe('passed');
  });

  it.each<[object, string | undefined, string]>([
    [{ limit: 3 }, undefined, 'exports no function'],
    [{ mergeCard, mergeDeck: pick }, undefined, 'Name the export to check: mergeCard, mergeDeck'],
    [{ mergeCard }, 'mergCard', 'has no function "mergCard"'],
  ])('is rejected if the function to check is missing or ambiguous (%#)', async (module, name, message) => {
    await expect(runMergeCheck(CARD, { module, export: name })).rejects.toThrow(message);
  });

  it('is inconclusive if another export is as likely and gives another result, until the export is named', async () => {
    const module = {
      merge: (base: Card, a: Card, b: Card) => ({
        title: pick(base.title, a.title, b.title),
        colour: pick(base.colour, a.colour, b.colour),
      }),
      mergeDraft: (_base: Card, a: Card, _b: Card) => a,
    };
    expect((await runMergeCheck(CARD, { module })).text).toMatch(/\n\nInconclusive.*Several calls fit.*mergeDraft/s);
    expect((await runMergeCheck(CARD, { module, export: 'merge' })).verdict).toBe('passed');
  });

  it('is not searched twice if its function tells local from remote, and passes', async () => {
    const countCalls = async (signature: string) => {
      let calls = 0;
      const module = (base: Card, a: Card, b: Card) => ++calls && mergeCard(base, a, b);
      expect((await runMergeCheck({ ...CARD, signature }, { module })).verdict).toBe('passed');
      return calls;
    };
    expect(await countCalls('(base, local, remote)')).toBeLessThan(1.1 * (await countCalls('(base, a, b)')));
  });

  it('cannot be specified in the input file', async () => {
    await expect(runMergeCheck({ ...CARD, module: './merge.js' })).rejects.toThrow('module');
  });
});

describe('given a framework’s conflict handler, the checker', () => {
  type States = Record<'assumedMasterState' | 'newDocumentState' | 'realMasterState', Row>;
  const resolve = (input: States) => ({
    ...input.realMasterState,
    ...mergeCard(input.assumedMasterState, input.newDocumentState, input.realMasterState),
  });

  it.each<[string, object]>([
    ['rxdb', { handler: { isEqual: () => false, resolve: (input: States) => resolve(input) } }],
    ['rxdb', async (input: States) => ({ isEqual: false, documentData: resolve(input), from: input.realMasterState })],
  ])('accepts a correct %s handler (%#)', async (signature, module) => {
    const { verdict, call, text } = await runMergeCheck(CARD, { module });
    expect([verdict, call.signature], text).toEqual(['passed', signature]);
  });

  it('calls an RxDB handler in the sandbox and passes a deletion as a `_deleted` document', async () => {
    const mergeFunction =
      'export const handler = { isEqual: () => false, async resolve(i) { return i.newDocumentState._deleted ? i.newDocumentState : i.realMasterState; } };';
    const model = { fields: { $: 'register' }, winner: 'remote' };
    const { verdict, conflict, text } = await runMergeCheck({
      ...CARD,
      siblings: [undefined, CARD.siblings[1]],
      mergeFunction,
      signature: 'rxdb',
      model,
    });
    expect([verdict, conflict.merged], text).toEqual(['passed', undefined]);
  });

  it('suggests `winner: "remote"` if the handler always keeps the server’s document', async () => {
    const module = (input: States) => input.realMasterState;
    const { verdict, suggestion } = await runMergeCheck(CARD, { module });
    expect([verdict, suggestion?.model.winner]).toEqual(['inconclusive', 'remote']);
    expect((await runMergeCheck({ ...CARD, ...suggestion }, { module })).verdict).toBe('passed');
  });

  it('suggests `winner: "local"` for WatermelonDB’s default resolver, which keeps local changes', async () => {
    const module = (table: string, local: Row, _remote: Row, resolved: Row) =>
      table === 'records' && typeof local._changed === 'string' ? resolved : undefined;
    const { verdict, suggestion } = await runMergeCheck(CARD, { module });
    expect([verdict, suggestion]).toEqual(['inconclusive', { model: { winner: 'local' } }]);
    expect((await runMergeCheck({ ...CARD, ...suggestion }, { module })).verdict).toBe('passed');
  });

  it('passes a PouchDB resolver that skips some conflicts, but is inconclusive if it skips all', async () => {
    const input = {
      base: { done: 1 },
      siblings: [{ done: 2 }, { done: 3 }],
      signature: 'pouchdb',
      model: { fields: { done: 'max' } },
      conflicts: 100,
    };
    const module = (a: { done: number; _rev: string }, b: { done: number }) =>
      a._rev && Math.abs(a.done - b.done) < 150 ? { ...a, done: Math.max(a.done, b.done) } : undefined;
    expect((await runMergeCheck(input, { module })).text).toMatch(/\n\nPassed.*left unresolved/s);
    expect(
      (await runMergeCheck({ ...input, model: { ...input.model, declines: true } }, { module: () => undefined }))
        .verdict,
    ).toBe('inconclusive');
  });
});

it.each<[string, object, RegExp]>([
  [
    '(p, q, w) => p + q - w',
    { signature: '(base, ours, theirs)' },
    /merge\(local, remote, base\) gives 9.*Suggestion.*"\(local, remote, base\)"/s,
  ],
  ['(base, [a, b]) => a.getTime() + b.getTime()', {}, /even for two equal siblings, it failed/],
  ['(base, [a, b]) => (a > b ? "local" : "remote")', {}, /does not look like your data/],
  ['(base, [a, b]) => (a === b ? a : sum(a, b) - base)', {}, /cannot run in the sandbox.*--module/],
  ['(base, [a, b]) => a + b - base.valueOf()', { base: undefined }, /Without a base/],
])('the checker is inconclusive when %s is called with the wrong signature', async (mergeFunction, input, question) => {
  const { verdict, text } = await runMergeCheck({
    base: 10,
    siblings: [7, 12],
    model: { fields: { $: 'counter' } },
    conflicts: 100,
    mergeFunction,
    ...input,
  });
  expect([verdict, text]).toEqual(['inconclusive', expect.stringMatching(question)]);
});

it('the checker makes the debugger’s call, and says so if a cluster would make another', async () => {
  const mergeFunction = '(base, [a, b]) => ({ merged: a + b - base })';
  const input = { base: 10, siblings: [7, 12], model: { fields: { $: 'counter' } }, conflicts: 100, mergeFunction };
  const { verdict, text } = await runMergeCheck(input);

  expect(verdict).toBe('passed');
  expect(text).toContain('In a cluster, set mergeCall to merge(base, [local, remote]).merged.');
});

it('the checker lists each violated merge law, data loss first, and omits waived laws', async () => {
  const input = { ...CARD, mergeFunction: '(o, [a, b]) => ({ ...b, title: a.title === o.title ? b.title : a.title })' };
  const laws = async (model: object) => (await runMergeCheck({ ...input, model })).violations.map(({ law }) => law);
  expect(await laws({})).toEqual(['model', 'commutativity', 'idempotence']);
  expect(await laws({ waive: ['commutativity'] })).toEqual(['model']);
});
