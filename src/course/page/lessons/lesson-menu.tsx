// The menu that takes the place of a lesson's top bar in a low window.

import { Menu as MenuIcon } from 'lucide-react';
import { navigate } from '#laboratory/browser/address.ts';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { Menu } from '#laboratory/components/menu.tsx';
import { MenuItem } from '#laboratory/components/menu-item.tsx';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { AppearanceItems } from '#laboratory/top-bar/appearance-menu.tsx';
import { COURSE_ROUTE } from '../state/routes';

export const LessonMenu = () => (
  <Menu trigger={<IconButton icon={MenuIcon} label="Course and appearance" tiny />}>
    <MenuItem onSelect={() => navigate(COURSE_ROUTE)}>Course</MenuItem>
    <MenuItem onSelect={() => openDialog('share')}>Share</MenuItem>
    <MenuItem onSelect={() => openDialog('settings')}>Settings</MenuItem>
    <hr className="my-1 border-line" />
    <AppearanceItems />
  </Menu>
);
