// Simulates missing browser features by serving a copy of the build with one line of code prepended to every worker.
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '#simulator/cli/serve.mjs';
import { dist } from '../../scripts/build.mjs';
import { ownOrigins } from './test';

export async function serveWithWorkerPrelude(line: string) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-broken-'));
  cpSync(dist, folder, { recursive: true });
  const assets = join(folder, 'assets');
  const workers = readdirSync(assets).filter((name) => name.includes('worker') && name.endsWith('.js'));
  for (const worker of workers) {
    const path = join(assets, worker);
    writeFileSync(path, `${line}\n${readFileSync(path, 'utf8')}`);
  }
  const { port, close } = await serve(folder, 0);
  const address = `http://localhost:${port}/`;
  ownOrigins.add(new URL(address).origin);
  return {
    address,
    close: () => {
      close();
      rmSync(folder, { recursive: true });
    },
  };
}
