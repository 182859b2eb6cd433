import { describe, expect, it } from 'vitest';
import { bytesText, clockText, durationText, speedText } from './numbers';

describe('number formatting', () => {
  it('shows a lab time like the timeline and the event log', () => {
    expect(clockText(12_480_000)).toBe('12.480 s');
    expect(clockText(12_480_999)).toBe('12.480 s');
    expect(clockText(3_600_000_000 + 61_000_000)).toBe('1:01:01.000');
    expect(clockText(12_480_250, 6)).toBe('12.480250 s');
    expect(clockText(-2_000_000)).toBe('−2.000 s');
  });

  it('formats durations in a suitable unit', () => {
    expect([0.5, 4, 135, 1500, 180_000, 3 * 3_600_000, 10 * 86_400_000].map(durationText)).toEqual([
      '0.5 ms',
      '4 ms',
      '135 ms',
      '1.5 s',
      '3 min',
      '3 h',
      '10 d',
    ]);
  });

  it('shows speeds and sizes', () => {
    expect([0.25, 100, 'auto', 'max'].map((speed) => speedText(speed as number | 'auto' | 'max'))).toEqual([
      '0.25×',
      '100×',
      'auto',
      'max',
    ]);
    expect([812, 4200, 2 * 1024 * 1024].map(bytesText)).toEqual(['812 B', '4.1 KiB', '2.0 MiB']);
  });
});

it('formats a lab time in hours, minutes and seconds from ten minutes on', () => {
  const texts = [599_999_999, 600_000_000, 10_637_691_912].map((us) => clockText(us));
  expect(texts).toEqual(['599.999 s', '0:10:00.000', '2:57:17.691']);
});
