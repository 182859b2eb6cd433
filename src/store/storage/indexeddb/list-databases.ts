// Lists the IndexedDB databases of a cluster.

/** Returns the database names with this prefix; none if IndexedDB is unavailable. */
export async function listDatabases(prefix: string): Promise<string[]> {
  try {
    return (await indexedDB.databases()).flatMap(({ name }) => (name?.startsWith(prefix) ? [name] : []));
  } catch {
    return [];
  }
}
