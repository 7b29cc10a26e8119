import { z } from 'zod';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import { KvKey, KvRevisionNumber } from '#features/kv/model/kv-entry.ts';
import { kvStreamName } from '#features/kv/model/kv-key.ts';
import { describeMisfit } from '#features/message/cli/remark-misfit.ts';
import { UNCONFIRMED_ACK } from '#features/message/model/ack-remark.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import { judgeReply } from '#features/message/model/judge-reply.ts';
import { filterOf } from '#features/message/model/message-template.ts';
import { firstMessageOf, PublishDraft } from '#features/message/model/publish-draft.ts';
import { PublishPlan } from '#features/message/model/publish.ts';
import { DATA_NOTICE } from '../../model/answer.ts';
import { FLOOD, harmOfHeaders, refuseReserved } from '../../model/consent-kind.ts';
import type { Call } from '../call.ts';
import { lossesByLimits } from '../losses.ts';
import { trackWrites } from '../own-writes.ts';
import { Millis, tool } from '../tool.ts';
import { dataOf } from './read.ts';

const RUN_MS = 24 * 3_600_000;
/** At most this many Base64 characters of a reply are decoded. */
const REPLY_CHARS = 800_000;

export const publish = tool({
  name: 'publish',
  title: 'Publish or request',
  description: `Publishes and returns the ack of the stream, or sends a request and returns the answer. In subject, headers and body, Jetlab fills in {{n}}, {{uuid}} and {{now}}. More than ${FLOOD.messages} messages ask the user, and so does what makes their stream delete messages.`,
  input: z.strictObject({
    subject: PublishDraft.shape.subject,
    body: PublishDraft.shape.body.default(''),
    encoding: PublishDraft.shape.encoding.default('text'),
    headers: z.record(z.string(), z.string()).default({}).describe('such as Nats-Msg-Id'),
    how: PublishDraft.shape.how.default('jetstream').describe('core waits for nothing'),
    timeout: Millis.prefault('5s'),
    count: PublishPlan.shape.count.unwrap().default(1),
    rate: PublishPlan.shape.rate.unwrap().optional().describe('messages per second; by default as fast as possible'),
  }),
  does: 'changes',
  reachesPrograms: true,
  async run({ count, rate = null, timeout: timeoutMs, headers, ...message }, call) {
    const { subject, body, how } = message;
    refuseReserved(subject);
    const lab = await call.lab();
    const draft = { ...EMPTY_DRAFT, ...message, headers: Object.entries(headers), timeoutMs };
    const what = formatCountOf(count, how === 'request' ? 'request' : 'message');
    const bytes = count * (Math.max(body.length, firstMessageOf(draft).size) + JSON.stringify(headers).length);
    const act = `publish ${what} on ${subject}, ${formatBytes(bytes)} in all`;
    const traces = draft.headers.filter(([name]) => name.trim().toLowerCase() === 'nats-trace-dest');
    const entries = [{ subject }, ...traces.map(([, to]) => ({ subject: to }))];
    const harm = [...harmOfHeaders(draft.headers), ...(await lossesByLimits(call, { entries, count, bytes }))];
    const effect = harm.join(' ');
    if (effect !== '') call.agree({ kind: 'delete', act, effect });
    if (count > FLOOD.messages || bytes > FLOOD.bytes) call.agree({ kind: 'flood', act, effect });
    await using _ = await trackWrites(call, count, { unackedOn: how === 'core' ? filterOf(subject) : null });
    const note = (end: string) =>
      call.note('publish', `${what} on ${subject}`, `The assistant sent ${what} on ${subject}. ${end}`.trim());
    const isText = message.encoding === 'text';
    const misfit = await describeMisfit(lab, {
      subject,
      bytes: Buffer.from(body, isText ? 'utf8' : 'base64'),
      hasFields: isText,
    });
    const sent = await (count > 1 ? sendMany(lab, { draft, count, rate }, call, note) : sendOne(lab, draft, note));
    return { ...sent, schema: misfit ?? undefined };
  },
});

