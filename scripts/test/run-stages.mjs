// Schedules stages in list order, respecting a concurrency limit and `after` dependencies. A stage marked `alone` runs
// exclusively.

/**
 * @template {{ name: string, after?: readonly string[], alone?: boolean }} Stage
 * @param {readonly Stage[]} stages
 * @param {number} atOnce
 * @param {(stage: Stage) => Promise<void>} run must not reject
 */
export async function runStages(stages, atOnce, run) {
  const waiting = [...stages];
  /** @type {Map<string, Promise<void>>} */
  const running = new Map();
  let isFull = false; // an exclusive stage is running
  /** @returns {boolean} */
  const isReady = (/** @type {Stage} */ stage) =>
    !(stage.alone && running.size > 0) &&
    (stage.after ?? []).every((name) => !running.has(name) && !waiting.some((other) => other.name === name));
  while (waiting.length > 0 || running.size > 0) {
    /** @type {number} */
    const next = running.size < atOnce && !isFull ? waiting.findIndex(isReady) : -1;
    if (next >= 0) {
      for (const stage of waiting.splice(next, 1)) {
        isFull = stage.alone ?? false;
        running.set(
          stage.name,
          run(stage).finally(() => {
            running.delete(stage.name);
            isFull = false;
          }),
        );
      }
    } else if (running.size > 0) await Promise.race(running.values());
    else throw new Error(`These stages wait for each other: ${waiting.map(({ name }) => name).join(', ')}`);
  }
}
