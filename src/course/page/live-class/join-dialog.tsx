// The dialog that the teacher projects so that students can join: an address, the join code and a QR code.

import { useMemo } from 'react';
import { encode } from 'uqr';
import { countOf } from '#base/text/count-of.ts';
import { currentUrl } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import type { LiveClass } from './class-store';

export function JoinDialog({ live, onClose }: { readonly live: LiveClass; readonly onClose: () => void }) {
  const { room, state, students } = live.teacher;
  if (room === undefined) return null;

  const page = new URL('join.html', room.publicUrl ?? currentUrl()).href;
  return (
    <DialogFrame
      wide="full"
      title="Join the class"
      onClose={onClose}
      footer={
        <>
          <p role="status" className="mr-auto text-base tabular-nums">
            {countOf(students.length, 'student')} joined{state?.isLocked && '. The class is closed to new students.'}
          </p>
          <Button look="primary" onClick={onClose}>
            Continue
          </Button>
        </>
      }
    >
      <div className="flex flex-wrap items-center justify-center gap-x-12 gap-y-4">
        <QrCode text={`${page}#${room.invitation}`} />
        <div className="min-w-0 text-[clamp(1rem,2.4vw,2rem)]">
          <p className="text-ink-2">Scan the QR code, or open</p>
          <a href={page} target="_blank" rel="noreferrer" className="font-semibold break-all">
            {page}
          </a>
          <p className="mt-6 text-ink-2">and enter the code</p>
          <p
            translate="no"
            data-testid="join-code"
            className="font-mono text-[3em] leading-tight font-semibold tracking-widest"
          >
            {room.code}
          </p>
        </div>
      </div>
      {room.publicUrl === undefined && (
        <p className="mt-3 text-center font-medium text-warn">
          Only this computer can join. To open the class to the room, restart the server with --host 0.0.0.0.
        </p>
      )}
    </DialogFrame>
  );
}

/** Black on white in both themes, because many scanners cannot read an inverted code. */
function QrCode({ text }: { readonly text: string }) {
  const { size, path } = useMemo(() => {
    const code = encode(text, { ecc: 'M', border: 4 });
    const squares = code.data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
    return { size: code.size, path: squares.join('') };
  }, [text]);
  return (
    <svg
      role="img"
      aria-label="QR code of the invitation"
      viewBox={`0 0 ${size} ${size}`}
      shapeRendering="crispEdges"
      className="size-[min(60dvh,78vw,36rem)] shrink-0"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}
