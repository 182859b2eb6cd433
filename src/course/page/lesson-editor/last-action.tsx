// Confirms to the teacher that an action was recorded.

import { useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { commandText } from '#simulator/lab/runs/command-text.ts';

export function LastAction() {
  const lab = useLab();
  const last = useViewSelector(() => lab.commandLog().at(-1));
  if (last === undefined) return null;

  return <strong className="font-semibold">Last recorded: {commandText(last.command)}.</strong>;
}
