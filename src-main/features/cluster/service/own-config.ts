import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { checkConfig } from '#broker/cluster/config/check-config.ts';
import { checkAdditions, findOwnListener, outsideReadsOf, type AdditionProblem } from '#broker/cluster/config/index.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import { invalidLines } from '../model/invalid-lines.ts';
import type { LabService } from './lab-service.ts';
import { reloadConfig } from './reload-config.ts';
import { restartInTurn } from './restart-in-turn.ts';

/** The lines that the user adds to the configuration of every server. */
export class OwnConfig {
  readonly text: Cell<string>;
  readonly #lab: LabService;
  readonly #store: LabSetupStore;

  constructor(lab: LabService, store: LabSetupStore) {
    this.#lab = lab;
    this.#store = store;
    this.text = new Cell(store.read('own-config') ?? '');
  }

  /**
   * Validates the text with nats-server, then makes the running servers reload it. If an option cannot be reloaded, the
   * nodes restart one by one, so that replicated streams stay available.
   *
   * @throws JetlabError `invalid-config` with the line; then nothing has changed
   */
  async write(text: string, by: Actor, acceptsLoss: boolean | undefined): Promise<'reloaded' | 'restarted'> {
    const problem =
      checkAdditions(text) ?? findOwnListener(text, this.#lab.run.cluster.listeners) ?? (await this.#check(text));
    if (problem !== null) throw invalidLines(problem);
    const keep = (): void => {
      this.#store.write('own-config', text);
      this.text.set(text);
    };
    return reloadConfig(this.#lab, { additions: text }).then(
      () => {
        keep();
        return 'reloaded' as const;
      },
      async (error: unknown) => {
        if (!isJetlabError(error, 'server-refused')) throw error;
        const before = { additions: this.#lab.run.cluster.additions };
        await restartInTurn(this.#lab, { change: { additions: text }, before, by, acceptsLoss }, keep);
        return 'restarted' as const;
      },
    );
  }

  /**
   * Refuses to let an assistant start the lab if the user's lines read environment variables, because their values
   * would then come from the assistant's environment.
   *
   * @throws JetlabError `not-allowed`
   */
  requireStartable(by: Actor): void {
    const { variables } = outsideReadsOf(this.text.value);
    if (by !== 'assistant' || variables.length === 0) return;
    throw commandError('not-allowed', {
      reason: `the server lines of the lab read ${variables.map((name) => `$${name}`).join(', ')} from the environment`,
      wayOut: 'The user must start this lab, with `jetlab up --detach`.',
    });
  }

  /**
   * Checks the user's configuration lines with each nats-server version in the lab. Returns the first problem, or
   * `null`.
   */
  async #check(text: string): Promise<AdditionProblem | null> {
    const { run, status, programs } = this.#lab;
    const nodes = Map.groupBy(status.allNodes, (node) => programs.of(node).path);
    for (const [program, [node = 'n1']] of nodes) {
      const problem = await checkConfig(program, run.cluster.configText(node, text), text);
      if (problem !== null) return problem;
    }
    return null;
  }
}
