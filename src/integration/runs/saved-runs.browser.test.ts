// Tests that runs saved in the browser load intact, whatever their names and even if other entries are corrupt.
import { deleteDB, openDB } from 'idb';
import { beforeEach, describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun } from '#simulator/lab/runs/run-file.ts';
import { buildThumbnail, type ThumbnailData } from '#simulator/lab/runs/run-thumbnail.ts';
import {
  type AutosaveRecord,
  autosaveRun,
  deleteSavedRun,
  listSavedRuns,
  loadSavedRun,
  renameSavedRun,
  savedRunText,
  saveRun,
  saveRunBeforeUndo,
} from '#simulator/lab/runs/saved-runs.ts';
import { lecture } from '../testing/lecture';

const DATABASE = 'ringside-runs';
const SKETCH: ThumbnailData = { from: 0, until: 5, at: 5, lanes: 1, downs: [], cuts: [], requests: [] };

const save = (name: string, seed = 1): Promise<void> =>
  saveRun({ ...parseRun('[{"at":0,"command":{"kind":"Kill","node":"n1"}}]'), name, seed }, SKETCH);

const names = async (): Promise<unknown[]> => (await listSavedRuns()).map(({ about }) => about?.name);

beforeEach(() => deleteDB(DATABASE));

describe('saved runs', () => {
  it('load unchanged, with a thumbnail', async () => {
    const lab = await create({}, { seed: 3 });
    await lecture(lab);
    const run = await captureRun(lab, 'whole');
    const sketch = buildThumbnail(lab, labTime(2_000_000));
    expect(sketch).toMatchObject({ from: 0, at: 2_000_000, until: run.until, lanes: 5 });
    expect([sketch.downs.length, sketch.cuts.length, sketch.requests.length]).toEqual([7, 7, 22]);
    expect(sketch.downs.every(({ lane }) => lane === 2)).toBe(true);
    await saveRun(run, sketch);
    const [saved] = await listSavedRuns();
    expect(saved?.about).toEqual({ name: 'whole', savedAt: expect.any(Number), until: run.until, sketch });
    expect(await loadSavedRun(saved?.id ?? 0)).toEqual(run);
    await lab.close();
  });

  it('accept arbitrary and duplicate names', async () => {
    const odd = '<b>Zoë</b> 👩‍🏫 "../../etc"';
    await save('same', 1);
    await save('same', 2);
    await save(odd, 3);
    expect(await names()).toEqual([odd, 'same', 'same']);
    const [newest, , oldest] = await listSavedRuns();
    await renameSavedRun(oldest?.id ?? 0, 'renamed');
    expect(await names()).toEqual([odd, 'same', 'renamed']);
    expect((await loadSavedRun(newest?.id ?? 0)).name).toBe(odd);
  });

  it('keep the last ten states from before an Undo, and any that the user has named', async () => {
    const run = parseRun('[{"at":0,"command":{"kind":"Kill","node":"n1"}}]');
    const beforeUndo = (name: string) => saveRunBeforeUndo({ ...run, name }, SKETCH);
    await save('own');
    await beforeUndo('first');
    await renameSavedRun((await listSavedRuns())[0]?.id ?? 0, 'named');
    for (let i = 0; i < 12; i++) await beforeUndo(`${i}`);

    expect(await names()).toEqual(['11', '10', '9', '8', '7', '6', '5', '4', '3', '2', 'named', 'own']);
  });

  it('can be restored after deletion', async () => {
    await save('one', 1);
    await save('two', 2);
    const [, one] = await listSavedRuns();
    const undo = await deleteSavedRun(one?.id ?? 0);
    expect(await names()).toEqual(['two']);
    await expect(savedRunText(one?.id ?? 0)).rejects.toMatchObject({ code: 'gone' });
    await undo();
    expect(await names()).toEqual(['two', 'one']);
    expect((await loadSavedRun(one?.id ?? 0)).seed).toBe(1);
  });

  it('stay usable when one entry is corrupt, and only that entry reports an error', async () => {
    await save('whole', 1);
    await save('no thumbnail', 2);
    await save('no text', 3);
    const [third, second] = await listSavedRuns();
    const database = await openDB(DATABASE);
    await database.put('about', { ...second?.about, sketch: { lanes: 'many' } }, second?.id);
    await database.put('about', 'scrambled', third?.id);
    await database.put('text', '{"format": "ringside-run", "vers', third?.id);
    database.close();
    const [damaged, ...others] = await listSavedRuns();
    expect(damaged?.about).toBeUndefined();
    expect(others.map(({ about }) => [about?.name, about?.sketch])).toEqual([
      ['no thumbnail', undefined],
      ['whole', SKETCH],
    ]);
    await expect(loadSavedRun(damaged?.id ?? 0)).rejects.toMatchObject({ code: 'bad-run' });
    expect(await savedRunText(damaged?.id ?? 0)).toBe('{"format": "ringside-run", "vers');
  });

  it('cannot be opened once a newer release has upgraded their database', async () => {
    const newer = await openDB(DATABASE, 9);
    newer.close();
    await expect(listSavedRuns()).rejects.toMatchObject({ code: 'newer-runs' });
  });
});

describe('automatic records', () => {
  const autosave = (name: string, last?: AutosaveRecord) => autosaveRun({ ...parseRun('[]'), name }, SKETCH, last);

  it('are updated in place, unless another tab or a rename has changed them', async () => {
    const first = await autosave('first');
    const second = await autosave('second', first);
    expect(await names()).toEqual(['second']);

    await autosave('other tab', first);
    await renameSavedRun(second.id, 'mine');
    await autosave('third', second);
    expect((await names()).toSorted()).toEqual(['mine', 'other tab', 'third']);
    expect((await loadSavedRun(second.id)).name).toBe('second');
  });

  it('are all kept, and never replace a run that the user saved', async () => {
    await save('mine');
    const [mine] = await listSavedRuns();
    const oldest = await autosave('oldest', { id: mine?.id ?? 0, savedAt: mine?.about?.savedAt ?? 0 });
    for (let i = 0; i < 50; i++) await autosave('newer');

    expect((await names()).filter((name) => name !== 'newer').toSorted()).toEqual(['mine', 'oldest']);
    expect(await names()).toHaveLength(52);
    expect((await loadSavedRun(oldest.id)).name).toBe('oldest');
  });
});
