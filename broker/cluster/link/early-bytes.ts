import type { Socket } from 'node:net';

/**
 * The most bytes that are buffered while the link is still connecting to its server. Beyond this, the sender has to
 * wait.
 */
const EARLY_LIMIT = 64 * 1024;

export interface EarlyBytes {
  /** Stops reading. Returns the received data, in order. The caller can use the socket again. */
  stop(): Buffer[];
}

/**
 * Buffers what arrives on a newly accepted socket while the link is still connecting to its server. Calls `onEnd` if
 * the peer closes the socket, which Node notices only while the socket is being read.
 */
export function readEarly(socket: Socket, onEnd: () => void): EarlyBytes {
  const chunks: Buffer[] = [];
  let size = 0;
  const onData = (chunk: Buffer): void => {
    chunks.push(chunk);
    size += chunk.length;
    if (size > EARLY_LIMIT) socket.pause();
  };
  socket.on('data', onData);
  socket.on('end', onEnd);
  return {
    stop: () => {
      socket.off('data', onData);
      socket.off('end', onEnd);
      return chunks;
    },
  };
}
