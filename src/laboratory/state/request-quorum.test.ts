import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { changeForm, formOf } from './clients';
import { prepareClientsFor } from './request-quorum';
import { useUiStore } from './ui-store';
import { useWorkload } from './workload';

it('a new cluster resets the entry nodes of the clients and the traffic, and keeps what the user typed', async () => {
  changeForm('laptop', (form) => ({ ...form, via: 'n4', key: 'cup' }));
  useWorkload.setState({ via: [nodeId('n2')] });

  const lab = await create();
  prepareClientsFor(lab.config);
  await lab.close();

  expect(formOf(useUiStore.getState(), 'laptop')).toMatchObject({ via: undefined, key: 'cup' });
  expect(useWorkload.getState().via).toBeUndefined();
});
