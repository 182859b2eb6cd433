// Runs the transcripts in transcripts/*.txt. REWRITE=1 updates the files with the actual output.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { parseTranscript, playTranscript, transcriptText } from './testing/transcript';

const FOLDER = join(import.meta.dirname, 'transcripts');

/** Extracts the rule numbers (such as “rules 17, 26”) from a transcript's header, for use in the test title. */
const rulesOf = (text: string): string => /^# (Rules? [^:]+):/.exec(text)?.[1]?.toLowerCase() ?? 'without a rule';

const TRANSCRIPTS = readdirSync(FOLDER).map((file) => {
  const path = join(FOLDER, file);
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  return [`${file}, ${rulesOf(text)}`, path, text] as const;
});

describe('the transcript files', () => {
  it('parse to the same blocks with CRLF line endings', () => {
    for (const [name, , text] of TRANSCRIPTS) {
      const transcript = parseTranscript(text.replaceAll('\n', '\r\n'));
      expect(transcript.blocks, name).not.toEqual([]);
      expect(transcript).toEqual(parseTranscript(text));
    }
  });

  it.each(TRANSCRIPTS)('produce the recorded output: %s', async (_name, path, text) => {
    const transcript = parseTranscript(text);
    const lab = await create(transcript.config as SettingsInput, { seed: transcript.seed });
    const played = transcriptText(transcript.head, await playTranscript(lab, transcript));
    await lab.close();
    if (process.env.REWRITE === '1') writeFileSync(path, played);
    expect(played).toBe(process.env.REWRITE === '1' ? played : text);
  });
});
