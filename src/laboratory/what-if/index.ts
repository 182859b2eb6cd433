// Everything of What if that loads on its first use. It is one chunk, so that a flip never waits for a download.

export { EndingCaption } from './ending-caption';
export { EndingSwitch } from './ending-switch';
export { flip, tryChanges } from './flip';
export { WhatIfPanel } from './what-if-panel';
