// Compares our verdicts with Porcupine's on its corpus of Jepsen etcd histories. The corpus is not part of the
// repository.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { thirdPartyPath } from '#base/testing/fixtures.ts';
import { outcomeOf } from '../testing/histories';
import { porcupineHistory } from '../testing/porcupine-log';

const CORPUS = thirdPartyPath('corpora/porcupine');
const VERDICTS = join(CORPUS, 'verdicts.json');

const read = (): readonly (readonly [string, boolean])[] => {
  if (!existsSync(VERDICTS)) return [];
  const { linearizable } = JSON.parse(readFileSync(VERDICTS, 'utf8')) as { linearizable: Record<string, boolean> };
  return Object.entries(linearizable);
};

describe('Porcupine’s corpus of etcd histories', () => {
  const verdicts = read();

  it('has 24 histories with reference verdicts', (test) => {
    if (verdicts.length === 0) {
      const reason = `SKIPPED: Porcupine's verdicts on etcd are not reproduced, for there is no ${VERDICTS}`;
      process.stderr.write(`${reason}\n`);
      // biome-ignore lint/suspicious/noSkippedTests: the corpus is external, and the skip reason is printed
      test.skip(reason);
    }
    expect(verdicts).toHaveLength(24);
  });

  it.each(verdicts)(
    'gets the same verdict from our checker as from Porcupine: %s, linearizable = %s',
    (file, linearizable) => {
      const history = porcupineHistory(readFileSync(join(CORPUS, file), 'utf8'));
      expect(history.length).toBeGreaterThan(70);
      expect(outcomeOf(history)).toBe(linearizable ? 'linearizable' : 'not-linearizable');
    },
  );
});
