import { fields, text, type Fields } from '../../imported-design.ts';

/** The lists in which a page of an EventCatalog links to others, each with whether these are channels. */
const LINKS = { sends: false, receives: false, channels: true, to: true, from: true };

/** A link to one version of a message or a channel. */
export interface VersionLink {
  link: Fields;
  id: string;
  version: string;
  isChannel: boolean;
}

/** Returns the links with a version in the front matter of a page. */
export function versionLinks(holder: Fields): VersionLink[] {
  return Object.entries(LINKS).flatMap(([list, isChannel]) =>
    [holder[list] ?? []]
      .flat()
      .map(fields)
      .flatMap((link) => {
        const [id, version] = [text(link['id']), text(link['version'])];
        return [...(id && version ? [{ link, id, version, isChannel }] : []), ...versionLinks(link)];
      }),
  );
}

/** Returns the holders and names of the lists of channels in which a link has no id. */
export function listsWithoutId(page: Fields): [holder: Fields, list: string][] {
  const holders = [page, page['sends'], page['receives']].flat().map(fields);
  const lacksId = (link: unknown): boolean => link === fields(link) && !text(fields(link)['id']);
  return holders.flatMap((holder) =>
    Object.entries(LINKS)
      .filter(([list, isChannel]) => isChannel && [holder[list]].flat().some(lacksId))
      .map(([list]): [Fields, string] => [holder, list]),
  );
}

/** Whether the version of a link is known to include that of a page. A range must be like `1.x`, or begin there. */
export function includesVersion(wanted: string, version: string): boolean {
  const [, start] = /^((?:\d+\.)*)[x*](?:\.[x*])*$/.exec(wanted) ?? [];
  return start === undefined
    ? ['latest', version].includes(wanted.replace(/^(?:[~^]|>=)/, ''))
    : version.startsWith(start);
}
