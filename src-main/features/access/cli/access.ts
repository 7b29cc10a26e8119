import { fstatSync } from 'node:fs';
import { Option, type Command } from 'commander';
import { natsError } from '#basics/errors/nats-errors.ts';
import { parseDuration, toMillis } from '#basics/text/duration.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { parseTime } from '#basics/text/moment.ts';
import { Access, Encryption, LAB_ACCOUNT, LoginMode, type AccessUser } from '#broker/cluster/access/model/access.ts';
import { readSecret } from '#cli/ask-secret.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, confirmOption } from '#cli/confirm-loss.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import type { OutputOf } from '#features/contracts.ts';
import { accessError } from '../model/errors.ts';
import { addCalloutCommand } from './callout.ts';
import { accessLines, answerLines } from './format.ts';
import '#basics/errors/problem-texts.ts';

interface UserOptions {
  account?: string;
  login?: AccessUser['login'];
  password?: true;
  expires?: string;
  publish?: string;
  denyPublish?: string;
  subscribe?: string;
  denySubscribe?: string;
  responses?: boolean;
}

/** Defines `jetlab access`, which shows and changes who may connect to the lab and what they may do. */
export function accessCommand(access: Command, cli: () => Cli): void {
  const write = async (lab: Lab, next: Access, confirm?: string): Promise<void> => {
    const done = await restarting(cli(), confirm, (acceptsLoss) =>
      lab.host.call('access.write', { ...next, acceptsLoss }),
    );
    cli().out.answer(done, () => formatDone(done));
  };

  access
    .command('show', { isDefault: true })
    .description('show accounts, users and how they log in')
    .action(() =>
      withLab(cli(), async (lab) => {
        const state = await valueOf(lab, 'access.state', null);
        cli().out.answer(state, (style) => accessLines(state, style));
      }),
    );

  access
    .command('mode <mode>')
    .addOption(new Option('--encryption <how>', 'mutual: clients need a certificate too').choices(Encryption.options))
    .description(
      'choose how clients log in: open, users (passwords and NKeys) or operator (credentials files); the lab starts again',
    )
    .option(...CONFIRM_STOP)
    .action(
      async (wanted: string, { encryption, confirm }: { encryption?: Access['encryption']; confirm?: string }) => {
        const mode = LoginMode.safeParse(wanted).data;
        if (mode === undefined) {
          const reason = `choose ${LoginMode.options.join(', ')}`;
          throw natsError('invalid-config', { field: wanted, reason, advice: 'Nothing was changed.' });
        }
        await withLab(cli(), async (lab) => {
          const present = await presentAccess(lab);
          await write(lab, { ...present, mode, encryption: encryption ?? present.encryption }, confirm);
        });
      },
    );

  access
    .command('user <name>')
    .description('add a user, or change one; lists of subjects have commas, and an empty one removes the limit')
    .option('--account <name>', `the account (default: ${LAB_ACCOUNT}); a new name makes one`)
    .addOption(new Option('--login <way>', 'how it logs in without an operator').choices(['password', 'nkey']))
    .option('--password', 'ask for a password (default: the name of the user)')
    .option('--expires <time>', 'when its credentials file ends: a date, 30d, or never')
    .option('--publish <subjects>', 'where it may publish')
    .option('--deny-publish <subjects>', 'where it may not')
    .option('--subscribe <subjects>', 'what it may receive')
    .option('--deny-subscribe <subjects>', 'what it may not')
    .option('--responses', 'it may answer requests')
    .option('--no-responses', 'it may answer requests only where it may publish')
    .action((name: string, options: UserOptions) =>
      withLab(cli(), async (lab) => {
        const present = await presentAccess(lab);
        const home = present.accounts.find(({ users }) => users.some((user) => user.name === name));
        const before = home?.users.find((user) => user.name === name);
        const password = options.password && { password: await newPassword(name, cli()) };
        const user = { ...changedUser(before ?? { name, login: 'password', expires: null }, options), ...password };
        const account = options.account ?? home?.name ?? LAB_ACCOUNT;
        await write(lab, withUser(present, account, user));
      }),
    );

  access
    .command('remove <name>')
    .description('remove a user; its connections end')
    .option(...confirmOption('user'))
    .action((name: string, { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const present = await presentAccess(lab);
        const isThere = present.accounts.some(({ users }) => users.some((user) => user.name === name));
        if (!isThere) throw accessError('login-unknown', { user: name });
        await confirmDeletion(cli(), { name, effect: `This deletes the user ${name} and its credentials.` }, confirm);
        await write(lab, without(present, name));
      }),
    );

  access
    .command('ask <user> <subject>')
    .description('tell what a user may do with a subject, by the rules and by a running server')
    .action((user: string, subject: string) =>
      withLab(cli(), async (lab) => {
        const answer = await lab.host.call('access.ask', { user, subject });
        cli().out.answer(answer, (style) => answerLines(answer, style));
      }),
    );

  access
    .command('write <file>')
    .description('replace everything with a file like the output of `jetlab access --json`; - reads the standard input')
    .option(...CONFIRM_STOP)
    .action((file: string, { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        await write(lab, readAccess(file), confirm);
      }),
    );

  addCalloutCommand(access, cli);

  access
    .command('renew')
    .description('issue new certificates; clients trust them, because the authority stays')
    .action(() =>
      withLab(cli(), async (lab) => {
        await lab.host.call('access.renew', null);
        const { certificatesEnd } = await valueOf(lab, 'access.state', null);
        cli().out.answer({ certificatesEnd }, () =>
          certificatesEnd === null
            ? 'The lab has no certificates, because it does not encrypt.'
            : `The certificates are valid until ${new Date(certificatesEnd).toISOString().slice(0, 10)}.`,
        );
      }),
    );
}

