import { isExactNumber } from '#basics/text/exact-json.ts';

/** How a well-known type is written as a text in Protobuf's JSON form. */
interface TextForm {
  example: string;
  /** Returns the fields of the message; `null` if the text does not have this form. */
  read(text: string): { seconds: string; nanos: number } | null;
}

const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)$/;
const DURATION = /^(-?)(\d{1,12})(?:\.(\d{1,9}))?s$/;
/** The range of a Duration: 10,000 years. */
const MAX_SECONDS = 315_576_000_000;
const [FIRST_TIME, LAST_TIME] = [Date.parse('0001-01-01T00:00:00Z'), Date.parse('9999-12-31T23:59:59Z')];

const TIMESTAMP_FORM: TextForm = {
  example: 'a time such as 2025-01-31T12:00:00Z',
  read(text) {
    const [, local, fraction = '', zone] = TIME.exec(text) ?? [];
    const millis = Date.parse(`${local}${zone}`);
    // Reject dates that do not exist: `Date` would accept February 30 as a day in March.
    if (Number.isNaN(millis) || !new Date(`${local}Z`).toISOString().startsWith(`${local}`)) return null;
    if (millis < FIRST_TIME || millis > LAST_TIME) return null;
    return { seconds: String(millis / 1_000), nanos: Number(fraction.padEnd(9, '0')) };
  },
};

const DURATION_FORM: TextForm = {
  example: 'a number of seconds such as 1.5s',
  read(text) {
    const [, sign, whole, fraction = ''] = DURATION.exec(text) ?? [];
    return whole === undefined || Number(whole) > MAX_SECONDS
      ? null
      : { seconds: `${sign}${whole}`, nanos: Number(`${sign}${fraction.padEnd(9, '0')}`) };
  },
};

/** The text form of a message type, by its full name; `undefined` if it has none. */
export function textFormOf(type: string): TextForm | undefined {
  const name = wellKnownName(type);
  return name === 'Timestamp' ? TIMESTAMP_FORM : name === 'Duration' ? DURATION_FORM : undefined;
}

/** Returns the name of a well-known type without its package; empty for any other type. */
export function wellKnownName(type: string | null): string {
  return /^\.?google\.protobuf\.(\w+)$/.exec(type ?? '')?.[1] ?? '';
}

/** Whether a type wraps one scalar. Protobuf's JSON form writes only that scalar. */
export function isWrapper(type: string | null): boolean {
  return /^(?:Double|Float|U?Int(?:32|64)|Bool|String|Bytes)Value$/.test(wellKnownName(type));
}

/** Whether a type holds free JSON. */
export function holdsJson(type: string | null): boolean {
  return ['Struct', 'ListValue', 'Value'].includes(wellKnownName(type));
}

/** Returns the fields of the `Struct`, `ListValue` or `Value` that holds this JSON. */
export function fieldsOfJson(type: string, json: unknown): Record<string, unknown> {
  const name = wellKnownName(type);
  if (name === 'Struct') return { fields: json };
  if (name === 'ListValue') return { values: json };
  if (json === null) return { nullValue: 0 };
  if (Array.isArray(json)) return { listValue: json };
  if (typeof json === 'number' || isExactNumber(json)) return { numberValue: json };
  if (typeof json === 'string') return { stringValue: json };
  return typeof json === 'boolean' ? { boolValue: json } : { structValue: json };
}
