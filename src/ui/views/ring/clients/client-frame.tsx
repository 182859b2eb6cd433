// The outline of a client, with its request in words for screen readers.

import type { ReactNode } from 'react';
import { boxStyle } from '../cards/card-text';
import type { Box } from '../geometry/label-placement';
import { type ClientAnnotation, describeClient } from '../scene/annotations';

export const TONE_COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'text-ink-2',
  ok: 'text-ok',
  warn: 'text-ink',
  bad: 'text-bad',
  outdated: 'text-ink-2',
};

export interface ClientFrameProps {
  readonly name: string;
  /** Undefined for an idle client. */
  readonly client: ClientAnnotation | undefined;
  readonly box: Box;
  readonly fontPx: number;
  readonly isActive: boolean;
  /** Puts into words what it shows besides `client`. */
  readonly notes?: readonly string[];
  readonly children: ReactNode;
}

export function ClientFrame({ name, client, box, fontPx, isActive, notes = [], children }: ClientFrameProps) {
  const description = client && [describeClient(client), ...notes].join(' ');
  const colours = isActive ? 'border-accent bg-accent-soft' : 'border-line-strong bg-panel';

  return (
    <li
      data-client={name}
      data-ring-client={client?.name}
      data-via={client?.node}
      data-part="request"
      aria-hidden={client === undefined || undefined}
      aria-current={isActive || undefined}
      className={`absolute flex flex-col leading-tight whitespace-nowrap justify-center rounded-[1.25em] border px-[0.75em] ${colours} ${client ? 'pointer-events-auto' : ''}`}
      style={boxStyle(box, fontPx)}
    >
      {description && <p role="img" aria-label={description} className="sr-only" />}
      {children}
    </li>
  );
}
