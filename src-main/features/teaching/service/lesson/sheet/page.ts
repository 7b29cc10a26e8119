import { htmlDocument } from '#basics/text/html-document.ts';
import { COLUMNS, type SheetRow } from './sheet-row.ts';

const STYLE = `
  body { font: 14px/1.45 system-ui, sans-serif; margin: 32px; color: #14181b; background: #fff; }
  h1 { font-size: 20px; margin: 0 0 4px; } p { margin: 0 0 20px; color: #4b555c; }
  table { border-collapse: collapse; width: 100%; } caption { text-align: left; font-weight: 600; padding: 20px 0 6px; }
  th, td { text-align: left; vertical-align: top; padding: 6px 12px 6px 0; border-bottom: 1px solid #d5dbdf; }
  th { font-weight: 600; } td { font-variant-numeric: tabular-nums; }
  @media print { body { margin: 0; } }`;

/**
 * Formats the teacher's overview as a single HTML page without scripts or other files, with one table for each learner.
 */
export function sheetPage(rows: readonly SheetRow[], now: Date): string {
  const columns = COLUMNS.filter(([key]) => key !== 'learner');
  const learners = [...new Set(rows.map(({ learner }) => learner))];
  const head = columns.map(([, title]) => `<th scope="col">${escaped(title)}</th>`).join('');
  const tables = learners.map((learner) => {
    const lines = rows
      .filter((row) => row.learner === learner)
      .map((row) => `<tr>${columns.map(([key]) => `<td>${escaped(row[key])}</td>`).join('')}</tr>`);
    return `<table><caption>${escaped(learner)}</caption><thead><tr>${head}</tr></thead><tbody>${lines.join('\n')}</tbody></table>`;
  });
  const count = `${learners.length} ${learners.length === 1 ? 'learner' : 'learners'}`;
  const written = now.toISOString().slice(0, 16).replace('T', ' ');
  const content = [`<h1>Class sheet</h1><p>${count}. Written ${written} UTC.</p>`, ...tables].join('\n');
  return htmlDocument({ title: 'Jetlab class sheet', css: STYLE, content });
}

function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (letter) => `&#${letter.charCodeAt(0)};`);
}
