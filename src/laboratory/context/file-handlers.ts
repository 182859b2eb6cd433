// How the page reads files, and opens those of the types that other products add. The application passes this in.
import { createContext } from 'react';
import { createPlainFileWorker } from '#simulator/interop/files/create-plain-worker.ts';
import type { CreateFileWorker } from '#simulator/interop/files/files-client.ts';
import type { InputFormat } from '#simulator/interop/files/input-formats.ts';
import { isCompareRoute } from '../state/routes';

export interface FileToOpen {
  readonly name: string;
  readonly text: string;
  /** Opens the same file again, as data in this format. */
  readonly reopenAs: (format: InputFormat) => void;
}

/** By the name of a `FileType`. If an opener rejects, the page shows its error. */
export type FileOpeners = Readonly<Record<string, (file: FileToOpen) => Promise<void>>>;

export interface FileHandlers {
  readonly createWorker: CreateFileWorker;
  /** Called only for a file of an added type. */
  readonly loadOpeners: () => Promise<FileOpeners>;
  /** Whether the page at this address gives way to the cluster, so that the import dialog can show a file of data. */
  readonly yieldsToImport: (hash: string) => boolean;
}

export const FileHandlersContext = createContext<FileHandlers>({
  createWorker: createPlainFileWorker,
  loadOpeners: async () => ({}),
  yieldsToImport: isCompareRoute,
});
