// Menus for the theme, projector mode and single-key shortcuts. In the laboratory, they share one with the help.
import { CircleHelp, SunMoon } from 'lucide-react';
import { IconButton } from '../../components/icon-button';
import { Menu } from '../../components/menu';
import { MenuItem } from '../../components/menu-item';
import { openDialog, type Theme, useUiStore } from '../../state/ui-store';

const THEMES: readonly { readonly value: Theme; readonly label: string }[] = [
  { value: 'system', label: 'System theme' },
  { value: 'light', label: 'Light theme' },
  { value: 'dark', label: 'Dark theme' },
];

export const AppearanceMenu = () => (
  <Menu trigger={<IconButton icon={SunMoon} label="Appearance" framed />}>
    <AppearanceItems />
  </Menu>
);

export const HelpMenu = () => (
  <Menu trigger={<IconButton icon={CircleHelp} label="Help and appearance" framed />}>
    <MenuItem hint="?" onSelect={() => openDialog('help')}>
      Help
    </MenuItem>
    <hr className="my-1 border-line" />
    <AppearanceItems />
  </Menu>
);

function AppearanceItems() {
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
