import type { Connection } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call/call-log.ts';
import type { CallReader } from '../call/read/call-reader.ts';
import type { CallRecord, Client } from '../call/record.ts';

/** What a tap gives to the stages that change the frames of its connection. */
export interface TapParts {
  log: CallLog;
  client: Client;
  connection: Connection;
  reader: CallReader;
  /** Writes whole frames to the program. */
  insert: (frames: Buffer) => void;
  /** Writes whole frames to the server. Do not call it while deciding on a frame of the program. */
  send: (frames: Buffer) => void;
  /** Called when a frame that was held back, or that Jetlab has made, reaches the program. */
  arrived: (call: CallRecord) => void;
}
