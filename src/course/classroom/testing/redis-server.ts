// Starts a real redis-server on loopback.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { execa } from 'execa';
import { isInstalled } from '#base/testing/programs.ts';

export const hasRedis = (): boolean => isInstalled('redis-server');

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
