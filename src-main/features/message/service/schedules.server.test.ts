import { jetstream, jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { ScheduleLoss } from '../model/pending-schedule.ts';

const lab = forAllTests(() => TestCore.ready());
const DELAY_MS = 8_000;
const SHORT_AGE = 5e9;

interface Case {
  config?: Partial<Pick<StreamConfig, 'max_age' | 'allow_msg_ttl' | 'retention'>>;
  /**
   * One entry for each consumer to create: the last token of its filter. The first consumer acks the schedule message
   * if it receives it.
   */
  filters?: string[];
  ttl?: string;
  isOverwritten?: boolean;
  /** Why the schedule does not fire; `null` if it fires. */
  lost: ScheduleLoss['cause'] | null;
}

const CASES: Record<string, Case> = {
  PLAIN: { filters: ['>'], lost: null },
  AGE: { config: { max_age: SHORT_AGE }, lost: 'expires' },
  AGE_LONG_TTL: { config: { max_age: SHORT_AGE, allow_msg_ttl: true }, ttl: '1h', lost: 'expires' },
  AGE_NEVER: { config: { max_age: SHORT_AGE, allow_msg_ttl: true }, ttl: 'never', lost: null },
  TTL: { config: { allow_msg_ttl: true }, ttl: '5s', lost: 'expires' },
  QUEUE_ACKED: { config: { retention: 'workqueue' }, filters: ['>'], lost: 'acked' },
  QUEUE_FILTERED: { config: { retention: 'workqueue' }, filters: ['out'], lost: null },
  INTEREST_NONE: { config: { retention: 'interest' }, filters: ['out'], lost: 'no-interest' },
  INTEREST_ACKED: { config: { retention: 'interest' }, filters: ['>'], lost: 'acked' },
  INTEREST_KEPT: { config: { retention: 'interest' }, filters: ['>', 'plan'], lost: null },
  OVERWRITTEN: { isOverwritten: true, lost: 'overwritten' },
};

const problemsOf = ({ findings }: { findings: { code: string; severity: string }[] }): string[] =>
  findings.flatMap(({ code, severity }) => (severity === 'info' ? [] : [code]));

test.concurrent.for(Object.entries(CASES))(
  '%s: Jetlab warns exactly if the server never fires',
  async ([name, own]) => {
    const { config, filters = [], ttl, isOverwritten = false, lost } = own;
    await using client = await lab.connect();
    const [manager, js, subject] = [await jetstreamManager(client), jetstream(client), `${name}.plan`];
    await manager.streams.add({ name, subjects: [`${name}.>`], allow_msg_schedules: true, ...config });
    await manager.streams.add({ name: `${name}_CLOCK`, subjects: [`clock.${name}.>`], allow_msg_schedules: true });
    for (const [at, filter] of filters.entries())
      await manager.consumers.add(name, {
        durable_name: `c${at}`,
        ack_policy: 'explicit',
        filter_subject: `${name}.${filter}`,
      });
    const headersFor = (at: number, target: string): [string, string][] => [
      ['Nats-Schedule', `@at ${new Date(at).toISOString()}`],
      ['Nats-Schedule-Target', target],
    ];
    const publish = (on: string, all: [string, string][]) => {
      const block = headers();
      for (const [key, value] of all) block.set(key, value);
      return js.publish(on, 'x', { headers: block });
    };
    const dueAt = (at: number) => [
      ...headersFor(at, `${name}.out`),
      ...(ttl ? [['Nats-TTL', ttl] as [string, string]] : []),
    ];

    // The prediction can take seconds on a busy machine, so it must not use up the delay of the real schedule.
    let predicted = await lab.call('diagnosis.publish', { subject, size: 1, headers: dueAt(Date.now() + 60_000) });
    const due = Date.now() + DELAY_MS;
    await publish(subject, dueAt(due));
    // Use a schedule in another stream as a clock: it is due a second later, so once it has fired, the tested one was
    // due too.
    await publish(`clock.${name}.plan`, headersFor(due + 1_000, `clock.${name}.out`));
    if (isOverwritten) {
      predicted = await lab.call('diagnosis.publish', { subject, size: 1, headers: [] });
      await js.publish(subject, 'plain');
    }
    const { schedules } = await lab.call('schedule.list', { stream: name });
    const diagnosed = await lab.call('diagnosis.asset', { kind: 'stream', stream: name, watchMs: 300 });
    if (filters[0] === '>') await (await (await js.consumers.get(name, 'c0')).next())?.ackAck();
    const lastSeq = async (stream: string) => (await manager.streams.info(stream)).state.last_seq;
    await until('the later schedule has fired', async () => (await lastSeq(`${name}_CLOCK`)) > 1, {
      withinMs: 30_000,
    });

    expect(await lastSeq(name)).toBe(1 + Number(isOverwritten) + Number(lost === null));
    const warning = isOverwritten ? 'publish.ends-schedule' : 'publish.schedule-lost';
    expect(problemsOf(predicted).filter((code) => code.includes('schedule'))).toEqual(lost === null ? [] : [warning]);
    const listed = schedules.map(({ loss }) => (loss?.severity === 'info' ? null : (loss?.cause ?? null)));
    if (lost === 'no-interest') {
      expect(listed).toEqual([]);
      expect(diagnosed.findings.map(({ cause }) => cause).join()).toContain('is removed at once, and never fires');
    } else {
      expect(listed).toEqual([lost]);
      // The consumers have no client, which is a warning of its own.
      expect(problemsOf(diagnosed).filter((code) => code.includes('schedule'))).toEqual(
        lost === null ? [] : [`stream.schedule-${lost}`],
      );
    }
  },
);

test('cancelling a schedule that a plain message has ended keeps that message', async () => {
  await using client = await lab.connect();
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ENDED', subjects: ['ended.>'], allow_msg_schedules: true });
  const block = headers();
  block.set('Nats-Schedule', '@every 1h');
  block.set('Nats-Schedule-Target', 'ended.out');
  await jetstream(client).publish('ended.plan', 'x', { headers: block });
  await jetstream(client).publish('ended.plan', 'plain');

  await lab.call('schedule.cancel', { stream: 'ENDED', subject: 'ended.plan' });

  expect((await lab.call('schedule.list', { stream: 'ENDED' })).schedules).toEqual([]);
  expect((await manager.streams.info('ENDED')).state).toMatchObject({ messages: 1, first_seq: 2 });
});
