import { createHash } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { textHasher } from './text-hasher';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

describe.each(['built-in', 'portable'])('the %s text hasher', (kind) => {
  it('returns the SHA-256 of the text added so far, and can be updated afterwards', () => {
    if (kind === 'portable') vi.stubGlobal('process', undefined);
    const hasher = textHasher();
    vi.unstubAllGlobals();
    expect(hasher.hex()).toBe(sha256(''));
    hasher.update('größer 🙂\n');
    expect(hasher.hex()).toBe(sha256('größer 🙂\n'));
    hasher.update('x'.repeat(1000));
    expect(hasher.hex()).toBe(sha256(`größer 🙂\n${'x'.repeat(1000)}`));
  });
});
