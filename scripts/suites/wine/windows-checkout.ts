// Sets up Node for Windows under Wine, with a clone of this repository's HEAD as Git for Windows would make it.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { root } from '../../install.mjs';

/** Wine 8 cannot connect a socket that has Node's options for TCP keep-alive, as those of `fetch` do. */
const WITHOUT_KEEP_ALIVE = "process.binding('tcp_wrap').TCP.prototype.setKeepAlive = () => 0;";

/** `folder` receives everything. The clone's path has a space and an accent. */
export function windowsCheckout(folder: string) {
  const drive = join(folder, 'prefix', 'drive_c');
  const clone = join(drive, 'My café', 'ringside');
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|VITEST|INIT_CWD$|NODE$|NODE_ENV$)/.test(name),
  );
  const env = {
    ...Object.fromEntries(inherited),
    WINEPREFIX: join(folder, 'prefix'),
    WINEDEBUG: '-all',
    WINEPATH: 'C:\\nodejs',
    WINEDLLOVERRIDES: 'mscoree,mshtml=', // no downloads of Mono or Gecko
    LC_ALL: 'C.UTF-8',
    NO_COLOR: '1',
    NODE_OPTIONS: '--require C:/without-keep-alive.cjs',
    npm_config_update_notifier: 'false',
  };
  const wine = execa({ env, extendEnv: false, stdio: 'ignore' });

  async function install(): Promise<void> {
    await wine('wineboot', ['--init']);
    await wine('wine', ['reg', 'add', 'HKCU\\Software\\Wine', '/v', 'Version', '/d', 'win10', '/f']);
    await addRandomLibrary(folder, join(drive, 'windows', 'system32', 'bcryptprimitives.dll'));
    writeFileSync(join(drive, 'without-keep-alive.cjs'), WITHOUT_KEEP_ALIVE);

    await execa`micromamba create -y -q --platform win-64 -p ${join(drive, 'nodejs')} -c conda-forge nodejs=26`;
    hideVirtualAlloc2(join(drive, 'nodejs', 'node.exe'));
    await execa`git clone -q -c core.autocrlf=true ${root} ${clone}`;
    await execa({ cwd: clone })`npm ci --prefix . --include=dev --os=win32 --cpu=x64 --ignore-scripts --no-audit`;
    replaceLinksWithBatchFiles(join(clone, 'node_modules', '.bin'));
  }

  /** Runs a line as it would be typed in Command Prompt. */
  async function run(line: string) {
    writeFileSync(join(drive, 'line.cmd'), `@echo off\r\n${line}\r\n`);

    // Under Wine, Node cannot write to a Unix pipe.
    const path = join(folder, 'output.log');
    const file = openSync(path, 'w');
    const child = spawn('wine', ['cmd', '/c', 'C:\\line.cmd'], { cwd: clone, env, stdio: ['ignore', file, file] });
    const [exitCode] = await once(child, 'exit');
    closeSync(file);
    return { exitCode, output: readFileSync(path, 'utf8') };
  }

  /** Ends the processes of this installation of Wine, and no others. */
  const stop = () => wine('wineserver', ['-k'], { reject: false });

  return { install, run, stop };
}

/** npm for Windows writes such files too, but Wine's Command Prompt leaves them before they start their program. */
function replaceLinksWithBatchFiles(folder: string): void {
  for (const name of readdirSync(folder)) {
    const link = join(folder, name);
    writeFileSync(`${link}.cmd`, `@echo off\r\nnode "%~dp0${readlinkSync(link)}" %*\r\n`);
    rmSync(link);
  }
}

/**
 * Wine 8 exports `VirtualAlloc2` without the placeholders that V8 reserves with it, so Node dies as it starts. V8 looks
 * the function up by name, and does without it if there is none, as on older versions of Windows.
 */
function hideVirtualAlloc2(program: string): void {
  const bytes = readFileSync(program);
  const offset = bytes.indexOf('VirtualAlloc2\0');
  if (offset < 0) throw new Error(`${program} does not name VirtualAlloc2.`);

  bytes.write('VirtualAlloc0', offset);
  rmSync(program); // it may be a hard link into micromamba's cache
  writeFileSync(program, bytes, { mode: 0o755 });
}

/** Current Go and Rust programs, such as esbuild and Rolldown, take random bytes from a library that Wine 8 lacks. */
async function addRandomLibrary(cwd: string, library: string): Promise<void> {
  if (existsSync(library)) return;

  const definition = ['LIBRARY bcryptprimitives.dll', 'EXPORTS', 'ProcessPrng = advapi32.SystemFunction036', ''];
  writeFileSync(join(cwd, 'random.def'), definition.join('\n'));
  await execa({ cwd })`x86_64-w64-mingw32-as -o empty.o /dev/null`;
  await execa({ cwd })`x86_64-w64-mingw32-ld --shared -e 0 -o ${library} empty.o random.def`;
}
