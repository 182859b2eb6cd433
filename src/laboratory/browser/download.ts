// Saves a blob as a browser download.
import { warnIfDownloadBlocked } from './frame-sandbox';

export function download(file: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = name;
  warnIfDownloadBlocked();
  link.click();
  URL.revokeObjectURL(link.href);
}

export const saveJson = (text: string, name: string): void =>
  download(new Blob([text], { type: 'application/json' }), name);
