import { expect, test } from 'vitest';
import { reportsFailure } from './reply-error.ts';

test.each(['{"ok":false}', '{"err":{"status":"error"}}', '{"errors":["x"]}', '{"status":503}', 'ERROR: timeout'])(
  '%s reports a failure',
  (payload) => expect(reportsFailure(payload)).toBe(true),
);

test.each(['{"error":null}', '{"err":""}', '{"errors":[]}', '{"status":200}', 'errand booked', '12'])(
  '%s reports none',
  (payload) => expect(reportsFailure(payload)).toBe(false),
);
