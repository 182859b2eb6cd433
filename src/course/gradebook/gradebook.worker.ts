// Worker for the teacher's pages: verifies assignments, unpacks downloads and grades results.

import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import type { Assignment } from '../assignments/assignment';
import { verifyAssignment } from '../assignments/verify-assignment';
import { gradeJob } from '../grading/grading-job';
import { collectFiles } from './collect-files';
import { buildRoster } from './roster';

export type NamedBlobs = readonly (readonly [path: string, content: Blob])[];

const api = {
  ready: (): void => undefined,
  verifyAssignment,
  gradeJob,
  async readRoster(assignment: Assignment, files: NamedBlobs) {
    const entries = files.map(([path, blob]) => ({
      path,
      sizeBytes: blob.size,
      read: async () => new Uint8Array(await blob.arrayBuffer()),
      readStart: async () => new Uint8Array(await blob.slice(0, 4).arrayBuffer()),
    }));
    return buildRoster(assignment, await collectFiles(entries));
  },
};

export type GradebookWorker = typeof api;

serveWorker(api);
