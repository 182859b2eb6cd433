import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { TraceRecorder } from './trace-recorder';

test.each([1, 1000, 2500, 400_000])(
  'the trace hash covers every event, even when hashing is deferred for up to %i events',
  (backlog) => {
    const recorder = new TraceRecorder(true, backlog);
    const expected = createHash('sha256');
    for (const count of [3001, 7]) {
      for (let i = 0; i < count; i++)
        recorder.recordLabEvent(labTime(i), { kind: 'NodeKilled', subject: nodeId('n1') });
      for (const event of recorder.takeEvents()) expected.update(`${JSON.stringify(event)}\n`);
      expect(recorder.hash()).toBe(expected.copy().digest('hex'));
    }
  },
);

function hashOf(reason: string, reasonData: Reason): string {
  const recorder = new TraceRecorder(true);
  recorder.recordLabEvent(labTime(0), { kind: 'DiskFull', reason, reasonData });
  return recorder.hash();
}

const hashOfText = (reason: string): string =>
  createHash('sha256')
    .update(`${JSON.stringify({ kind: 'DiskFull', reason, at: 0, node: 'lab', seq: 0 })}\n`)
    .digest('hex');

test('the trace hash does not change when a failure message is reworded, because it uses the original text', () => {
  expect(hashOf('reworded', reasonFor('disk-full'))).toBe(
    hashOfText('The disk is full: nothing more can be stored. Make room.'),
  );
});

test('the trace hash uses a failure’s code if no original message text is recorded for that code', () => {
  expect(hashOf('reworded', reasonFor('error', 'reworded'))).toBe(hashOfText('error'));
});
