import { SYSTEM_SUBJECTS } from './advisory.ts';
import { NodeConnections, type SessionOptions } from './node-connections.ts';

/**
 * Jetlab's connections to the system account, one to each node. They use the server's own port and not a proxy, so they
 * also reach an isolated node. The session reports elections, lost quorum, shutdowns and lame duck mode, and sends the
 * requests that only the system account may send. The system account cannot use JetStream (error 10039).
 */
export class SystemSession extends NodeConnections {
  constructor(options: SessionOptions) {
    super({ ...options, name: 'jetlab-system', subjects: SYSTEM_SUBJECTS });
  }
}
