// Registry of trace exporters, each loaded on demand. To add a format, add an entry to EXPORTERS.
import type { LabEvent } from '../../trace/events/event';

/** `nowEpochMs` is the wall-clock time of the export. */
type Serializer = (events: readonly LabEvent[], nowEpochMs: number) => string | Uint8Array<ArrayBuffer>;

interface Exporter {
  readonly title: string;
  /** File name extension, without the leading dot. */
  readonly extension: string;
  readonly type: string;
  /** The events that the export is made from. `activity` is everything but idle gossip. */
  readonly reads: 'requests' | 'activity' | 'all events';
  readonly load: () => Promise<Serializer>;
}

export const EXPORTERS = {
  csv: {
    title: 'Requests as a table (CSV)',
    extension: 'csv',
    type: 'text/csv',
    reads: 'requests',
    load: async () => (await import('./csv')).exportCsv,
  },
  'decimal-comma-csv': {
    title: 'Requests with decimal commas',
    extension: 'csv',
    type: 'text/csv',
    reads: 'requests',
    load: async () => (await import('./csv')).exportDecimalCommaCsv,
  },
  perfetto: {
    title: 'Trace for Perfetto',
    extension: 'perfetto.json',
    type: 'application/json',
    reads: 'all events',
    load: async () => (await import('./perfetto')).exportPerfetto,
  },
  shiviz: {
    title: 'Log for ShiViz',
    extension: 'shiviz.log',
    type: 'text/plain',
    reads: 'activity',
    load: async () => (await import('./shiviz')).exportShiviz,
  },
  jepsen: {
    title: 'Jepsen history, all keys',
    extension: 'edn',
    type: 'application/edn',
    reads: 'requests',
    load: async () => (await import('./jepsen')).exportJepsen,
  },
  knossos: {
    title: 'Histories for Knossos, one per key',
    extension: 'knossos.zip',
    type: 'application/zip',
    reads: 'requests',
    load: async () => (await import('./jepsen')).exportKnossos,
  },
  elle: {
    title: 'Transactions for Elle',
    extension: 'elle.edn',
    type: 'application/edn',
    reads: 'requests',
    load: async () => (await import('./jepsen')).exportElle,
  },
  otlp: {
    title: 'OpenTelemetry spans (OTLP)',
    extension: 'otlp.json',
    type: 'application/json',
    reads: 'activity',
    load: async () => (await import('./otlp')).exportOtlp,
  },
} as const satisfies Readonly<Record<string, Exporter>>;

export type ExportFormat = keyof typeof EXPORTERS;

export const EXPORT_FORMATS = Object.keys(EXPORTERS) as readonly ExportFormat[];

export const exportTrace = async (
  kind: ExportFormat,
  events: readonly LabEvent[],
  nowEpochMs: number,
): Promise<ReturnType<Serializer>> => (await EXPORTERS[kind].load())(events, nowEpochMs);
