// The help dialog: gestures, diagram legend and keyboard shortcuts.
import { useCacheStatus } from '../browser/offline';
import { DialogFrame } from '../components/dialog-frame';
import { Legend } from './legend';

const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly does: string }[] = [
  { keys: ['Space'], does: 'Play or pause' },
  { keys: ['→'], does: 'Step forward one event' },
  { keys: ['←'], does: 'Back one event' },
  { keys: ['Home', 'End'], does: 'Jump to the beginning or to now' },
  { keys: ['1', '–', '9'], does: 'Select a node' },
  { keys: ['PgUp', 'PgDn'], does: 'Previous or next caption or lesson step' },
  { keys: ['k'], does: 'Crash or restart the selected node' },
  { keys: ['c'], does: 'Cut or heal a link of the selected node' },
  { keys: ['p'], does: 'Make a partition: cut some nodes off from the others' },
  { keys: ['w'], does: 'Focus the client form to write or read a key' },
  { keys: ['u'], does: 'Undo the last action (also Ctrl Z; Ctrl Shift Z redoes it)' },
  { keys: ['i'], does: 'Open What if, or flip between it and your cluster' },
  { keys: ['b'], does: 'Branch from the playhead position' },
  { keys: ['Ctrl', 'Enter'], does: 'Put the key and value in the client form' },
  { keys: ['Ctrl', 'K'], does: 'Open the command palette (⌘K on a Mac)' },
  { keys: ['Esc'], does: 'Close a dialog, return to now, or clear the selection' },
  { keys: ['?'], does: 'This help' },
];

export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const isCached = useCacheStatus(({ cachedBuild }) => cachedBuild !== undefined);

  return (
    <DialogFrame
      title="Ringside"
      description="A Dynamo-style key-value store in which you can inspect, replay and rewind every message, fault and decision."
      wide
      readOnly
      onClose={onClose}
    >
      <Legend />
      <ul className="mt-4 list-disc space-y-1 pl-4 text-ink-2">
        <li>Click a link to cut it, or click near one end to cut one direction. Click again to heal it.</li>
        <li>A node’s power button crashes or restarts it. Click its name for more faults.</li>
        <li>Drag the slider below the caption to view an earlier state, and press Escape to return to now.</li>
        <li>Get a key before you put it. The get returns a context, which says which versions your write replaces.</li>
      </ul>
      <p className="mt-3 text-ink-2">
        {isCached
          ? 'Ringside is saved in this browser and works offline.'
          : 'Ringside is not saved for offline use. Saving starts automatically, and needs https and browser storage.'}
      </p>
      <p className="mt-3 text-ink-2">
        To turn off the shortcuts that are one letter, digit or Space, untick “Single-key shortcuts” in the ? menu.
      </p>
      <table className="mt-4 w-full">
        <caption className="sr-only">Keyboard shortcuts</caption>
        <tbody>
          {SHORTCUTS.map(({ keys, does }) => (
            <tr key={does} className="border-t border-line">
              <th scope="row" className="w-32 py-1.5 text-left font-normal whitespace-nowrap">
                {keys.map((key) =>
                  key === '–' ? (
                    <span key={key} className="mx-1">
                      –
                    </span>
                  ) : (
                    <kbd
                      key={key}
                      className="mr-1 rounded-md border border-line bg-raised px-1.5 py-0.5 font-mono text-xs"
                    >
                      {key}
                    </kbd>
                  ),
                )}
              </th>
              <td className="py-1.5">{does}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </DialogFrame>
  );
}