async function sendOne(lab: Lab, draft: PublishDraft, note: (end: string) => Promise<void>) {
  const result = await lab.host.call('publish.send', { ...draft, isKept: false });
  await note(result.at === 'refused' ? `It was refused: ${result.error.message}` : '');
  switch (result.at) {
    case 'acked':
      return {
        result: 'acked',
        tookMs: result.tookMs,
        stream: result.ack.stream,
        seq: result.ack.seq,
        duplicate: result.ack.duplicate,
        alreadyDeleted: result.ack.isGone,
        notChecked: result.ack.isUnconfirmed && UNCONFIRMED_ACK,
      };
    case 'replied': {
      const { payload, tookMs, error, headers: replyHeaders } = result;
      const { form, data, cut } = await dataOf(lab, { at: 'inline', base64: payload.slice(0, REPLY_CHARS) });
      const verdict = judgeReply(result);
      const reply = {
        size: Buffer.byteLength(payload, 'base64'),
        form,
        data,
        cut: cut && true,
        headers: replyHeaders,
        meaning: verdict.is === 'answer' ? undefined : verdict.text,
        moreReplies: result.others || undefined,
      };
      return { notice: DATA_NOTICE, result: 'replied', tookMs, serviceError: error ?? undefined, ...reply };
    }
    case 'refused':
      throw JetlabError.fromData(result.error as ErrorData);
    case 'sent':
      return { result: 'sent', meaning: 'A server has it. Core NATS does not tell whether anybody got it.' };
    case 'indeterminate':
      return { result: 'unknown', meaning: 'It may be stored or not.', reason: result.reason };
  }
}

async function sendMany(lab: Lab, plan: PublishPlan, call: Call, note: (end: string) => Promise<void>) {
  await lab.host.call('publish.start', plan);
  try {
    await note('');
    const run = await waitFor(
      lab,
      'publish.run',
      null,
      (now) => {
        if (now.at === 'running') call.progress('Publishing', { done: now.sent, total: plan.count ?? 0 });
        return now.at === 'ended';
      },
      { what: 'The last ack', withinMs: RUN_MS },
    );
    if (run.at === 'idle') return {};
    const { sent, acked, duplicates, refused, indeterminate, errors, lastAck, startedAt, endedAt } = run;
    const tookMs = (endedAt ?? startedAt) - startedAt;
    return {
      sent,
      acked,
      duplicates,
      refused,
      unknown: indeterminate,
      errors,
      notChecked: run.unconfirmed && `${formatCountOf(run.unconfirmed, 'ack')}: ${UNCONFIRMED_ACK}`,
      stream: lastAck?.stream,
      lastSeq: lastAck?.seq,
      tookMs,
    };
  } catch (error) {
    await lab.host.call('publish.stop', null).catch(() => undefined);
    throw error;
  }
}

export const putKey = tool({
  name: 'put_key',
  title: 'Write a key',
  description:
    'Writes a value into a key-value bucket. The answer has the value that it replaced. Asks the user if their revisions, keys or messages can go.',
  input: z.strictObject({
    bucket: z.string(),
    key: KvKey,
    value: z.string().max(150_000),
    revision: KvRevisionNumber.optional().describe('only if the key has this revision; 0 only if it does not exist'),
  }),
  does: 'changes',
  async run({ bucket: given, key, value, revision }, call) {
    const lab = await call.lab();
    const bucket = given.replace(/^kv\//, '');
    const stream = kvStreamName(bucket);
    const { revisions } = await lab.host.call('kv.history', { bucket, key, from: 'leader' });
    const [last] = revisions;
    const old =
      last?.operation === 'put' ? await dataOf(lab, { at: 'message', stream, seq: last.revision }) : undefined;
    const { config, created } = await lab.host.call('stream.get', { name: stream });
    const subject = subjectOfKey(bucket, key);
    const entries = [{ subject }];
    const harm = await lossesByLimits(call, { entries, count: 1, bytes: Buffer.byteLength(value), replacesIn: stream });
    const idOf = (number: number) => `${stream} ${created} ${number}`;
    const history = config.max_msgs_per_subject ?? 0;
    const dropped = (history > 0 ? revisions.slice(history - 1) : []).find(
      (item) => item.operation === 'put' && !call.session.revisions.has(idOf(item.revision)),
    );
    if (dropped !== undefined)
      harm.push(
        history === 1
          ? 'The bucket keeps no history, so the old value is lost.'
          : `The bucket keeps ${history} revisions of a key, so revision ${dropped.revision} is lost.`,
      );
    const act = `${old ? 'replace the value of' : 'write'} ${key} in the bucket ${bucket}`;
    if (harm.length > 0) call.agree({ kind: 'delete', act, effect: harm.join(' ') });
    await using _ = await trackWrites(call, 1);
    const expected = revision ?? (old && last?.revision) ?? 0;
    const expect = expected === 0 ? ({ at: 'absent' } as const) : ({ at: 'revision', revision: expected } as const);
    const written = await lab.host.call('kv.put', {
      bucket,
      key,
      value: Buffer.from(value).toString('base64'),
      expect,
    });
    call.session.revisions.add(idOf(written.revision));
    await call.note(
      'key',
      `${key} written`,
      `The key ${key} of ${bucket} was written by the assistant: revision ${written.revision}.`,
    );
    return {
      revision: written.revision,
      schema: (await describeMisfit(lab, { subject, bytes: Buffer.from(value) })) ?? undefined,
      ...(old && { notice: DATA_NOTICE, replaced: { revision: last?.revision, ...old } }),
    };
  },
});
