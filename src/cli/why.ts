// `lab --why`: the answer for each named request or key, with its experiments.
import { findRemedies } from '../analysis/remedies/find-remedies';
import {
  type Experiment,
  findingsText,
  type Group,
  hasHelped,
  priceLabelOf,
  reasonText,
} from '../analysis/remedies/findings';
import { firstScreen } from '../analysis/remedies/first-screen';
import { questionOf } from '../analysis/remedies/question';
import type { Reason } from '../analysis/remedies/rules';
import type { RequestId } from '../base/ids';
import { LabError } from '../base/lab-error';
import type { ObservableLab } from '../lab/api/lab-api';
import type { Answer } from '../trace/why/answer';
import { whyKey, whyRequest } from '../trace/why/why';
import { answerLines, answerText } from '../trace/why/why-text';

const MAX_LISTED_CHANGES = 16;

interface Explanation {
  readonly text: string;
  readonly json: object;
}

/** Rejects with LabError `usage` if the trace lacks one of the names. */
export async function explain(
  lab: ObservableLab,
  names: readonly string[] | undefined,
  isScript: boolean,
): Promise<readonly Explanation[] | undefined> {
  if (names === undefined) return undefined;

  const explanations: Explanation[] = [];
  for (const answer of names.flatMap((name) => answersTo(lab, name)))
    explanations.push(await withExperiments(lab, answer, isScript));
  return explanations;
}

/** A key may have the name of a request, and then both are explained. */
function answersTo({ trace }: ObservableLab, name: string): readonly Answer[] {
  const answers = [whyRequest(trace, name as RequestId), whyKey(trace, name)].filter((answer) => answer !== undefined);
  if (answers.length > 0) return answers;

  throw new LabError(
    'usage',
    `The trace has no request or key named ${JSON.stringify(name)}. Requests are numbered r1, r2 and so on, and --check lists those with a problem. A long run drops its oldest events, and a load must be traced.`,
  );
}

async function withExperiments(lab: ObservableLab, answer: Answer, isScript: boolean): Promise<Explanation> {
  const question = await questionOf(lab, answer);
  if (typeof question !== 'object' || answer.request === undefined) {
    const notes = typeof question === 'string' ? [question] : [];
    const text = answerText(answer);
    return {
      text: answerLines(answer, text.gist ? [`Cause: ${text.gist}`, ...notes] : notes).join('\n'),
      json: { ...text, experiments: { notes, lines: [], others: [] } },
    };
  }

  const findings = await findRemedies({ ...question, namesContexts: isScript }, (done) =>
    showProgress(`Replaying with changes: ${Math.round(100 * done)} %`),
  );
  showProgress('');

  const helped = ['cause', 'prevents', 'helped'].flatMap((verdict) =>
    findings.experiments.filter((each) => each.verdict === verdict),
  );
  const text = answerText(
    answer,
    helped.map(({ change }) => change),
  );
  const full = findingsText(findings, answer);
  const { faults, remedy, replayed = '', rule, note, alternative, price, groups, notes } = firstScreen(full, text);
  const cause = `${text.gist} ${faults}`.trim();
  const summary = [
    `Cause: ${cause}`,
    `Remedy: ${remedy} ${replayed}`.trim(),
    rule?.reason ? `  ${ruleText(rule)}` : [],
    note ? `  ${note}` : [],
    price ? `Price: ${price}` : [],
    alternative ? `Or: ${alternative}` : [],
  ].flat();

  const others = groups.filter(({ lines }) => !lines.flat().some(hasHelped));
  return {
    text: [...answerLines(answer, summary), '', ...groups.flatMap(groupLines), ...notes].join('\n'),
    json: {
      ...text,
      experiments: {
        summary: {
          cause,
          remedy,
          replayed,
          rule: full.rule?.reason ?? '',
          price,
          note: note ?? '',
          alternative: full.alternative,
        },
        notes,
        lines: helped.map(jsonLine),
        others: others.map((group) =>
          groupLines(group)
            .map((line) => line.trim())
            .join(' '),
        ),
      },
    },
  };
}

function jsonLine({ change, fault, reason, result, isTradeOff, price, isUsualPrice, verdict }: Experiment): object {
  return { change, isFault: fault !== undefined, reason, result, isTradeOff, price, isUsualPrice, verdict };
}

const ruleText = (rule: Reason): string =>
  `${reasonText(rule)}${rule.section ? ` (docs/semantics.md#${rule.section})` : ''}`;

function groupLines({ title, lines }: Group): readonly string[] {
  const texts = lines.flatMap((changes) => {
    const listed = changes.slice(0, MAX_LISTED_CHANGES).map(({ change }) => change);
    const more = changes.length > listed.length ? `; and ${changes.length - listed.length} more` : '';
    const details = changes.slice(0, 1).flatMap((first) => [ruleText(first), priceLabelOf(first)]);
    return [`${listed.join('; ')}${more}.`, ...details.filter(Boolean).map((detail) => `  ${detail}`)];
  });
  return texts.length === 1 ? [`${title}: ${texts[0]}`] : [`${title}:`, ...texts.map((line) => `  ${line}`)];
}

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}
