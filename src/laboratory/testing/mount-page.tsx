// Mounts the whole laboratory. It is apart from mount.tsx so that tests of one view bundle less code.

import { LabPage } from '../page/lab-page';
import { type MountOptions, mount } from './mount';

/** Mounts the top bar, the layout for the window's size, the dialogs and the shortcuts. */
export const mountLaboratory = (options?: MountOptions) => mount(<LabPage />, options);
