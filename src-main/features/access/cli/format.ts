import { LAB_ACCOUNT, LAB_USER, type AccessState, type AccessUser } from '#broker/cluster/access/model/access.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import type { AccessAnswer } from '../model/may.ts';

const MODES = {
  open: 'open: clients need no login',
  users: 'users: clients log in with a password or an NKey',
  operator: 'operator: clients log in with a credentials file',
};
const ENCRYPTIONS = { none: 'none', tls: 'TLS', mutual: 'TLS, and clients need a certificate' };

/** Formats the output of `jetlab access`. */
export function accessLines(state: AccessState, style: Style): string[] {
  const { mode, encryption, accounts, shares, certificatesEnd, folder } = state;
  const until = certificatesEnd === null ? '' : `, valid until ${new Date(certificatesEnd).toISOString().slice(0, 10)}`;
  const rows = accounts.flatMap(({ name: account, users }) =>
    users.map((user) => [
      style.strong(user.name),
      account,
      describeLogin(user, mode),
      formatList(user.publish, Boolean(user.allow_responses)),
      formatList(user.subscribe),
    ]),
  );
  const titles = ['USER', 'ACCOUNT', 'LOGIN', 'MAY PUBLISH', 'MAY SUBSCRIBE'].map((title) => ({ title }));
  const free = [
    style.strong(LAB_USER),
    LAB_ACCOUNT,
    mode === 'operator' ? 'credentials file' : 'password',
    'all',
    'all',
  ];
  return [
    ...facts([
      ['Mode', MODES[mode]],
      ['Encryption', `${ENCRYPTIONS[encryption]}${until}`],
      ...(state.callout ? [['Auth callout', 'on: see `jetlab access callout`'] as const] : []),
    ]),
    '',
    ...table(titles, [free, ...rows]),
    ...shares.map(({ kind, subject, from, to, as }) => {
      const named = as === null ? '' : ` as ${as}`;
      return kind === 'stream'
        ? `${to} receives ${subject} of ${from}${named}.`
        : `${to} asks ${subject} of ${from}${named}.`;
    }),
    '',
    style.faint(`\`jetlab connect --user NAME\` shows how to log in. Files: ${folder}`),
  ];
}

/** Formats the output of `jetlab access ask`. */
export function answerLines({ user, subject, rules, server }: AccessAnswer, style: Style): string[] {
  const word = (allowed: boolean | null) =>
    allowed === null ? 'nobody can: it has wildcards' : allowed ? style.good('yes') : style.bad('no');
  const byServer = server !== null && 'node' in server ? server : null;
  const line = (rule: { allowed: boolean; because: string } | null, reported: boolean | null | undefined) =>
    [
      word(rule?.allowed ?? null),
      ...(rule === null ? [] : [`(${rule.because})`]),
      ...(reported === undefined || reported === null ? [] : [`${byServer?.node} says: ${word(reported)}`]),
    ].join(' ');
  return [
    `${user} and ${subject}`,
    ...facts([
      ['Publish', line(rules.publish, byServer?.publish)],
      ['Subscribe', line(rules.subscribe, byServer?.subscribe)],
    ]),
    ...(server !== null && 'problem' in server ? [`${server.problem}.`] : []),
    ...(server === null ? ['No server runs, so only the rules answer.'] : []),
  ];
}

function describeLogin({ login, expires }: AccessUser, mode: AccessState['mode']): string {
  if (mode !== 'operator') return login === 'nkey' ? 'NKey' : 'password';
  return expires === null ? 'credentials file' : `credentials file until ${expires.slice(0, 10)}`;
}

/**
 * Formats a user's allow and deny lists.
 *
 * @param mayReply whether the user has `allow_responses`. Such a user may publish only replies, and the subjects in the
 * allow list
 */
function formatList(lists: AccessUser['publish'], mayReply = false): string {
  const { allow = [], deny = [] } = lists ?? {};
  if (mayReply && allow.length === 0) return 'only replies';
  const allowed = allow.length === 0 ? 'all' : allow.join(', ');
  return `${deny.length === 0 ? allowed : `${allowed}, not ${deny.join(', ')}`}${mayReply ? '; replies' : ''}`;
}
