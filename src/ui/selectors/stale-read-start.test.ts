import { expect, it } from 'vitest';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import type { RequestView } from '../../trace/views/views';
import { staleReadBeginsAt } from './stale-read-start';

it.each([
  ['crash', (lab: ObservableLab) => lab.kill('n3').then(() => () => lab.start('n3'))],
  ['partition', (lab: ObservableLab) => lab.partition([['n3']]).then(() => () => lab.heal())],
])('a stale read begins just before the %s that made a replica miss the write', async (_, inject) => {
  const lab = await create({ nodes: 3, r: 1 });
  await lab.put('cart', 'old');
  await lab.runFor(300);
  const faultAt = lab.now();
  const repair = await inject(lab);
  await lab.runFor(100);
  await lab.put('cart', 'new', { via: 'n1' });
  await lab.runFor(1000);
  await repair();
  await lab.get('cart', { via: 'n3' });
  const read = [...lab.view('requests').recent.values()].at(-1) as RequestView;
  expect(staleReadBeginsAt(lab.trace, read)).toBe(faultAt - 1);
  await lab.close();
});
