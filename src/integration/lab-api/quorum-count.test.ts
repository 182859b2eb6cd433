import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';

it('an acknowledgement does not count once the quorum is met, although the response is still on its way', async () => {
  const { script } = parseScript(readFileSync(fixturePath('requests/late-fallback-counted.json'), 'utf8'));
  const lab = await create(script.config as object, { seed: script.seed ?? 1 });
  await runScript(lab, script);

  const [put] = lab.view('requests').recent.values();
  expect(put?.replicas.find(({ node }) => node === 'n4')).toMatchObject({ role: 'fallback', state: 'acknowledged' });
  expect(put?.counted).toHaveLength(2);
  expect(put?.counted).not.toContain('n4');
  await lab.close();
});
