import { commandError } from './command-errors.ts';
import { JetlabError } from './errors.ts';
import { natsError } from './nats-errors.ts';
import { translateServerError, type RequestContext, type ServerError } from './server-errors.ts';

const NO_RESPONDERS = new Set(['JetStreamNotEnabled', 'NoResponders', 'NoRespondersError']);
const DISCONNECTED = new Set([
  'ClosedConnectionError',
  'ConnectionClosedError',
  'DrainingConnectionError',
  'ConnectionError',
  'ProtocolError',
]);
const REFUSED_BY_CLIENT = new Set(['InvalidNameError', 'InvalidSubjectError', 'InvalidArgumentError']);

/**
 * Turns an error of the `@nats-io` client into a JetlabError. Recognises the error by its class name, because this
 * layer does not import the client. The client's message "jetstream is not enabled" is misleading. The client uses that
 * message for every request without responders, which also happens when there is no leader, when no stream has the
 * subject, or when the only replica is down.
 */
export function translateClientError(error: unknown, context: RequestContext): JetlabError {
  if (error instanceof JetlabError) return error;
  const refusal = refusalOf(error);
  if (refusal !== null) return translateServerError(refusal, context);
  const denied = permissionOf(error);
  if (denied !== null) return natsError('not-permitted', denied);
  const names = namesOf(error);
  const cause = { cause: error instanceof Error ? error.message : String(error) };
  if (names.some((name) => NO_RESPONDERS.has(name)) || isStatus503(error)) {
    return natsError('no-leader', { asset: context.group ?? context.stream ?? context.request }, cause);
  }
  if (names.includes('TimeoutError')) {
    const { request, timeoutMs: ms = 0, isRead = false } = context;
    return natsError('server-timeout', { request, ms, isRead }, cause);
  }
  // A request that is waiting when its connection closes gets a plain RequestError.
  const isCutOff = names.includes('RequestError') && cause.cause === 'connection closed';
  if (isCutOff || names.some((name) => DISCONNECTED.has(name))) {
    return natsError('server-disconnected', { request: context.request }, cause);
  }
  if (names.some((name) => REFUSED_BY_CLIENT.has(name))) {
    return natsError('invalid-config', { field: context.field ?? null, reason: cause.cause }, cause);
  }
  return commandError('unexpected', { name: context.request, text: cause.cause }, { cause: error });
}

/**
 * Returns the server's error object from a `JetStreamApiError` or a related error, which provides it through its
 * `apiError` method.
 */
function refusalOf(error: unknown): ServerError | null {
  if (!(error instanceof Error) || !('apiError' in error) || typeof error.apiError !== 'function') return null;
  const inner: unknown = (error.apiError as () => unknown).call(error);
  return isServerError(inner) ? inner : null;
}

/**
 * Finds a permission violation in the `cause` chain of an error. The NATS client reports it only as a cause, not in the
 * request's error itself.
 */
function permissionOf(error: unknown): { operation: string; subject: string } | null {
  for (let at: unknown = error, depth = 0; at instanceof Error && depth < 5; at = at.cause, depth += 1) {
    if (at.name !== 'PermissionViolationError') continue;
    const { operation, subject } = at as Error & { operation?: unknown; subject?: unknown };
    return { operation: String(operation), subject: String(subject) };
  }
  return null;
}

/** Whether a value has the format of the `error` field in a JetStream API response. */
export function isServerError(value: unknown): value is ServerError {
  if (typeof value !== 'object' || value === null) return false;
  const { code, err_code, description } = value as Partial<Record<keyof ServerError, unknown>>;
  return typeof code === 'number' && typeof err_code === 'number' && typeof description === 'string';
}

function isStatus503(error: unknown): boolean {
  return error instanceof Error && error.name === 'JetStreamStatusError' && 'code' in error && error.code === 503;
}

/** The class names of the error and of its causes, outermost first. */
function namesOf(error: unknown): string[] {
  const names: string[] = [];
  for (let at: unknown = error, depth = 0; at instanceof Error && depth < 5; at = at.cause, depth += 1) {
    names.push(at.name);
  }
  return names;
}
