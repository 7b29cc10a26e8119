import { jsonOr } from './json-value.ts';
import type { Variables } from './request-file.ts';

/**
 * Merges the `--var` values into the variables of an environment. A `--var` value that overrides a plain string stays a
 * string. Any other `--var` value is parsed as JSON if it is valid JSON.
 *
 * @param own the variables of the request file
 */
export function withTyped(own: Variables, ofEnvironment: Variables, typed: Record<string, string>): Variables {
  const values = Object.entries(typed).map(([name, text]) => {
    const [replaced, value] = [ofEnvironment[name] ?? own[name], jsonOr(text)];
    // A value that is only a field, such as `{{int}}`, can have any type.
    const isText = typeof replaced === 'string' && !/^\{\{[^{}]*\}\}$/.test(replaced);
    return [name, isText && typeof value !== 'string' ? text : value] as const;
  });
  return { ...ofEnvironment, ...Object.fromEntries(values) };
}
