// A line with the progress of a replay that runs in the background.

export function ReplayStatus({ label, percent }: { readonly label: string; readonly percent: number }) {
  return (
    <p className="flex h-full min-w-0 flex-1 flex-wrap content-center items-center justify-center gap-x-3 gap-y-1 text-center text-ink-2">
      <span role="status">{label}…</span>
      <progress aria-label={label} max={100} value={percent} className="h-1.5 w-32 accent-accent" />
    </p>
  );
}
