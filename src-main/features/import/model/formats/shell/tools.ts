import { remark, type Remark } from '../../remarks/remark.ts';
import { topicCommandIn } from '../kafka/kafka-command.ts';
import { asksAboutAsset, LOGIN_VARIABLES, natsCommandIn } from './nats-command.ts';
import type { Status } from './walk/scope.ts';

/* What Jetlab knows of the programs that scripts run. */

/** Matches a text that may have commands that Jetlab imports. */
export const TOOLS = /\b(?:nats|kafka-topics(?:\.sh)?|rpk|topic\W{1,20}create|PartitionCount)\b/;

/** The variables that choose the servers and the login of the `nats` command. */
export const CONNECTION_VARIABLES = `URL|CONTEXT|${LOGIN_VARIABLES}`.split('|').map((ending) => `NATS_${ending}`);

const TOOL = /(?:^|\/)(?:nats|rpk|kafka-topics(?:\.sh)?)$/;
/** Matches a program that runs the command in its arguments once, and unchanged. */
const RUNNER =
  /^(?:\S*\/)?(?:(?:ba|da|a|z)?sh|docker(?:-compose)?|podman(?:-compose)?|nerdctl|kubectl|oc|ssh|sudo|env|timeout|nohup|nice|command|call|cmd|pwsh|powershell|source|\.)$/;
/** Matches the words with which such a program only prints, checks or prepares the command. */
const DOES_NOT_RUN = /(?:[ =/](?:echo|printf)| create| --dry-run\S*|^command -[vV]|\b(?:ba)?sh -[a-z]*n[a-z]*)(?: |$)/;

/** Whether a command adds a stream, a consumer, a bucket or a topic. */
export function addsSomething(words: readonly string[]): boolean {
  return (natsCommandIn(words) ?? topicCommandIn(words)) !== null;
}

/** How a program ends in a script that succeeds on an empty cluster. */
export function expectedStatus(words: readonly string[]): Status {
  if (/^(?:cd|pushd|popd|sleep|mkdir|wait)$/.test(words[0] ?? '')) return 'likely';
  if (!words.some((word) => TOOL.test(word)) || /^(?:command|which|type|hash|grep|nc|ping)$/.test(words[0] ?? ''))
    return 'unknown';
  return asksAboutAsset(words) || words.some((word) => /^(?:--)?describe$/.test(word)) ? 'unlikely' : 'likely';
}

/**
 * Says that a command may not run, if it is an argument of a program that Jetlab does not know, such as `trap`.
 *
 * @param before the words before the command
 */
export function doubtOfRunner(before: readonly string[], line: number): Remark[] {
  const runner = before.find((word) => !/^\w+=/.test(word));
  const isKnown = runner === undefined || (RUNNER.test(runner) && !DOES_NOT_RUN.test(before.join(' ')));
  return isKnown ? [] : [remark('unknown-runner', line, { runner })];
}

/** Whether a word is a description or metadata, which can mention `nats` without being a script. */
export function isFreeText(word: string, before = ''): boolean {
  return /^--(?:description|metadata)=/.test(word) || /^--(?:description|metadata)$/.test(before);
}

/** The last part of a path. */
export function fileNameOf(path: string): string {
  return path.split('/').at(-1) ?? '';
}
