import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { merkleHeadlineText } from '#simulator/trace/headlines/merkle-headline.ts';
import { currentNodes } from '../../context/nodes';
import { headlineOf, merkleModel, merkleSubject } from './merkle-model';

it('without a caption, shows the difference, then its round level by level, and then the repair', {
  tags: 'long',
}, async () => {
  const lab = await create({ nodes: 3, merkleBuckets: 4, hintedHandoff: false });
  const { trace, config: settings } = lab;
  await lab.partition([['n3']]);
  await lab.put('cart', 'pen', { via: 'n1' });
  await lab.heal();

  const headlines: string[] = [];
  while (!headlines.at(-1)?.startsWith('The roots match') && lab.now() < 30e6) {
    const position = { at: lab.now(), index: trace.length, view: trace.latest(), nodes: currentNodes(lab) };
    const moment = { ...position, trace, settings, selection: {}, caption: undefined };
    const { result: survey } = await lab.inspect(merkleSubject(moment, {}).query);
    const headline = headlineOf(merkleModel(moment, {}, { survey }), true);
    if (headline !== undefined) headlines.push(merkleHeadlineText(headline));
    await lab.runFor(8);
  }

  expect([...new Set(headlines)].join('\n')).toMatch(
    /^n1 and n3 differ in 1 of 1 key: 5 hashes lead to 1 bucket\n.*their root hashes\n.*level 1 of 2\n.*level 2 of 2\n.*The roots match/s,
  );
  await lab.close();
});
