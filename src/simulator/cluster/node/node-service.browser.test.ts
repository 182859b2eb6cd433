import { expect, it, onTestFinished } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { FakeClock } from '../testing/fake-clock';
import { runOptions } from '../testing/scripts';
import { startSpec } from '../testing/start-spec';
import { nodeResourceName } from '../wire/worker-messages';
import { NodeService } from './node-service';

const n1 = nodeId('n1');
const lab = 'a lab that loses messages';

it('a node reports a timeout if expected messages never arrive, instead of running without them', async () => {
  const clock = new FakeClock();
  const channels: BroadcastChannel[] = [];
  const service = new NodeService(clock, (name) => {
    const channel = new BroadcastChannel(name);
    channels.push(channel);
    return channel;
  });
  const { settings, seed } = runOptions({ nodes: 3 });
  onTestFinished(() => {
    for (const channel of channels) channel.close();
  });
  expect(await service.handle({ kind: 'Listen', channel: nodeResourceName(lab, n1), pairs: new Map() })).toEqual({
    kind: 'Listening',
  });
  const spec = startSpec(n1, settings, seed);
  expect(await service.handle({ kind: 'Start', spec, lab })).toMatchObject({ report: { failure: undefined } });
  const until = { window: 2, from: labTime(0), until: labTime(10), maxEvents: undefined, logged: 0, commands: [] };
  const answer = service.handle({ kind: 'Run', grant: { ...until, expect: 3, skippedTimeouts: 0 } });
  await clock.freeze(5 * 60_000);
  expect(await answer).toMatchObject({
    kind: 'Refused',
    code: 'messages-missing',
    message: expect.stringContaining('3 of 3 messages sent to n1 have not arrived within 5 minutes'),
  });
});
