// The user's merge function, its call and its imports, persisted in localStorage.
import { z } from 'zod';
import { create } from 'zustand';
import { readStored, writeStored } from '../browser/local-storage';

const STORAGE_KEY = 'ringside-merge-function';
const OPTIONS_KEY = 'ringside-merge-options';

const optionsSchema = z.object({
  mergeCall: z.string().optional(),
  mergeImports: z.record(z.string(), z.string()).optional(),
});
type MergeOptions = z.output<typeof optionsSchema>;

interface MergeFunctionDraft {
  /** Undefined until the user writes one. */
  readonly text: string | undefined;
  readonly options: MergeOptions;
  write(text: string | undefined): void;
  setOptions(change: MergeOptions): void;
}

export const useMergeFunctionDraft = create<MergeFunctionDraft>()((set, get) => ({
  text: readStored(STORAGE_KEY, z.string()),
  write: (text) => {
    writeStored(STORAGE_KEY, text);
    set({ text });
  },
  options: readStored(OPTIONS_KEY, optionsSchema) ?? {},
  setOptions: (change) => {
    const options = { ...get().options, ...change };
    writeStored(OPTIONS_KEY, options);
    set({ options });
  },
}));
