import { expect, it } from 'vitest';
import { runSteps } from '#base/maybe-promise.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { type ExportedFile, exportFiles } from '#store/storage/import-export/export-files.ts';
import { replaceFiles } from '#store/storage/import-export/import-files.ts';
import { quarantineDisk, withQuarantinedFiles } from '#store/storage/import-export/quarantine.ts';
import { expectSync } from '../testing/scripts';

const file = (name: string, byte: number): ExportedFile => [name, new Uint8Array(40).fill(byte)];

it('quarantining a corrupt disk replaces the previously quarantined files', () => {
  const disk = memoryDisk();
  const aside = memoryDisk();
  expectSync(runSteps(replaceFiles(disk, [file('CURRENT', 1), file('000007.log', 2)])));
  expectSync(runSteps(quarantineDisk(disk, aside)));
  expect(expectSync(exportFiles(disk))).toEqual([]);
  const second = [file('000003.log', 3)]; // lacks the CURRENT file, so it is a corrupt database
  expectSync(runSteps(replaceFiles(disk, second)));
  expectSync(runSteps(quarantineDisk(disk, aside)));
  expect(expectSync(runSteps(withQuarantinedFiles([], aside)))).toEqual([['damaged/000003.log', second[0]?.[1]]]);
});
