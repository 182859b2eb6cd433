// The key's name in the headline. It opens a searchable list of the keys in the trace.

import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { Input } from '../../components/fields';
import { MarkedText } from '../../components/marked-text';
import { Popover } from '../../components/popover';
import { useView, useViewSelector } from '../../context/lab-context';
import { setKey } from '../../state/selected-key';

const MAX_KEYS = 100;

export function KeyChooser({ shown }: { readonly shown: string }) {
  const name = useViewSelector(({ view }) => shortKey(shown, view.versions.keys(), 28).text);
  return (
    <Popover
      label="Keys"
      className="w-72 max-w-[calc(100vw-1rem)] space-y-2 p-2"
      trigger={
        <button
          type="button"
          title={shown}
          aria-description="Choose another key"
          className="rounded-md border border-line bg-panel px-1.5 text-left hover:bg-raised in-[.exporting]:border-x-0 in-[.exporting]:border-transparent in-[.exporting]:bg-transparent in-[.exporting]:px-0 in-[.lesson-stage]:min-h-0! in-[.lesson-stage]:min-w-0! in-[.lesson-stage]:border-0 in-[.lesson-stage]:bg-transparent in-[.lesson-stage]:px-0"
        >
          <bdi
            translate="no"
            className="in-[.lesson-stage]:before:content-['“'] in-[.lesson-stage]:after:content-['”']"
          >
            {name}
          </bdi>
          <ChevronDown
            aria-hidden
            data-controls=""
            data-optional=""
            className="ml-1 inline size-3.5 text-ink-2 in-[.exporting]:hidden"
          />
        </button>
      }
    >
      {(close) => <KeyList onChosen={close} />}
    </Popover>
  );
}

function KeyList({ onChosen }: { readonly onChosen: () => void }) {
  const { view } = useView();
  const [search, setSearch] = useState('');
  const keys = [...view.versions.keys()].filter((key) => key.includes(search));
  const listed = keys.slice(0, MAX_KEYS);

  const choose = (key: string) => {
    setKey(key);
    onChosen();
  };

  return (
    <>
      <Input
        aria-label="Find"
        placeholder="find a key"
        value={search}
        onChange={setSearch}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || search === '') return;
          event.preventDefault();
          choose(keys.includes(search) ? search : (keys[0] ?? search));
        }}
      />
      <ul className="max-h-64 overflow-y-auto">
        {listed.map((key) => {
          const { siblings } = keyStateOf(view, key);
          return (
            <li key={key}>
              <button
                type="button"
                title={key}
                onClick={() => choose(key)}
                className="flex min-h-7 w-full items-center gap-2 rounded-md px-1.5 text-left -outline-offset-2 hover:bg-raised"
              >
                <span className="min-w-0 flex-1 truncate font-mono text-xs">
                  <MarkedText short={shortKey(key, listed, siblings.length > 1 ? 24 : 34)} />
                </span>
                {siblings.length > 1 && <span className="text-xs text-warn">{siblings.length} siblings</span>}
              </button>
            </li>
          );
        })}
      </ul>
      {keys.length > MAX_KEYS && <p className="text-ink-2">and {keys.length - MAX_KEYS} more: type to find one</p>}
      {keys.length === 0 && search !== '' && (
        <p className="text-ink-2">No such key in the trace. Press Enter to look it up.</p>
      )}
    </>
  );
}
