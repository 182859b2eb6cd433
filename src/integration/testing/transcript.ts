// Data-driven transcripts in the style of etcd's testdata. Each block is a command line, `----`, the expected output
// and an empty line. Commands are script steps in text form, plus `events KIND …` (prints matching events since the
// previous `events`), `export NODE as NAME` and `import NODE NAME`. REWRITE=1 regenerates the files.
import { toBase64 } from '#base/base64.ts';
import type { Lab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { runStep, type ScriptStep, validateStep } from '#simulator/lab/scripts/script.ts';
import { describeEvent } from '#simulator/trace/text/describe-event.ts';

export interface Transcript {
  /** The file's header lines: comments, `config` and `seed`. */
  readonly head: readonly string[];
  readonly config: unknown;
  readonly seed: number;
  readonly blocks: readonly Block[];
}

interface Block {
  readonly comments: readonly string[];
  readonly command: string;
  readonly expected: string;
}

export function parseTranscript(text: string): Transcript {
  const sections = text.replaceAll('\r\n', '\n').trimEnd().split(/\n\n+/);
  const head = (sections.shift() ?? '').split('\n');
  const setting = (name: string): string | undefined =>
    head.find((line) => line.startsWith(`${name} `))?.slice(name.length + 1);
  return {
    head,
    config: JSON.parse(setting('config') ?? '{}'),
    seed: Number(setting('seed') ?? '1'),
    blocks: sections.map((section) => {
      const lines = section.split('\n');
      const comments = lines.filter((line) => line.startsWith('#'));
      const [command = '', , ...expected] = lines.filter((line) => !line.startsWith('#'));
      return { comments, command, expected: expected.join('\n') };
    }),
  };
}

export const transcriptText = (head: readonly string[], blocks: readonly Block[]): string =>
  `${[head.join('\n'), ...blocks.map(({ comments, command, expected }) => [...comments, command, '----', expected].join('\n').trimEnd())].join('\n\n')}\n`;

/** Runs the commands and returns the blocks with the actual output in `expected`. */
export async function playTranscript(lab: Lab, { blocks }: Transcript): Promise<Block[]> {
  const named = new Map<string, OperationResult>();
  const disks = new Map<string, string>();
  const played: Block[] = [];
  let printed = 0;
  for (const block of blocks) {
    let output: string;
    if (block.command.startsWith('events ')) {
      const kinds = block.command.split(' ').slice(1);
      const events = lab.events();
      output = events
        .slice(printed)
        .filter((event) => kinds.includes(event.kind))
        .map((event) => `${(event.at / 1000).toFixed(1)} ms  ${describeEvent(event)}`)
        .join('\n');
      printed = events.length;
    } else if (block.command.startsWith('export ')) {
      const [, node = '', , name = ''] = block.command.split(' ');
      disks.set(name, toBase64(await lab.exportDisk(node)));
      output = 'done';
    } else {
      const result = await runStep(lab, parseStep(block.command, disks), named);
      output = result === undefined ? 'done' : resultText(result);
    }
    played.push({ ...block, expected: output });
  }
  return played;
}

// Parses a command such as `put KEY JSON via n1 context C as A`, `cut n1 n3 one-way` or `partition n1 n2 | n3`.
function parseStep(command: string, disks: ReadonlyMap<string, string>): ScriptStep {
  const [verb = '', ...rest] = command.split(' ');
  const options: Record<string, unknown> = {};
  for (const name of ['via', 'context', 'as']) {
    const at = rest.indexOf(name);
    if (at >= 0) options[name] = rest.splice(at, 2)[1];
  }
  const oneWay = rest.at(-1) === 'one-way' ? { oneWay: true } : {};
  if (rest.at(-1) === 'one-way') rest.pop();

  switch (verb) {
    case 'put':
      return validateStep({ put: [rest[0], JSON.parse(rest.slice(1).join(' '))], ...options });
    case 'cut':
      return validateStep({ cut: rest, ...oneWay });
    case 'heal':
      return validateStep({ heal: rest });
    case 'partition':
      return validateStep({
        partition: rest
          .join(' ')
          .split(' | ')
          .map((group) => group.split(' ')),
      });
    case 'link':
      return validateStep({ setLink: [rest[0], rest[1], JSON.parse(rest.slice(2).join(' '))], ...oneWay });

    case 'add':
      return validateStep({ addNode: rest.length === 0 ? {} : JSON.parse(rest.join(' ')) });
    case 'remove':
      return validateStep({ removeNode: rest[0] });
    case 'replace':
      return validateStep({ replaceNode: [rest[0], rest.length === 1 ? {} : JSON.parse(rest.slice(1).join(' '))] });

    case 'pause':
      return validateStep({ pauseNode: rest[0] });
    case 'resume':
      return validateStep({ resumeNode: rest[0] });
    case 'disk':
      return validateStep({ setDisk: [rest[0], JSON.parse(rest.slice(1).join(' '))] });
    case 'clock':
      return validateStep({ setClock: [rest[0], JSON.parse(rest.slice(1).join(' '))] });
    case 'flip':
      return validateStep({ flipBit: rest });
    case 'import':
      return validateStep({ importDisk: [rest[0], disks.get(rest[1] ?? '')] });

    case 'run':
      return validateStep({ runFor: Number(rest[0]) });
    case 'idle':
      return validateStep({ whenIdle: true });
    default:
      return validateStep({ [verb]: rest[0], ...options });
  }
}

function resultText({ outcome, reason, siblings, coordinator, replicas }: OperationResult): string {
  const lines = [`${outcome} by ${coordinator}${reason === undefined ? '' : `: ${reason}`}`];
  if (siblings !== undefined)
    lines.push(siblings.length === 0 ? 'not found' : siblings.map((value) => JSON.stringify(value)).join(' | '));
  for (const { node, standsInFor, state } of replicas) {
    lines.push(`${node} ${standsInFor === undefined ? 'primary' : `for ${standsInFor}`}: ${state}`);
  }
  return lines.join('\n');
}
