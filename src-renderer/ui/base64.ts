// The contract transfers bytes as base64.
export { fromBase64 as bytesOf, toBase64 as base64Of } from '@exodus/bytes/base64.js';
