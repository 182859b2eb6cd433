// Holds the file being imported until the import dialog closes.
import { create } from 'zustand';
import type { FileContent } from '#simulator/interop/files/detect-file.ts';
import type { OpenedFile } from '#simulator/interop/files/files-service.ts';
import type { OpenOptions } from '#simulator/interop/files/input-formats.ts';

export interface SelectedFile {
  readonly name: string;
  readonly content: FileContent;
  readonly options: OpenOptions;
  /** The detected content, or a lower-case clause explaining why the file cannot be read. */
  readonly opened: OpenedData | { readonly problem: string; readonly asksEncoding: boolean };
}

type OpenedData = Extract<OpenedFile, { readonly is: 'data' | 'history' }>;

interface SelectedFileState {
  readonly file: SelectedFile | undefined;
  /** Increments with each selection, because two files may share a name. */
  readonly count: number;
  /** The name of a file that is taking a while to read. */
  readonly reading: string | undefined;
}

export const useSelectedFile = create<SelectedFileState>()(() => ({ file: undefined, count: 0, reading: undefined }));
