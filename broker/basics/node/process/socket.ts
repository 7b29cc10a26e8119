/** A connection on loopback, by the port of the client and that of the listener. */
export interface Dialed {
  from: number;
  to: number;
}

/** A process, and the pid of the leader of its group. */
export interface Owner {
  pid: number;
  group: number;
}
