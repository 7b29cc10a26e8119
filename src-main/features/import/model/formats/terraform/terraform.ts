import type { ImportFormat } from '../../imported-design.ts';
import { listRemark, reason, remark } from '../../remarks/remark.ts';
import { addBindings } from '../rabbitmq/rabbitmq-bindings.ts';
import { ESCAPED_OPENING, type HclValue } from './hcl-values.ts';
import { readHcl, type HclBlock } from './hcl.ts';
import { isOfDesigns, ResourceReader } from './terraform-resources.ts';

const RESOURCE = /^\s*(?:resource|module|variable|locals|provider|data)\b[^\n={]*\{/m;

/**
 * Imports from Terraform: streams, consumers and buckets of the JetStream provider, and topics and bindings of the
 * providers for Kafka, RabbitMQ and others. Values that the files do not define, such as variables without a default,
 * stay unresolved.
 */
export const importTerraform: ImportFormat = (source) => {
  if (!RESOURCE.test(source.text) || /^\s*[{[]/.test(source.text)) return null;
  const defaults = new Map<Pick<HclBlock, 'labels' | 'offset'>, HclValue>();
  const { blocks, errorAt } = readHcl(
    source.text,
    (variable, value) => defaults.set(variable, value),
    source.around.setVariables,
  );
  const resources = blocks.filter((block) => block.type === 'resource' && block.labels.length === 2);
  const reader = new ResourceReader(resources);
  const { found, streams, consumers, unused } = reader;
  if (errorAt !== null) found.remarks.push(remark('terraform-syntax', source.lineAt(errorAt)));
  for (const block of resources) reader.read(block, source.lineAt(block.offset));
  const modules = blocks.filter(({ type }) => type === 'module');
  for (const { labels, offset } of modules)
    found.leftOut(`module ${labels.join(' ')}`, source.lineAt(offset), reason('terraform-module'));
  addBindings(found, reader.bindings, reader.exchanges());
  if (streams.length + consumers.length + found.subjects.length === 0) {
    const hasOwn = modules.length > 0 || resources.some(({ labels }) => isOfDesigns(labels[0] ?? ''));
    if (!hasOwn) return null;
  }
  for (const { type, labels, offset } of blocks)
    if (!/^(?:resource|module|variable|locals|terraform)$/.test(type))
      unused.push([[type, ...labels].join(' '), source.lineAt(offset)]);
  // Report each default that the import used, because the user of Terraform can override any variable.
  for (const [{ labels, offset }, value] of defaults) {
    const isSecret = blocks.find((block) => block.offset === offset)?.attributes()['sensitive'] === true;
    const code = typeof value === 'object' || isSecret ? 'terraform-default' : 'variable-default';
    const shown = code === 'variable-default' ? JSON.stringify(value) : '';
    found.remarks.push(remark(code, source.lineAt(offset), { variable: `var.${labels[0]}`, value: shown }));
  }
  found.remarks.push(...listRemark('terraform-unused', unused));
  const imported = found.withConfigs('Terraform', source.name, streams, consumers);
  return source.text.includes('$${')
    ? (JSON.parse(JSON.stringify(imported).replaceAll(ESCAPED_OPENING, '${')) as typeof imported)
    : imported;
};
