// Lets the real PouchDB, RxDB and WatermelonDB resolve a conflict in memory. They are installed outside the project.
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { execa } from 'execa';
import { textDigest } from '#base/sha256.ts';
import { CACHE } from './couchdb-server';

const MANIFESTS = join(import.meta.dirname, 'libraries');
const FOLDER = join(
  CACHE,
  `libraries-${textDigest(readFileSync(join(MANIFESTS, 'package-lock.json'), 'utf8')).slice(0, 12)}`,
);
const load = createRequire(join(FOLDER, 'package.json'));

export async function installLibraries(): Promise<void> {
  const marker = join(FOLDER, 'installed');
  if (existsSync(marker)) return;

  cpSync(MANIFESTS, FOLDER, { recursive: true });
  await execa('npm', ['ci', '--ignore-scripts', '--prefix', FOLDER], { cwd: FOLDER });
  writeFileSync(marker, '');
}

export type Fields = Record<string, unknown>;

export interface Trial {
  readonly base: Fields;
  readonly local: Fields;
  readonly remote: Fields;
  /** How often local and remote each save their version. */
  readonly saves: readonly [number, number];
}

export interface Outcome {
  /** What each replica stores in the end. Empty if the library rejects the result. */
  readonly stored: readonly (Fields | undefined)[];
  /** For PouchDB: the leaves as it exports them. */
  readonly leaves?: readonly Fields[];
}

let databaseCount = 0;
const newName = () => `db${databaseCount++}`;

async function inPouchDb({ base, local, remote, saves }: Trial, resolver: unknown): Promise<Outcome> {
  const Pouch = load('pouchdb-core');
  if (!Pouch.adapters.memory)
    for (const name of ['pouchdb-adapter-memory', 'pouchdb-replication', 'pouch-resolve-conflicts'])
      Pouch.plugin(load(name));

  const replicas = [local, remote].map(() => new Pouch(newName(), { adapter: 'memory' }));
  const [ours, theirs] = replicas;
  await ours.put({ _id: 'note', ...base });
  await ours.replicate.to(theirs);
  for (const [i, replica] of replicas.entries())
    for (let n = 0; n < (saves[i] ?? 0); n++)
      await replica.put({ ...(await replica.get('note')), ...[local, remote][i] });
  const leaves = await Promise.all(replicas.map((replica) => replica.get('note', { revs: true })));
  await theirs.replicate.to(ours);

  const read = () => ours.get('note', { conflicts: true });
  const result = await ours
    .resolveConflicts(await read(), resolver)
    .then(read)
    .catch(() => undefined);
  await Promise.all(replicas.map((replica) => replica.destroy()));
  return { leaves, stored: result === undefined || result._conflicts ? [] : [result] };
}

/** A handler that never gets its result accepted makes RxDB push for ever. */
const MAX_PUSHES = 10;

async function inRxDb({ base, local, remote }: Trial, conflictHandler: unknown): Promise<Outcome> {
  const storage = load('rxdb/plugins/storage-memory').getRxStorageMemory();
  const database = await load('rxdb').createRxDatabase({ name: newName(), storage, multiInstance: false });
  const properties = { id: { type: 'string', maxLength: 20 }, title: { type: 'string' }, tags: { type: 'array' } };
  const schema = { version: 0, primaryKey: 'id', type: 'object', properties };
  const { notes } = await database.addCollections({ notes: { schema, conflictHandler } });

  let server: Fields = { ...base, _deleted: false };
  let pushes = 0;
  const pull = async (checkpoint: unknown) => {
    const latest = { text: JSON.stringify(server) };
    return { documents: isDeepStrictEqual(checkpoint, latest) ? [] : [structuredClone(server)], checkpoint: latest };
  };
  const push = async ([row]: readonly Record<string, Fields>[]) => {
    if (++pushes > MAX_PUSHES) return [];
    if (Object.keys(base).some((name) => !isDeepStrictEqual(row?.assumedMasterState?.[name], server[name])))
      return [structuredClone(server)];

    server = structuredClone({ ...row?.newDocumentState });
    return [];
  };
  const replicate = async () => {
    const state = load('rxdb/plugins/replication').replicateRxCollection({
      collection: notes,
      replicationIdentifier: 'notes',
      waitForLeadership: false,
      pull: { handler: pull },
      push: { handler: push },
    });
    await state.awaitInSync();
    await state.cancel();
  };

  await replicate();
  server = { ...remote, _deleted: false };
  await (await notes.findOne(base.id).exec()).patch(structuredClone(local));
  // The first round resolves the conflict, and the second is sure to push the result.
  await replicate();
  await replicate();

  const stored = [(await notes.findOne(base.id).exec())?.toJSON(), server];
  await database.remove();
  return { stored };
}

async function inWatermelonDb({ base, local, remote }: Trial, conflictResolver: unknown): Promise<Outcome> {
  const { Database, Model, appSchema, tableSchema } = load('@nozbe/watermelondb');
  const Adapter = load('@nozbe/watermelondb/adapters/lokijs').default;
  load('@nozbe/watermelondb/utils/common/logger').default.silence();
  const names = Object.keys(base).filter((name) => name !== 'id');
  const table = tableSchema({ name: 'notes', columns: names.map((name) => ({ name, type: 'string' })) });
  const adapter = new Adapter({
    dbName: newName(),
    schema: appSchema({ version: 1, tables: [table] }),
    useWebWorker: false,
    useIncrementalIndexedDB: false,
    extraLokiOptions: { autosave: false },
  });
  const database = new Database({ adapter, modelClasses: [Object.assign(class extends Model {}, { table: 'notes' })] });

  let server: Fields | undefined = remote;
  const synchronise = (pulled: object) =>
    load('@nozbe/watermelondb/sync').synchronize({
      database,
      conflictResolver,
      pullChanges: async () => ({
        changes: { notes: { created: [], updated: [], deleted: [], ...structuredClone(pulled) } },
        timestamp: 1,
      }),
      async pushChanges({
        changes: { notes },
      }: {
        changes: { notes: Record<'created' | 'updated' | 'deleted', Fields[]> };
      }) {
        server =
          notes.deleted.length > 0
            ? undefined
            : ([...notes.created, ...notes.updated].find(({ id }) => id === base.id) ?? server);
      },
    });

  await synchronise({ created: [base] });
  const record = await database.get('notes').find(base.id);
  await database.write(() =>
    record.update(() => {
      for (const name of names) record._setRaw(name, local[name]);
    }),
  );
  return {
    stored: await synchronise({ updated: [remote] }).then(
      () => [record._raw, server],
      () => [],
    ),
  };
}

export const LIBRARIES = { pouchdb: inPouchDb, rxdb: inRxDb, watermelondb: inWatermelonDb };
