import { describe, expect, it } from 'vitest';
import { truncateMiddle } from '#base/text/truncate.ts';
import { shortToken } from './token-text';

describe("the selected key's label", () => {
  it('truncates a long name in the middle and abbreviates a token to its first and last digits', () => {
    expect(truncateMiddle('cart:alice', 26)).toBe('cart:alice');
    expect(truncateMiddle('abcdefghijklmnop', 8)).toBe('abcde…op');
    expect(truncateMiddle('👩‍👩‍👧🙂🙂🙂🙂🙂🙂🇫🇷', 4)).toBe('👩‍👩‍👧🙂…🇫🇷');
    expect(shortToken(-1n)).toBe('−0x0000…01');
    expect(shortToken(1n)).toBe('0x0000…01');
  });
});
