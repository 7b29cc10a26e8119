import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { mayPublish, maySubscribe } from './permission.ts';
import { subjectMatches, subjectsCollide } from './subject.ts';
import { mappingShares } from './transform/mapping.ts';
import { REFUSED_TRANSFORMS, TRANSFORM_TABLE } from './transform/testing/table.ts';

const token = fc.constantFrom('a', 'b', 'ab', '*');
const pattern = fc
  .tuple(fc.array(token, { minLength: 1, maxLength: 3 }), fc.boolean())
  .map(([tokens, tail]) => [...tokens, ...(tail ? ['>'] : [])].join('.'));
const literal = fc
  .array(fc.constantFrom('a', 'b', 'ab'), { minLength: 1, maxLength: 4 })
  .map((tokens) => tokens.join('.'));

describe('Jetlab and a running server agree', () => {
  test('on the results of subject transforms and on invalid ones', async () => {
    await using server = await ConfiguredServer.start('');
    const connection = await server.connect();
    const manager = await jetstreamManager(connection);
    for (const [src, dest, subject, result] of TRANSFORM_TABLE) {
      await manager.streams.add({ name: 'T', subjects: [src], storage: 'memory', subject_transform: { src, dest } });
      await jetstream(connection).publish(subject, 'x');
      const stored = await manager.streams.getMessage('T', { seq: 1 });
      expect([src, dest, stored?.subject]).toEqual([src, dest, result]);
      await manager.streams.delete('T');
    }
    for (const [src, dest, rule] of REFUSED_TRANSFORMS) {
      const made = manager.streams.add({
        name: 'T',
        subjects: ['x'],
        storage: 'memory',
        subject_transform: { src, dest },
      });
      await expect(made, `${src} ${dest} ${rule}`).rejects.toHaveProperty('code');
    }
  });

  test('on who receives a subject and which streams overlap', async () => {
    await using server = await ConfiguredServer.start('');
    const connection = await server.connect();
    const manager = await jetstreamManager(connection);
    const cases = await fc.sample(fc.tuple(literal, pattern, pattern), { numRuns: 60, seed: 5 });
    for (const [subject, a, b] of cases) {
      const subscription = connection.subscribe(a, { max: 1 });
      await connection.flush();
      const answer = await fetch(
        `http://127.0.0.1:${server.monitorPort}/subsz?subs=1&acc=$G&test=${encodeURIComponent(subject)}`,
      );
      const reported = (await answer.json()) as { subscriptions_list?: { subject: string }[] };
      const receives = reported.subscriptions_list?.some((item) => item.subject === a) ?? false;
      connection.publish(subject);
      await connection.flush();
      expect([subject, a, receives]).toEqual([subject, a, subjectMatches(subject, a)]);
      expect(subscription.getReceived() > 0).toBe(subjectMatches(subject, a));
      subscription.unsubscribe();
      // The prefix `x.` keeps a pattern such as `>` from overlapping with the server's own subjects.
      await manager.streams.add({ name: 'A', subjects: [`x.${a}`], storage: 'memory' });
      const second = manager.streams.add({ name: 'B', subjects: [`x.${b}`], storage: 'memory' });
      if (subjectsCollide(a, b)) await expect(second, `${a} ${b}`).rejects.toMatchObject({ code: 10065 });
      else await manager.streams.delete((await second).config.name);
      await manager.streams.delete('A');
    }
  });

  test('on the share of messages that each mapping destination gets', async () => {
    const mappings = [
      { subject: 'half', to: [{ subject: 'half', weight: 60 }] },
      { subject: 'some.*', to: [{ subject: 'other.{{wildcard(1)}}', weight: 60 }] },
      { subject: 'same.*', to: [{ subject: 'same.{{wildcard(1)}}', weight: 60 }] },
      { subject: 'chain', to: [{ subject: 'half' }] },
    ];
    await using server = await ConfiguredServer.start(
      `mappings {\n${mappings.map((m) => `  "${m.subject}": [${m.to.map((t) => `{destination: "${t.subject}", weight: ${'weight' in t ? t.weight : 100}%}`).join(', ')}]`).join('\n')}\n}\n`,
    );
    const connection = await server.connect();
    const counts = new Map<string, number>();
    connection.subscribe('>', {
      callback: (_error, message) => void counts.set(message.subject, (counts.get(message.subject) ?? 0) + 1),
    });
    const sent = 2_000;
    for (let i = 0; i < sent; i += 1) for (const subject of ['some.x', 'same.x', 'chain']) connection.publish(subject);
    await connection.flush();
    await connection.flush();

    const shares = mappings.map((mapping) => mappingShares(mapping)?.map((to) => [to.subject, to.share]));
    expect(shares[1]).toEqual([
      ['other.{{wildcard(1)}}', 60],
      ['some.*', 40],
    ]);
    expect(Math.abs((counts.get('other.x') ?? 0) / sent - 0.6)).toBeLessThan(0.06);
    expect(Math.abs((counts.get('some.x') ?? 0) / sent - 0.4)).toBeLessThan(0.06);
    // All messages stay on `same.x`: 60 % are mapped to it with `{{wildcard(1)}}`, and the other 40 % are not mapped.
    expect(counts.get('same.x')).toBe(sent);
    // The server maps a message only once, so a message that a mapping sends to `half` is not mapped again.
    expect(counts.get('half')).toBe(sent);
    counts.clear();
    for (let i = 0; i < sent; i += 1) connection.publish('half');
    await connection.flush();
    await connection.flush();
    expect(shares[0]).toEqual([
      ['half', 60],
      [null, 40],
    ]);
    expect(Math.abs((counts.get('half') ?? 0) / sent - 0.6)).toBeLessThan(0.06);
  });

  test('on what permissions allow, including queue groups and replies', async () => {
    const lists = fc.record(
      {
        allow: fc.array(pattern, { minLength: 1, maxLength: 2 }),
        deny: fc.array(pattern, { minLength: 1, maxLength: 2 }),
      },
      { requiredKeys: [] },
    );
    const queue = fc.constantFrom('', '', ' q', ' *', ' other', ' q.*');
    const queued = fc.record(
      {
        allow: fc.array(
          fc.tuple(pattern, queue).map(([p, q]) => p + q),
          { minLength: 1, maxLength: 3 },
        ),
        deny: fc.array(
          fc.tuple(pattern, queue).map(([p, q]) => p + q),
          { minLength: 1, maxLength: 2 },
        ),
      },
      { requiredKeys: [] },
    );
    const users = await fc.sample(fc.tuple(lists, queued), { numRuns: 400, seed: 11 });
    const side = (list: object): string =>
      `{ ${Object.entries(list)
        .map(([key, entries]) => `${key}: ${JSON.stringify(entries)}`)
        .join(', ')} }`;
    await using server = await ConfiguredServer.start(
      `accounts { A: { users: [\n${users
        .map(
          ([publish, subscribe], at) =>
            `{user: u${at}, password: p, permissions: { publish: ${side(publish)}, subscribe: ${side(subscribe)} } }`,
        )
        .join(
          '\n',
        )}\n{user: all, password: p}\n{user: answers, password: p, permissions: { publish: { deny: ">" }, subscribe: "q", allow_responses: true } }\n{user: replies, password: p, permissions: { allow_responses: true } } ] } }\n`,
    );
    const all = await server.connect({ user: 'all', pass: 'p' });
    const seen: string[] = [];
    all.subscribe('>', { callback: (_error, message) => void seen.push(message.subject) });
    await all.flush();
    for (const [at, [publish, subscribe]] of users.entries()) {
      const [subjects, subscriptions] = [
        await fc.sample(literal, { numRuns: 12, seed: at }),
        await fc.sample(fc.tuple(pattern, fc.constantFrom(null, 'q', 'q.x')), { numRuns: 12, seed: at }),
      ];
      const connection = await server.connect({ user: `u${at}`, pass: 'p' });
      seen.length = 0;
      for (const subject of subjects) connection.publish(subject);
      await connection.flush();
      await all.flush();
      for (const subject of subjects) {
        const answer = [publish, subject, seen.includes(subject)];
        expect(answer).toEqual([publish, subject, mayPublish({ publish }, subject).allowed]);
      }
      for (const [subject, group] of subscriptions) {
        const refused = Promise.withResolvers<boolean>();
        const subscription = connection.subscribe(subject, {
          ...(group === null ? {} : { queue: group }),
          callback: (error) => {
            if (error) refused.resolve(true);
          },
        });
        // Flush twice: if the server refuses the subscription, its error arrives before the second PONG.
        await connection.flush();
        await connection.flush();
        refused.resolve(false);
        const allowed = !(await refused.promise);
        expect([subscribe, subject, group, allowed]).toEqual([
          subscribe,
          subject,
          group,
          maySubscribe({ subscribe }, subject, group).allowed,
        ]);
        subscription.unsubscribe();
      }
      await connection.close();
    }
    const replies = await server.connect({ user: 'replies', pass: 'p' });
    seen.length = 0;
    replies.publish('a');
    await replies.flush();
    await all.flush();
    expect(mayPublish({ allowResponses: true }, 'a').allowed).toBe(seen.includes('a'));
    const answers = await server.connect({ user: 'answers', pass: 'p' });
    answers.subscribe('q', { callback: (_error, message) => void message.respond('yes') });
    await answers.flush();
    expect((await all.request('q', '', { timeout: 2_000 })).string()).toBe('yes');
    expect(mayPublish({ publish: { deny: ['>'] }, allowResponses: true }, '_INBOX.x', true).because).toBe('response');
  });
});