async function presentAccess(lab: Lab): Promise<Access> {
  return Access.parse(await valueOf(lab, 'access.state', null));
}

/** @throws JetlabError `invalid-config` */
function readAccess(file: string): Access {
  const text = readTextFile(file, SMALL_FILE);
  const reason = (() => {
    try {
      const read = Access.safeParse(JSON.parse(text));
      if (read.success) return read.data;
      const [issue] = read.error.issues;
      return `${issue?.path.join('.')}: ${issue?.message}`;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  })();
  if (typeof reason !== 'string') return reason;
  throw natsError('invalid-config', { field: file === '-' ? null : file, reason });
}

function changedUser(before: AccessUser, options: UserOptions): AccessUser {
  const list = (text: string | undefined, old: readonly string[] | undefined) => {
    const given = text === undefined ? [...(old ?? [])] : text.split(',').flatMap((item) => item.trim() || []);
    return given.length === 0 ? undefined : given;
  };
  const { publish, subscribe, allow_responses, ...rest } = before;
  const limits = {
    publish: { allow: list(options.publish, publish?.allow), deny: list(options.denyPublish, publish?.deny) },
    subscribe: { allow: list(options.subscribe, subscribe?.allow), deny: list(options.denySubscribe, subscribe?.deny) },
  };
  return {
    ...rest,
    ...Object.fromEntries(
      Object.entries(limits).filter(([, { allow, deny }]) => allow !== undefined || deny !== undefined),
    ),
    allow_responses: options.responses ?? allow_responses,
    login: options.login ?? before.login,
    expires: options.expires === undefined ? before.expires : endOf(options.expires),
  };
}

/** @throws JetlabError `invalid-config` */
function endOf(text: string): string | null {
  if (text === 'never') return null;
  const now = Date.now();
  const at = /^\d{4}-/.test(text) ? parseTime(text, now) : now + toMillis(parseDuration(text));
  if (at === null) throw natsError('invalid-config', { field: '--expires', reason: `${text} is no time` });
  return new Date(at).toISOString();
}

function withUser(access: Access, account: string, user: AccessUser): Access {
  const rest = without(access, user.name);
  const isThere = rest.accounts.some(({ name }) => name === account);
  const accounts = isThere ? rest.accounts : [...rest.accounts, { name: account, users: [], mappings: [] }];
  return {
    ...rest,
    accounts: accounts.map((item) => (item.name === account ? { ...item, users: [...item.users, user] } : item)),
  };
}

function without(access: Access, user: string): Access {
  const accounts = access.accounts.map((account) => ({
    ...account,
    users: account.users.filter(({ name }) => name !== user),
  }));
  return { ...access, accounts };
}

/**
 * Reads the password from the terminal or from a pipe.
 *
 * @throws JetlabError `keyboard-missing`
 */
async function newPassword(user: string, { interrupt }: Cli): Promise<string | null> {
  // Refuse `/dev/null` as stdin. It gives empty input, and an empty password defaults to the user name.
  if (!process.stdin.isTTY && fstatSync(0).isCharacterDevice()) throw accessError('keyboard-missing', { user });
  const text = process.stdin.isTTY
    ? await readSecret(`The password of ${user}: `, interrupt)
    : readTextFile('-', SMALL_FILE).trim();
  return text || null;
}

function formatDone({ how, emptied }: OutputOf<'access.write'>): string[] {
  const words = {
    kept: 'The lab uses it from its next start.',
    reloaded: 'All nodes use it now.',
    restarted: 'The lab was started again, and uses it now.',
  };
  return [words[how], ...emptied.map((stream) => `The messages of ${stream} were only in memory, and are gone.`)];
}
