import { assetsCode } from '#features/codegen/model/config/index.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';
import type { Design } from '../document.ts';
import { consumerWire, wire } from '../wire-config.ts';

type Tool = 'cli' | 'nack' | 'terraform';

/**
 * Exports the streams and consumers of a design as code for a tool. Running that code has the same result as applying
 * the design in Jetlab; for example, a consumer without an ack policy gets explicit acks.
 */
export function assets(design: Design, tool: Tool): string {
  const others = design.mappings.length + design.roles.length;
  const note = others === 0 ? '' : '# Mappings and users are set in the servers: see the export of server.conf.\n';
  if (design.streams.length === 0 && design.consumers.length === 0) return `# The design has no stream.\n${note}`;
  return codeOf(design, tool).text + note;
}

/** The fields of a design that the tool cannot set. Its export has a comment for each. */
export function unsetFields(design: Design, tool: Tool): string[] {
  return design.streams.length + design.consumers.length === 0 ? [] : [...new Set(codeOf(design, tool).missing)];
}

function codeOf(design: Design, tool: Tool) {
  return assetsCode(
    design.streams.map((stream) => wire(stream) as StreamConfig),
    design.consumers.map((consumer) => ({
      stream: consumer.stream,
      config: { ack_policy: 'explicit', ...consumerWire(consumer) },
    })),
    tool,
  );
}
