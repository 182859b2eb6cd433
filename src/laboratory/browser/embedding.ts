// Whether this page is an embed (docs/hosting.md). An embed uses no browser storage, so it shares nothing with other
// embeds or with the visitor's own cluster and progress.

import { currentHash, queryParameter, removeQueryParameter } from './address';

const EMBEDDABLE = /(lesson|chapter|exercise|run)(=|%3D)|^#compare/i;

// Moodle adds `embed=1` to the address of a file that it shows in a frame. If the parameter stayed, a reload inside a
// chapter would turn the page into an embed.
if (queryParameter('embed') === '1' && !EMBEDDABLE.test(currentHash())) removeQueryParameter('embed');

export const IS_EMBED = queryParameter('embed') !== undefined;

/** An embed that is not focused must not move the focus: it would steal keyboard input from the host page. */
export const mayMoveFocus = (): boolean => !IS_EMBED || document.hasFocus();

/** Whether new content may take the focus. It must not take it from a dialog, or from the page around a frame. */
export const mayFocusOnArrival = (): boolean =>
  (window.top === window || document.hasFocus()) && !document.activeElement?.closest('[role=dialog],[role=menu]');
