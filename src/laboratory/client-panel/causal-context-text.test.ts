import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { lastResponseOf } from '#simulator/trace/projections/client-contexts.ts';
import { describeCausalContext } from './causal-context-text';

describe('causal context text', () => {
  it('describes the context that a client holds, now or at an earlier time (rule 9)', async () => {
    const lab = await create({}, { seed: 3 });
    const phone = lab.client('phone');
    const laptop = lab.client('laptop');
    const contextText = (client: string, at?: number) =>
      describeCausalContext({
        client,
        known: lastResponseOf(lab.view('requests', at), client, 'cart'),
        blind: false,
        consistency: 'ap',
        conflicts: 'siblings',
        reloaded: false,
      });
    expect(contextText('phone')).toBe('phone has no context for this key: a put is blind and replaces nothing');
    const { at } = await phone.put('cart', 'a', { via: 'n1' });
    await laptop.get('cart');
    await laptop.put('cart', 'b', { blind: true });
    await phone.put('cart', 'c');
    await phone.get('cart');
    expect(contextText('phone')).toMatch(/^phone has the context of 2 siblings: a put replaces both$/);
    expect(contextText('phone', at)).toMatch(/^phone has context n\d:1 from its last put$/);
    const known = lastResponseOf(lab.view('requests'), 'phone', 'cart')?.context;
    const { request } = await phone.put('cart', 'd');
    expect(lab.view('requests').recent.get(request)?.given).toEqual(known);
    await lab.close();
  });

  it('explains blind puts (also in cp mode) and contexts that were lost on reload', () => {
    const input = {
      client: 'phone',
      known: undefined,
      blind: false,
      consistency: 'cp',
      conflicts: 'siblings',
      reloaded: true,
    } as const;
    expect(describeCausalContext(input)).toBe(
      'phone has no context since the reload: a put is blind and overwrites the value',
    );
    expect(describeCausalContext({ ...input, blind: true })).toBe(
      'a blind put omits the context and overwrites the value',
    );
    expect(describeCausalContext({ ...input, consistency: 'ap', conflicts: 'last-write-wins' })).toContain(
      'a put is blind and replaces any older value',
    );
  });
});
