import type { Tone } from '../selectors/request-summary';

export const TONE_CLASSES: Readonly<Record<Tone, string>> = {
  ok: 'text-ok',
  warn: 'text-warn',
  bad: 'text-bad',
  running: 'text-ink-2',
};
