// One saved run: thumbnail, name, duration and save date.
import { EllipsisVertical } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { ThumbnailData } from '#simulator/lab/runs/run-thumbnail.ts';
import type { SavedRun } from '#simulator/lab/runs/saved-runs.ts';
import { Button } from '../components/button';
import { Input } from '../components/fields';
import { IconButton } from '../components/icon-button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { clockText } from '../format/numbers';
import { dateText } from '../sharing/run-names-and-links';
import { type SavedRunActions, savedRunName } from './use-saved-runs';

const WIDTH = 132;
const HEIGHT = 44;
const PAD = 4;

interface SavedRunRowProps {
  readonly saved: SavedRun;
  readonly actions: SavedRunActions;
  readonly onOpen: () => void;
}

export function SavedRunRow({ saved, actions, onOpen }: SavedRunRowProps) {
  const [renaming, setRenaming] = useState(false);
  const { about } = saved;
  const name = savedRunName(saved);

  return (
    <li className="flex items-center gap-1 rounded-lg pr-1 hover:bg-raised">
      {renaming ? (
        <RenameForm
          name={name}
          onDone={(newName) => {
            setRenaming(false);
            if (newName !== undefined) actions.rename(saved, newName);
          }}
        />
      ) : (
        <button
          type="button"
          onClick={onOpen}
          className="flex min-w-0 flex-1 items-center gap-3 rounded-lg p-2 text-left"
        >
          {about?.sketch === undefined ? (
            <span className="h-11 w-33 shrink-0 max-sm:h-8 max-sm:w-24 rounded-md border border-line bg-stage" />
          ) : (
            <RunThumbnail sketch={about.sketch} />
          )}
          <span className="min-w-0">
            <span className="line-clamp-2 font-medium break-words">{name}</span>
            <span className="block text-xs text-ink-2">
              {about === undefined
                ? 'The details of this run cannot be read, but it may still open.'
                : `${clockText(about.until)} · ${dateText(about.savedAt)}${about.isAutomatic ? ' · saved automatically' : ''}`}
            </span>
          </span>
        </button>
      )}
      <Menu trigger={<IconButton icon={EllipsisVertical} label={`More actions for ${name}`} />}>
        <MenuItem disabled={about === undefined} onSelect={() => setRenaming(true)}>
          Rename
        </MenuItem>
        <MenuItem onSelect={() => actions.downloadFile(saved)}>Download file</MenuItem>
        <MenuItem onSelect={() => actions.remove(saved)}>Delete</MenuItem>
      </Menu>
    </li>
  );
}

interface RenameFormProps {
  readonly name: string;
  /** Receives the new name, or undefined if the user cancelled or left the name unchanged. */
  readonly onDone: (name: string | undefined) => void;
}

function RenameForm({ name, onDone }: RenameFormProps) {
  const [typed, setTyped] = useState(name);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const newName = typed.trim();
    onDone(newName === '' || newName === name ? undefined : newName);
  };
  return (
    <form onSubmit={submit} className="flex min-w-0 flex-1 items-center gap-2 p-2">
      <Input
        ref={(field) => field?.focus()}
        aria-label="Name of the run"
        data-own-escape=""
        value={typed}
        maxLength={100}
        onChange={setTyped}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          onDone(undefined);
        }}
      />
      <Button type="submit">Rename</Button>
    </form>
  );
}

/** Thumbnail timeline of a saved run: node lanes, downtime, requests, link cuts and the playhead. */
function RunThumbnail({ sketch }: { readonly sketch: ThumbnailData }) {
  const { from, until, at, lanes, downs, cuts, requests } = sketch;
  const xForTime = (time: number): number => PAD + ((time - from) / Math.max(1, until - from)) * (WIDTH - 2 * PAD);
  const yForLane = (lane: number): number => ((lane + 0.5) / lanes) * HEIGHT;
  const barBounds = (start: number, end: number) => ({
    x: xForTime(start),
    width: Math.max(1, xForTime(end) - xForTime(start)),
  });

  return (
    <svg
      aria-hidden
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      className="h-11 w-33 shrink-0 max-sm:h-8 max-sm:w-24 rounded-md border border-line bg-stage"
    >
      {cuts.map((cut) => (
        <rect
          key={cut.from}
          {...barBounds(cut.from, cut.to)}
          y={0}
          height={HEIGHT}
          className="fill-bad"
          opacity={0.14}
        />
      ))}
      {Array.from({ length: lanes }, (_, lane) => yForLane(lane)).map((height) => (
        <line
          key={height}
          x1={PAD}
          x2={WIDTH - PAD}
          y1={height}
          y2={height}
          className="stroke-line-strong"
          strokeWidth={0.75}
        />
      ))}
      {downs.map((down) => (
        <rect
          key={`${down.lane} ${down.from}`}
          {...barBounds(down.from, down.to)}
          y={yForLane(down.lane) - 1.25}
          height={2.5}
          className="fill-bad"
        />
      ))}
      {requests.map((request, i) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: the thumbnail is static
          key={i}
          cx={xForTime(request.at)}
          cy={yForLane(request.lane)}
          r={1.75}
          className={request.ok ? 'fill-ok' : 'fill-bad'}
        />
      ))}
      <line x1={xForTime(at)} x2={xForTime(at)} y1={0} y2={HEIGHT} className="stroke-accent" strokeWidth={1.5} />
    </svg>
  );
}
