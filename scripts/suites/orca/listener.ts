// A user of the screen reader Orca, who has only the keyboard and the speech.
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';

const PATIENCE = { timeout: 90_000, interval: 200 };
const MAX_TABS = 30;
/** Orca names a control in several utterances. */
const QUIET_MS = 1000;

/** Punctuation reaches the voice as pauses or as its name, so only the words are compared. */
const wordsOf = (text: string): string => ` ${text.match(/[\p{L}\d]+/gu)?.join(' ') ?? ''} `;

/** Opens the page for the current test. Orca refuses to start if the user already runs one. */
export async function listenTo(url: string) {
  const home = mkdtempSync(join(tmpdir(), 'ringside-orca-'));
  const session = execa('dbus-run-session', ['--', 'bash', join(import.meta.dirname, 'session.sh'), url], {
    env: { HOME: home, PATH: process.env.PATH },
    extendEnv: false,
  });
  onTestFinished(async () => {
    if (session.nodeChildProcess.exitCode === null) process.kill(Number(readFileSync(join(home, 'pid'), 'utf8')));
    await session.catch(() => undefined);
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  });
  const display = String(await Promise.race([once(session.stdout, 'data'), session])).trim();

  let position = 0;
  const speech = () => wordsOf(readFileSync(join(home, 'heard.log'), 'utf8'));
  const unheard = () => speech().slice(position);
  const press = (key: string) => execa('xdotool', ['key', key], { env: { DISPLAY: display } });

  /** Listens until the name is spoken or the voice is silent. */
  async function isNamed(name: string): Promise<boolean> {
    while (!unheard().includes(wordsOf(name))) {
      const heard = unheard();
      const wasSpeaking = existsSync(join(home, 'speaking'));
      await sleep(QUIET_MS);
      if (!wasSpeaking && heard === unheard()) return false;
    }
    return true;
  }

  return {
    press,
    type: (text: string) => execa('xdotool', ['type', '--delay', '150', text], { env: { DISPLAY: display } }),
    timesHeard: (text: string): number => speech().split(wordsOf(text)).length - 1,

    /** Waits for each text in turn. Other speech may come between two texts, but not within one. */
    async hear(...texts: readonly string[]): Promise<void> {
      for (const words of texts.map(wordsOf)) {
        await expect.poll(unheard, PATIENCE).toContain(words);
        position = speech().indexOf(words, position) + words.length - 1;
      }
    },

    /** Presses Tab until Orca names the control, and then Space. */
    async activate(name: string): Promise<void> {
      for (let presses = 0; presses < MAX_TABS; presses++) {
        position = speech().length - 1;
        await press('Tab');
        await expect.poll(unheard, PATIENCE).not.toBe(' ');
        if (!(await isNamed(name))) continue;

        await press('space');
        return;
      }
      throw new Error(`Tab does not reach “${name}”. Orca said:${speech()}`);
    },
  };
}
