// Finds nodes by name, and kills, starts or cuts off the selected ones.
import { useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isDown } from '#simulator/trace/facts/faults.ts';
import { Button } from '../../components/button';
import { Input } from '../../components/fields';
import { useActions, useView } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { useAllows } from '../../screen/use-screen';
import { findNodes } from './find-nodes';

interface SelectionBarProps {
  readonly nodes: readonly NodeId[];
  readonly selected: readonly NodeId[];
  readonly onSelect: (nodes: readonly NodeId[]) => void;
}

const nameOf = (nodes: readonly NodeId[]) => (nodes.length === 1 ? nodes[0] : countOf(nodes.length, 'node'));

export function SelectionBar({ nodes, selected, onSelect }: SelectionBarProps) {
  const { view } = useView();
  const { killNodes, startNodes, partition } = useActions();
  const look = { size: 'small', disabled: !useCanAct() } as const;
  const mayCut = useAllows('cut') && selected.length > 0 && selected.length < nodes.length;
  const [search, setSearch] = useState({ typed: '', isUnknown: false });
  const running = selected.filter((node) => !isDown(view, node));
  const stopped = selected.filter((node) => isDown(view, node));

  const find = (typed: string) => {
    const found = findNodes(nodes, typed);
    setSearch({ typed, isUnknown: found.length === 0 && typed.trim() !== '' });
    onSelect(found);
  };

  const [isCutting, setCutting] = useState(false);
  const cutOff = async () => {
    if (isCutting) return;
    setCutting(true);
    await partition([selected]);
    setCutting(false);
  };

  return (
    <div data-controls="" className="flex min-h-7 items-center gap-1.5 whitespace-nowrap">
      <Input
        type="search"
        aria-label="Find a node, or a range such as n7-n20"
        placeholder="Find a node"
        className="h-7 max-w-32 min-w-16"
        value={search.typed}
        onChange={find}
      />
      {running.length > 0 && (
        <Button {...look} onClick={() => void killNodes(running)}>
          Crash {nameOf(running)}
        </Button>
      )}
      {stopped.length > 0 && (
        <Button {...look} onClick={() => void startNodes(stopped)}>
          Restart {nameOf(stopped)}
        </Button>
      )}
      {mayCut && (
        <Button {...look} onClick={() => void cutOff()}>
          {isCutting ? 'Cutting…' : 'Cut off'}
        </Button>
      )}
      <span
        role="status"
        className={`text-xs leading-none whitespace-normal text-ink-2 ${search.isUnknown ? '' : 'low:sr-only'}`}
      >
        {selected.length === 0 && (search.isUnknown ? 'No node has this name.' : 'Click a cell, or drag over several.')}
      </span>
    </div>
  );
}
