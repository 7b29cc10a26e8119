import type { ViolationTarget } from '#features/design/model/lint/violation.ts';
import { useDesign, type Chosen } from './design-state.ts';

/**
 * Converts the part of the design that a lint violation points at to a selection; `null` if that part no longer exists.
 */
export function chosenOf(target: ViolationTarget): Chosen | null {
  switch (target.is) {
    case 'subject':
      return { kind: 'branch', path: target.subject };
    case 'branch':
      return { kind: 'branch', path: target.path };
    case 'placeholder':
      return { kind: 'placeholder', name: target.name };
    case 'stream':
      return { kind: 'stream', name: target.stream };
    case 'consumer':
      return { kind: 'consumer', stream: target.stream, name: target.consumer };
    case 'service':
      return { kind: 'service', name: target.service };
    case 'role':
      return { kind: 'role', name: target.role };
    case 'mapping': {
      const at =
        useDesign.getState().history?.design.mappings.findIndex((mapping) => mapping.subject === target.subject) ?? -1;
      return at < 0 ? null : { kind: 'mapping', at };
    }
  }
}
