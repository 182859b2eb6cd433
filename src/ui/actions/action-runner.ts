// Runs a UI action and shows errors as toasts. Resolves to undefined if the action fails, or if it is skipped because
// the user is viewing history.

export type ActionRunner = <T>(act: () => Promise<T>) => Promise<T | undefined>;
