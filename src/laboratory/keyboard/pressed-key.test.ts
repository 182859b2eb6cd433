import { expect, it } from 'vitest';
import { normalizedKey } from './pressed-key';

it('shortcuts use the typed character for Latin letters and the physical key otherwise', () => {
  const pressed = (key: string, code: string, shiftKey = false) => normalizedKey({ key, code, shiftKey });
  expect(pressed('k', 'KeyK')).toBe('k');
  expect(pressed('л', 'KeyK')).toBe('k'); // Russian
  expect(pressed('&', 'Digit1')).toBe('1'); // French layout, where digits need Shift
  expect(pressed('a', 'KeyQ')).toBe('a'); // AZERTY layout
  expect(pressed('K', 'KeyK')).toBe('k'); // Caps Lock
  expect(pressed('K', 'KeyK', true)).toBe('K');
  expect(pressed('?', 'Slash', true)).toBe('?');
  expect(pressed('ArrowLeft', 'ArrowLeft')).toBe('ArrowLeft');
});
