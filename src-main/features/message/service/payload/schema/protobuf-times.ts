/** How a well-known type is written as a text in Protobuf's JSON form. */
interface TextForm {
  example: string;
  /** Returns the fields of the message; `null` if the text does not have this form. */
  read(text: string): { seconds: string; nanos: number } | null;
}

const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)$/;
const DURATION = /^(-?)(\d{1,12})(?:\.(\d{1,9}))?s$/;

const TIMESTAMP_FORM: TextForm = {
  example: 'a time such as 2025-01-31T12:00:00Z',
  read(text) {
    const [, local, fraction = '', zone] = TIME.exec(text) ?? [];
    const millis = Date.parse(`${local}${zone}`);
    // Reject dates that do not exist: `Date` would accept February 30 as a day in March.
    if (Number.isNaN(millis) || !new Date(`${local}Z`).toISOString().startsWith(`${local}`)) return null;
    return { seconds: String(millis / 1_000), nanos: Number(fraction.padEnd(9, '0')) };
  },
};

const DURATION_FORM: TextForm = {
  example: 'a number of seconds such as 1.5s',
  read(text) {
    const [, sign, whole, fraction = ''] = DURATION.exec(text) ?? [];
    return whole === undefined
      ? null
      : { seconds: `${sign}${whole}`, nanos: Number(`${sign}${fraction.padEnd(9, '0')}`) };
  },
};

/** The text form of a message type, by its full name; `undefined` if it has none. */
export function textFormOf(type: string): TextForm | undefined {
  const name = /^\.?google\.protobuf\.(\w+)$/.exec(type)?.[1];
  return name === 'Timestamp' ? TIMESTAMP_FORM : name === 'Duration' ? DURATION_FORM : undefined;
}
