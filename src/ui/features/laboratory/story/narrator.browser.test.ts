import { expect, it, vi } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { useUiStore } from '../../../state/ui-store';
import { Narrator } from './narrator';

it('releases the clock while the Resolve dialog hides the captions', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.speed('auto');
  await lab.pause();
  const narrate = vi.spyOn(lab, 'narrate');
  const disconnect = new Narrator(lab).connect();
  expect(narrate).toHaveBeenLastCalledWith(expect.any(Object));
  useUiStore.setState({ dialog: 'resolve' });
  expect(narrate).toHaveBeenLastCalledWith(undefined);
  useUiStore.setState({ dialog: undefined });
  expect(narrate).toHaveBeenLastCalledWith(expect.any(Object));
  disconnect();
  await lab.close();
});
