// Tests that a run saved to a file or link replays to a byte-identical trace.
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { isPromise } from '#base/maybe-promise.ts';
import { runLog } from '#simulator/cluster/conductor/replay/run-log.ts';
import { newClusterOptions } from '#simulator/cluster/conductor/run/cluster-state.ts';
import { InProcessExecutor } from '#simulator/cluster/executors/in-process-executor.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, type Run, serialiseRun, validateRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { lecture } from '../testing/lecture';
import { Sessions } from '../testing/sessions';

/** Replays the run and returns its trace hash. */
function replayed({ settings, seed, commands, until }: Run): string {
  const executor = new InProcessExecutor({ boot: prepareBoot });
  const run = runLog(newClusterOptions(settings, seed, true), executor, commands, until ?? labTime(0));
  if (isPromise(run)) throw new Error('on memory disks a run needs no promise');
  return run.hash();
}

describe('a run', () => {
  it('round-trips through a file', { tags: 'long' }, async () => {
    const lab = await create({ nodes: 6, r: 1, conflicts: 'merge' }, { seed: 9 });
    await lecture(lab);
    await lab.put('bytes', new Uint8Array([0, 255, 7]));
    await lab.put('<b>"q"</b>', { a: [1, null, 'ä\u2028'] });
    await lab.delete('bytes');
    await lab.get('bytes', { all: true });
    await lab.setClock('n2', { offsetMs: -500 });
    await lab.setLink('n1', 'n2', { loss: 0.5 });
    const joined = await lab.addNode();
    await lab.runFor(8000);
    await lab.removeNode(joined);
    const run = await captureRun(lab, 'all of it');
    const again = parseRun(serialiseRun(run));
    expect(again).toMatchObject({ name: 'all of it', seed: 9, until: run.until, trace: run.trace, protocol: 9 });
    expect(serialiseRun(run)).toContain('"version": 16');
    expect(again.settings).toEqual(run.settings);
    expect(replayed(again)).toBe(run.trace);
    await lab.close();
  });

  it('can be captured while the lab is playing, without stopping playback', async () => {
    const lab = await create({}, { seed: 5 });
    await lab.speed('max');
    await lab.play();
    await lab.put('k', 1);
    const run = await captureRun(lab);
    expect(lab.status().transport).toBe('playing');
    await lab.kill('n1');
    expect(run.commands).toHaveLength(1);
    expect(replayed(run)).toBe(run.trace);
    await lab.close();
  });

  it('can be continued after a replay', { tags: 'long' }, async () => {
    const lab = await create({}, { seed: 4 });
    await lecture(lab);
    const again = await replay(parseRun(serialiseRun(await captureRun(lab))));
    expect(await again.traceHash()).toBe(await lab.traceHash());
    expect(again.commandLog()).toEqual(lab.commandLog());
    expect([await again.put('k', 1), await again.traceHash()]).toEqual([await lab.put('k', 1), await lab.traceHash()]);
    await Promise.all([lab.close(), again.close()]);
  });

  it('replays identically across page reloads and crashes', { tags: 'long' }, async () => {
    const sessions = new Sessions();
    let lab = await sessions.create({ nodes: 5, r: 1 }, 8);
    await lecture(lab);
    await lab.put('bytes', new Uint8Array([0, 255, 7]));
    await lab.addNode();
    await lab.setClock('n2', { offsetMs: -500 });
    await lab.cut('n1', 'n2');
    sessions.crash();
    lab = await sessions.resume();
    await lecture(lab);
    await lab.removeNode('n4');
    await lab.whenIdle();
    await lab.close();
    lab = await sessions.resume();
    await lecture(lab);
    const run = await captureRun(lab);
    const text = serialiseRun(run);
    const again = await replay(parseRun(text));
    expect(await again.traceHash()).toBe(run.trace);
    expect((await captureRun(again)).sessions).toEqual(parseRun(text).sessions);
    await lab.runFor(0.001); // capturing a run adds 1 µs, so advance the original to match the replay
    expect([await again.put('k', 1), await again.traceHash()]).toEqual([await lab.put('k', 1), await lab.traceHash()]);
    expect(decodeRunLink(encodeRunLink(run))?.sessions).toEqual(parseRun(text).sessions);
    const broken = text.replace(/"incarnation":\d+/, '"incarnation":"many"');
    expect(() => parseRun(broken)).toThrow(/line 13, column.*must be a number/);
    await again.close();
  });

  it('can be read from the JSON of commandLog()', async () => {
    const lab = await create();
    await lab.put('k', new Uint8Array([1, 2]));
    await lab.kill('n1');
    await lab.runFor(1);
    const run = validateRun(JSON.parse(JSON.stringify(lab.commandLog())));
    expect(run.commands).toEqual(lab.commandLog());
    expect(replayed({ ...run, until: lab.now() })).toBe(await lab.traceHash());
    await lab.close();
  });

  it('is rejected with the location and reason if the file is corrupt or of another format', async () => {
    const run = (commands: string, more = '') =>
      `{\n"format": "ringside-run",\n"version": 1,${more}\n"commands": [\n${commands}\n]}`;
    const refusal = (text: string) => {
      try {
        parseRun(text);
      } catch (thrown) {
        return String(thrown);
      }
      return 'taken';
    };
    expect(refusal(run('{"at": 0, "command": {"kind": "Kill", "node": "n1"}}'))).toBe('taken');
    expect(refusal(run('{"at": 0, "command": {"kind": "Kil", "node": "n1"}}'))).toMatch(
      /line 5, column \d+: must be one of .*Kill, Start/,
    );
    expect(refusal(run('{"at": 0, "command": 7}'))).toMatch(/line 5, column \d+: command must be an object/);
    expect(refusal(run('{"at": -4, "command": {"kind": "Kill", "node": "n1"}}'))).toMatch(/line 5.*at least 0/s);
    expect(refusal(run('', '"sed": 3,'))).toMatch(/line 3.*seed/s);
    expect(refusal(run('').replace('"version": 1', '"version": 99'))).toMatch(/unsupported version/);
    expect(refusal(run('').replace('"version": 1', '"version": "1"'))).toMatch(/must be a number, without quotes/);
    expect(refusal(run('{"at": 0, "command": {"kind": "Kill"}}'))).toMatch(/: node must be/);
    expect(refusal(run('', '"settings": {"w": 9},'))).toMatch(/w/);
    expect(refusal('[{"kill": "n1"}, {"runFor": 5}]')).toContain('{"steps": […]}');
  });
});

it.each([
  [{ tab: 'gossip' }, { stage: 'gossip' }],
  [{ tab: 'load' }, { stage: 'traffic' }],
  [{ tab: 'versions', stage: 'merkle' }, { stage: 'merkle' }],
  [{ tab: 'events' }, { tab: 'events' }],
])('a run that was shown with %j opens with %j', (shown, expected) => {
  expect(parseRun(JSON.stringify({ format: 'ringside-run', version: 1, commands: [], shown })).shown).toEqual(expected);
});
