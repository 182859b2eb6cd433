// Plays a script file, which would block the main thread for too long.
import { create } from '../../lab/node-lab';
import { captureRun, type Run } from '../../lab/runs/run-file';
import { type Watchers, watched } from '../../lab/runs/work-control';
import { parseScript, runScript } from '../../lab/scripts/script';
import { workOfScript } from '../../lab/scripts/script-work';
import { serveWorker } from '../../lab/workers/worker-rpc';

const api = {
  /** Plays a script file as the command line does, and returns its run. */
  async playScript(text: string, ...watchers: Watchers): Promise<Run> {
    const { script, where } = parseScript(text);
    return watched('script', workOfScript(script), watchers, async () => {
      const lab = await create(script.config, { seed: script.seed ?? 1 });
      await runScript(lab, script, where);
      return captureRun(lab);
    });
  },
};

export type ScriptWorker = typeof api;

serveWorker(api);
