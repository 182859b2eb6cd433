import { afterEach, expect, it, vi } from 'vitest';
import { useUiStore } from './ui-store';

afterEach(() => {
  vi.unstubAllGlobals();
  useUiStore.getState().choose({ projector: false });
});

it('the UI store saves a changed preference without overwriting changes from another tab', () => {
  const stored = new Map([['ringside.choices', '{"theme":"dark","clients":["Ada","Bob"]}']]);
  vi.stubGlobal('localStorage', {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: (name: string, text: string) => stored.set(name, text),
  });
  useUiStore.getState().choose({ projector: true });
  expect(JSON.parse(stored.get('ringside.choices') ?? '')).toMatchObject({
    projector: true,
    theme: 'dark',
    clients: ['Ada', 'Bob'],
    stride: 'event',
  });
});
