// Tests API warnings: each is emitted once and suggests a fix.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '../api/lab-api';
import { create } from '../node-lab';

async function collectWarnings(work: (lab: ObservableLab) => Promise<unknown>): Promise<readonly string[]> {
  const lab = await create();
  const warnings: string[] = [];
  lab.on('warning', (message) => warnings.push(message));
  await work(lab);
  await lab.close();
  return warnings;
}

describe('an unknown option', () => {
  const misspelt = (lab: ObservableLab, context: string): (() => unknown)[] => {
    const phone = lab.client('phone');
    // Bypasses type checking, as a JavaScript caller would.
    const asUntyped = (options: object): never => options as never;
    return [
      () => lab.put('k', 'v', asUntyped({ ctx: context })),
      () => lab.get('k', asUntyped({ Via: 'n1' })),
      () => lab.delete('k', asUntyped({ contxt: context })),
      () => phone.put('k', 'v', asUntyped({ blnd: true })),
      () => lab.cut('n1', 'n2', asUntyped({ oneway: true })),
      () => lab.setLink('n1', 'n2', {}, asUntyped({ 'one-way': true })),
      () => lab.events(asUntyped({ knd: 'NodeStarted' })),
    ];
  };

  it('is ignored, with one warning that suggests the correct name', async () => {
    const warnings = await collectWarnings(async (lab) => {
      const { context = '' } = await lab.put('k', 'first');
      for (const call of [...misspelt(lab, context), ...misspelt(lab, context)]) await call();
    });
    expect(warnings).toEqual(
      [
        ['put', 'ctx', 'context'],
        ['get', 'Via', 'via'],
        ['delete', 'contxt', 'context'],
        ['client.put', 'blnd', 'blind'],
        ['cut', 'oneway', 'oneWay'],
        ['setLink', 'one-way', 'oneWay'],
        ['events', 'knd', 'kind'],
      ].map(([call, given, meant]) => `${call} has no option '${given}' and ignores it. Did you mean '${meant}'?`),
    );
  });

  it('causes no warning when a get’s whole result is passed as a put’s options', async () => {
    const warnings = await collectWarnings(async (lab) => {
      await lab.put('k', 'first');
      await lab.put('k', 'second', await lab.get('k'));
      expect((await lab.get('k')).siblings).toEqual(['second']);
    });
    expect(warnings).toEqual([]);
  });
});

it('the lab warns about non-object options and unknown event names', async () => {
  const warnings = await collectWarnings(async (lab) => {
    const { context = '' } = await lab.put('k', 'first');
    await lab.put('k', 'second', context as never);
    lab.on('event' as 'events', () => undefined);
  });
  expect(warnings).toEqual([
    expect.stringMatching(
      /^put takes its options as an object, such as \{ context: … \}\. This argument is ignored: ctx1:/,
    ),
    "on('event', …) will never fire (did you mean 'events'?): the events are events, status, warning.",
  ]);
});

describe('a newly added node', () => {
  it('causes no warning while it joins', async () => {
    const warnings = await collectWarnings(async (lab) => {
      await lab.kill('n1');
      await lab.addNode();
      await lab.whenIdle();
      expect(lab.view('ring').members).toHaveLength(6);
    });
    expect(warnings).toEqual([]);
  });

  it('joins without a warning if three of five members were wiped and a fourth is down', async () => {
    const warnings = await collectWarnings(async (lab) => {
      await lab.kill('n5');
      for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);
      await lab.addNode();
      await lab.whenIdle();
      expect(lab.events({ kind: 'ClaimantAppointed' })).not.toEqual([]);
      expect(lab.view('ring').members).toHaveLength(6);
    });
    expect(warnings).toEqual([]);
  });

  it('waits to join, with a warning, while three of five members are down', { tags: 'long' }, async () => {
    const warnings = await collectWarnings(async (lab) => {
      for (const node of ['n3', 'n4', 'n5']) await lab.kill(node);
      await lab.addNode();
      await lab.whenIdle();
      expect(lab.view('ring').members).toHaveLength(5);
    });
    expect(warnings).toEqual([expect.stringContaining('a majority must adopt ring 0.1 first, and n3, n4, n5 did not')]);
  });
});
