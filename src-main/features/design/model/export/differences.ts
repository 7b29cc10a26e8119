import { isExact } from '#basics/text/exact-json.ts';
import { passwordVariable } from '#broker/cluster/access/model/roles.ts';
import type { Design } from '../document.ts';
import { accountName, accountsOf } from '../isolation/accounts.ts';
import { consumerPath } from '../system/consumer-readers.ts';
import { unsetFields } from './assets.ts';
import type { ExportFormat } from './index.ts';

/** Says what an export for a server or its tools lacks of the design, and what it adds. */
export function differencesOfExport(design: Design, format: ExportFormat): string[] {
  if (format === 'server-conf') {
    const isUnnamed = accountsOf(design).some(({ name }) => name === '');
    const ofName = `The account is named ${accountName(design)}, after the design. It does not get the streams that a server has under another name.`;
    const shared = [...Map.groupBy(design.roles, ({ name }) => passwordVariable(name))]
      .filter(([, roles]) => roles.length > 1)
      .map(([variable, roles]) => `${roles.map(({ name }) => name).join(' and ')} get one password, from ${variable}.`);
    return [...(isUnnamed ? [ofName] : []), ...shared, 'The export enables JetStream for each account.'];
  }
  if (format === 'asyncapi' && hasLongNumber([design.subjects, design.schemas]))
    return ['A number above 2^53 in a schema or an example can lack its last digits.'];
  if (format !== 'nack' && format !== 'terraform') return [];
  const unset = unsetFields(design, format);
  const ephemeral = format === 'terraform' ? design.consumers.filter(({ durable_name }) => !durable_name) : [];
  return [
    ...(unset.length > 0 ? [`The export lacks values of ${unset.join(', ')}. Its comments say where.`] : []),
    ...ephemeral.map((one) => `The export lacks ${consumerPath(one)}: the provider creates only durable consumers.`),
  ];
}

function hasLongNumber(value: unknown): boolean {
  if (typeof value === 'number') return !isExact(value);
  return typeof value === 'object' && value !== null && Object.values(value).some(hasLongNumber);
}
