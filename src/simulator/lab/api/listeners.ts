// A typed event emitter.

type Functions<Events> = { [Name in keyof Events]: (argument: never) => void };

export class Listeners<Events extends Functions<Events>> {
  private readonly sets = new Map<keyof Events, Set<(argument: never) => void>>();

  /** Returns a function that removes the listener. */
  add<Name extends keyof Events>(name: Name, listener: Events[Name]): () => void {
    const set = this.sets.get(name) ?? new Set();
    this.sets.set(name, set.add(listener));
    return () => set.delete(listener);
  }

  emit<Name extends keyof Events>(name: Name, argument: Parameters<Events[Name]>[0]): void {
    for (const listener of this.sets.get(name) ?? []) {
      try {
        listener(argument as never);
      } catch (thrown) {
        void Promise.reject(thrown); // surfaces as an unhandled rejection without affecting other listeners
      }
    }
  }
}
