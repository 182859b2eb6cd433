// Whether this page is an embed (docs/hosting.md). An embed uses no browser storage, so it shares nothing with other
// embeds or with the visitor's own cluster and progress.

import { queryParameter } from './address';

export const IS_EMBED = queryParameter('embed') !== undefined;

/** An embed that is not focused must not move the focus: it would steal keyboard input from the host page. */
export const mayMoveFocus = (): boolean => !IS_EMBED || document.hasFocus();
