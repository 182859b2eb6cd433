// Tests the CLI with files in various encodings and with an output pipe that closes early.
// @module-tag long
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseJsonInput, readText } from './files';

const folder = mkdtempSync(join(tmpdir(), 'input-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const saveScript = (bytes: Uint8Array | string): string => {
  const path = join(folder, 'script.json');
  writeFileSync(path, bytes);
  return path;
};

test('readText decodes a file in the given encoding, or throws an error that names the file', async () => {
  expect(await readText(saveScript('\ufeff{}'))).toBe('{}');
  const latin1 = saveScript(Buffer.from('{ "a": "Zoë" }', 'latin1'));
  expect(await readText(latin1, 'latin1')).toBe('{ "a": "Zoë" }');
  await expect(readText(latin1)).rejects.toThrow(
    `${latin1} cannot be read: its encoding is not UTF-8. Save it as UTF-8, or give its encoding with --encoding`,
  );
  await expect(readText(folder)).rejects.toThrow(`${folder} cannot be read: it is a folder.`);
  await expect(readText(join(folder, 'none'))).rejects.toThrow('none cannot be read: there is no such file.');
  expect(() => parseJsonInput('{a: 1}', '--config')).toThrow(
    '--config cannot be read at line 1, column 2: invalid symbol at “a”',
  );
});

test('the CLI exits silently when its output pipe is closed', { tags: 'long' }, async () => {
  const script = saveScript(JSON.stringify({ steps: Array.from({ length: 50 }, () => ({ get: 'k' })) }));
  const run = spawn(process.execPath, ['--import', 'tsx', 'src/app/cli/npm-run.ts', 'lab', script, '--json']);
  run.stdout.destroy();
  let complaint = '';
  run.stderr.setEncoding('utf8').on('data', (text: string) => {
    complaint += text;
  });
  const code = await new Promise((resolve) => run.on('close', resolve));
  expect({ code, complaint }).toEqual({ code: 0, complaint: '' });
});
