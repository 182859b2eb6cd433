// Menus for the theme, projector mode and single-key shortcuts. In the laboratory, they share one with the help.
import { CircleHelp, Menu as MenuIcon, SunMoon } from 'lucide-react';
import { navigate } from '../browser/address';
import { prefetchedComponent } from '../browser/lazy-component';
import { IconButton } from '../components/icon-button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { COURSE_ROUTE } from '../state/routes';
import { openDialog } from '../state/ui-store';

const AppearanceItems = prefetchedComponent(async () => (await import('./appearance-items')).AppearanceItems);

export const AppearanceMenu = () => (
  <Menu trigger={<IconButton icon={SunMoon} label="Appearance" framed />}>
    <AppearanceItems />
  </Menu>
);

/** Takes the place of the lesson's top bar in a low window. */
export const LessonMenu = () => (
  <Menu trigger={<IconButton icon={MenuIcon} label="Course and appearance" tiny />}>
    <MenuItem onSelect={() => navigate(COURSE_ROUTE)}>Course</MenuItem>
    <MenuItem onSelect={() => openDialog('share')}>Share</MenuItem>
    <MenuItem onSelect={() => openDialog('settings')}>Settings</MenuItem>
    <hr className="my-1 border-line" />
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
