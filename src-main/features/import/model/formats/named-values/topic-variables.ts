import { fields } from '../../imported-design.ts';
import { isNegated } from '../../values/plain-names.ts';

const OF_TOPICS = /^(?!.*(?:BASE|PREFIX))(?:[A-Z\d_]+_)?(?:TOPICS?|SUBJECTS?)$/;

/**
 * Returns the value of an environment variable such as `KAFKA_CREATE_TOPICS`, if it is at this key: as an item
 * `NAME=value` of Compose, or as the `value` beside a `name` of Kubernetes. Otherwise returns `null`.
 */
export function topicsOfVariable(holder: object, key: string): string | null {
  const text: unknown = Reflect.get(holder, key);
  if (typeof text !== 'string' || !(Array.isArray(holder) || key === 'value')) return null;
  const [name, value = ''] = Array.isArray(holder) ? text.split(/=(.*)/s) : [fields(holder)['name'], text];
  const isOfTopics = typeof name === 'string' && OF_TOPICS.test(name) && !isNegated(name);
  return isOfTopics && !/^(?:true|false|\d*)$/i.test(value) ? value : null;
}
