// The files of docs/fix-a-conflict.md, so that the tests run what the guide shows.
import { readFileSync } from 'node:fs';
import { codeBlocksOf } from '../../manual/code-blocks';

const blocks = codeBlocksOf(readFileSync(new URL('../../../docs/fix-a-conflict.md', import.meta.url), 'utf8'));
const versionsOf = (name: string) => blocks.filter(({ file }) => file === name).map(({ text }) => text);

export const [BUG = '', FIX = ''] = versionsOf('sync.mjs');
export const CALL = 'mergeLists(base, local, remote)';

export interface List {
  readonly _id: string;
  readonly _rev: string;
  readonly _conflicts?: readonly string[];
  readonly title: string;
  readonly items: readonly string[];
}

/** Evaluates a version of `sync.mjs`. */
export const moduleOf = (source: string): object =>
  new Function(`${source.replace('export ', '')}; return { mergeLists };`)();
