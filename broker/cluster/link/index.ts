/** Links: the TCP proxies between the servers, and in front of them. */
export type { Connection } from './connection.ts';
export type { Frame } from './frame.ts';
export { FrameReader } from './frame-reader.ts';
export { parseJson, type ConnectInfo } from './connect-info.ts';
export { FrameFilter, type FrameAction } from './frame-filter.ts';
export { CHECKED_ORIGIN, type Admission } from './handshake/handshake.ts';
export { Link, type ClientListeners } from './link.ts';
export { LoginPorts, type PortLogin } from './login-ports.ts';
export type { MakeStage, Sink, Stage } from './stage.ts';
export { websocketReader } from './websocket-reader.ts';
export { Buckets } from './stages-for.ts';
export { FREE, type Direction, type FlowShape, type LinkMode, type LinkSpec, type LinkStats } from './link-mode.ts';
