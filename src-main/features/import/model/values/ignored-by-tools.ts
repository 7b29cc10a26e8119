import { fields, items, type Fields } from '../imported-design.ts';
import { reason, type Reason } from '../remarks/remark.ts';

/** A setting that a tool accepts, but does not pass on to the server in some configurations. */
interface Rule {
  /** The path of the setting in wire format. */
  field: string;
  /** When the tool ignores the setting, worded as the end of a sentence, such as "for a push consumer". */
  where: string;
  applies(config: Fields): boolean;
}

const isPush = (config: Fields): boolean => Boolean(config['deliver_subject']);
const ofPush = (field: string): Rule => ({ field, where: 'for a push consumer', applies: isPush });
const ofPull = (field: string): Rule => ({ field, where: 'for a pull consumer', applies: (config) => !isPush(config) });
const ofStart = (field: string, policy: string): Rule => ({
  field,
  where: 'with this deliver policy',
  applies: (config) => config['deliver_policy'] !== policy,
});

const RULES = {
  // natscli, cli/consumer_command.go
  'the nats command': [
    ofPush('max_waiting'),
    ofPull('flow_control'),
    { field: 'max_deliver', where: 'without acks', applies: (config) => config['ack_policy'] === 'none' },
  ],
  // terraform-provider-jetstream, jetstream/util.go and resource_jetstream_consumer.go
  'the provider': [
    ofPush('max_waiting'),
    ofPull('deliver_group'),
    {
      field: 'filter_subject',
      where: 'beside filter_subjects',
      applies: (config) => items(config['filter_subjects']).length > 0,
    },
    {
      field: 'placement.tags',
      where: 'without placement_cluster',
      applies: (config) => !fields(config['placement'])['cluster'],
    },
    { field: 'mirror_direct', where: 'without a mirror', applies: (config) => !config['mirror'] },
    { field: 'republish', where: 'without republish_source', applies: (config) => !fields(config['republish'])['src'] },
  ],
  // nack, internal/controller/consumer_controller.go
  NACK: [
    ofStart('opt_start_seq', 'by_start_sequence'),
    ofStart('opt_start_time', 'by_start_time'),
    {
      field: 'priority_groups',
      where: 'without a priorityPolicy',
      applies: (config) => (config['priority_policy'] ?? 'none') === 'none',
    },
  ],
} satisfies Record<string, Rule[]>;

/**
 * Removes the settings that a tool would not pass on to the server, so that the design matches what the tool creates.
 *
 * @param problems an output: gets a description of each removed setting
 */
export function withoutIgnored(tool: keyof typeof RULES, given: Fields, problems: Reason[]): Fields {
  const config = { ...given };
  for (const { field, where, applies } of RULES[tool]) {
    const [outer = '', inner] = field.split('.');
    const { [inner ?? '']: part, ...others } = fields(config[outer]);
    const value = inner === undefined ? config[outer] : part;
    if (!value || value === -1 || (Array.isArray(value) && value.length === 0) || !applies(given)) continue;
    problems.push(reason('ignored-by-tool', { field, tool, where }));
    if (inner === undefined || Object.keys(others).length === 0) delete config[outer];
    else config[outer] = others;
  }
  return config;
}
