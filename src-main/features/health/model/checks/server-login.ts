import { isLoopback } from '#features/monitor/model/listeners.ts';
import { ofServers, passes, type Check } from '../check.ts';

export const serverLogin: Check = {
  code: 'SERVER_007',
  title: 'Exposed servers without auth_required',
  why: 'Everybody who reaches the port can read and write all messages.',
  how: 'auth_required in /varz is false. A server that only this machine can reach needs no login. /varz does not show a no_auth_user, which also lets everybody in.',
  severity: 'warning',
  judge: ofServers(({ auth_required, host }, { name }) => {
    if (auth_required || isLoopback(host)) return passes({ auth_required, host });
    return {
      cause: `${name} takes clients without a login at ${host}.`,
      evidence: { auth_required: 'false', host },
      effect: 'Whoever reaches it can read, write and delete everything.',
      ways: ['Add accounts and users to the configuration', 'Let it listen on 127.0.0.1 only'],
    };
  }),
};
