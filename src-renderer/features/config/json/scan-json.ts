/** The position of one value in a JSON text. The end offset is not included. */
export interface JsonPosition {
  /** Names and indexes from the root, joined by dots: `mirror.external.api`. */
  path: string;
  key: { from: number; to: number } | null;
  value: { from: number; to: number };
}

/** What belongs at the cursor's position: a key, a value, or nothing that can be completed. */
export type JsonSpot =
  | { at: 'key'; parent: string; from: number; isQuoted: boolean }
  | { at: 'value'; path: string; from: number }
  | { at: 'other' };

export interface JsonScan {
  /** The position of every value that could be scanned, also in an incomplete text. */
  positions: JsonPosition[];
  spot: JsonSpot;
  /** Position of the first error, or the end of an incomplete text; `null` for valid JSON. */
  fault: number | null;
}

/** The maximum nesting depth to scan. It is deeper than any configuration, and guards against hostile texts. */
const MAX_DEPTH = 32;

interface Frame {
  kind: 'object' | 'array';
  path: string;
  index: number;
  key: { name: string; from: number; to: number } | null;
  from: number;
  /** The token that the scanner expects next. */
  expects: 'key' | 'colon' | 'value' | 'comma';
  /** True until the scanner has seen a member or a comma in this object or array. */
  isEmpty: boolean;
}

const TOKEN = /\s+|"(?:[^"\\\n]|\\.)*"?|[{}[\],:]|[^\s{}[\],:"]+/gy;

/**
 * Scans a JSON text that may be incomplete, for the positions of its values and for what the user is typing at
 * `cursor`. Never throws; JSON.parse decides whether the text is valid. jsonc-parser is not used because it recurses
 * without a limit, and reports some errors at different columns.
 */
export function scanJson(text: string, cursor = -1): JsonScan {
  const positions: JsonPosition[] = [];
  const frames: Frame[] = [];
  let spot: JsonSpot = { at: 'other' };
  let fault: number | null = null;
  let isWhole = false;
  let at = 0;
  TOKEN.lastIndex = 0;

  const top = () => frames.at(-1);
  const pathOf = (frame: Frame | undefined) =>
    !frame ? '' : joined(frame.path, frame.kind === 'array' ? String(frame.index) : (frame.key?.name ?? ''));
  const checkCursor = (from: number, to: number, isQuoted: boolean) => {
    if (cursor < from || cursor > to) return;
    const frame = top();
    if (frame?.expects === 'key') spot = { at: 'key', parent: frame.path, from, isQuoted };
    else if (frame?.expects === 'value') spot = { at: 'value', path: pathOf(frame), from };
    else spot = { at: 'other' };
  };
  const take = (from: number, to: number) => {
    const frame = top();
    if (!frame) return;
    positions.push({
      path: pathOf(frame),
      key: frame.kind === 'object' && frame.key ? { from: frame.key.from, to: frame.key.to } : null,
      value: { from, to },
    });
    frame.expects = 'comma';
  };

  for (let match = TOKEN.exec(text); match; match = TOKEN.exec(text)) {
    const [token] = match;
    const from = at;
    at = TOKEN.lastIndex;
    const frame = top();
    if (!/^\s/.test(token) && !(frame ? fits(token, frame) : !isWhole && fitsRoot(token))) fault ??= from;
    if (/^\s/.test(token)) {
      if (cursor > from && cursor <= at) checkCursor(cursor, cursor, false);
      continue;
    }
    if (token.startsWith('"')) {
      if (cursor > from && cursor <= at && !(cursor === at && token.length > 1 && token.endsWith('"')))
        checkCursor(from, at, true);
      if (frame?.expects === 'key') {
        frame.key = { name: unquoted(token), from, to: at };
        frame.expects = 'colon';
      } else take(from, at);
      continue;
    }
    if (token === '{' || token === '[') {
      if (frames.length >= MAX_DEPTH) break;
      const kind = token === '{' ? 'object' : 'array';
      frames.push({
        kind,
        path: pathOf(frame),
        index: 0,
        key: null,
        from,
        expects: kind === 'object' ? 'key' : 'value',
        isEmpty: true,
      });
      if (cursor === at) checkCursor(cursor, cursor, false);
    } else if (token === '}' || token === ']') {
      const closed = frames.pop();
      if (closed) take(closed.from, at);
      isWhole = frames.length === 0;
    } else if (token === ',') {
      if (frame?.kind === 'array') frame.index += 1;
      if (frame) {
        frame.isEmpty = false;
        frame.key = null;
        frame.expects = frame.kind === 'object' ? 'key' : 'value';
      }
      if (cursor === at) checkCursor(cursor, cursor, false);
    } else if (token === ':') {
      if (frame) frame.expects = 'value';
      if (cursor === at) checkCursor(cursor, cursor, false);
    } else {
      if (cursor > from && cursor <= at) checkCursor(from, at, false);
      take(from, at);
    }
  }
  if (fault === null && (frames.length > 0 || !isWhole)) fault = text.length;
  return { positions: positions, spot, fault };
}

function fits(token: string, frame: Frame): boolean {
  switch (token[0]) {
    case '{':
    case '[':
      return frame.expects === 'value';
    case '}':
      return frame.kind === 'object' && (frame.expects === 'comma' || (frame.expects === 'key' && frame.isEmpty));
    case ']':
      return frame.kind === 'array' && (frame.expects === 'comma' || (frame.expects === 'value' && frame.isEmpty));
    case ',':
      return frame.expects === 'comma';
    case ':':
      return frame.expects === 'colon';
    case '"':
      return token.length > 1 && token.endsWith('"') && (frame.expects === 'key' || frame.expects === 'value');
    default:
      return frame.expects === 'value' && /^(?:true|false|null|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)$/.test(token);
  }
}

function fitsRoot(token: string): boolean {
  return token === '{' || token === '[';
}

function joined(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`;
}

function unquoted(token: string): string {
  try {
    return JSON.parse(token) as string;
  } catch {
    return token.replaceAll('"', '');
  }
}
