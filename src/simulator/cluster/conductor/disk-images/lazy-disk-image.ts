// Loads the disk export and import code on first use.
import { lazyLoad } from '#base/lazy-load.ts';

export const loadDiskImageModule = lazyLoad(async () => {
  const { packDisk, unpackDisk } = await import('./disk-image');
  return { packDisk, unpackDisk };
});
