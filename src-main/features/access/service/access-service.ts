import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { natsError } from '#basics/errors/nats-errors.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { LAB_ACCOUNT, LAB_USER, type Access, type AccessState } from '#broker/cluster/access/model/access.ts';
import {
  accountsOf,
  keptAccess,
  loginOf,
  OPEN_ACCESS,
  shownAccess,
  type AccountExtras,
  type LabAccess,
} from '#broker/cluster/access/model/lab-access.ts';
import {
  ACCESS_FOLDER,
  certificatesEnd,
  issueCertificates,
  loginFile,
  makeAuthority,
  userLogin,
} from '#broker/cluster/config/index.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { LabListener } from '#features/cluster/service/lab-listener.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';
import { NO_LOGIN_HELP, type LoginHelp } from '#features/codegen/model/login/login-help.ts';
import type { OutputOf } from '#features/contracts.ts';
import { withTimeline } from '#features/event/service/with-timeline.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { access as accessPart } from '../contract.ts';
import { checkAccess } from '../model/check-access.ts';
import { accessError } from '../model/errors.ts';
import { withKeptPasswords, withPasswordMarks } from '../model/kept-passwords.ts';
import { rulesFor, type AccessAnswer } from '../model/may.ts';
import { stopsForLogins } from '../model/stops.ts';
import { askPermission } from './ask-permission.ts';
import { requireUsableCallout } from './callout/check-callout.ts';

/** The login settings that the lab stores. */
export interface KeptAccess {
  account: AccountExtras;
  access: LabAccess;
}

interface AccessServiceOptions {
  lab: LabService;
  workspace: Workspace;
  listener: LabListener;
  /** @throws JetlabError `rename-under-way` if `next` removes a mapping that a running rename needs */
  requireMappings(next: AccountExtras): void;
  /** @throws JetlabError `lab-busy` if the lab must not restart now */
  requireIdle(action: string, by: Actor): void;
  /**
   * Moves the lab's streams to servers that use the login settings `next`. The move is needed because those settings
   * give the accounts different names. Resolves with the streams that are empty after the move.
   */
  moveTo(next: KeptAccess, by: Actor, acceptsLoss: boolean | undefined): Promise<{ emptied: string[] }>;
}

/** Manages the lab's accounts, users and permissions. */
export class AccessService {
  readonly served: Served<typeof accessPart>;
  readonly #options: AccessServiceOptions;
  readonly #state: Cell<AccessState>;

  constructor(options: AccessServiceOptions) {
    this.#options = options;
    this.#state = new Cell(this.#read(), { onWatched: (isWatched) => isWatched && this.changed() });
    options.lab.onRun(() => this.changed());
    this.served = serve(accessPart, {
      'access.state': () => this.#state,
      'access.write': ({ acceptsLoss, ...edited }, { actor }) => this.#write(edited, actor, acceptsLoss),
      'access.ask': ({ user, subject }) => this.#ask(user, subject),
      'access.help': ({ user }) => this.helpFor(user),
      'access.renew': async () => {
        const { account, access } = this.#kept();
        if (access.certificates === null) return;
        const certificates = { ...access.certificates, ...issueCertificates(access.certificates, Date.now()) };
        await this.#reload({ account, access: { ...access, certificates } });
        this.changed();
      },
    });
  }

  /** Reloads the state. Call it when another feature, such as a design or a lab state, has changed the users. */
  changed(): void {
    this.#state.set(this.#read());
  }

