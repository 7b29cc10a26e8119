import { z } from 'zod';
import type { Figure } from '#basics/check/check-result.ts';
import { formatCheck } from '#basics/check/format-check.ts';
import { actionLines } from '#features/diagnosis/cli/format-remedy.ts';
import { parseAsset, parseStream } from '#features/diagnosis/cli/parse-asset.ts';
import { answerOf } from '#features/diagnosis/model/answer.ts';
import { nameOfAsset } from '#features/diagnosis/model/asset.ts';
import type { Finding } from '#features/diagnosis/model/finding.ts';
import { MAX_WATCH_MS } from '#features/diagnosis/model/watch-time.ts';
import { StreamSequence } from '#features/message/model/message.ts';
import { DATA_NOTICE, pageOf } from '../../model/answer.ts';
import type { Call } from '../call.ts';
import { badInput, tool } from '../tool.ts';

export const why = tool({
  name: 'why',
  title: 'Why does it not work',
  description:
    'Begins with answer: the cause, its effect and one action. Then all findings, a balance of messages, and what was not checked. With about: why a consumer gets messages not at all, twice or late, or what is wrong with a stream, bucket or node. With subject: what a publish would do, and why it is not stored. With about and seq: the way of a message, and why it is still there. With nothing: a health audit of the whole cluster. Changes nothing.',
  input: z.strictObject({
    about: z.string().optional().describe('STREAM/CONSUMER, STREAM, kv/BUCKET, object/BUCKET, or a node'),
    seq: StreamSequence.optional(),
    seconds: z
      .number()
      .min(1)
      .max(MAX_WATCH_MS / 1_000)
      .optional()
      .describe('how long to watch; 2 by default'),
    subject: z.string().optional(),
    size: z.number().int().min(0).optional().describe('bytes of the message on subject'),
    headers: z.record(z.string(), z.string()).optional().describe('of the message on subject'),
    offset: z.number().int().min(0).default(0).describe('for more findings of an audit'),
  }),
  does: 'reads',
  async run({ about, seq, seconds, subject, size = null, headers = {}, offset }, call) {
    if (subject !== undefined && about !== undefined) throw badInput('why', 'give "about" or "subject", not both');
    const { host } = await call.lab();
    if (seq !== undefined) {
      if (about === undefined) throw badInput('why', 'name the stream of the message with "about"');
      const stream = parseStream(about);
      const trace = await host.call('traces.read', { stream, sequence: seq }).catch(() => undefined);
      return { trace: trace?.sentence, ...(await host.call('diagnosis.message', { stream, seq })) };
    }
    if (about === undefined && subject === undefined) return audit(call, offset);
    const asset = { ...parseAsset(about ?? ''), ...(seconds && { watchMs: Math.round(seconds * 1_000) }) };
    const verdict = await (subject !== undefined
      ? host.call('diagnosis.publish', { subject, size, headers: Object.entries(headers) })
      : asset.kind === 'consumer'
        ? host.call('diagnosis.consumer', asset)
        : host.call('diagnosis.asset', asset));
    const { balance, findings, facts, checks, ...rest } = verdict;
    const { forTarget } = await import('#features/diagnosis/model/for-target.ts');
    const { cause, effect, action, proof } = answerOf(forTarget(verdict, call.session.cli.site, null));
    return {
      notice: DATA_NOTICE,
      answer: [cause, effect, ...actionLines(action), ...lines(proof)],
      findings: await findingsOf(findings, call),
      balance: lines(balance),
      facts: lines(facts),
      ...rest,
      notChecked: checks.filter(({ result }) => result === 'not-checked').map(formatCheck),
      foundRight:
        findings.length === 0 ? checks.filter(({ result }) => result === 'ruled-out').map(formatCheck) : undefined,
    };
  },
});

async function audit(call: Call, offset: number) {
  const { findings, checks } = await (await call.lab()).host.call('health.audit', null);
  const described = await findingsOf(findings, call);
  const all = findings.map(({ about }, i) => ({ about: nameOfAsset(about), ...described[i] }));
  const { total, rows, more } = pageOf(all, { offset, limit: 10 });
  return {
    notice: total > 0 ? DATA_NOTICE : undefined,
    checks: checks.length,
    found: total,
    findings: rows,
    more: more?.replace(', or use match', ''),
    byCode:
      more &&
      Object.fromEntries([...Map.groupBy(findings, ({ code }) => code)].map(([code, { length }]) => [code, length])),
    notJudged: checks.flatMap(({ title, result }) => (result === 'unknown' ? title : [])),
  };
}

function lines(figures: readonly Figure[]): string[] {
  return figures.map(({ label, value }) => `${label}: ${value}`);
}

async function findingsOf(findings: readonly Finding[], { session }: Call) {
  const { remedyFor } = await import('#features/diagnosis/model/for-target.ts');
  return findings.map(({ code, severity, cause, evidence, since, effect, ways }) => ({
    code,
    severity,
    cause,
    since: since ?? undefined,
    effect,
    evidence: lines(evidence),
    ways: ways.map((remedy) => ({
      text: remedy.text,
      command: remedyFor(remedy, session.cli.site, null).command ?? undefined,
    })),
  }));
}
