import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import Slugger from 'github-slugger';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import type { Plugin } from 'vite';
import { manualPath } from '#platform/protocol/manual-path.ts';

const PICTURES = 'resources/screenshots/';
const read = (file: string): string => readFileSync(file, 'utf8');

/** Adds the manual and the changelog to the build as pages, so that Help works without a network. */
export const buildManual: Plugin = {
  name: 'jetlab:manual',
  generateBundle() {
    for (const [path, source] of manualFiles()) this.emitFile({ type: 'asset', fileName: path.slice(1), source });
  },
};

/** The content of each file of the manual, by the path at which it is served. Call it in the checkout's folder. */
export function manualFiles(): Map<string, string | Uint8Array> {
  const texts = ['CHANGELOG.md', ...globSync('docs/**/*.md').map((file) => file.replaceAll('\\', '/'))];
  const pages = new Map(texts.map((file) => [file, manualPath(file.replace(/^docs\/|\.md$/g, ''))]));
  const files = new Map<string, string | Uint8Array>([
    [`${manualPath()}manual.css`, read('src-renderer/styles/tokens.css') + read('scripts/manual/manual.css')],
    [`${manualPath()}manual.js`, read('scripts/manual/manual.js')],
  ]);
  const servedAt = (file: string): string | null => {
    if (pages.has(file)) return pages.get(file) ?? null;
    if (file.startsWith(PICTURES)) {
      const path = manualPath() + posix.basename(file);
      files.set(path, readFileSync(file));
      return path;
    }
    if (!/^docs\/.+\.\w+$/.test(file)) return pages.get(posix.join(file, 'README.md')) ?? null;
    const path = manualPath(file.slice('docs/'.length));
    files.set(
      path,
      pageOf(`# ${posix.basename(file)}\n\n~~~~~\n${read(file)}~~~~~\n`, () => null),
    );
    return path;
  };
  for (const [file, path] of pages) {
    files.set(
      path,
      pageOf(read(file), (link) => servedAt(posix.join(file, '..', link))),
    );
  }
  return files;
}

/** @param servedAt the path for a relative link; `null` if the manual lacks that file, and the link becomes text */
function pageOf(markdown: string, servedAt: (link: string) => string | null): string {
  const slugger = new Slugger();
  const textOf = (html: string): string => html.replace(/<[^>]+>|&\w+;/g, '');
  const body = micromark(markdown.replace(/^<!--.*-->$/gm, ''), {
    extensions: [gfmTable()],
    htmlExtensions: [gfmTableHtml()],
  })
    .replace(
      /<(h\d)>(.*?)<\/h\d>/g,
      (_, tag: string, html: string) => `<${tag} id="${slugger.slug(textOf(html))}">${html}</${tag}>`,
    )
    .replace(/<img src="([^"]+)"/g, (_, link: string) => `<img src="${servedAt(link) ?? ''}"`)
    .replace(/<a href="([^"#]+)(#[^"]*)?">(.*?)<\/a>/g, (_, link: string, part = '', html: string) => {
      const path = URL.canParse(link) ? null : servedAt(link);
      return path === null ? html : `<a href="${path}${part}">${html}</a>`;
    });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${textOf(/<h1.*?<\/h1>/.exec(body)?.[0] ?? 'Manual')} · Jetlab</title>
<link rel="stylesheet" href="${manualPath()}manual.css">
<script src="${manualPath()}manual.js"></script>
<nav><a href="${manualPath('README')}">Manual</a> <a href="${manualPath('CHANGELOG')}">What has changed</a>
<search hidden><output></output> <input type="search" aria-label="Find on this page" placeholder="Find on this page"></search></nav>
<main>${body}</main>
</html>
`;
}
