import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { RequestOutcome, type StepOutcome } from '../../model/request/outcome.ts';
import { versionOf } from './request-files.ts';

const MAX_OUTCOMES = 20;
const MAX_CHARACTERS = 50_000;

/** The runs of one request, newest first. */
export const KeptRuns = z.object({ path: z.string(), outcomes: z.array(RequestOutcome) });
export type KeptRuns = z.infer<typeof KeptRuns>;

/** Stores the results of requests, in one file for each request. Both the window and the command line add results. */
export class RequestHistory {
  readonly dir: string;

  /** @param root the folder of a workspace, or of one of its connections */
  constructor(root: string) {
    this.dir = join(root, 'request-history');
  }

  /**
   * Returns the saved results of a request.
   *
   * @param path the request's path within the folder of requests
   */
  of(path: string): RequestOutcome[] {
    return readRuns(this.#fileOf(path))?.outcomes ?? [];
  }

  all(): KeptRuns[] {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    return readdirSync(this.dir).flatMap((name) => readRuns(join(this.dir, name)) ?? []);
  }

  /**
   * Adds results to the history of a request.
   *
   * @param outcomes newest first
   */
  add(path: string, outcomes: readonly RequestOutcome[]): void {
    const newest = outcomes.slice(0, MAX_OUTCOMES).map(shortenedRun).map(withoutBinaryAnswers);
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    const kept: KeptRuns = { path, outcomes: [...newest, ...this.of(path)].slice(0, MAX_OUTCOMES) };
    replaceFile(this.#fileOf(path), JSON.stringify(kept));
  }

  remove(path: string): void {
    rmSync(this.#fileOf(path), { force: true });
  }

  #fileOf(path: string): string {
    return join(this.dir, `${versionOf(path)}.json`);
  }
}

function readRuns(file: string): KeptRuns | null {
  try {
    return KeptRuns.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}

/** Cuts off the answers that are too long to keep or to show. */
export function shortenedRun(outcome: RequestOutcome): RequestOutcome {
  return { ...outcome, steps: outcome.steps.map(shortened) };
}

/** Kept runs go into cases, whose masks cannot change bytes that are no text. */
function withoutBinaryAnswers(outcome: RequestOutcome): RequestOutcome {
  const steps = outcome.steps.map((step) =>
    step.result?.at === 'replied' ? { ...step, result: { ...step.result, payload: '' } } : step,
  );
  return { ...outcome, steps };
}

function shortened(step: StepOutcome): StepOutcome {
  const { answer, result } = step;
  const isLong = answer !== null && answer.length > MAX_CHARACTERS;
  return {
    ...step,
    answer: isLong
      ? `${answer.slice(0, MAX_CHARACTERS)}\n… Jetlab keeps only the beginning of so long an answer.`
      : answer,
    result: result?.at === 'replied' && result.payload.length > MAX_CHARACTERS ? { ...result, payload: '' } : result,
  };
}
