import { join } from 'node:path';
import { waitUntil } from '#basics/node/wait/index.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { CALLOUT_ACCOUNT, CALLOUT_SUBJECT, CALLOUT_USER } from '#broker/cluster/access/model/callout.ts';
import { ACCESS_FOLDER, accountId, CALLOUT_FILES, calloutIssuer } from '#broker/cluster/config/index.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { NO_LOGIN_HELP } from '#features/codegen/model/login/login-help.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { callout as calloutPart } from '../../contract.ts';
import type { CalloutHelp, RefusedLogin } from '../../model/callout.ts';
import { tooOldForCallout } from './check-callout.ts';
import { isServed, RefusalWatch, type Refusal } from './refusal-watch.ts';

const MAX_REFUSALS = 50;
/** Within this time, a refused login with the same user, client and reason as an earlier one counts as a repeat. */
const REPEAT_MS = 60_000;

interface CalloutServiceOptions {
  lab: LabService;
  workspace: Workspace;
  /** Called for each refused login. A repeated refusal has the same `id` as the first one. */
  onRefused(refused: RefusedLogin): void;
}

/** Tells the user what their auth callout service needs, and reports refused logins while the auth callout is on. */
export class CalloutService {
  readonly served: Served<typeof calloutPart>;
  readonly #options: CalloutServiceOptions;
  readonly #refusals = new Cell<RefusedLogin[]>([]);
  #watch: RefusalWatch | null = null;
  #nextId = 1;

  constructor(options: CalloutServiceOptions) {
    this.#options = options;
    const { lab } = options;
    lab.beforeServers(() => this.#turnOffIfTooOld());
    lab.onRun(() => {
      this.#listen();
      lab.run.cluster.onLayout(() => this.#listen());
    });
    lab.beforeReady(async () => {
      await waitUntil(() => this.#watch?.isListening ?? true, { timeoutMs: 2_000, everyMs: 20 });
    });
    this.served = serve(calloutPart, {
      'access.callout': () => this.#help(),
      'access.refusals': () => this.#refusals,
    });
  }

  /**
   * Listens for refused logins if the callout is on, replacing the previous listener. It is called at each start of the
   * lab and when the nodes change. That is enough, because turning the callout on or off restarts the lab.
   */
  #listen(): void {
    const { run, status } = this.#options.lab;
    void this.#watch?.close();
    this.#watch = null;
    if (!run.cluster.access.callout) return;
    const servers = status.allNodes.map((node) => ({
      node,
      address: `127.0.0.1:${status.block.nodes[node]?.directClient}`,
    }));
    const watch = new RefusalWatch(run, servers, (refusal) => this.#add(refusal));
    run.over.signal.addEventListener('abort', () => void watch.close());
    this.#watch = watch;
  }

  #add(refusal: Refusal): void {
    const all = this.#refusals.value;
    const first = all.find(
      ({ at, user, client, reason }) =>
        refusal.at - at < REPEAT_MS && user === refusal.user && client === refusal.client && reason === refusal.reason,
    );
    const refused = { ...refusal, id: first?.id ?? this.#nextId++, count: (first?.count ?? 0) + 1 };
    this.#refusals.set([refused, ...all.filter((other) => other !== first)].slice(0, MAX_REFUSALS));
    this.#options.onRefused(refused);
  }

  /**
   * Turns the callout off if the servers are too old for it. Otherwise the servers would not start, and the user could
   * not turn the callout off with a command, because that command needs a running lab.
   */
  #turnOffIfTooOld(): void {
    const { lab, workspace } = this.#options;
    const access = workspace.setup.read('access');
    const error = access && tooOldForCallout(access, lab.status.program?.version);
    if (!access || !error) return;
    workspace.setup.write('access', { ...access, callout: undefined });
    lab.status.notices.post('callout-off', `Jetlab turned the auth callout off. ${error.message}`);
  }

  async #help(): Promise<CalloutHelp | null> {
    const { lab, workspace } = this.#options;
    const access = workspace.setup.read('access');
    if (!access?.callout) return null;
    const path = (name: string): string => join(workspace.files.lab, ACCESS_FOLDER, name);
    const isOperator = access.mode === 'operator';
    return {
      servers: clientUrls(lab.status.snapshot.value),
      subject: CALLOUT_SUBJECT,
      login: {
        ...NO_LOGIN_HELP,
        ...(isOperator ? { creds: path(CALLOUT_FILES.creds) } : { user: CALLOUT_USER }),
        ...(access.encryption !== 'none' && { ca: path('ca.pem') }),
        ...(access.encryption === 'mutual' && { cert: path('client.pem'), key: path('client-key.pem') }),
      },
      passwordFile: isOperator ? null : path(CALLOUT_FILES.password),
      issuer: calloutIssuer(access),
      issuerFile: access.callout.issuer === undefined ? path(CALLOUT_FILES.issuer) : null,
      xkey: access.callout.xkey ?? null,
      accounts: [LAB_ACCOUNT, ...access.tenants.map(({ name }) => name)].map((name) => ({
        name,
        id: accountId(access, name),
      })),
      operator: isOperator
        ? { account: accountId(access, CALLOUT_ACCOUNT), sentinelFile: path(CALLOUT_FILES.sentinel) }
        : null,
      isServed: lab.runOrNull && (await isServed(lab.runOrNull, null)),
    };
  }
}
