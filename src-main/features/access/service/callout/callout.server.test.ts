import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { credsAuthenticator, nkeys, type ConnectionOptions } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { until } from '#broker/testing/index.ts';
import { textOfCallLog } from '#core/testing/call-log-text.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { calloutSample } from '../../model/callout-sample.ts';
import type { CalloutHelp } from '../../model/callout.ts';

const ALICE = { user: 'alice', pass: 'wonderland' };

const accessOf = (rest: Partial<Access>, users = ['ann']): Access =>
  Access.parse({
    mode: 'users',
    encryption: 'none',
    accounts: [{ name: 'LAB', users: users.map((name) => ({ name })) }],
    ...rest,
  });

async function helpOf(lab: TestCore): Promise<CalloutHelp> {
  const help = await lab.call('access.callout', null);
  if (help === null) throw new Error('the callout is off');
  return help;
}

/** Runs the sample auth callout service as a user would. Disposing of the result stops the service. */
async function runSample(lab: TestCore, env: object = {}, edit = (code: string) => code) {
  const code = edit(calloutSample(await helpOf(lab)));
  const options = { cwd: import.meta.dirname, env: { ...process.env, ...env } };
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], options);
  let output = '';
  for (const pipe of [child.stdout, child.stderr]) pipe.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const closed = once(child, 'close');
  await until('the service waits', () => output.includes('Waiting for logins'), { lastSeen: () => output });
  return {
    async [Symbol.asyncDispose]() {
      child.kill();
      await closed;
    },
  };
}

/** Tries a login that must fail, and returns what Jetlab reports about it. */
async function refusalOf(lab: TestCore, name: string, options: ConnectionOptions) {
  const refusals = lab.topic('access.refusals', null);
  await expect(lab.connect(['n1'], { ...options, name })).rejects.toThrow(
    /Authorization Violation|Authentication Timeout/i,
  );
  return until(`the refusal of ${name}`, () => refusals.value.find(({ client }) => client === name), {
    lastSeen: () => refusals.value,
  });
}

test.each(['users', 'operator'] as const)(
  'in the mode %s, the service decides, and each refusal has its reason',
  async (mode) => {
    await using lab = await TestCore.ready();
    const events = lab.feed('timeline.live', null);
    await lab.call('access.write', accessOf({ mode, callout: {} }));
    const help = await helpOf(lab);
    const sentinel = help.operator && { authenticator: credsAuthenticator(readFileSync(help.operator.sentinelFile)) };

    // Jetlab and the lab's own users can log in although no callout service runs yet.
    expect(help.isServed).toBe(false);
    await lab.call('stream.create', { name: 'A', subjects: ['a'], num_replicas: 3 });
    expect((await lab.call('access.ask', { user: 'ann', subject: 'a' })).server).toMatchObject({ publish: true });
    expect(await refusalOf(lab, 'early', { ...ALICE, ...sentinel })).toMatchObject({
      user: sentinel ? null : 'alice',
      cause: 'no-service',
    });

    await using _service = await runSample(lab);
    expect((await helpOf(lab)).isServed).toBe(true);
    const alice = await until('alice is in', () => lab.connect(['n2'], { ...ALICE, ...sentinel }).catch(() => null));
    expect((await alice.request('a', 'hello')).json()).toMatchObject({ stream: 'A', seq: 1 });
    expect(await refusalOf(lab, 'typo', { user: 'alice', pass: 'not-her-password', ...sentinel })).toMatchObject({
      cause: 'denied',
      reason: 'The service refused it: wrong password.',
    });
    expect(await refusalOf(lab, 'token', { token: 'secret-token', ...sentinel })).toMatchObject({ cause: 'denied' });
    const logged = await textOfCallLog(lab);
    expect(logged).toContain('$SYS.REQ.USER.AUTH');
    // The service gets the logins in a JWT, which begins with `{"` in base64.
    expect(logged).not.toMatch(/wonderland|not-her-password|secret-token|eyJ/);
    if (mode === 'operator') expect(await refusalOf(lab, 'bare', ALICE)).toMatchObject({ cause: 'not-asked' });

    // Adding a user only reloads the servers. Afterwards alice, who logs in through the service, can publish again.
    expect((await lab.call('access.write', accessOf({ mode }, ['ann', 'bob']))).how).toBe('reloaded');
    await until('alice publishes again', () => alice.request('a', 'again').catch(() => null));

    await until('the timeline', () => events.items.some(({ text }) => text.includes('(typo). The service refused it')));
    const shown = JSON.stringify([
      events.items,
      help,
      await lab.call('app.diagnostics', null),
      await lab.call('node.config', { node: 'n1' }),
    ]);
    const secrets = [help.issuerFile, help.passwordFile].flatMap((file) => (file ? readFileSync(file, 'utf8') : []));
    for (const secret of ['secret-token', 'not-her-password', ...secrets]) expect(shown).not.toContain(secret);

    await lab.call('access.write', accessOf({ mode, callout: null }));
    expect(await lab.call('access.callout', null)).toBeNull();
    expect(
      (await until('A', () => lab.call('stream.get', { name: 'A' }).catch(() => null))).state.messages,
    ).toBeGreaterThan(1);
  },
);

