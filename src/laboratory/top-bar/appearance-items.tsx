// The items of the appearance menus, which load after the first paint.
import { MenuItem } from '../components/menu-item';
import { type Theme, useUiStore } from '../state/ui-store';

const THEMES: readonly { readonly value: Theme; readonly label: string }[] = [
  { value: 'system', label: 'System theme' },
  { value: 'light', label: 'Light theme' },
  { value: 'dark', label: 'Dark theme' },
];

export function AppearanceItems() {
  const theme = useUiStore((ui) => ui.theme);
  const projector = useUiStore((ui) => ui.projector);
  const hasShortcuts = useUiStore((ui) => ui.hasCharacterShortcuts);
  const choose = useUiStore((ui) => ui.choose);
  return (
    <>
      {THEMES.map(({ value, label }) => (
        <MenuItem key={value} checked={theme === value} onSelect={() => choose({ theme: value })}>
          {label}
        </MenuItem>
      ))}
      <hr className="my-1 border-line" />
      <MenuItem checked={projector} onSelect={() => choose({ projector: !projector })}>
        Projector: larger text and lines
      </MenuItem>
      <MenuItem checked={hasShortcuts} onSelect={() => choose({ hasCharacterShortcuts: !hasShortcuts })}>
        Single-key shortcuts
      </MenuItem>
    </>
  );
}
