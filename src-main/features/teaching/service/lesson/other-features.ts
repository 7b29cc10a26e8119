import { isJetlabError } from '#basics/errors/errors.ts';
import type { Host } from '#features/contracts.ts';
import type { ActionOf } from '../../model/lesson/action.ts';
import type { Drawing, ExperimentNow, PlayNow } from '../../model/lesson/facts.ts';

/**
 * The parts of other optional features that lessons use. If such a feature is missing, its commands are refused with
 * `unknown-command`, and its topics have no value.
 */
interface Commands {
  'experiment.read'(input: { file: string; from: 'catalogue' }): { text: string };
  'experiment.start'(input: { text: string }): { runId: string };
  'experiment.stop'(input: null): null;
  'design.save'(input: { id: string; base: null; edit: { from: 0; remove: 0; insert: string } }): unknown;
  'design.remove'(input: { id: string }): unknown;
  'design.draw'(input: { id: string; gestures: ActionOf<'design.draw'>['gestures'] }): null;
  'design.drawing'(input: { id: string }): Drawing;
  'play.start'(input: { source: { id: string } }): null;
  'play.update'(input: { source: { id: string } }): null;
  'play.setService'(input: { name: string; patch: { isRunning: boolean } }): null;
  'play.stop'(input: null): unknown;
  'design.apply'(input: { design: { text: string }; remove: string[] }): {
    outcome: string;
    steps: { error: { message: string } | null }[];
  };
}

export interface OtherTopics {
  'experiment.status': ExperimentNow;
  'experiment.files': { file: string; from: string; name: string }[];
  'design.files': { id: string; version?: string }[];
  'play.status': PlayNow | null;
}

interface AnyHost {
  call(name: string, input: unknown): Promise<unknown>;
  watch(name: string, params: null, onValue: (value: unknown) => void): () => void;
}

export async function callOther<K extends keyof Commands>(
  host: Host,
  name: K,
  input: Parameters<Commands[K]>[0],
): Promise<ReturnType<Commands[K]>> {
  return (await (host as AnyHost).call(name, input)) as ReturnType<Commands[K]>;
}

export function watchOther<K extends keyof OtherTopics>(
  host: Host,
  name: K,
  onValue: (value: OtherTopics[K]) => void,
): () => void {
  try {
    return (host as AnyHost).watch(name, null, (value) => onValue(value as OtherTopics[K]));
  } catch (error) {
    if (isJetlabError(error, 'unknown-command')) return () => undefined;
    throw error;
  }
}

/** The present value of a topic; `null` if its feature is missing. */
export function otherNow<K extends keyof OtherTopics>(host: Host, name: K): OtherTopics[K] | null {
  let seen: OtherTopics[K] | null = null;
  watchOther(host, name, (value) => (seen = value))();
  return seen;
}