test('a service has its own keys; a wrong key and a silent service are told apart', async () => {
  await using lab = await shapedLab(1);
  const [issuer, curve] = [nkeys.createAccount(), nkeys.createCurve()];
  const seedOf = (key: typeof issuer) => new TextDecoder().decode(key.getSeed());
  const callout = { issuer: issuer.getPublicKey(), xkey: curve.getPublicKey() };
  const mistyped = `${callout.issuer.slice(0, 10)}${callout.issuer[10] === 'A' ? 'B' : 'A'}${callout.issuer.slice(11)}`;
  await expect(lab.call('access.write', accessOf({ callout: { issuer: mistyped } }))).rejects.toThrow('checksum');
  await lab.call('access.write', accessOf({ mode: 'open', callout }));
  const help = await helpOf(lab);
  expect(help.issuerFile).toBeNull();

  {
    await using _service = await runSample(lab, { ISSUER_SEED: seedOf(issuer), XKEY_SEED: seedOf(curve) });
    await lab.connect(['n1'], ALICE);
  }
  {
    await using _service = await runSample(lab, {
      ISSUER_SEED: seedOf(nkeys.createAccount()),
      XKEY_SEED: seedOf(curve),
    });
    expect(await refusalOf(lab, 'forged', ALICE)).toMatchObject({
      cause: 'bad-answer',
      reason: expect.stringMatching(/wrong issuer|signing key is unknown/i),
    });
  }
  const silent = await lab.connect(['n1'], {
    user: help.login.user ?? '',
    pass: readFileSync(help.passwordFile ?? '', 'utf8'),
  });
  silent.subscribe(help.subject);
  await silent.flush();
  expect(await refusalOf(lab, 'slow', ALICE)).toMatchObject({ cause: 'no-answer' });
  // This lab requires no login, so the servers accept a client without one and do not ask the callout service.
  await lab.connect();
});

test.each([false, true])(
  'a secret that the service quotes is not stored (encrypted requests: %s)',
  async (isSealed) => {
    await using lab = await shapedLab(1);
    const curve = nkeys.createCurve();
    await lab.call('access.write', accessOf({ callout: isSealed ? { xkey: curve.getPublicKey() } : {} }));
    const [events, log] = [lab.feed('timeline.live', null), lab.feed('node.log', { nodes: ['n1'] })];
    const quoting = (code: string) =>
      code.replace(
        "'unknown user'",
        "`bad ${login.pass ?? login.auth_token}\\nin ${JSON.stringify(login.pass ?? 'it')}`",
      );
    await using _service = await runSample(lab, { XKEY_SEED: new TextDecoder().decode(curve.getSeed()) }, quoting);

    const byPassword = await refusalOf(lab, 'one', { user: 'bob', pass: 'hunter"(222' });
    const byToken = await refusalOf(lab, 'two', { token: 'sekrit987' });

    expect(byPassword.mayHaveSecret).toBe(isSealed);
    expect(byToken.reason).toBe(`The service refused it: bad ${isSealed ? 'sekrit987' : '•••'} in "it".`);
    await until('the timeline', () => events.items.some(({ text }) => text.includes('(two). The service refused it')));
    await until('the log', () => log.items.filter(({ text }) => text.includes('returned an error')).length === 2);
    const stored = [events.items, log.items, await lab.call('app.diagnostics', null), isSealed || byPassword];
    expect(JSON.stringify(stored)).not.toMatch(/hunter|sekrit/);
  },
);
