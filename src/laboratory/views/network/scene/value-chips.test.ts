import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { chipsText, siblingChips } from './value-chips';

it('the chips of siblings show the field in which they differ', async () => {
  const lab = await create();
  const { context = '' } = await lab.put('user', ['pen']);
  for (const city of ['Leeds', 'York'])
    await lab.put('user', { name: 'Alice Liddell', city, plan: 'pro' }, { context });

  const siblings = [...(lab.view('versions').get('user')?.versions.values() ?? [])].slice(1);
  expect(chipsText(siblingChips(lab.trace.latest(), 'user', siblings))).toMatch(/Leeds.* \| .*York/);
  await lab.close();
});
