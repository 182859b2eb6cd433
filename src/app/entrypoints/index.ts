// Entry point of `ringside-lab`: the in-process lab of node-lab.ts, with statically typed settings.
import type { ErrorCode } from '#base/error-code.ts';
import { LabError as InternalError } from '#base/lab-error.ts';
import type { CreateOptions, Lab } from '#simulator/lab/api/lab-api.ts';
import { create as createLab } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

export type { ErrorCode } from '#base/error-code.ts';
export type { NodeId } from '#base/ids.ts';
export type { Reason } from '#base/reasons.ts';
export { type CompareOptions, compare } from '#simulator/analysis/comparison/compare.ts';
export type { ComparisonReport, DesignReport } from '#simulator/analysis/comparison/report.ts';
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
} from '#simulator/lab/api/lab-api.ts';
export type { LoadOptions } from '#simulator/lab/api/load-options.ts';
export { THREE_REGIONS, TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
export type { LabEvent } from '#simulator/trace/events/event.ts';
export type { LoadFigures, LoadResult } from '#simulator/trace/projections/load-metrics.ts';
export type { TrafficCounts, TrafficTotals } from '#simulator/trace/views/traffic-views.ts';
export type { QuorumLevel } from '#store/protocol/quorum-levels.ts';
export type { Settings, SettingsInput } from '#store/protocol/settings.ts';
export type { Json } from '#store/protocol/value.ts';
export type { MergeFunction } from '#store/protocol/versions/merge-function-source.ts';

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
