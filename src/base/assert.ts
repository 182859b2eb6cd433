// Assertions for programming errors, which crash the node. Expected errors use LabError (lab-error.ts).

export class BrokenInvariant extends Error {
  constructor(readonly invariant: string) {
    super(`broken invariant: ${invariant}`);
  }
}

/** Throws if `condition` is falsy. `invariant` describes what should have been true. */
export function assert(condition: unknown, invariant: string): asserts condition {
  if (!condition) throw new BrokenInvariant(invariant);
}

/** Exhaustiveness check for a switch over a union: an unhandled case does not compile. */
export function assertUnreachable(never: never): never {
  throw new BrokenInvariant(`no branch for ${JSON.stringify(never)}`);
}
