import { expect, test } from 'vitest';
import { messageTone } from './message-styles';

test.each(['RefuseWrite', 'RefuseOutdated', 'RejectOverloaded'] as const)('the rejection %s is red', (type) => {
  expect(messageTone(type)).toBe('bad');
});
