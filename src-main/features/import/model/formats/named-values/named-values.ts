import { formatFew } from '#basics/text/count.ts';
import type { Design } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import { fields, type Fields, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { listRemark, reason, remark, type NamedLine, type Reason, type Remark } from '../../remarks/remark.ts';
import { formatWhy } from '../../remarks/sentence.ts';
import { linesOtherThan } from '../../remarks/unnamed-lines.ts';
import { plainDocuments } from '../../source/further-documents.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedPlaceholders, doubtOfSubject, isNegated } from '../../values/plain-names.ts';
import { subjectOf } from '../../values/read-name.ts';
import { saysSubjects } from '../table/column-titles.ts';
import { keysAbove } from './keys-above.ts';
import { topicsOfVariable } from './topic-variables.ts';

/** Matches keys whose values are topic names: `state_topic`, `topics`, `subject`, `routingKey`. */
const NAMED =
  /(?:^|[._-]|(?<=[a-z]))(?:topics?|subjects?|routing[_-]?keys?|channels?)$|(?:^|\.)bindings\.[\w-]+\.destination$/i;
/**
 * Matches the abbreviated topic keys in Home Assistant's discovery messages, such as `stat_t` for `state_topic`. In
 * their values, `~` stands for the common prefix of all topics.
 */
const SHORT =
  /^(?:stat|cmd|avty|json_attr|pos|set_pos|bri_stat|bri_cmd|pl|act|temp_stat|temp_cmd|mode_stat|mode_cmd)_t$/;
/** Matches the path to a topic of Spring Cloud Stream, which joins any of these keys with dots. */
const DESTINATION = /(?:^|\.)bindings\.[^.]+\.destination$/;
const SEVERAL_TOKENS = /^(?![\d.]+$)[^\s.:]+(?:\.[^\s.]+)+$/;
/** Matches one name of a list. Kafka's images put its partitions, replicas and cleanup policy after it. */
const LISTED = /^(?:[\w./*>+#-]+(?:(?::\d+)+(?::compact|:delete)?)?)?$/;
const PREFIX = /(?<!data)base|prefix/i;
/** Matches the keys under which a map of topics has the settings for all of them. */
const OF_ALL = /^(?:defaults?|common|configs?|settings|options|properties)$/i;
const TOKEN = /^[^\s.:/"'`]+$/;

/**
 * Matches keys such as `inputs` or `publish`. Such a key tells how the subjects nested under it are used, so it does
 * not become a token of those subjects.
 */
const SIDE = /^(?:read|write|in|out|inputs?|outputs?|publish\w*|subscri\w*|consum\w*|produc\w*)$/i;
/** Matches the keys of `SIDE` that, inside a topic, can name its services. */
const SERVICES = /ers?$/i;
/**
 * Matches keys that are typical of a map of settings. A map with such a key is not read as a tree of subject tokens.
 */
const OPTION = /^(?:description|title|summary|type|name|value|default|\$ref)$/i;

/**
 * Imports topic names from any YAML or JSON file: from keys such as `state_topic`, from a list or a tree under
 * `subjects` or `topics`, or from a tree whose keys are the tokens.
 */
export const importNamedValues: ImportFormat = (source) => {
  const found = findNames(source);
  if (found.subjects.length > 0) {
    const others: NamedLine[] = [];
    const taken = new Set([
      // A tree has the last two tokens of a name as a key and an item of its list.
      ...found.lines.flatMap((line) => [line.found, line.found.split('.').slice(-2).join('\n')]),
      ...found.subjects.flatMap((one) => one.purpose ?? []),
    ]);
    const byName = Map.groupBy(found.lines, (line) => line.found);
    for (const document of source.documents) addOthers(document, others, { taken, byName }, false, source);
    found.remarks.push(...listRemark('only-names', others));
    const above = source.documents.flatMap((document) => keysAbove(document, holdsNames, source));
    found.remarks.push(...listRemark('keys-above', above));
    // The comments of YAML can be the headings of Markdown.
    found.addUnnamedLines(source.text, linesOtherThan(/^ *#{2,6} \S/, source.text));
    found.remarks.push(...plainDocuments(source));
    if (!source.documents.every(isFlat)) found.remarks.push(remark('by-keys', null));
    return found.imported('Names of topics in YAML or JSON', source.name);
  }
  const [only] = source.documents;
  const tree = source.documents.length === 1 ? branchesIn(only, []) : null;
  if (tree === null || tree.length === 0) return null;
  const doubtful: NamedLine[] = [];
  for (const { path, holder, key, purpose } of tree) {
    found.subject(path.join('.'), source.lineOf(holder, key), purpose === '' ? {} : { purpose });
    if (!saysSubjects(source.name)) found.guessed();
    else if (/^\p{Lu}/u.test(path[0] ?? '') || /^[\w-]+(?:, [\w-]+)+$/.test(purpose))
      doubtful.push([path.join('.'), source.lineOf(holder, key)]);
  }
  found.remarks.push(...listRemark('keys-as-tokens', doubtful));
  return found.imported('Tree of subjects', source.name);
};

/** Reports the topic names in the settings of a YAML or JSON file that the design of its commands lacks. */
export function namesBesideCommands(source: ImportSource, { subjects }: Design): Remark[] {
  const taken = new Set(subjects.map(({ subject }) => subject));
  const places = findNames(source)
    .lines.filter(({ is, became }) => is === 'subject' && !taken.has(became))
    .map(({ found, line }): NamedLine => [found, line]);
  return listRemark('names-beside-commands', places);
}

/** Says why each name of a file is left out, for a file of which nothing is taken; `null` if it has no names. */
export function onlyLeftOut(source: ImportSource): string | null {
  const reasons = findNames(source).lines.map(({ found, line, why }) => `Line ${line}: ${found}. ${formatWhy(why)}`);
  return reasons.length === 0
    ? null
    : ['Jetlab can take none of its names.', ...reasons.slice(0, MAX_REASONS)].join(' ');
}

const MAX_REASONS = 10;

const holdsNames = (key: string): boolean => NAMED.test(key) || SHORT.test(key) || /(?:^|\.)destination$/.test(key);

/** Whether each key of a document has a plain value or a list of them. Nested keys can mean anything. */
function isFlat(document: unknown): boolean {
  return Object.values(document ?? {})
    .flat()
    .every((value) => value === null || typeof value !== 'object');
}

function findNames(source: ImportSource): Found {
  const found = new Found();
  for (const document of source.documents) walk(document, source, found, baseOf(document), []);
  return found;
}

/** Matches the keys of a topic's settings whose values can have dots, too. */
const OF_SETTINGS =
  /schema|class|type|file|path|host|url|group|serde|serializer|version|owner|stream|queue|suffix|key$/i;

/**
 * Collects the keys whose values are not topic names, including the keys of a topic's settings.
 *
 * @param read the names and texts that the import has already used, or has reported separately as left out
 * @param isBelowNames whether `value` is below a key such as `topics`
 */
function addOthers(
  value: unknown,
  to: NamedLine[],
  read: { taken: ReadonlySet<string>; byName: ReadonlyMap<string, readonly ReadLine[]> },
  isBelowNames: boolean,
  source: ImportSource,
): void {
  if (value === null || typeof value !== 'object') return;
  const { taken, byName } = read;
  const isTaken = (text: string): boolean => taken.has(text) || text.split(',').every((name) => taken.has(name.trim()));
  for (const [key, inner] of Object.entries(value)) {
    const isNamed = NAMED.test(key) || SHORT.test(key);
    const isRead = (one: unknown): boolean =>
      isBelowNames
        ? one === null || (typeof one === 'string' && (isTaken(one) || taken.has(`${key}\n${one}`)))
        : isNamed ||
          (key === '~'
            ? typeof one === 'string'
            : /^(?:description|purpose|(?:.+\.)?destination)$/.test(key) && typeof one === 'string' && isTaken(one));
    if (topicsOfVariable(value, key) !== null) continue;
    const own = Array.isArray(inner) ? inner.filter((_, at) => topicsOfVariable(inner, String(at)) === null) : inner;
    const scalars = [own].flat(Infinity).filter((one) => one === null || typeof one !== 'object');
    // A value such as `dlq: orders.failed` can repeat a name that was taken from another line.
    const isReference =
      typeof inner === 'string' && byName.get(inner)?.every(({ line }) => line !== source.lineOf(value, key));
    if (!Array.isArray(value) && (isReference || !scalars.every(isRead)))
      to.push([taken.has(key) ? `the value of ${key}` : key, source.lineOf(value, key)]);
    addOthers(inner, to, read, isBelowNames || isNamed, source);
  }
}

/** Returns the prefix, from the key `~`, that Home Assistant puts in front of abbreviated topics. */
function baseOf(value: unknown): string {
  const base = fields(value)['~'];
  return typeof base === 'string' ? base : '';
}

/** Matches keys that refer to a message broker. Subjects and channels below such a key are the broker's. */
const OF_BROKER = /nats|jetstream|mqtt|kafka|rabbit|amqp|broker|messaging|pubsub|bindings/i;
/** Matches keys such as `mail` or `tls`, below which "subject", "topic" and "channel" have another meaning. */
const OF_OTHERS = /mail|smtp|tls|ssl|cert|jwt|oidc|rbac|slack|discord|schema|registry/i;

/** Whether the path of keys to a value shows that the value holds subjects. */
function saysSo(path: readonly string[]): boolean {
  const key = path.at(-1) ?? '';
  if (path.some((one) => OF_OTHERS.test(one) || isNegated(one))) return false;
  if (SHORT.test(key) || /(?:^|_)(?:state|command|availability)_topic$/.test(key)) return true;
  return (
    path.some((one) => OF_BROKER.test(one)) ||
    (saysSubjects(key) && (path.length === 1 ? key !== 'subject' : /topic/i.test(key)))
  );
}

function walk(value: unknown, source: ImportSource, found: Found, base: string, path: readonly string[]): void {
  if (value === null || typeof value !== 'object') return;
  const holder = value as Fields;
  const own = baseOf(value) || base;
  const takeChecked = (from: Fields, key: string, isSaid: boolean, given = from[key]): void => {
    const [lines, remarks] = [found.lines.length, found.remarks.length];
    take(given, from, key, source, found, own);
    const added = found.lines.slice(lines).filter(({ is }) => is === 'subject');
    const named = new Set(found.remarks.slice(remarks).map(({ line }) => line));
    for (const entry of added) {
      found.remarks.push(...assumedPlaceholders(entry.found, entry.line));
      if (named.has(entry.line)) continue;
      if (isSaid) found.remarks.push(...doubtOfSubject(entry.found, entry.became, entry.line));
      else found.guessed(entry);
    }
  };
  for (const [key, inner] of Object.entries(holder)) {
    const ofVariable = topicsOfVariable(holder, key);
    if (ofVariable !== null) takeChecked(holder, key, false, ofVariable);
    else if (NAMED.test(key) && isNegated(key)) found.leftOut(key, source.lineOf(holder, key), reason('negated-key'));
    else if (NAMED.test(key) || SHORT.test(key)) takeChecked(holder, key, saysSo([...path, key]));
    else if (typeof inner === 'string' && DESTINATION.test([...path, key].join('.'))) takeChecked(holder, key, true);
    else walk(inner, source, found, own, [...path, key]);
  }
}

/** Imports the value of a key such as `topics` or `subject`: a single name, a list, a map by name, or a tree. */
function take(value: unknown, holder: Fields, key: string, source: ImportSource, found: Found, base: string): void {
  const line = source.lineOf(holder, Array.isArray(holder) ? Number(key) : key);
  if (typeof value === 'string') {
    // A list such as `orders,payments`, or `orders:3:1,payments:1:1` with the partitions and replicas of each topic.
    if (/[,:]/.test(value) && value.split(/, ?/).every((item) => LISTED.test(item))) {
      for (const item of value.split(/, ?/).filter(Boolean)) {
        const [name = '', ...more] = item.split(':');
        found.subject(name, line, {}, more.length === 0 ? [] : [reason('after-topic', { rest: more.join(':') })]);
      }
      return;
    }
    const name = value.replace(/^~|~$/g, base || '~');
    if (PREFIX.test(key)) return found.leftOut(name, line, reason('start-of-names'));
    const variable = /\$\{[^{}:]+\}|\$\{[^{}]*\$\{/.exec(name)?.[0];
    if (variable === name || variable?.endsWith('${') || /(?:^|[:-]) *![A-Za-z]/.test(source.textOf(line)))
      return found.leftOut(name, line, reason('set-elsewhere'));
    if (/\{\{|\{%/.test(name)) found.leftOut(name, line, reason('templated-name'));
    else if (/^[a-z][\w+.-]*:\/\//i.test(name) || /\s.*\s|\w\.\S+ \S+\.\w/.test(name))
      found.leftOut(name, line, reason('value-no-name'));
    else {
      found.subject(name, line, factsOf(holder));
      // Report this as an assumption, because the key can also mean the subject of a mail, or a chat or release
      // channel.
      if (/^(?:.*channel|(?:.*mail.*)?subject)$/i.test(key) && !/^[^\s#]+[./]\S+$/.test(name))
        found.remarks.push(remark('subject-by-key', line, { name, key }));
    }
  } else if (typeof value === 'number' || typeof value === 'boolean') {
    const written = `${Array.isArray(holder) ? '' : `${key}: `}${source.writtenOf(holder, key)}`;
    const kind = typeof value === 'number' ? 'a number' : 'true or false';
    found.leftOut(written, line, reason('unquoted-name', { kind }));
  } else if (Array.isArray(value)) {
    for (const [at, item] of value.entries()) {
      if (typeof item !== 'object' || Array.isArray(item))
        take(item, value as unknown as Fields, String(at), source, found, base);
      else {
        const named = ['topic', 'subject', 'name', 'pattern'].find((field) => typeof fields(item)[field] === 'string');
        const leaveOut = (why: Reason): void =>
          found.leftOut(`item ${at + 1} of ${key}`, source.lineOf(value, at), why);
        if (/^(?:User|Group|ServiceAccount)$/.test(String(fields(item)['kind'])))
          leaveOut(reason('kubernetes-account'));
        else if (named === undefined) leaveOut(reason('item-without-name'));
        else take(fields(item)[named], fields(item), named, source, found, base);
      }
    }
  } else if (value !== null && typeof value === 'object') {
    const sides = Object.entries(value);
    if (sides.length > 0 && sides.every(([side]) => SIDE.test(side))) {
      for (const [side, names] of sides) take(names, value as Fields, side, source, found, base);
      found.remarks.push(...droppedKeys(sides, line));
      return;
    }
    const leaves = sides.every(isTopicWithSettings) ? [] : namesIn(value as Fields);
    const dotted = leaves.filter(([, , name]) => !/\s|:\/\//.test(name) && SEVERAL_TOKENS.test(subjectOf(name)));
    for (const [inner, name, text, above] of dotted) {
      const at = source.lineOf(inner, name);
      if (/^base$|prefix$/i.test(String(name))) {
        found.leftOut(text, at, reason('start-of-names'));
        continue;
      }
      found.subject(text, at);
      // The items of a list have the meaning of its key.
      const label = Array.isArray(inner) ? above : String(name);
      const isTop = inner === value || sides.some(([, side]) => side === inner && Array.isArray(side));
      if (!NAMED.test(label) && (isTop ? OF_SETTINGS.exec(label)?.[0] === label : OF_SETTINGS.test(label)))
        found.remarks.push(remark('setting-as-subject', at, { text, label }));
      else if (!isTop && label !== 'name' && !NAMED.test(label) && (!SIDE.test(label) || SERVICES.test(label)))
        found.guessed();
    }
    if (dotted.length > 0) {
      found.remarks.push(...droppedKeys(sides, line));
      const read = new Set(dotted.map(([, , text]) => text));
      for (const [name, inner] of sides)
        if (!namesIn({ inner }).some(([, , text]) => read.has(text)))
          found.leftOut(name, source.lineOf(value, name), reason('beside-names'));
        else if (SEVERAL_TOKENS.test(subjectOf(name)) && !read.has(name))
          found.leftOut(name, source.lineOf(value, name), reason('label-or-name'));
      return;
    }
    // No value looks like a subject, so take the keys as names: `topics: { orders: { partitions: 3 } }`, or a tree of
    // tokens.
    const tree = branchesIn(value, []);
    if (tree !== null && tree.length > 0) takeTree(tree, source, found);
    else
      for (const [name, inner] of sides) {
        const at = source.lineOf(value, name);
        // In `created: order-created` and `created: { name: order-created }`, the key is only a label for the real
        // name.
        const own: unknown = typeof inner === 'string' ? inner : (fields(inner)['name'] ?? fields(inner)['topic']);
        const isScalar = inner !== null && typeof inner !== 'object';
        if (isScalar ? typeof inner !== 'string' : OF_ALL.test(name) && own === undefined) {
          found.leftOut(name, at, reason('setting-or-name'));
          continue;
        }
        if (typeof own === 'string' && /^(?:[\w-]+|\$\{[\w.-]+:-?[\w.-]+\})$/.test(own)) {
          found.subject(own, at);
          found.remarks.push(remark('value-as-name', at, { own, name }));
        } else if (typeof own === 'string' && own.includes('${')) found.leftOut(name, at, reason('set-elsewhere'));
        else found.subject(name, at, factsOf(typeof inner === 'string' ? { purpose: inner } : fields(inner)));
      }
  }
}

/** Whether an entry has a name of several tokens as its key, and a map that has no other name as its value. */
function isTopicWithSettings([key, settings]: [string, unknown]): boolean {
  const hasName = Object.keys(fields(settings)).some((field) => /name$|^pattern$/i.test(field) || NAMED.test(field));
  return SEVERAL_TOKENS.test(subjectOf(key)) && (settings === null || settings === fields(settings)) && !hasName;
}

/** Names the keys above the names. One that groups several, such as `exclude`, can change what they mean. */
function droppedKeys(entries: readonly [string, unknown][], line: number | null): Remark[] {
  const isDoubtful = ([key, inner]: [string, unknown]): boolean =>
    typeof inner === 'object' ? Array.isArray(inner) && !SIDE.test(key) : /^(?:exclude|ignore|deny|skip)$/i.test(key);
  const doubtful = entries.filter(isDoubtful).map(([key]) => key);
  if (doubtful.length > 0) return [remark('grouping-keys', line, { keys: doubtful })];
  return [remark('without-keys', line, { keys: formatFew(entries.map(([key]) => key)) })];
}

/** Imports the leaves of a tree below a key such as `topics`. Its keys can be tokens, or can only group the names. */
function takeTree(tree: readonly Branch[], source: ImportSource, found: Found): void {
  for (const { path, holder, key, purpose } of tree)
    found.subject(path.join('.'), source.lineOf(holder, key), factsOf({ purpose: purpose || null }));
  const joined = tree.find(({ path }) => path.length > 1);
  if (joined === undefined) return;
  const { holder, key, path } = joined;
  found.remarks.push(remark('keys-as-prefix', source.lineOf(holder, key), { name: path.join('.') }));
}

function factsOf(holder: Fields): { purpose?: string } {
  const { description, purpose } = holder;
  const text = typeof description === 'string' ? description : purpose;
  return typeof text === 'string' ? { purpose: text } : {};
}

/** All strings in a tree, each with its parent, its key, and the key of the parent. */
function namesIn(map: Fields, above = ''): [holder: unknown, key: string | number, text: string, above: string][] {
  return Object.entries(map).flatMap(([key, value]): [unknown, string | number, string, string][] => {
    const keyOrIndex = Array.isArray(map) ? Number(key) : key;
    if (typeof value === 'string') return [[map, keyOrIndex, value, above]];
    return value !== null && typeof value === 'object' ? namesIn(value as Fields, key) : [];
  });
}

interface Branch {
  path: string[];
  holder: unknown;
  key: string | number;
  purpose: string;
}

/** The leaves of a tree whose keys are tokens; `null` if it has anything else, such as options. */
function branchesIn(value: unknown, path: readonly string[]): Branch[] | null {
  const branches: Branch[] = [];
  if (value === null || typeof value !== 'object' || (Array.isArray(value) && path.length === 0)) return null;
  for (const [key, inner] of Object.entries(value)) {
    const isItem = Array.isArray(value);
    const token = isItem ? inner : key;
    if (typeof token !== 'string' || !TOKEN.test(token) || OPTION.test(token)) return null;
    const whole = [...path, token];
    // A leaf is empty, or has a description of several words.
    const isDescribed = typeof inner === 'string' && /\s/.test(inner);
    const isEnd =
      isItem || inner === null || isDescribed || (typeof inner === 'object' && Object.keys(inner).length === 0);
    const purpose = isDescribed && !isItem ? String(inner) : '';
    if (isEnd) branches.push({ path: whole, holder: value, key: isItem ? Number(key) : key, purpose });
    else {
      const below = branchesIn(inner, whole);
      if (below === null) return null;
      branches.push(...below);
    }
  }
  // Reject a tree with a single level, because that is only a list of options without values.
  return path.length === 0 && branches.every((branch) => branch.path.length < 2) ? null : branches;
}
