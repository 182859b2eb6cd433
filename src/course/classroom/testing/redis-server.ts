// Finds the programs that tests need, and starts a real redis-server on loopback.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { execa, execaSync } from 'execa';

export const isInstalled = (program: string): boolean => execaSync(program, ['-v'], { reject: false }).exitCode === 0;
export const hasRedis = (): boolean => isInstalled('redis-server');

/** Skips the test if the program is missing, or fails it in CI. */
export function requireProgram(program: string, skip: () => void): void {
  if (isInstalled(program)) return;
  const message = `${program} is not installed, so nothing was tested with it.`;
  if (process.env.CI === 'true') throw new Error(message);
  process.stdout.write(`SKIPPED: ${message}\n`);
  skip();
}

export async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

export async function startRedis(): Promise<{
  url: string;
  signal(name: NodeJS.Signals): void;
  stop(): Promise<void>;
}> {
  for (let attempt = 1; ; attempt++) {
    const port = await freePort();
    const server = execa('redis-server', ['--bind', '127.0.0.1', '--port', `${port}`, '--save', ''], {
      cwd: tmpdir(),
      reject: false,
    });
    const isReady = await new Promise<boolean>((resolve) => {
      server.stdout.on('data', (text) => String(text).includes('Ready to accept connections') && resolve(true));
      void server.then(() => resolve(false));
    });
    const stop = async (): Promise<void> => {
      server.kill('SIGKILL'); // also kills a process suspended by SIGSTOP
      await server;
    };
    if (isReady) return { url: `redis://127.0.0.1:${port}`, signal: (name) => void server.kill(name), stop };
    // Retry if another process took the port after it was found free and before Redis bound it.
    const { stdout } = await server;
    if (!stdout.includes('Address already in use') || attempt === 5) throw new Error(`redis-server failed: ${stdout}`);
  }
}
