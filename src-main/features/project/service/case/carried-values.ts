import type { Mask } from '#features/connection/service/copy/mask.ts';
import { takes } from '#features/message/service/transfer/check-file.ts';
import { PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { VALUE_MARK, type OutsideValue } from '../outside/outside-values.ts';

/**
 * Returns the warnings to show before saving a case, about values that came from outside the project's folder
 * (environment variables, secrets, files) and were sent to the lab. If a stream in the case stores the value unmasked,
 * the warning is in `secrets`. For any other value it is in `notes`, because a service may still have stored a copy.
 *
 * @param streams the configurations of all streams in the case
 */
export function carriedValues(
  values: readonly OutsideValue[],
  streams: readonly { name: string; subjects?: string[] | null | undefined }[],
  mask: Mask | null,
): { secrets: string[]; notes: string[] } {
  const [secrets, notes] = [new Set<string>(), new Set<string>()];
  for (const value of values) {
    const { subjects } = value;
    const names = streams
      .filter((config) => subjects === null || subjects.some((subject) => takes(config.subjects ?? [], subject)))
      .map(({ name }) => name);
    if (names.length > 0 && !isMasked(value, mask))
      secrets.add(`${subjects === null ? 'the data' : names.join(', ')}: ${factOf(value)}`);
    else notes.add(`The case can have copies of a value from outside: ${factOf(value)}.`);
  }
  return { secrets: [...secrets].toSorted(), notes: [...notes].toSorted() };
}

/**
 * Describes where a value from outside the project was found. For a message, the text claims only that the message
 * "contains" the value, because the match can be a coincidence: "prod" is also a part of "production-key".
 */
function factOf({ source, usedBy }: OutsideValue): string {
  return usedBy === PROJECT_FILE
    ? `${usedBy} has put in what it read from ${source}`
    : `a message of ${usedBy} contains the value of ${source}`;
}

function isMasked({ parts }: OutsideValue, mask: Mask | null): boolean {
  if (mask === null || parts === null) return false;
  const body = Buffer.from(mask.payload(Buffer.from(parts.body)) ?? []);
  return !body.includes(VALUE_MARK) && parts.headers.every((name) => mask.header(name, VALUE_MARK) !== VALUE_MARK);
}