  async #write(given: Access, by: Actor, acceptsLoss: boolean | undefined): Promise<OutputOf<'access.write'>> {
    const before = this.#kept();
    const edited = withKeptPasswords(given, before.access);
    const problem = checkAccess(edited);
    if (problem !== null) throw natsError('invalid-config', { ...problem, advice: ADVICE });
    const next = withSecrets(keptAccess(edited, before.access));
    const stops = stopsForLogins(before.access, edited);
    const { lab, listener, requireIdle, requireMappings, moveTo } = this.#options;
    requireUsableCallout(next.access, lab.status.program?.version);
    const startsTls = before.access.encryption === 'none' && next.access.encryption !== 'none';
    if (startsTls && lab.runOrNull?.networkAddress) throw accessError('tls-with-network', {});
    if (lab.runOrNull !== null) requireMappings(next.account);
    const movesStreams = stops === 'move';
    const isRunning = lab.runOrNull !== null;
    const restarts = isRunning && stops !== null;
    if (movesStreams || restarts) requireIdle('Another way to log in', by);
    if (movesStreams) {
      const { emptied } = await moveTo(next, by, acceptsLoss);
      this.changed();
      return { how: 'restarted', emptied };
    }
    await withTimeline(listener, { kind: restarts ? 'access.restart' : 'access.write', by }, () =>
      restarts ? this.#restart(before, next, { by, acceptsLoss }) : this.#reload(next),
    );
    this.changed();
    return { how: restarts ? 'restarted' : isRunning ? 'reloaded' : 'kept', emptied: [] };
  }

  async #reload(next: KeptAccess): Promise<void> {
    if (this.#options.lab.runOrNull !== null) await reloadAccess(this.#options.lab, next);
    this.#keep(next);
  }

  /**
   * Restarts the lab with the login settings `next`, for changes that the servers cannot reload. If the servers fail to
   * start, restarts the lab with the settings `before`.
   */
  async #restart(before: KeptAccess, next: KeptAccess, restart: Parameters<LabService['atRest']>[0]): Promise<void> {
    await this.#options.lab.atRest(restart, async (life) => {
      this.#keep(next);
      try {
        await life.start();
      } catch (error) {
        await life.stop();
        this.#keep(before);
        await life.start();
        throw error;
      }
    });
  }

  async #ask(user: string, subject: string): Promise<AccessAnswer> {
    const [problem] = checkSubject(subject);
    if (problem !== undefined) {
      const reason = describeSubjectProblem(problem).replace(/\.$/, '');
      throw natsError('invalid-config', { field: subject || null, reason, advice: 'Correct the subject.' });
    }
    const { account, role } = this.#find(user);
    const server = await this.#askServer(account, user, subject);
    return { user, account, subject, rules: rulesFor(role, subject), server };
  }

  async #askServer(account: string, user: string, subject: string): Promise<AccessAnswer['server']> {
    const { runOrNull: run, status } = this.#options.lab;
    const node = status.nodes.find((node) => status.state(node).at === 'ready');
    const ports = node === undefined ? undefined : status.block.nodes[node];
    if (run === null || node === undefined || ports === undefined) return null;
    const { expires } = loginOf(run.cluster.access, user);
    if (run.cluster.access.mode === 'operator' && expires !== null && Date.parse(expires) < Date.now()) {
      return { problem: `The credentials of ${user} ended on ${expires.slice(0, 10)}` };
    }
    const login = userLogin(run.cluster.access, account, user);
    return askPermission({ node, port: ports.directClient, login }, subject);
  }

  /** Returns how a client logs in as the lab's default user, without the password. */
  get help(): LoginHelp {
    return { ...this.helpFor(null), password: null };
  }

  /** How a program logs in as a user; `null` is the default user. @throws JetlabError `login-unknown` */
  helpFor(wanted: string | null): LoginHelp {
    const { access } = this.#kept();
    const user = wanted ?? LAB_USER;
    this.#find(user);
    const file = loginFile(access, user);
    const pathTo = (name: string | null) => (name === null ? null : join(this.#folder, name));
    const hasPassword = file === null && !(wanted === null && access.mode === 'open');
    return {
      ...NO_LOGIN_HELP,
      ...(hasPassword && { user, password: loginOf(access, user).password ?? user }),
      ...(wanted === null && access.mode === 'open'
        ? {}
        : { [access.mode === 'operator' ? 'creds' : 'nkey']: pathTo(file) }),
      ...(access.encryption !== 'none' && { ca: pathTo('ca.pem') }),
      ...(access.encryption === 'mutual' && { cert: pathTo('client.pem'), key: pathTo('client-key.pem') }),
    };
  }

  /** @throws JetlabError `login-unknown` */
  #find(user: string) {
    const { account, access } = this.#kept();
    if (user === LAB_USER) return { account: LAB_ACCOUNT, role: { name: user } };
    for (const { name, roles } of accountsOf(account, access)) {
      const role = roles.find((role) => role.name === user);
      if (role !== undefined) return { account: name, role };
    }
    throw accessError('login-unknown', { user });
  }

  get #folder(): string {
    return join(this.#options.workspace.files.lab, ACCESS_FOLDER);
  }

  #kept(): KeptAccess {
    const { setup } = this.#options.workspace;
    return {
      account: setup.read('account') ?? { mappings: [], roles: [] },
      access: setup.read('access') ?? OPEN_ACCESS,
    };
  }

  #keep({ account, access }: KeptAccess): void {
    const { setup } = this.#options.workspace;
    setup.write('account', account);
    setup.write('access', access);
  }

  #read(): AccessState {
    const { account, access } = this.#kept();
    const { certificates } = access;
    return {
      ...withPasswordMarks(shownAccess(account, access), access),
      certificatesEnd: certificates === null ? null : certificatesEnd(certificates),
      folder: this.#folder,
    };
  }
}

/**
 * Makes the running servers reload the login settings. New accounts are added in a first reload, and their imports and
 * exports in a second. A server that loads a new account and its imports in one reload does not forward that account's
 * requests (nats-server 2.15.1).
 */
async function reloadAccess(lab: LabService, next: KeptAccess): Promise<void> {
  const { account, access } = lab.run.cluster;
  const known = [LAB_ACCOUNT, ...access.tenants.map(({ name }) => name)];
  const shares = next.access.shares.filter(({ from, to }) => known.includes(from) && known.includes(to));
  try {
    if (shares.length < next.access.shares.length) {
      await reloadConfig(lab, { ...next, access: { ...next.access, shares } });
    }
    await reloadConfig(lab, next);
  } catch (error) {
    await reloadConfig(lab, { account, access }).catch(() => undefined);
    throw error;
  }
}

const ADVICE = 'Correct it and try again. The servers have not changed.';

/**
 * Generates the root secret and the certificate authority if they are missing. Drops the authority if the lab uses no
 * encryption.
 */
function withSecrets({ account, access }: KeptAccess): KeptAccess {
  const root = access.root || randomBytes(32).toString('base64url');
  const certificates = access.encryption === 'none' ? null : (access.certificates ?? makeAuthority(Date.now()));
  return { account, access: { ...access, root, certificates } };
}
