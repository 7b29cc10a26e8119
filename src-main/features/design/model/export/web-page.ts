import { htmlDocument } from '#basics/text/html-document.ts';
import { svgText } from '#basics/text/svg-text.ts';
import { NIGHT, PAPER, type Palette } from '../system/palette.ts';

const tokens = (palette: Palette): string =>
  Object.entries(palette)
    .map(([name, value]) => `--${name}:${value}`)
    .join(';');

const STYLE = `:root{color-scheme:light dark;${tokens(PAPER)}}
@media screen and (prefers-color-scheme:dark){:root{${tokens(NIGHT)}}}
body{max-width:1280px;margin:0 auto;padding:24px;background:var(--bg-canvas);color:var(--text-1);font:13px/1.5 var(--font-ui)}
h1{margin:0;font-size:24px}h2{margin:40px 0 8px;font-size:18px}p{max-width:80ch;color:var(--text-2)}
a{color:var(--accent)}nav{display:flex;flex-wrap:wrap;gap:4px 16px}code{font:12px var(--font-data);overflow-wrap:anywhere}
svg{display:block;max-width:100%;height:auto;margin:12px 0}svg a:hover>rect{stroke:var(--accent)}
table{width:100%;border-collapse:collapse;background:var(--bg-surface)}
th,td{padding:5px 10px;border:1px solid var(--line-1);text-align:left;vertical-align:baseline}th{color:var(--text-3);font-size:11px}
tr:target{background:var(--bg-selected)}tr{scroll-margin:40vh}.down{color:var(--down)}.late{color:var(--late)}`;

/** A single HTML file without scripts or network requests. It follows the reader's light or dark theme. */
export function webPage(title: string, body: readonly string[]): string {
  return htmlDocument({ title, css: STYLE, content: [`<h1>${svgText(title)}</h1>`, ...body].join('\n') });
}
