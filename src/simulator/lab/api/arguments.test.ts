// Tests that invalid arguments are rejected before the call has any effect.
import { describe, expect, it } from 'vitest';
import { create } from '../node-lab';

describe('argument validation', () => {
  it.each([
    ['an empty key', (lab) => lab.put('', 'v'), 'non-empty'],
    ['a key above 1 KiB', (lab) => lab.get('x'.repeat(1025)), '1024 bytes'],
    ['an undefined value', (lab) => lab.put('k', undefined), 'store a string'],
    ['a value above 1 MiB', (lab) => lab.put('k', 'x'.repeat(2 ** 21)), 'Split it'],
    ['an unknown node', (lab) => lab.put('k', 'v', { via: 'n9' }), 'the nodes are n1, n2'],
    ['a nonsense context', (lab) => lab.put('k', 'v', { context: 'ctx1:zzz' }), 'Invalid context'],
    ['a link to itself', (lab) => lab.cut('n1', 'n1'), 'no link to itself'],
    ['killing nobody', (lab) => lab.kill('nobody'), 'There is no node'],
    ['healing an unknown node', (lab) => lab.heal('nobody'), 'There is no node'],
    ['a latency of nothing', (lab) => lab.setLink('n1', 'n2', { latency: 0 }), 'above 0'],
    ['a loss of 2', (lab) => lab.setLink('n1', 'n2', { loss: 2 }), 'numbers from 0 to 1'],
    ['a node in two groups', (lab) => lab.partition([['n1'], ['n1', 'n2']]), 'twice'],
    ['a clock set to nothing', (lab) => lab.setClock('n1', {}), 'Set a clock with {offsetMs}'],
    ['a clock that runs backwards', (lab) => lab.setClock('n1', { driftPpm: -2e6 }), 'at most 100000'],
    ['a negative run', (lab) => lab.runFor(-1), 'lab milliseconds'],
    ['a run that is text', (lab) => lab.runFor('100' as never), 'got "100"'],
    ['a speed of 0', (lab) => lab.speed(0), '0.001 to 1000'],
    ['a view that there is not', async (lab) => lab.view('version' as never), "(did you mean 'versions'?)"],
  ] as const satisfies readonly (readonly [
    string,
    (lab: Awaited<ReturnType<typeof create>>) => Promise<unknown>,
    string,
  ])[])('a call is rejected before it has any effect: %s', async (_what, call, message) => {
    const lab = await create();
    const events = lab.trace.length;
    await expect(call(lab)).rejects.toThrow(message);
    expect(lab.trace.length).toBe(events);
    await lab.close();
    await expect(lab.put('k', 'v')).rejects.toThrow('closed');
  });

  it.each([
    [{ seed: 7 }, {}, 'seed is an option, not a setting. Pass it as the second argument: create({ … }, { seed: … })'],
    [{}, { seed: '7' }, 'The seed must be a whole number of at most 15 digits; got "7".'],
    [{}, { executor: 'inprocess' }, `The executor must be 'workers' or 'in-process'; got "inprocess".`],
    [{}, { executor: 'workers' }, 'needs a browser'],
  ])('create rejects the settings %j with the options %j', async (config, options, message) => {
    await expect(create(config, options as never)).rejects.toThrow(message);
  });

  it('a context is accepted only for the key that it came from (rule 9)', async () => {
    const lab = await create();
    const { context = '' } = await lab.put('cart:alice', 'milk');
    await expect(lab.put('cart:bob', 'milk', { context })).rejects.toMatchObject({
      code: 'bad-context',
      message: expect.stringContaining('does not belong to key "cart:bob"'),
    });
    await expect(lab.delete('cart:bob', { context })).rejects.toThrow('does not belong to key');
    expect((await lab.delete('cart:alice', { context })).outcome).toBe('ok');
    await lab.close();
  });

  it('a put through a dead node fails with an error that names the node', async () => {
    const lab = await create();
    await lab.kill('n3');
    const put = await lab.put('k', 'v', { via: 'n3' });
    expect(put).toMatchObject({ outcome: 'failed', coordinator: 'lab' });
    expect(put.reason).toContain('n3 is down');
    await lab.close();
  });
});

it.each([
  ['n2', undefined],
  [undefined, 'n2'],
])('heal(%s, %s) heals all links of the one node that it names', async (a, b) => {
  const lab = await create({ nodes: 3 });
  await lab.partition([['n1'], ['n2'], ['n3']]);
  await lab.heal(a, b);
  expect([...lab.view('links').cut.keys()].sort()).toEqual(['n1>n3', 'n3>n1']);
  await lab.close();
});
