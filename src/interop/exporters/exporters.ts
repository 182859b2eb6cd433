// Registry of trace exporters, each loaded on demand. To add a format, add an entry to EXPORTERS.
import type { LabEvent } from '../../trace/events/event';

/** `nowEpochMs` is the wall-clock time of the export. */
type Serializer = (events: readonly LabEvent[], nowEpochMs: number) => string | Uint8Array<ArrayBuffer>;

interface Exporter {
  readonly title: string;
  /** File name extension, without the leading dot. */
  readonly extension: string;
  readonly type: string;
  readonly load: () => Promise<Serializer>;
}

export const EXPORTERS = {
  csv: {
    title: 'Requests as a table (CSV)',
    extension: 'csv',
    type: 'text/csv',
    load: async () => (await import('./csv')).exportCsv,
  },
  'decimal-comma-csv': {
    title: 'Requests with decimal commas',
    extension: 'csv',
    type: 'text/csv',
    load: async () => (await import('./csv')).exportDecimalCommaCsv,
  },
  perfetto: {
    title: 'Trace for Perfetto',
    extension: 'perfetto.json',
    type: 'application/json',
    load: async () => (await import('./perfetto')).exportPerfetto,
  },
  shiviz: {
    title: 'Log for ShiViz',
    extension: 'shiviz.log',
    type: 'text/plain',
    load: async () => (await import('./shiviz')).exportShiviz,
  },
  jepsen: {
    title: 'Jepsen history, all keys',
    extension: 'edn',
    type: 'application/edn',
    load: async () => (await import('./jepsen')).exportJepsen,
  },
  knossos: {
    title: 'Histories for Knossos, one per key',
    extension: 'knossos.zip',
    type: 'application/zip',
    load: async () => (await import('./jepsen')).exportKnossos,
  },
  elle: {
    title: 'Transactions for Elle',
    extension: 'elle.edn',
    type: 'application/edn',
    load: async () => (await import('./jepsen')).exportElle,
  },
  otlp: {
    title: 'OpenTelemetry spans (OTLP)',
    extension: 'otlp.json',
    type: 'application/json',
    load: async () => (await import('./otlp')).exportOtlp,
  },
} as const satisfies Readonly<Record<string, Exporter>>;

export type ExportFormat = keyof typeof EXPORTERS;

export const exportTrace = async (
  kind: ExportFormat,
  events: readonly LabEvent[],
  nowEpochMs: number,
): Promise<ReturnType<Serializer>> => (await EXPORTERS[kind].load())(events, nowEpochMs);
