/*
 * Version 1 of jetlab.yaml has gained fields. A file from before can use their names for values of its own, which
 * Jetlab named and left alone. So an invalid value there must not keep the lab from starting.
 */

const OF_BUCKET =
  /^buckets\.(\d+)\.(?!(?:bucket|history|replicas|storage|keys)\b)[^.]+|^objectStores\.(\d+)\.(?!bucket\b)[^.]+/;

/** Only a value that is wrong as a whole matches. A mistake inside `logins` must not give a lab without logins. */
const SETTING = /^(?:logins|objectStores|lab\.(?:limits|callout|config|websocket|mqtt|network)|try\.(?:drive|check))$/;

/** A field that Jetlab leaves out because of its value. */
export interface LaterField {
  path: string[];
  /** The bucket or object store that is left out with it, because it would get other options than its author wants. */
  store: { list: 'buckets' | 'objectStores'; at: number } | null;
}

/** For the path of an invalid value, the later field that has it; `null` if the whole file must be refused. */
export function laterFieldAt(field: string): LaterField | null {
  if (/^programs\b/.test(field)) return { path: ['programs'], store: null };
  if (SETTING.test(field)) return { path: field.split('.'), store: null };
  const [own, bucket, objectStore] = OF_BUCKET.exec(field) ?? [];
  if (own === undefined) return null;
  const list = bucket === undefined ? 'objectStores' : 'buckets';
  return { path: own.split('.'), store: { list, at: Number(bucket ?? objectStore) } };
}
