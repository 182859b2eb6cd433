// Tests share links: round trips of random runs, links mangled by mail or chat programs, and other format versions.
import { sha256 } from '@noble/hashes/sha2.js';
import * as fc from 'fast-check';
import { deflateSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { toBase64 } from '#base/base64.ts';
import { concatBytes, utf8 } from '#base/bytes.ts';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import { sweep } from '#base/testing/sweep.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { RUN_FORMAT_DEFAULTS } from '#simulator/lab/runs/format-defaults.ts';
import { LINK_DICTIONARY } from '#simulator/lab/runs/link-dictionary.ts';
import { captureRun, matchesTraceHash, type Run, validateRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { valueFrom } from '#store/protocol/value.ts';
import { lecture } from '../testing/lecture';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const PAGE = 'https://example.org/databases/ringside/#';

/** A small run: a get, a kill and a start. */
const SMALL = validateRun([
  { at: 0, command: { kind: 'Request', request: { request: 'r1', key: 'cart:alice', op: 'get' } } },
  { at: 31_000, command: { kind: 'Kill', node: 'n3' } },
  { at: 2_031_000, command: { kind: 'Start', node: 'n3' } },
]);
const LINK = PAGE + encodeRunLink(SMALL);

function refusal(link: string): string {
  try {
    return `taken: ${JSON.stringify(decodeRunLink(link))}`;
  } catch (thrown) {
    return String(thrown);
  }
}

describe('a share link', () => {
  it('holds a 50-command run and the viewed time in under 2,000 characters', async () => {
    const lab = await create({ nodes: 6, consistency: 'cp' }, { seed: 9 });
    await lecture(lab);
    const shown = {
      at: labTime(2_600_000),
      index: 940,
      key: 'cart:alice',
      node: nodeId('n3'),
      request: requestId('r2'),
      tab: 'events',
    };
    const run = await captureRun(lab, 'Lecture 3: who is down?', shown);
    expect(run.commands.length).toBeGreaterThan(49);
    const link = `${PAGE}${encodeRunLink(run)}`;
    expect(link.length).toBeLessThan(2000);
    expect(decodeRunLink(link)).toEqual({ ...run, trace: run.trace?.slice(0, 12) });
    await lab.close();
  });

  it.each(sweep({ whole: 60, sample: 4 }))(
    'to a random run replays to the same trace: seed %i',
    { tags: 'long' },
    async (seed) => {
      const lab = await create({ antiEntropyIntervalMs: 1000 }, { seed });
      await playRandomHistory(lab, seed, PRESETS.faults);
      const run = await captureRun(lab);
      const read = decodeRunLink(encodeRunLink(run)) as Run;
      expect(read).toEqual({ ...run, trace: run.trace?.slice(0, 12) });
      const again = await replay(read);
      expect(await again.traceHash()).toBe(run.trace);
      expect(matchesTraceHash(read, await again.traceHash())).toBe(true);
      await Promise.all([lab.close(), again.close()]);
    },
  );

  it('round-trips every key, value and name', { tags: 'long' }, async () => {
    const text = fc.string({ unit: 'binary', minLength: 1, maxLength: 60 });
    const value = fc.oneof(text, fc.jsonValue({ stringUnit: 'binary' }), fc.uint8Array({ maxLength: 40 }));
    const put = fc.record({ at: fc.nat(), key: text, value });
    await fc.assert(
      fc.property(fc.array(put, { maxLength: 8 }), text, fc.integer(), (puts, name, seed) => {
        const commands = puts
          .sort((a, b) => a.at - b.at)
          .map(({ at, key, value: given }, i) => ({
            at: labTime(at),
            command: {
              kind: 'Request' as const,
              request: {
                request: requestId(`r${i + 1}`),
                key,
                op: 'put' as const,
                value: valueFrom(JSON.parse(JSON.stringify(given)) ?? 0),
                context: undefined,
              },
              via: undefined,
            },
          }));
        const run: Run = { ...SMALL, name, seed, commands };
        expect(decodeRunLink(PAGE + encodeRunLink(run))).toEqual(run);
      }),
      { numRuns: 60, examples: [[[{ at: 26, key: 'k', value: JSON.parse('{"__proto__":null}') }], 'name', 0]] },
    );
  });

  it('is not created if it would be too long, and the error gives its length', () => {
    const commands = Array.from({ length: 3000 }, (_, i) => ({
      at: labTime(i * i * 7919),
      command: { kind: 'Kill' as const, node: nodeId(`n${(i * i) % 5}`) },
    }));
    expect(() => encodeRunLink({ ...SMALL, commands })).toThrow(/would have \d\d,\d{3} characters.*share it as a file/);
  });

  it('from the first release still opens', () => {
    const link = `${PAGE}run=10rlwq0aul-BVI7CQI65MoCT4oC6AetMYUhaSkgzgpSlxySC2FgA`;
    expect(decodeRunLink(link)).toEqual(SMALL);
  });
});

describe('a received share link', () => {
  it.each([
    ['with a full stop behind it', `${LINK}.`],
    ['in brackets, followed by more text', `${LINK}). See you on Monday!`],
    ['in quotes', `“${LINK}”`],
    ['with a trailing dash', `${LINK}-`],
    ['broken into lines', LINK.replace(/.{40}/g, '$&\r\n')],
    ['with spaces around it', `  ${LINK}\t`],
    ['with invisible characters in it', LINK.replace(/.{30}/g, '$&\u200b')],
    ['percent-encoded', encodeURIComponent(LINK)],
    ['percent-encoded twice', encodeURIComponent(encodeURIComponent(LINK))],
    [
      'with all punctuation percent-encoded',
      LINK.replace(/[^A-Za-z0-9]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`),
    ],
    ['without the page’s URL', LINK.slice(PAGE.length)],
    ['as the value of location.hash', LINK.slice(PAGE.length - 1)],
  ])('is decoded when it arrives %s', (_how, link) => {
    expect(decodeRunLink(link)).toEqual(SMALL);
  });

  it('is rejected with advice when truncated at any position', () => {
    for (let end = PAGE.length + 'run='.length; end < LINK.length - 1; end++)
      expect(refusal(LINK.slice(0, end)), `${end}`).toMatch(
        /^LabError: This link cannot be opened, because .*: copy the original link again/,
      );
  });

  it('is rejected when any character is changed', () => {
    for (let at = PAGE.length + 'run=1'.length; at < LINK.length; at++) {
      const changed = LINK.charAt(at) === 'A' ? 'B' : 'A';
      const message = refusal(`${LINK.slice(0, at)}${changed}${LINK.slice(at + 1)}`);
      // The last base64 character is exempt: it has unused bits, so changing it may not change the data.
      if (at < LINK.length - 1) expect(message, `${at}`).toMatch(/^LabError: This link cannot be opened, because/);
    }
    expect(refusal(LINK.toLowerCase())).toMatch(/copy the original link again/);
  });

  it('is ignored if it has no run parameter', () => {
    for (const other of ['', '#', '#quorums', 'https://example.org/', '#rerun=1abc', '#run'])
      expect(decodeRunLink(other)).toBe(undefined);
  });

  it('is rejected if a newer version created it', () => {
    expect(refusal(LINK.replace('run=1', 'run=2'))).toMatch(/a newer Ringside made it: open it on the site/);
    expect(refusal(linkOf('{"commands":[{"at":0,"command":{"kind":"Teleport","node":"n1"}}]}'))).toMatch(
      /this version does not support: open it on .*update Ringside/,
    );
  });

  it('is rejected if its payload is not a run', () => {
    for (const text of ['', '7', 'null', '{}', '{"commands":[null]}', '{"commands":7}', '['.repeat(100_000), '\ud800'])
      expect(refusal(linkOf(text)), text.slice(0, 20)).toMatch(/^LabError: This link cannot be opened/);
  });

  it('is rejected if it is a decompression bomb', { tags: 'long' }, () => {
    const bomb = linkOf(`"${' '.repeat(20_000_000)}"`);
    expect(bomb.length).toBeLessThan(100_000);
    expect(refusal(bomb)).toMatch(/its content exceeds the size limit/);
    expect(refusal(`#run=1${'A'.repeat(200_000)}`)).toMatch(/it exceeds the maximum link length/);
  });
});

/** Encodes arbitrary text as a link payload. */
function linkOf(text: string): string {
  const bytes = utf8(text);
  const packed = deflateSync(bytes, { dictionary: LINK_DICTIONARY });
  const letters = toBase64(concatBytes([sha256(bytes).subarray(0, 3), packed]));
  return `#run=1${letters.replaceAll('+', '-').replaceAll('/', '_')}`;
}

describe('the run file format', () => {
  it('gives an omitted setting a fixed default', () => {
    expect(validateRun({ format: 'ringside-run', version: 1, commands: [] }).settings).toEqual(
      settingsFrom(RUN_FORMAT_DEFAULTS),
    );
  });

  it('defines a default for every cluster setting', () => {
    expect(Object.keys(RUN_FORMAT_DEFAULTS).sort()).toEqual(Object.keys(settingsFrom({})).sort());
  });
});
