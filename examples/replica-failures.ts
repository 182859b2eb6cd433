// Shows which requests succeed as replicas fail, in each consistency mode. Run with `npm run example -- examples/replica-failures.ts`.
import { create } from '#simulator/lab/node-lab.ts';

const KEY = 'cart:alice';

for (const consistency of ['ap', 'cp', 'ca']) {
  await using lab = await create({ consistency, nodes: 5, n: 3 }, { seed: 1 });
  const { replicas } = await lab.put(KEY, ['pen']);
  const homeReplicas = replicas.filter(({ role }) => role === 'primary').map(({ node }) => node);
  for (const [dead, node] of [undefined, ...homeReplicas].entries()) {
    if (node !== undefined) await lab.kill(node);
    await lab.runFor(10_000); // long enough for failure detection
    const get = await lab.get(KEY);
    const put = await lab.put(KEY, `${dead} dead`, get.context === undefined ? {} : { context: get.context });
    console.log(
      `${consistency}, ${dead} of 3 replicas down: get ${get.outcome} ${JSON.stringify(get.siblings ?? [])}, put ${put.outcome}`,
    );
  }
}
