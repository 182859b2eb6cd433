// The evidence in the answer to "why?": the writes, and one row for each replica with its events and its response.
import type { LabTime } from '#base/ids.ts';
import type { AnswerText, RowText, Sentence } from '#simulator/trace/why/why-text.ts';

const LOOKS: Readonly<Record<Sentence['tone'], string>> = {
  data: 'rounded-lg border border-accent bg-accent-soft px-[0.5em] py-[0.2em]',
  fault: 'rounded-lg border border-dashed border-bad bg-bad-soft px-[0.5em] py-[0.2em]',
  neutral: 'rounded-lg border border-line px-[0.5em] py-[0.2em]',
  plain: 'rounded-sm',
};

interface Selecting {
  /** Without it, the events are plain text. */
  readonly onSelect?: ((at: LabTime) => void) | undefined;
  readonly selectedAt?: LabTime | undefined;
}

export function WhyRows({ answer, ...selecting }: Selecting & { readonly answer: AnswerText }) {
  const { writes, rows, gap } = answer;

  return (
    <div className="@container flex flex-col gap-[0.6em] leading-snug wrap-anywhere">
      {writes.length > 0 && (
        <ol aria-label="Writes" data-part="causes" className="text-ink-2">
          {writes.map((sentence) => (
            <Event key={sentence.text} {...{ sentence, ...selecting }} />
          ))}
        </ol>
      )}
      <ul aria-label="Replicas" className="divide-y divide-line border-y border-line">
        {rows.map((row) => (
          <ReplicaRow key={row.nodes.join()} {...{ row, ...selecting }} />
        ))}
      </ul>
      {gap && <p className="text-warn">{gap}</p>}
    </div>
  );
}

function ReplicaRow({ row, ...selecting }: Selecting & { readonly row: RowText }) {
  const { nodes, role, reply, hasFailed, when, sentences } = row;

  return (
    <li
      data-part={nodes.map((node) => `node:${node}`).join(' ')}
      className="grid grid-cols-2 items-center gap-x-[0.75em] gap-y-[0.3em] py-[0.5em] @xl:grid-cols-[6.5em_1fr_9.5em]"
    >
      <p>
        <span translate="no" className="text-[1.15em] font-bold">
          {nodes.join(' ')}
        </span>{' '}
        <span className="block text-[max(0.8125rem,0.8em)] text-ink-2">{role}</span>
      </p>
      <ol className="order-last col-span-2 flex flex-wrap gap-[0.35em] @xl:order-none @xl:col-span-1">
        {sentences.map((sentence) => (
          <Event key={`${sentence.at} ${sentence.text}`} {...{ sentence, ...selecting }} />
        ))}
      </ol>
      <p className="text-right">
        <span translate="no" data-reply="" className={`text-[1.15em] font-bold ${hasFailed ? 'text-bad' : ''}`}>
          {reply}
        </span>{' '}
        <span className="block text-[max(0.8125rem,0.8em)] text-ink-2">{when}</span>
      </p>
    </li>
  );
}

function Event({
  sentence: { text, time, at, tone },
  onSelect,
  selectedAt,
}: Selecting & { readonly sentence: Sentence }) {
  const start = time === undefined ? 0 : text.lastIndexOf(` ${time}`) + 1;
  const content =
    time === undefined || start === 0 ? (
      text
    ) : (
      <>
        {text.slice(0, start)}
        <small className="text-[max(0.75rem,0.8em)]">{time}</small>
        {text.slice(start + time.length)}
      </>
    );
  if (onSelect === undefined) return <li className={LOOKS[tone]}>{content}</li>;

  return (
    <li>
      <button
        type="button"
        title="Go to this moment"
        aria-current={at === selectedAt}
        className={`text-left outline-accent hover:underline aria-[current=true]:outline-2 ${LOOKS[tone]}`}
        onClick={() => onSelect(at)}
      >
        {content}
      </button>
    </li>
  );
}
