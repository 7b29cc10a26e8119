import { fields, items } from '../../imported-design.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { SYSTEM_PREFIX, variablesIn } from './shell-variables.ts';

/** Matches an escaped `$`, or a variable with its default in the first group. */
const INTERPOLATED = /\$\$|\$\{\w+:?-([^{}$]*)\}/g;

/** Whether Docker Compose fills in the variables of this file. */
export function isComposeFile({ documents }: ImportSource): boolean {
  // The files of GitLab CI and Travis have a list under `services`.
  return documents.some((document) => Object.keys(fields(fields(document)['services'])).length > 0);
}

/**
 * Fills in a text as Compose does before a shell sees it, whatever quotes it has. A variable without a default stays.
 */
export function interpolate(text: string): string {
  return text.replaceAll(INTERPOLATED, (_, fallback?: string) => fallback ?? '$');
}

/** The variables that Compose fills in from its own environment, which Jetlab does not know. */
export function hostVariables(text: string): string[] {
  return [...new Set(variablesIn(text.replaceAll(INTERPOLATED, ' ')))];
}

/**
 * Reports each single `$` that Compose reads, although it seems to be meant for the shell or for NATS.
 *
 * @param first the line of the source at which the text begins
 */
export function unescapedDollars(text: string, first: number, source: ImportSource): Remark[] {
  const lineWith = (has: (line: string) => boolean): number =>
    first +
    Math.max(
      0,
      source.text
        .split('\n')
        .slice(first - 1)
        .findIndex(has),
    );
  const ofScript = hostVariables(text)
    .filter((name) => new RegExp(String.raw`(?:^|[\s;"'])(?:${name}=|for\s+${name}\s)`).test(text))
    .map((name) =>
      assumed(
        `Jetlab takes the script's value for $${name} if it can work that out, but Compose fills it in first. Write $$${name}.`,
        lineWith((line) => hostVariables(line).includes(name)),
      ),
    );
  const ofNats = text
    .split(/[\s"']/)
    .filter((word) => SYSTEM_PREFIX.test(word))
    .map((word) =>
      assumed(
        `Jetlab takes ${word} as it is written. Compose reads a variable in it. Write $$ for $.`,
        lineWith((line) => line.includes(word)),
      ),
    );
  return [...ofScript, ...ofNats];
}

/** Returns the names of the variables that a Compose file or a Kubernetes manifest sets for its containers. */
export function containerVariables(source: ImportSource): Set<string> {
  const namesIn = (value: unknown): string[] =>
    typeof value !== 'object' || value === null
      ? []
      : Object.entries(value).flatMap(([key, inner]) => {
          if (key !== 'env' && key !== 'environment') return namesIn(inner);
          const listed = items(inner).map((item) => String(fields(item)['name'] ?? item).replace(/=[^]*/, ''));
          return Array.isArray(inner) ? listed : Object.keys(fields(inner));
        });
  return new Set(source.documents.flatMap(namesIn));
}
