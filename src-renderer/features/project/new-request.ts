import { useDrafts, useMockDrafts } from './drafts.ts';

const FIRST_TEXT = `jetlab: request
subject: orders.{{orderId}}.created
variables: { orderId: '{{uuid}}' }
body:
  id: '{{orderId}}'
`;

export const FIRST_MOCK = `jetlab: mock
name: Payments
subject: payments.charge
answers:
  - body: { paymentId: '{{uuid}}' }
`;

/** Creates a draft request under a free name, and returns its path. It becomes a file when it is saved. */
export function newRequest(taken: readonly string[], name = 'request', text = FIRST_TEXT): string {
  const path = freePath(taken, name);
  useDrafts.getState().change(path, { text, base: null });
  return path;
}

/** Like `newRequest`, for a mock. */
export function newMock(taken: readonly string[]): string {
  const path = freePath(taken, 'mock');
  useMockDrafts.getState().change(path, { text: FIRST_MOCK, base: null });
  return path;
}

/** The path for a name that the user has typed, with or without its extension; `null` if it is empty. */
export function typedPath(text: string): string | null {
  const name = text.trim();
  if (name === '') return null;
  return /\.ya?ml$/i.test(name) ? name : `${name}.yaml`;
}

function freePath(taken: readonly string[], name: string): string {
  let path = `${name}.yaml`;
  for (let n = 2; taken.includes(path); n += 1) path = `${name}-${n}.yaml`;
  return path;
}
