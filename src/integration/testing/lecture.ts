// A sample run that resembles a lecture demonstration.
import type { Lab } from '#simulator/lab/api/lab-api.ts';

/** Issues about fifty commands. */
export async function lecture(lab: Lab): Promise<void> {
  await lab.put('cart:alice', ['pen']);
  for (let i = 0; i < 7; i++) {
    const { context = '' } = await lab.get('cart:alice');
    await lab.partition([['n1', 'n2']]);
    await Promise.all([
      lab.put('cart:alice', ['pen', `ink ${i}`], { via: 'n1', context }),
      lab.put('cart:alice', ['pen', `cup ${i}`], { via: 'n5', context }),
    ]);
    await lab.heal();
    await lab.kill('n3');
    await lab.runFor(2500);
    await lab.start('n3');
  }
}
