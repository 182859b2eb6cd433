// Entry point of `ringside-lab`: the in-process lab of node-lab.ts, with statically typed settings.
import type { ErrorCode } from '../base/error-code';
import { LabError as InternalError } from '../base/lab-error';
import type { CreateOptions, Lab } from '../lab/api/lab-api';
import { create as createLab } from '../lab/node-lab';
import type { SettingsInput } from '../protocol/settings';

export { type CompareOptions, compare } from '../analysis/comparison/compare';
export type { ComparisonReport, DesignReport } from '../analysis/comparison/report';
export type { ErrorCode } from '../base/error-code';
export type { NodeId } from '../base/ids';
export type { Reason } from '../base/reasons';
export type {
  AddNodeOptions,
  ClientPutOptions,
  CreateOptions,
  DamagedFile,
  EventFilter,
  Lab,
  LabClient,
  LabListeners,
  LabStatus,
  OperationResult,
  PlainValue,
  PutOptions,
} from '../lab/api/lab-api';
export type { LoadOptions } from '../lab/api/load-options';
export { THREE_REGIONS, TWO_REGIONS } from '../lab/settings/region-presets';
export type { QuorumLevel } from '../protocol/quorum-levels';
export type { Settings, SettingsInput } from '../protocol/settings';
export type { Json } from '../protocol/value';
export type { MergeFunction } from '../protocol/versions/merge-function-source';
export type { LabEvent } from '../trace/events/event';
export type { LoadFigures, LoadResult } from '../trace/projections/load-metrics';
export type { TrafficCounts, TrafficTotals } from '../trace/views/traffic-views';

/** The error class. Ringside's own errors have an `ErrorCode`; your programs may use any string as the code. */
export interface LabError extends Error {
  readonly code: ErrorCode | (string & {});
}
export const LabError = InternalError as Omit<typeof InternalError, 'prototype'> &
  (new (
    code: string,
    message: string,
    options?: { cause?: unknown },
  ) => LabError);

/**
 * Creates an in-process cluster with in-memory disks. Its clock advances only while a call is awaited. Rejects with
 * LabError `bad-config` or `bad-seed`.
 */
export const create = (config: SettingsInput = {}, options: CreateOptions = {}): Promise<Lab> =>
  createLab(config, options);
