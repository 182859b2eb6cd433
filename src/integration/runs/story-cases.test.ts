import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { it } from 'vitest';
import { create } from '../../lab/node-lab';
import { parseScript, runScript } from '../../lab/scripts/script';
import { beatsOf } from '../../trace/story/story';
const D = new URL('../fixtures/cases/ada1fe61/story/', import.meta.url);
it('dumps', async () => { let out='';
 for (const f of readdirSync(D)) { const { script } = parseScript(readFileSync(new URL(f, D), 'utf8'));
  const lab = await create(script.config, { seed: 1 }); await runScript(lab, script);
  out += `## ${f}\n` + beatsOf(lab.events()).filter(b=>!/^(read-sent|suspicion-conf|log-repl)/.test(b.kind)).map(b=>`${(b.at/1e6).toFixed(2)} ${b.text}\n`).join(''); await lab.close(); }
 writeFileSync('/tmp/facts/dump.txt', out);
}, 100000);
