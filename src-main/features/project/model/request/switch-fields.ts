import type { Unknown } from './ignored-fields.ts';

const TURNS_OFF = /^(?:is)?(?:skip(?:ped|if|when|unless)?|disabled?|ignored?)$/;
const TURNS_ON = /^(?:is)?(?:enabled?|active)$/;

const plainName = (name: string): string => name.toLowerCase().replaceAll(/[-_]/g, '');

const YES = /^(?:true|yes|on|1)$/i;
const NO = /^(?:false|no|off|0)$/i;

// `String` throws for a number that keeps its digits, such as `1.0`.
const writtenOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** Whether other tools switch a step or an answer off with this field and value, such as `skip: true`. */
export function switchesOff({ name, value }: Unknown): boolean {
  const [word, written] = [plainName(name), writtenOf(value)];
  return (TURNS_OFF.test(word) && !NO.test(written)) || (TURNS_ON.test(word) && !YES.test(written));
}

/** Returns an error message for a field with which other tools switch steps off, and `null` for any other field. */
export function errorOfSwitch(field: Unknown): string | null {
  const { name, value } = field;
  if (plainName(name) === 'only' && !NO.test(writtenOf(value)))
    return `Jetlab does not know the field ${name}, and would send the other steps and files too. Remove it, and run a file that has only what you want to send`;
  return switchesOff(field)
    ? `Jetlab does not know the field ${name}, and would send what it should switch off. Comment the step out, or move the file out of the folder`
    : null;
}
