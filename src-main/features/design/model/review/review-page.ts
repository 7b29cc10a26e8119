import { markdownCode } from '#basics/text/markdown.ts';
import { svgText } from '#basics/text/svg-text.ts';
import type { Design } from '../document.ts';
import { mermaid } from '../export/mermaid.ts';
import { webPage } from '../export/web-page.ts';
import { layOutByDomain } from '../system/by-domain.ts';
import { wholeSvg, type Emphasis } from '../system/draw.ts';
import { THEMED } from '../system/palette.ts';
import { shapeText } from '../system/shape.ts';
import { partOf, systemOf, type System, type ElementId } from '../system/system.ts';
import { RISKS, type Risk } from './change.ts';
import { RISK_TITLES, verdictOf, type Review } from './review.ts';

/** The maximum number of rows in a table, because GitHub allows only 65,536 characters in a comment. */
const MAX_ROWS = 60;
const MAX_DRAWN = 20;
const WORST: Record<Risk, string> = { breaks: 'breaks', look: 'needs a look', safe: 'safe' };

interface Table {
  title: string;
  risk: Risk | null;
  heads: string[];
  /** The cells of each row. The first cell is the name of an item. */
  rows: string[][];
}

/** Formats a review as Markdown for a pull request: tables, and a Mermaid chart of the part that changes. */
export function reviewMarkdown(review: Review, head: Design): string {
  const part = partOf(
    systemOf(head),
    review.changes.filter((change) => change.kind === 'subject').map((change): ElementId => `subject ${change.name}`),
  );
  const isDrawn = part.subjects.length > 0 && part.subjects.length <= MAX_DRAWN;
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [
    `## Design review of ${plain(head.name)}`,
    `**${verdictOf(review)}**`,
    ...tablesOf(review).flatMap(({ title, heads, rows }) => [
      `### ${title}`,
      [
        line(heads),
        line(heads.map(() => '---')),
        ...rows.slice(0, MAX_ROWS).map(([name = '', ...cells]) => line([markdownCode(name), ...cells.map(plain)])),
      ].join('\n'),
      ...(rows.length > MAX_ROWS ? [`And ${rows.length - MAX_ROWS} more.`] : []),
    ]),
    ...(isDrawn ? ['### The changed subjects, afterwards', `\`\`\`mermaid\n${mermaid(part)}\`\`\``] : []),
  ]
    .join('\n\n')
    .concat('\n');
}

/** Returns an HTML page with the system map of both versions of the design, on which the changes are marked. */
export function reviewPage(review: Review, base: Design, head: Design): string {
  const maps = (
    [
      ['After', head],
      ['Before', base],
    ] as const
  ).flatMap(([title, design]) => {
    const system = systemOf(design);
    if (review.changes.length === 0 || system.subjects.length + system.stores.length === 0) return [];
    const drawing = layOutByDomain(
      system,
      { width: 1280, height: system.subjects.length <= 16 ? Infinity : 800 },
      design.map?.places,
    );
    return [
      `<h2>${title}</h2>`,
      shapeText(wholeSvg(drawing, title, { palette: THEMED, emphasis: emphasisOf(review, system) })),
    ];
  });
  return webPage(`Design review of ${head.name}`, [
    `<p><strong class="${review.counts.breaks > 0 ? 'down' : ''}">${verdictOf(review)}</strong></p>`,
    ...tablesOf(review).map(({ title, risk, heads, rows }) => {
      const body = rows.map(
        ([name = '', ...cells]) =>
          `<tr><td><code>${svgText(name)}</code>${cells.map((cell) => `<td>${svgText(cell)}`).join('')}`,
      );
      return `<h2 class="${risk === 'breaks' ? 'down' : risk === 'look' ? 'late' : ''}">${title}</h2>\n<table><tr><th>${heads.join('<th>')}\n${body.join('\n')}</table>`;
    }),
    ...maps,
  ]);
}

function tablesOf({ changes, affected }: Review): Table[] {
  return [
    ...RISKS.map((risk) => ({
      title: RISK_TITLES[risk],
      risk,
      heads: ['Name', 'Change', 'Details', 'Affects'],
      rows: changes
        .filter((change) => change.risk === risk)
        .map(({ kind, name, what, text, affects }) => [name, `${kind} ${what}`, text, affects.join(', ')]),
    })),
    {
      title: 'Who is affected',
      risk: null,
      heads: ['Service', 'Owner', 'Changes', 'The worst'],
      rows: affected.map(({ service, owner, risk, changes: count }) => [
        service,
        owner ?? '',
        String(count),
        WORST[risk],
      ]),
    },
  ].filter(({ rows }) => rows.length > 0);
}

function emphasisOf({ changes, affected }: Review, { routes }: System): Emphasis {
  const TONES = { breaks: 'down', look: 'late', safe: 'lit' } as const;
  // Reverse the changes, which are sorted riskiest first. The riskiest change of each element is then inserted last, so
  // the `Map` keeps it.
  const changed = new Map(
    changes
      .toReversed()
      .flatMap(({ kind, name, was = name, risk }) =>
        [name, was].map((item) => [`${kind} ${item}` as ElementId, TONES[risk]] as const),
      ),
  );
  const met = routes.flatMap((route) => {
    const tone = changed.get(`subject ${route.subject.name}`);
    return tone ? [[route, tone] as const] : [];
  });
  const around = met.flatMap(([route]) => route.elements.map((element) => [element, 'lit'] as const));
  const services = affected.map(({ service, risk }) => [`service ${service}`, TONES[risk]] as const);
  return {
    routes: new Map(met),
    elements: new Map<ElementId, 'down' | 'late' | 'lit'>([...around, ...services, ...changed]),
  };
}

/** Escapes a name, so that it cannot become markup, a link, or a mention that notifies a user. */
function plain(text: string): string {
  return text
    .replaceAll(/[\\`*_[\]<>|~$&#]/g, '\\$&')
    .replaceAll('@', '@\u200b')
    .replaceAll(/[\r\n]+/g, ' ');
}
