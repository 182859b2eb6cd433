// Concurrent client programs that must produce the same trace in-process and on Web Workers.
import type { Lab } from '#simulator/lab/api/lab-api.ts';

/** Two clients edit one cart while a third partitions the network. */
export async function threePrograms(lab: Lab): Promise<void> {
  const edit = async (name: string, via: string, pauseMs: number): Promise<void> => {
    const client = lab.client(name);
    for (let i = 0; i < 4; i++) {
      await client.get('cart', { via });
      await client.put('cart', `${name} ${i}`, { via });
      await client.wait(pauseMs);
    }
  };
  const partitionAndHeal = async (): Promise<void> => {
    const teacher = lab.client('teacher');
    await teacher.wait(60);
    await lab.partition([['n1', 'n2']]);
    await teacher.wait(150);
    await lab.heal();
  };
  await Promise.all([edit('phone', 'n1', 40), edit('laptop', 'n5', 70), partitionAndHeal()]);
}

/** Twenty anonymous clients each read and write their own key three times. */
export async function manyCallers(lab: Lab): Promise<void> {
  const count = async (key: string): Promise<void> => {
    for (let i = 0; i < 3; i++) {
      const { context } = await lab.get(key);
      await lab.put(key, i, context === undefined ? {} : { context });
    }
  };
  await Promise.all(Array.from({ length: 20 }, (_, i) => count(`key ${i}`)));
}
