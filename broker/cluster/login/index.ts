/** How Jetlab's clients log in to any NATS server. */
export { clientOptions, loginAnswer, LoginMessage, NO_LOGIN, type Login } from './login.ts';
export { withSafeClose } from './safe-close.ts';
export { RawClient, type DialOutcome } from './raw-client.ts';
