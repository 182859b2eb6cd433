// Decides whether a clock must be shown with its dot. It is apart from key-notes.ts because start-up needs it.

import { covers } from '#simulator/trace/events/causality.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';

/**
 * Whether two concurrent versions have clocks that look ordered: one clock covers a dot that its writer had not seen.
 * This happens to siblings from the same coordinator.
 */
export const hasMisleadingClockOrder = (versions: readonly VersionNode[]): boolean =>
  versions.some((a) => versions.some((b) => a !== b && covers(a.clock, b.dot) && !covers(a.context, b.dot)));
