import { formatCountOf } from '#basics/text/count.ts';
import { svgText } from '#basics/text/svg-text.ts';
import type { Design } from '../document.ts';
import { hasHandlers } from '../flow/handlers.ts';
import { layOutByDomain } from '../system/by-domain.ts';
import { layOutByService } from '../system/by-service.ts';
import { wholeSvg } from '../system/draw.ts';
import { rateText, type Item, type Drawing } from '../system/drawing.ts';
import { layOutByFlow } from '../system/flow/by-flow.ts';
import { PAPER, THEMED } from '../system/palette.ts';
import { shape, shapeText, type Shape } from '../system/shape.ts';
import { partOf, systemOf, type Route, type System, type ElementId } from '../system/system.ts';
import { webPage } from './web-page.ts';

const WIDTH = 1280;

/**
 * Draws the system map as SVG: by flow if the design has handlers, and else with the subjects grouped by domain.
 */
export function mapSvg(design: Design): string {
  const drawing = (hasHandlers(design) ? byFlow : overview)(systemOf(design), design);
  return `${shapeText(wholeSvg(drawing, `System map of ${design.name}`, { palette: PAPER }))}\n`;
}

/**
 * Returns a web page that shows the system map twice, grouped by domain and by service, followed by each domain with
 * its subjects. A click on a box jumps to the box's details.
 */
export function mapPage(design: Design): string {
  const system = systemOf(design);
  const domains = [...new Set(system.subjects.map((subject) => subject.domain))];
  const anchors = new Map<ElementId | undefined, string>([
    ...domains.map((name, at) => [`domain ${name}`, `domain-${at}`] as const),
    ...system.subjects.map(({ name }, at) => [`subject ${name}`, `subject-${at}`] as const),
  ]);
  const wrap = ({ holds: [first] }: Item, shapes: Shape[]): Shape =>
    anchors.has(first) ? shape('a', { href: `#${anchors.get(first) ?? ''}` }, shapes) : shape('g', {}, shapes);
  const drawn = (drawing: Drawing, title: string): string =>
    shapeText(wholeSvg(drawing, title, { palette: THEMED, wrap }));
  const link = (name: string): string => `<a href="#${anchors.get(`domain ${name}`) ?? ''}">${svgText(name)}</a>`;
  const counts = [
    formatCountOf(system.services.length, 'service'),
    formatCountOf(system.subjects.length, 'subject'),
    formatCountOf(system.stores.length, 'stream'),
  ];
  return webPage(`System map of ${design.name}`, [
    `<p>${svgText((design.description ?? '').replaceAll('\n', ' '))} ${counts.join(', ')}.</p>`,
    `<nav aria-label="Domains">${domains.map(link).join('')}</nav>`,
    ...(hasHandlers(design) ? [drawn(byFlow(system, design), 'By flow'), '<h2>By domain</h2>'] : []),
    drawn(overview(system, design), 'By domain'),
    ...(system.services.length === 0
      ? []
      : [
          '<h2>By service</h2>',
          drawn(layOutByService(system, { width: WIDTH, height: Infinity }, design.map?.places), 'By service'),
        ]),
    ...domains.flatMap((name) => {
      const part = partOf(system, [`domain ${name}`]);
      const rows = [...Map.groupBy(part.routes, (route) => route.subject)].map(([subject, routes]) => {
        const names = (of: (route: Route) => string | undefined): string =>
          [...new Set(routes.map(of))].filter(Boolean).join(', ');
        const { purpose, owner, durability } = subject.planned;
        const cells = [
          purpose,
          owner,
          durability,
          rateText(subject.rate),
          names((route) => route.publisher?.name),
          names((route) => route.stores.at(-1)?.label),
          names((route) => route.reader?.name),
        ];
        return `<tr id="${anchors.get(`subject ${subject.name}`) ?? ''}"><td><code>${svgText(subject.name)}</code>${cells.map((text) => `<td>${svgText(text ?? '')}`).join('')}`;
      });
      return [
        `<h2 id="${anchors.get(`domain ${name}`) ?? ''}">${svgText(name)}</h2>`,
        drawn(layOutByDomain(part, { width: WIDTH, height: Infinity }), `Domain ${name}`),
        `<table><tr><th>Subject<th>Purpose<th>Owner<th>Class<th>Rate<th>Publishers<th>Streams<th>Readers\n${rows.join('\n')}</table>`,
      ];
    }),
  ]);
}

function overview(system: System, { map }: Design): Drawing {
  return layOutByDomain(system, { width: WIDTH, height: system.subjects.length <= 16 ? Infinity : 900 }, map?.places);
}

function byFlow(system: System, { map }: Design): Drawing {
  return layOutByFlow(system, { width: WIDTH, height: Infinity }, map?.places);
}
