import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { accountOf, describeEntry } from '../../remarks/account.ts';
import { importSpreadsheet } from './spreadsheet.ts';

const MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const STYLES = `<styleSheet ${MAIN}><numFmts><numFmt numFmtId="164" formatCode="0&quot; KB&quot;"/><numFmt numFmtId="165" formatCode="000"/><numFmt numFmtId="166" formatCode="&quot;shop.&quot;@"/></numFmts>
<fonts><font/><font><strike/></font></fonts>
<cellXfs><xf numFmtId="0" fontId="0"/><xf numFmtId="0" fontId="1"/><xf numFmtId="164" fontId="0"/><xf numFmtId="165" fontId="0"/><xf numFmtId="14" fontId="0"/><xf numFmtId="166" fontId="0"/></cellXfs>
<dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>`;

const text = (at: string, value: string, style = 0) =>
  `<c r="${at}" s="${style}" t="inlineStr"><is><t>${value}</t></is></c>`;
const row = (at: number, cells: string, more = '') => `<row r="${at}"${more}>${cells}</row>`;
const TITLES = row(2, text('B2', 'Subject') + text('C2', 'Message size (bytes)'));
const PAID = row(3, text('B3', 'orders.paid'));

async function imported(...sheets: [attributes: string, rows: string, columns?: string][]) {
  const each = (part: (at: number, attributes: string) => string) =>
    sheets.map(([own], at) => part(at + 1, own)).join('');
  const files = {
    'xl/workbook.xml': `<workbook ${MAIN} xmlns:r="${RELATIONS}"><sheets>${each((at, own) => `<sheet ${own} sheetId="${at}" r:id="r${at}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each((at) => `<Relationship Id="r${at}" Type="${RELATIONS}/worksheet" Target="worksheets/sheet${at}.xml"/>`)}</Relationships>`,
    'xl/styles.xml': STYLES,
    ...Object.fromEntries(
      sheets.map(([, rows, columns = ''], at) => [
        `xl/worksheets/sheet${at + 1}.xml`,
        `<worksheet ${MAIN}>${columns}<sheetData>${rows}</sheetData></worksheet>`,
      ]),
    ),
  };
  const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([path, xml]) => [path, strToU8(xml)])));
  const { imported: read, fault } = await importSpreadsheet(bytes, 'file', null, {});
  if (read === null) throw new Error(fault);
  const gaps = accountOf(read).filter(({ kind }) => kind !== 'taken');
  return {
    design: read.design,
    taken: accountOf(read)
      .filter(({ kind }) => kind === 'taken')
      .map(describeEntry),
    subjects: read.design.subjects.map(({ subject }) => subject),
    gaps: gaps.map(describeEntry).join('\n'),
  };
}

test('a plain sheet needs no remark', async () => {
  expect(await imported(['name="A"', TITLES + PAID], ['name="Empty"', ''])).toMatchObject({
    subjects: ['orders.paid'],
    gaps: '',
  });
});

test('a hidden sheet, and a sheet without subjects, are named', async () => {
  const { gaps } = await imported(
    ['name="Old &amp; gone" state="hidden"', TITLES + PAID],
    ['name="Notes"', row(1, text('A1', 'Ask Ann'))],
  );

  expect(gaps).toContain('Assumed, Old & gone: The sheet is hidden');
  expect(gaps).toContain('Left out, Notes: Jetlab finds no column');
});

test('a cell that is struck through is left out', async () => {
  const { subjects, gaps } = await imported(['name="A"', TITLES + PAID + row(5, text('B5', 'orders.old', 1))]);

  expect(subjects).toEqual(['orders.paid']);
  expect(gaps).toContain('struck through: B5');
});

