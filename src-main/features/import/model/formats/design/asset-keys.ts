import { ENVIRONMENT } from '../../files/path-doubts.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { isGroup } from '../named-values/keys-above.ts';

/**
 * Says if the keys that lead to a project's streams or consumers may tell more than what these are. Such a key can be
 * an environment or an account, or mean the opposite, as `disabled_streams` does.
 *
 * @param path the keys from the outermost to that of the list
 */
export function doubtOfKeys(kind: 'stream' | 'consumer', path: readonly string[], line: number | null): Remark[] {
  const others = path.map((key) => key.replace(OF_ASSETS, '')).filter((key) => key !== '' && !isGroup(key));
  return others.length === 0 ? [] : [remark('project-other-key', line, { path: path.join('.'), kind })];
}

const OF_ASSETS = /[._-]?(?:(?:jet)?streams?|(?:durable[_-]?)?consumers?|durables?)$/i;

/** Whether the key of a stream or consumer can also hold the settings of all, or those of an environment. */
export function mayBeSection(key: string): boolean {
  return (
    /^[_.*]|^(?:x-.*|defaults?|common|base|template|configs?|settings|options|spec)$/.test(key) ||
    ENVIRONMENT.exec(key)?.[0].toLowerCase() === key
  );
}
