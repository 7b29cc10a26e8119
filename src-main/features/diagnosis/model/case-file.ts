import { z } from 'zod';
import { namesOfOldCase } from '#features/message/model/server-headers.ts';
import { diagnoseConsumer } from './consumer/causes.ts';
import { diagnoseCounters } from './consumer/counters-only.ts';
import { DiagnosisCase } from './diagnosis-case.ts';
import { diagnosisError } from './errors.ts';
import type { Verdict } from './finding.ts';
import { withDeniedAcks } from './for-login.ts';
import { diagnosePublish } from './publish/causes.ts';
import { diagnoseSilence } from './silence.ts';
import { withoutUnsureForecast } from './unsure-forecast.ts';
import '#basics/errors/problem-texts.ts';

/** Applies the rules of its kind to a case. */
export function judgeCase(context: DiagnosisCase): Verdict {
  switch (context.kind) {
    case 'consumer': {
      const verdict = withoutUnsureForecast(diagnoseConsumer(context), context.cutOffBy);
      return context.areAcksDenied ? withDeniedAcks(verdict, context) : verdict;
    }
    case 'counters':
      return diagnoseCounters(context);
    case 'silent':
      return diagnoseSilence(context);
    case 'publish':
      return withoutUnsureForecast(diagnosePublish(context), context.cutOffBy);
  }
}

const FORMAT = 'jetlab-case';
/** The version of the case file format. Since version 2, header names keep their letter case. */
const VERSION = 2;

const Head = z.object({ format: z.literal(FORMAT), version: z.number().int().positive() });

export function writeCase(context: DiagnosisCase): string {
  return `${JSON.stringify({ format: FORMAT, version: context.kind === 'publish' ? VERSION : 1, case: context }, null, 2)}\n`;
}

/** @throws JetlabError `case-unreadable` */
export function parseCase(text: string, name: string): DiagnosisCase {
  const refuse = (reason: string) => diagnosisError('case-unreadable', { name, reason });
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw refuse('It is not JSON, or a part of it is missing.');
  }
  const head = Head.safeParse(value).data;
  if (head === undefined) throw refuse('It is another kind of file.');
  if (head.version > VERSION)
    throw refuse(`A newer version of Jetlab wrote it (version ${head.version}; this one reads up to ${VERSION}).`);
  const { data, error } = z.object({ case: DiagnosisCase }).safeParse(value);
  if (data?.case.kind === 'publish' && head.version === 1)
    return { ...data.case, headers: namesOfOldCase(data.case.headers) };
  if (data !== undefined) return data.case;
  const [issue] = error.issues;
  throw refuse(`${issue?.path.join('.') || 'The file'}: ${issue?.message ?? 'it is not valid'}.`);
}
