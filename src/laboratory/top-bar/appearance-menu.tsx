// Menus for the theme, projector mode and single-key shortcuts. In the laboratory, they share one with the help.
import { CircleHelp, SunMoon } from 'lucide-react';
import { prefetchedComponent } from '../browser/lazy-component';
import { IconButton } from '../components/icon-button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { openDialog } from '../state/ui-store';

export const AppearanceItems = prefetchedComponent(async () => (await import('./appearance-items')).AppearanceItems);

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
    <MenuItem onSelect={() => openDialog('glossary')}>Glossary</MenuItem>
    <hr className="my-1 border-line" />
    <AppearanceItems />
  </Menu>
);
