// Describes the location of invalid data in error messages.

/** Formats a path as a line and column, or as a dotted path if there is no source text. */
export type PathLocator = (path: readonly PropertyKey[]) => string;

/** Formats a path with dots, such as `steps.5.put`. */
export const pathText: PathLocator = (path) => path.map(String).join('.');
