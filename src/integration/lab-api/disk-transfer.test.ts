// Tests exporting and importing a node's disk.

import { ClassicLevel } from 'classic-level';
import { unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { toBase64 } from '#base/base64.ts';
import { create as createLab } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import { inDirectory } from '#store/storage/testing/level-files.ts';

const CONFIG = { nodes: 3, memtableBytes: 512 } as const;

async function filledLab(keys = 30) {
  const lab = await createLab(CONFIG);
  for (let n = 0; n < keys; n++) await lab.put(`key ${n}`, { n });
  await lab.whenIdle();
  return lab;
}

describe('exporting a disk', () => {
  it('produces a LevelDB directory for a live or dead node without changing the trace', { tags: 'long' }, async () => {
    const lab = await filledLab();
    const hash = await lab.traceHash();
    const running = await lab.exportDisk('n1');
    expect(await lab.exportDisk('n1')).toEqual(running);
    expect(await lab.traceHash()).toBe(hash);
    await lab.kill('n1');
    expect(await lab.exportDisk('n1')).toEqual(running);
    await lab.start('n1');
    expect((await lab.get('key 7', { via: 'n1' })).siblings).toEqual([{ n: 7 }]);
    await inDirectory(Object.entries(unzipSync(running)), async (path) => {
      const level = new ClassicLevel<string, Uint8Array>(path, { valueEncoding: 'view' });
      const keys = await level.keys({ gte: 'd/', lt: 'd0' }).all();
      expect(keys).toHaveLength(30);
      await level.close();
    });
    await expect(lab.exportDisk('n9')).rejects.toMatchObject({ code: 'no-such-node' });
  });
});

describe('importing a disk', () => {
  it('delivers the hints on the imported disk to their owner', async () => {
    const lab = await createLab({ nodes: 4, antiEntropy: false, readRepair: false });
    const [owner = '', , , fallback = ''] = lab.view('ring').members.map(({ id }) => id);
    const keys = Array.from({ length: 20 }, (_, i) => `key ${i}`);
    await lab.kill(owner);
    for (const key of keys) await lab.put(key, 'hinted');
    await lab.importDisk(owner, await lab.exportDisk(fallback));
    await lab.start(owner);
    await lab.whenIdle();
    expect(lab.view('nodes').get(owner as never)?.state).toBe('live');
    expect(lab.events({ kind: 'NodeCrashed' })).toEqual([]);
    for (const key of keys) expect((await lab.get(key, { via: owner })).siblings).toEqual(['hinted']);
    await lab.close();
  });

  it('restores the keys on a stopped node under a new actor id', async () => {
    const source = await filledLab();
    const zip = await source.exportDisk('n1');
    const lab = await createLab({ ...CONFIG, readRepair: false });
    await lab.put('only here', 1);
    await lab.whenIdle();
    await lab.kill('n2');
    await lab.importDisk('n2', zip);
    await lab.start('n2');
    expect(lab.events({ kind: 'DiskImported' })).toMatchObject([{ subject: 'n2', records: 30 }]);
    expect(
      lab
        .view('versions')
        .get('key 7')
        ?.holders.has('n2' as never),
    ).toBe(true);
    expect(
      lab
        .view('versions')
        .get('only here')
        ?.holders.has('n2' as never),
    ).toBe(false);
    expect((await lab.get('key 7')).siblings).toEqual([{ n: 7 }]);
    const written = await lab.put('key 7', 'again', { via: 'n2' });
    expect(written.outcome).toBe('ok');
    const minted = lab.events({ kind: 'VersionMinted' }).at(-1);
    expect(JSON.stringify(minted)).toMatch(/n2~2/);
  });

  it("restores a node's own earlier disk without reusing a counter", async () => {
    const lab = await filledLab();
    const zip = await lab.exportDisk('n1');
    for (let n = 0; n < 10; n++) await lab.put('key 1', `later ${n}`, { via: 'n1' });
    await lab.kill('n1');
    await lab.importDisk('n1', zip);
    await lab.start('n1');
    await lab.put('key 1', 'after', { via: 'n1' });
    const dots = lab
      .events({ kind: 'VersionMinted' })
      .map((event) => JSON.stringify('dot' in event && [event.key, event.dot]));
    expect(new Set(dots).size).toBe(dots.length);
  });

  it('is deterministic: the same script gives the same trace', async () => {
    const zip = toBase64(await (await filledLab()).exportDisk('n1'));
    const script = validateScript({
      config: CONFIG,
      steps: [{ kill: 'n2' }, { importDisk: ['n2', zip] }, { start: 'n2' }, { get: 'key 3' }],
    });
    const one = await createLab(script.config);
    const two = await createLab(script.config);
    for (const lab of [one, two]) await runScript(lab, script);
    expect(await one.traceHash()).toBe(await two.traceHash());
    expect(one.events({ kind: 'DiskImported' })).toHaveLength(1);
  });

  it('rejects invalid archives and leaves the node unchanged', { tags: 'long' }, async () => {
    const lab = await filledLab();
    const zip = await lab.exportDisk('n1');
    await expect(lab.importDisk('n1', zip)).rejects.toMatchObject({ code: 'node-runs' });
    await lab.kill('n1');

    const files = unzipSync(zip);
    const table = Object.keys(files).find((name) => name.endsWith('.ldb')) ?? '';
    const changed = (name: string, change: (bytes: Uint8Array) => Uint8Array): Uint8Array =>
      zipSync({ ...files, [name]: change((files[name] ?? new Uint8Array(0)).slice()) });
    const zipWithout = (name: string): Uint8Array =>
      zipSync(Object.fromEntries(Object.entries(files).filter(([each]) => each !== name)));

    const bad: [Uint8Array | string, RegExp][] = [
      ['a text', /bytes of a zip/],
      [new Uint8Array(64 * 1024 * 1024 + 1), /more than 64 MiB/],
      [new Uint8Array(0), /not a zip file/],
      [zip.slice(0, zip.length / 2), /damaged, or its end is missing/],
      [Uint8Array.of(0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c), /packed with 7z: zip the files instead/],
      [packedWith(zip, 9), /packed with Deflate64, which cannot be read/],
      [withPassword(zip), /protected by a password/],
      [zipSync({ 'n1-leveldb.zip': zip }), /holds another zip, n1-leveldb.zip/],
      [zipSync({ 'holiday.jpg': new Uint8Array(9) }), /CURRENT is missing/],
      [zipWithout('CURRENT'), /CURRENT is missing/],
      [zipSync({ ...files, ...inFolder('n2', files) }), /2 LevelDB directories/],
      [zipWithout(table), /lacks bytes/],
      [changed(table, (bytes) => bytes.fill(0, 20, 30)), /does not match its checksum/],
      [changed(table, (bytes) => bytes.slice(0, -1)), /lacks bytes|SSTable magic/],
      [zipSync(Object.fromEntries(await foreignFiles({ recipe: 'flour' }))), /another program's LevelDB .*"recipe"/],
      [
        zipSync(Object.fromEntries(await foreignFiles({ 'd/recipe': 'flour' }))),
        /another program's LevelDB .*"d\/recipe"/,
      ],
      [zipSync(Object.fromEntries(await foreignFiles({ 'm/version': '1', 'a/b': 'c' }))), /no Ringside records/],
      [zipSync(Object.fromEntries(await foreignFiles({}))), /no Ringside records/],
    ];
    for (const [given, reason] of bad) {
      const refused = lab.importDisk('n1', given as Uint8Array);
      await expect(refused).rejects.toMatchObject({ code: 'bad-import', message: expect.stringMatching(reason) });
    }
    expect(await lab.exportDisk('n1')).toEqual(zip);

    const onWindows = Object.entries(inFolder('a folder', files)).map(([path, bytes]) => [
      path.replace('/', '\\'),
      bytes,
    ]);
    for (const wrapped of [inFolder('a folder', files), Object.fromEntries(onWindows)]) {
      await lab.importDisk('n1', zipSync(wrapped));
      expect(lab.events({ kind: 'DiskImported' }).at(-1)).toMatchObject({ subject: 'n1', records: 30 });
    }
    await lab.start('n1');
    expect((await lab.get('key 2', { via: 'n1' })).siblings).toEqual([{ n: 2 }]);
  });
});

/** Overwrites the 16-bit field at `offset` in every entry of a zip's central directory. */
function withHeaders(zip: Uint8Array, offset: number, value: number): Uint8Array {
  const changed = zip.slice();
  const view = new DataView(changed.buffer);
  for (let at = 0; at + 46 < changed.length; at++)
    if (view.getUint32(at, true) === 0x02014b50) view.setUint16(at + offset, value, true);
  return changed;
}

const packedWith = (zip: Uint8Array, method: number): Uint8Array => withHeaders(zip, 10, method);
const withPassword = (zip: Uint8Array): Uint8Array => withHeaders(zip, 8, 1);

const inFolder = (folder: string, files: Record<string, Uint8Array>): Record<string, Uint8Array> =>
  Object.fromEntries(Object.entries(files).map(([name, bytes]) => [`${folder}/${name}`, bytes]));

/** Builds a LevelDB directory that no Ringside node wrote. */
async function foreignFiles(records: Record<string, string>): Promise<[string, Uint8Array][]> {
  const { readDirectory } = await import('#store/storage/testing/level-files.ts');
  return inDirectory([], async (path) => {
    const level = new ClassicLevel(path);
    await level.open();
    for (const [key, value] of Object.entries(records)) await level.put(key, value);
    await level.close();
    return readDirectory(path);
  });
}
