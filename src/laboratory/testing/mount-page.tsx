// Mounts the whole laboratory.

import type { ConfigInput } from '../context/page-context';
import { LabPage } from '../page/lab-page';
import { createLab, type MountOptions, mount } from './mount';

/** Mounts the top bar, the layout for the window's size, the dialogs and the shortcuts. */
export const mountLaboratory = (options?: MountOptions) => mount(<LabPage />, options);

/** Mounts the laboratory on a new cluster, as a returning user finds it. */
export const mountCluster = async (config?: ConfigInput, options?: MountOptions) =>
  mountLaboratory({ lab: await createLab(config), window: [1440, 900], ui: { promptDismissed: true }, ...options });
