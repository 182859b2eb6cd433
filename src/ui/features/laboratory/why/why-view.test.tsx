// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { createLab, mount, textProblems } from '../../../testing/mount';
import { WhyView } from './why-view';

it('shows a conflict on the version graph of its moment, although it has been resolved since', async () => {
  const lab = await createLab({ nodes: 5 });
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  await phone.put('seat:14C', { status: 'free', holder: null, price: 80 });
  await laptop.get('seat:14C');
  await lab.partition([['n1', 'n2']]);
  await laptop.put('seat:14C', { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
  await phone.put('seat:14C', { status: 'sold', holder: 'ana', price: 80 }, { via: 'n4' });
  await lab.heal();
  const { request } = await phone.get('seat:14C', { all: true });
  await phone.put('seat:14C', { status: 'sold', holder: 'ana', price: 95 });
  await mount(<WhyView question={{ request }} />, { lab });

  await expect
    .element(page.getByRole('definition').first())
    .toHaveTextContent(/Both clients changed D1.* without seeing each other’s write, during a partition/);
  await expect.element(page.getByRole('img', { name: /^(?!.*D4).*D1.*D2.*D3/ })).toBeVisible();
  expect(textProblems()).toEqual([]);
});
