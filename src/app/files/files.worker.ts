// The page's file worker, which knows the files of every product.
import { namedRunFromResultFile } from '#course/files/result-run.ts';
import { createFilesService } from '#simulator/interop/files/files-service.ts';
import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import { FILE_TYPES } from './file-types';

serveWorker(createFilesService(FILE_TYPES, { result: namedRunFromResultFile }));
