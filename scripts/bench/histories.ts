// Compares the CPU time needed to check a linearizable history and the same history with one stale read.
import { parseHistory } from '#simulator/interop/histories/history-file.ts';

const OPERATIONS = 12_500;
const CLIENTS = 10;
const ROUNDS = 5;

/** Overlapping reads, writes and compare-and-sets on one register. One write in 200 times out. */
function generateHistory(staleAt: number | undefined): string {
  let seed = 1;
  const random = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  // The value 99 is overwritten at once and never written again, so any later read of it is stale.
  const lines = ['0 :invoke :write 99', '0 :ok :write 99', '0 :invoke :write 0', '0 :ok :write 0'];
  const completions = new Map<number, string>();
  let value = 0;
  for (let i = 0; i < OPERATIONS; i++) {
    const client = random(CLIENTS);
    const kind = random(3);
    const next = random(10);
    const isRead = kind === 0 || i === staleAt;
    const write = kind === 1 ? `:write ${next}` : `:cas [${value} ${next}]`;
    lines.push(completions.get(client) ?? '', `${client} :invoke ${isRead ? ':read nil' : write}`);
    const completion = isRead
      ? `:ok :read ${i === staleAt ? 99 : value}`
      : `${random(200) === 0 ? ':info' : ':ok'} ${write}`;
    completions.set(client, `${client} ${completion}`);
    if (!isRead) value = next;
  }
  return [...lines, ...completions.values()].join('\n');
}

const cpuMs = (): number => Math.round(process.cpuUsage().user / 1000);

function timeLinearizabilityCheck(text: string) {
  const start = cpuMs();
  const check = parseHistory({ format: 'jepsen', text }).check?.();
  const verdictAt = cpuMs();
  const operations = [...(check?.counterexamples ?? [])].at(-1)?.operations;
  return {
    linearizable: check?.verdict.linearizable,
    verdictMs: verdictAt - start,
    minimiseMs: cpuMs() - verdictAt,
    operations,
  };
}

export function benchmarkHistoryChecks(): void {
  const medians = [undefined, OPERATIONS / 2, OPERATIONS - 20].map((staleAt) => {
    const text = generateHistory(staleAt);
    const rounds = Array.from({ length: ROUNDS }, () => timeLinearizabilityCheck(text)).sort(
      (a, b) => a.verdictMs - b.verdictMs,
    );
    return { staleAt, ...rounds[ROUNDS >> 1] };
  });
  console.table(medians);
}
