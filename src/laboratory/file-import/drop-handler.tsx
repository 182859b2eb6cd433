// Opens files dropped on the page.

import { useContext, useEffect, useState } from 'react';
import { getDroppedItems } from '../browser/dropped-items';
import { FileHandlersContext } from '../context/file-handlers';
import { openDropped } from './open-dropped';

export function DropHandler() {
  const handlers = useContext(FileHandlersContext);
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const onDragOver = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault(); // otherwise the browser navigates to the file
      setOver(true);
    };
    const onDragLeave = (event: DragEvent): void => {
      if (event.relatedTarget === null) setOver(false);
    };
    const onDrop = (event: DragEvent): void => {
      setOver(false);
      const dropped = event.dataTransfer === null ? [] : getDroppedItems(event.dataTransfer);
      if (dropped.length === 0) return;
      event.preventDefault();
      void openDropped(handlers, dropped);
    };
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener('dragover', onDragOver, { signal });
    window.addEventListener('dragleave', onDragLeave, { signal });
    window.addEventListener('drop', onDrop, { signal });
    return () => listening.abort();
  }, [handlers]);
  if (!isOver) return null;
  return (
    <div className="pointer-events-none fixed inset-3 z-50 grid place-items-center rounded-xl border-2 border-dashed border-accent bg-stage/85">
      <p className="text-base font-semibold">Drop the file to open it</p>
    </div>
  );
}
