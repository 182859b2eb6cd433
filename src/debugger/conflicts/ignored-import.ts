// An ignored import is an ordinary entry of `imports`, so files, links and runs need no other field for it.

/** The source that stands for an import which the user chose to ignore. */
export const IGNORED_IMPORT = `// This import is ignored: its functions do nothing, and their calls are recorded.
module.exports = $ignoreImport($path);
`;

/** True for a relative path, or an alias such as `@/util`, `~/util` or `$lib/util`. No package has such a name. */
export const isOwnFile = (path: string): boolean => /^(\.\.?(\/|$)|@\/|[~$])/.test(path);
