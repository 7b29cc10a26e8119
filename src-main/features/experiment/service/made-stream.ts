import { tearDown } from '#broker/experiment/index.ts';
import { untilApiAnswers } from '#features/cluster/service/api-answers.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { EXPERIMENT_STREAM_KEY } from './store-keys.ts';

/** The record of the stream that an experiment's run creates. */
interface Made {
  runId: string;
  /** Name of the experiment. */
  name: string;
  stream: string;
}

/**
 * Makes sure that an experiment's stream is not left behind. The stream's name is saved before the stream is created.
 * If the host exits during the experiment, Jetlab deletes the stream as soon as the lab is ready again.
 */
export class MadeStream {
  readonly #lab: LabService;
  readonly #store: LabStore;
  readonly #log: AppLog;
  #cleaning: Promise<void> = Promise.resolve();

  constructor({ lab, store, log }: { lab: LabService; store: LabStore; log: AppLog }) {
    this.#lab = lab;
    this.#store = store;
    this.#log = log;
    lab.onRun(() => {
      const left = store.read(EXPERIMENT_STREAM_KEY);
      if (left !== null) this.#cleaning = this.#remove(lab.run, left);
    });
  }

  /**
   * Records the stream that a run is about to create. First waits until the attempt to delete an earlier run's stream
   * has ended.
   */
  async note(made: Made): Promise<void> {
    await this.#cleaning;
    this.#store.write(EXPERIMENT_STREAM_KEY, made);
  }

  forget(): void {
    this.#store.write(EXPERIMENT_STREAM_KEY, null);
  }

  /**
   * Deletes the stream that a run has left behind. Never rejects: if that fails now, Jetlab tries again at the next
   * start.
   */
  async #remove(run: LabRun, left: Made): Promise<void> {
    const { account, over } = run;
    try {
      if (!(await untilApiAnswers(account, over.signal))) return;
      const request = (subject: string, body: object, what: string) =>
        account.request(subject, body, { request: what });
      await tearDown({ request }, { name: left.stream, runId: left.runId, tries: 'patiently' });
      this.forget();
      const { status } = this.#lab;
      const text = `Jetlab stopped during the experiment ${left.name}. It has now deleted the stream ${left.stream} of that run.`;
      status.notices.post('experiment-left', text);
      status.publish();
    } catch (error) {
      this.#log.write('warn', `the stream of run ${left.runId} could not be removed`, { text: String(error) });
    }
  }
}