test.each([
  [row(4, text('B4', 'a.b'), ' hidden="1"'), 'hidden rows like the others: 4'],
  [row(4, `${text('B4', 'a.b')}<c r="C4" s="2"><v>2</v></c>`), 'their format: C4'],
  [row(4, text('B4', 'a.b', 5)), 'their format: B4'],
  [row(4, '<c r="B4"><f>B3&amp;".v2"</f></c>'), 'saved result: B4'],
  [row(4, '<c r="B4" t="e"><f>X</f><v>#REF!</v></c>'), 'saved result: B4'],
])('what a cell shows otherwise than it is saved is named: %#', async (more, said) => {
  expect((await imported(['name="A"', TITLES + PAID + more])).gaps).toContain(said);
});

test('a long number keeps its digits, and leading zeros and dates are named', async () => {
  const number = (at: number, value: string, style = 0) =>
    row(at, `<c r="B${at}" s="${style}"><v>${value}</v></c>${text(`C${at}`, '9')}`);
  const rows = number(4, '1234567890123456789') + number(5, '7', 3) + number(6, '47882', 4);
  const { subjects, gaps } = await imported(['name="A"', TITLES + PAID + rows]);

  expect(subjects).toEqual(['orders.paid', '1234567890123456789', '7', '2031-02-03']);
  expect(gaps).toMatch(/leading zeros of their format: B5/);
  expect(gaps).toContain('line 6: A cell has a date');
});

test('a remark about a name says its sheet', async () => {
  const { gaps } = await imported(['name="A"', TITLES + PAID], ['name="B"', TITLES + row(3, text('B3', 'a.$ENV.b'))]);

  expect(gaps).toContain('Assumed, B, line 3');
  expect(gaps).not.toContain('Assumed, line');
});

test('a hidden column is named', async () => {
  const { gaps } = await imported(['name="A"', TITLES + PAID, '<cols><col min="3" max="16384" hidden="1"/></cols>']);

  expect(gaps).toContain('hidden columns like the others: Message size (bytes).');
});

test('a cell that is saved as a number has a decimal point, whatever the texts beside it have', async () => {
  const rows = [text('B1', 'Rate (msg/s)'), '<c r="B2"><v>1.125</v></c>', text('B3', '0,5'), text('B4', '7', 1)].map(
    (cell, at) => row(at + 1, text(`A${at + 1}`, at === 0 ? 'Subject' : `a.n${at}`) + cell),
  );
  const { design, gaps } = await imported(['name="A"', rows.join('')]);

  expect(design.subjects[0]?.rate).toBeCloseTo(1.125, 1);
  expect(gaps).toBe('Left out, A: Jetlab takes nothing from cells with text that is struck through: B4.');
});

test.each([
  ['name="Deprecated"', '', 'By its name'],
  ['name="A"', '<conditionalFormatting><cfRule dxfId="0"/></conditionalFormatting>', 'Conditional formatting'],
])('rows that may be out of use are assumed: %s %s', async (name, rules, words) => {
  expect((await imported([name, TITLES + PAID, rules])).gaps).toContain(words);
});

test('an exponent is not joined to its number', async () => {
  const power = '<r><t>10</t></r><r><rPr><vertAlign val="superscript"/></rPr><t>3</t></r>';
  const cells = `${text('B3', 'a.b')}<c r="C3" t="inlineStr"><is>${power}</is></c>`;

  const { design, gaps } = await imported(['name="A"', TITLES + row(3, cells)]);

  expect(design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(gaps).toContain('superscript or subscript: C3');
});

test('the subjects of a stream count as taken', async () => {
  const rows = row(1, text('A1', 'Stream') + text('B1', 'Subjects')) + row(2, text('A2', 'ONE') + text('B2', 'a.b'));

  expect((await imported(['name="A"', rows], ['name="B"', ''])).taken).toEqual([
    'Taken, A, line 2: stream ONE',
    'Taken, A, line 2: subject a.b',
  ]);
});

test('a sheet whose only subject is left out is refused with that reason', async () => {
  await expect(imported(['name="A"', TITLES + row(3, text('B3', 'a.b', 1))])).rejects.toThrow('struck through: B3');
});
