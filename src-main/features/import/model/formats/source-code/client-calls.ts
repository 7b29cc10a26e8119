import { listRemark, type NamedLine, type Remark } from '../../remarks/remark.ts';

/** Matches the calls with which the client libraries create and change streams, consumers and buckets. */
export const CLIENT_CALL =
  /(?<=[.>])(?:(?:add|create|update|(?:add|create|get)_?or_?(?:update|create))_?(?:stream|(?:push_?)?consumer|key_?value|object_?store)(?:_?async)?|(?:streams|consumers)\.(?:add|update)|views\.(?:kv|os)|CreateStoreAsync)(?=\()|\b(?:kvm|objm)\.create(?=\()/i;

/** Names the calls with which a program creates streams. Jetlab does not interpret source code, so it reads none of them. */
export function createdByProgram(code: string, firstLine = 1): Remark[] {
  const calls = code.split('\n').flatMap((text, at): NamedLine[] => {
    const call = /^\s*(?:\/\/|#|\*)/.test(text) ? null : CLIENT_CALL.exec(text.slice(0, 2_000));
    return call === null ? [] : [[call[0], firstLine + at]];
  });
  return listRemark('created-by-program', calls);
}
