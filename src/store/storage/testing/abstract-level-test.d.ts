// Type declaration for abstract-level's test suite, which ships without types.
declare module 'abstract-level/test' {
  const suite: (options: { test: unknown; factory: (options?: Record<string, unknown>) => unknown }) => void;
  // biome-ignore lint/style/noDefaultExport: a CommonJS module has only a default export
  export default suite;
}
