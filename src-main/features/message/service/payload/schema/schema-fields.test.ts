import { expect, test } from 'vitest';
import { choicesAsWritten } from '../../../model/payload-schema.ts';
import { schemaFields } from './schema-fields.ts';

const LONG = '1234567890123456789';

test.each([
  [`[1.10,${LONG},{"id":${LONG}}]`, ['1.10', LONG], `[1.10,${LONG},{"id":${LONG}}]`],
  ['[1,0.5]', ['1.0', '1', '.5'], '[1,0.5]'],
  [`[${LONG}]`, [], '[]'],
  [`[${LONG},1234567890123456788]`, [LONG, '1234567890123456788'], '[]'],
])('the enum %s in a file with the numbers %j offers %s', (values, numbers, offered) => {
  const schema: unknown = JSON.parse(`{"properties":{"k":{"enum":${values}}}}`);

  const fields = schemaFields({ schema, numbers, shared: {}, uri: 'file:///schema', files: {} });

  expect(JSON.stringify(fields.flatMap(choicesAsWritten))).toBe(offered);
});
