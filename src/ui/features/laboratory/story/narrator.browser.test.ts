import { expect, it, vi } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { useUiStore } from '../../../state/ui-store';
import { Narrator } from './narrator';

it.each(['auto', { messageSeconds: 3 }] as const)(
  'paces the clock at the speed %j, except while the Resolve dialog hides the captions',
  async (speed) => {
    const lab = await create({}, { seed: 1 });
    await lab.speed(speed);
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
  },
);
