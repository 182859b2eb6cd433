// `lab --why`: the answer for each named request or key, with its experiments.

import type { RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { findRemedies } from '../analysis/remedies/find-remedies';
import {
  type Experiment,
  type Findings,
  findingsText,
  sentence,
  unhelpfulRemedies,
} from '../analysis/remedies/findings';
import { questionOf } from '../analysis/remedies/question';
import type { ObservableLab } from '../lab/api/lab-api';
import type { Answer } from '../trace/why/answer';
import { whyKey, whyRequest } from '../trace/why/why';
import { answerLines, answerText } from '../trace/why/why-text';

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
  const text = answerText(answer);
  if (typeof question !== 'object') {
    const notes = question === undefined ? [] : [question];
    return {
      text: answerLines(answer, question === undefined ? undefined : [`Cause: ${text.gist}`, ...notes]).join('\n'),
      json: { ...text, experiments: { notes, lines: [], others: [] } },
    };
  }

  const findings = await findRemedies({ ...question, namesContexts: isScript }, (done) =>
    showProgress(`Replaying with changes: ${Math.round(100 * done)} %`),
  );
  showProgress('');

  const { faults, remedy, replayed = '', rule, note = '', alternative, price, notes } = findingsText(findings, answer);
  const cause = `${text.gist} ${faults}`.trim();
  const summary = [
    `Cause: ${cause}`,
    `Remedy: ${remedy} ${replayed}`.trim(),
    rule ? `  ${sentence(rule.reason)} (docs/semantics.md#${rule.section})` : [],
    note ? `  ${note}` : [],
    price ? `Price: ${price}` : [],
    alternative ? `Or: ${alternative}` : [],
    notes,
  ].flat();

  const helped = ['cause', 'helped'].flatMap((verdict) =>
    findings.experiments.filter((each) => each.verdict === verdict),
  );
  return {
    text: answerLines(answer, summary).join('\n'),
    json: {
      ...text,
      ...(helped.length > 0 && { settings: `Changes that helped: ${helped.map(({ change }) => change).join('; ')}.` }),
      experiments: {
        summary: { cause, remedy, replayed, rule: rule?.reason ?? '', price, note, alternative },
        notes,
        lines: helped.map((experiment) => jsonLine(experiment, findings)),
        others: unhelpfulRemedies(findings),
      },
    },
  };
}

function jsonLine(experiment: Experiment, { remedies }: Findings): object {
  const { change, fault, result, isTradeOff, price, isUsualPrice, verdict } = experiment;
  const reason = remedies.find((each) => each.experiment === experiment)?.rule?.reason ?? '';
  return { change, isFault: fault !== undefined, reason, result, isTradeOff, price, isUsualPrice, verdict };
}

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}
