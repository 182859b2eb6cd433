// The types of file that the products add to the laboratory's. The page's file worker and the `lab` subcommand use them.
import { COURSE_FILE_TYPES } from '#course/files/file-types.ts';
import { CONFLICT_FILE_TYPE } from '#debugger/conflicts/file-type.ts';
import type { FileType } from '#simulator/interop/files/file-type.ts';

export const FILE_TYPES: readonly FileType[] = [...COURSE_FILE_TYPES, CONFLICT_FILE_TYPE];
