// Exports the trace or the stored keys in other tools' formats. An incomplete export is offered, and not saved at once.

import { ChevronDown } from 'lucide-react';
import { useContext, useEffect, useRef, useState } from 'react';
import { KEY_EXPORT_FORMATS, type KeyExportFormat } from '#simulator/interop/data/key-export.ts';
import { type ExportGaps, findExportGaps } from '#simulator/interop/exporters/export-gaps.ts';
import { EXPORT_FORMATS, EXPORTERS, type ExportFormat, exportTrace } from '#simulator/interop/exporters/exporters.ts';
import { exportKeysInWorker } from '#simulator/interop/files/files-client.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { momentText } from '#simulator/trace/text/units.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { download } from '../browser/download';
import { withErrorToast } from '../browser/toast';
import { Button } from '../components/button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { FileHandlersContext } from '../context/file-handlers';
import { useLab } from '../context/lab-context';
import { toFileName } from '../format/file-name';

/** It holds its events, because a playing cluster may drop more of them before the user decides. */
interface PartialExport extends ExportGaps {
  readonly format: ExportFormat;
  readonly events: readonly LabEvent[];
}

export function ExportMenu({ name }: { readonly name: string }) {
  const { createWorker } = useContext(FileHandlersContext);
  const lab = useLab();
  const [offer, setOffer] = useState<PartialExport>();
  const button = useRef<HTMLButtonElement>(null);

  const saveExport = (produce: () => Promise<BlobPart>, type: string, extension: string) =>
    withErrorToast(async () =>
      download(new Blob([await withChunkRetry(produce)], { type }), `${toFileName(name, 'run')}.${extension}`),
    );
  const saveTrace = (format: ExportFormat, events: readonly LabEvent[]) => {
    const { type, extension } = EXPORTERS[format];
    void saveExport(() => exportTrace(format, events, Date.now()), type, extension);
  };
  const chooseFormat = (format: ExportFormat) => {
    const events = lab.events({ from: 0 });
    const gaps = findExportGaps(format, lab.trace);
    setOffer(gaps && { ...gaps, format, events });
    if (gaps === undefined) saveTrace(format, events);
  };
  const closeOffer = () => {
    setOffer(undefined);
    button.current?.focus();
  };

  return (
    <>
      <Menu
        align="start"
        trigger={
          <Button ref={button} title="Export this run in another tool’s file format">
            Export
            <ChevronDown aria-hidden size="0.875rem" />
          </Button>
        }
      >
        {EXPORT_FORMATS.map((format) => (
          <MenuItem key={format} onSelect={() => chooseFormat(format)}>
            {EXPORTERS[format].title}
          </MenuItem>
        ))}
        <hr className="my-1 border-line" />
        {(Object.keys(KEY_EXPORT_FORMATS) as KeyExportFormat[]).map((form) => (
          <MenuItem
            key={form}
            onSelect={() =>
              void saveExport(
                () => exportKeysInWorker(createWorker, form, lab),
                KEY_EXPORT_FORMATS[form].type,
                `keys.${form}`,
              )
            }
          >
            {KEY_EXPORT_FORMATS[form].title}
          </MenuItem>
        ))}
      </Menu>
      {offer && (
        <PartialExportOffer offer={offer} onSave={() => saveTrace(offer.format, offer.events)} onClose={closeOffer} />
      )}
    </>
  );
}

interface PartialExportOfferProps {
  readonly offer: PartialExport;
  readonly onSave: () => void;
  readonly onClose: () => void;
}

function PartialExportOffer({ offer: { format, messages, from }, onSave, onClose }: PartialExportOfferProps) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const save = () => {
    onSave();
    onClose();
  };

  return (
    <div ref={box} className="order-last basis-full space-y-2 rounded-lg border border-warn bg-warn-soft px-3 py-2">
      <p role="alert">
        “{EXPORTERS[format].title}” would be incomplete. {messages.join(' ')}
      </p>
      <div className="flex flex-wrap gap-2">
        <Button onClick={save}>{from === undefined ? 'Export the rest' : `Export from ${momentText(from)}`}</Button>
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </div>
  );
}
