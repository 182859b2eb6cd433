// The network's title as a row of the recent keys. Choosing one shows it in the picture and in the form.
import { ChevronDown, ClockAlert, Split } from 'lucide-react';
import { announce } from '#laboratory/announcer/announcer.ts';
import { Menu } from '#laboratory/components/menu.tsx';
import { MenuItem } from '#laboratory/components/menu-item.tsx';
import { setKey } from '#laboratory/state/selected-key.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type KeyMark, markOfKey, recentKeys } from '../scene/recent-keys';

const MAX_CHARACTERS = { shown: 24, other: 16, narrow: 14, listed: 40 };
/** The widths of a key's padding, of a mark and of the menu's button, in characters. */
const FRAME_CHARACTERS = { key: 2.5, mark: 2.5, menu: 6 };

const MARKS = {
  siblings: { Icon: Split, text: 'has siblings', hint: 'siblings' },
  stale: { Icon: ClockAlert, text: 'has a stale replica', hint: 'stale replica' },
} as const;

const BUTTON_CLASS = 'pointer-events-auto min-h-0! items-center gap-1 rounded-md border px-1.5';
const OTHER_CLASS = 'flex! border-line bg-panel text-ink-2 hover:bg-raised hover:text-ink';

interface KeyRowProps {
  readonly view: ClusterView;
  readonly shown: string;
  /** The row's width in characters. The keys that do not fit are in a menu. */
  readonly room: number;
  readonly isNarrow: boolean;
}

const describeKey = (key: string, mark: KeyMark | undefined): string =>
  mark === undefined ? key : `${key}, which ${MARKS[mark].text}`;

function choose(key: string, mark: KeyMark | undefined): void {
  setKey(key);
  announce(`The picture and the form have the key ${describeKey(key, mark)}.`, 'notice');
}

export function KeyRow({ view, shown, room, isNarrow }: KeyRowProps) {
  const recent = recentKeys(view, shown);
  const keys = recent.map((name) => {
    const limit = MAX_CHARACTERS[isNarrow ? 'narrow' : name === shown ? 'shown' : 'other'];
    const { text } = shortKey(name, recent, limit);
    const mark = markOfKey(view, name);
    return { name, text, mark, width: text.length + FRAME_CHARACTERS.key + (mark ? FRAME_CHARACTERS.mark : 0) };
  });

  const widthOf = (count: number) =>
    keys.slice(0, count).reduce((sum, { width }) => sum + width, 0) + (count < keys.length ? FRAME_CHARACTERS.menu : 0);
  const count =
    1 +
    Math.max(
      0,
      keys.findLastIndex((_, i) => widthOf(i + 1) <= room),
    );

  // In the order of their names, the keys keep their places when one is chosen or requested.
  const byName = (part: typeof keys) => part.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const listed = byName(keys.slice(count));

  return (
    <fieldset aria-label="Recent keys" className={`flex min-w-0 gap-1 text-sm ${isNarrow ? 'h-6' : 'h-7'}`}>
      {byName(keys.slice(0, count)).map(({ name, text, mark }) => (
        <button
          key={name}
          type="button"
          title={describeKey(name, mark)}
          aria-label={`Show ${describeKey(name, mark)}`}
          aria-pressed={name === shown}
          {...(name === shown ? { 'data-part': 'key', 'data-network-key': name } : { 'data-controls': '' })}
          onClick={() => choose(name, mark)}
          className={`${BUTTON_CLASS} ${
            name === shown
              ? 'flex min-w-12! border-accent bg-panel font-semibold in-[.exporting]:border-transparent in-[.exporting]:bg-transparent'
              : `${OTHER_CLASS} min-w-8! shrink-100`
          }`}
        >
          <bdi translate="no" className="truncate">
            {text}
          </bdi>
          <Mark mark={mark} />
        </button>
      ))}
      {listed.length > 0 && (
        <Menu
          align="start"
          trigger={
            <button
              type="button"
              data-controls=""
              aria-label={`${listed.length} more of the recent keys`}
              className={`${BUTTON_CLASS} ${OTHER_CLASS} min-w-0! shrink-0 gap-0! text-xs`}
            >
              +{listed.length}
              <ChevronDown aria-hidden size="0.75rem" />
            </button>
          }
        >
          {listed.map(({ name, mark }) => (
            <MenuItem key={name} {...(mark && { hint: MARKS[mark].hint })} onSelect={() => choose(name, mark)}>
              <bdi translate="no">{shortKey(name, recent, MAX_CHARACTERS.listed).text}</bdi>
            </MenuItem>
          ))}
        </Menu>
      )}
    </fieldset>
  );
}

function Mark({ mark }: { readonly mark: KeyMark | undefined }) {
  if (mark === undefined) return null;

  const { Icon } = MARKS[mark];
  return <Icon aria-hidden size="0.875rem" className="shrink-0 text-warn" />;
}
