import { jsonOr } from './json-value.ts';
import type { Variables } from './request-file.ts';

/**
 * Returns the variables of an environment with those of `--var`. A typed value that replaces a plain text stays a text.
 * Any other one is read as JSON, if it is JSON.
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
