import { expect, it } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { chipsText, siblingChips } from './value-chips';

it('the chips of siblings show the field in which they differ, and the later name begins with it', async () => {
  const lab = await create();
  const { context = '' } = await lab.put('user', ['pen']);
  for (const city of ['Leeds', 'York'])
    await lab.put('user', { name: 'Alice Liddell', city, plan: 'pro' }, { context });

  const siblings = [...(lab.view('versions').get('user')?.versions.values() ?? [])].slice(1);
  const chips = (characters: number) => chipsText(siblingChips(lab.trace.latest(), 'user', siblings, characters));
  expect([chips(16), chips(9)]).toEqual(['D2 city: Leeds | D3 city: York', 'D2 Leeds | D3 York']);
  expect(siblings.map(({ name }) => name)).toEqual(['D2 (name: Alice Liddell, …)', 'D3 (city: York, …)']);
  await lab.close();
});
