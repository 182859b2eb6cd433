import { expect, it } from 'vitest';
import { changeForm, formOf, renameClient } from './clients';
import { useUiStore } from './ui-store';

it('keeps the active client and its form through a rename of it or of another', () => {
  changeForm('phone', (form) => ({ ...form, via: 'n3' }));
  renameClient('phone', 'ana');
  renameClient('laptop', 'ben');

  const ui = useUiStore.getState();
  expect(ui).toMatchObject({ clients: ['ana', 'ben'], client: 'ana' });
  expect(formOf(ui, ui.client).via).toBe('n3');
});
