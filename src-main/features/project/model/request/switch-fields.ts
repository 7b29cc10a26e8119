import type { Unknown } from './ignored-fields.ts';

const TURNS_OFF = /^(?:is)?(?:skip(?:ped|if|when|unless)?|disabled?|ignored?)$/;
const TURNS_ON = /^(?:is)?(?:enabled?|active)$/;

const plainName = (name: string): string => name.toLowerCase().replaceAll(/[-_]/g, '');

/** Whether other tools switch steps on or off with a field. */
export function isSwitch({ name }: Unknown): boolean {
  return [TURNS_OFF, TURNS_ON, /^only$/].some((pattern) => pattern.test(plainName(name)));
}

/**
 * Returns an error message for a field with which other tools switch steps off, such as `skip: true`. Returns `null`
 * for any other field, and for a value that switches nothing off, such as `skip: false`.
 */
export function errorOfSwitch({ name, value }: Unknown): string | null {
  const word = plainName(name);
  // `String` throws for a number that keeps its digits, such as `1.0`.
  const written = typeof value === 'string' ? value : JSON.stringify(value);
  const isYes = /^(?:true|yes|on|1)$/i.test(written);
  const isNo = /^(?:false|no|off|0)$/i.test(written);
  if (word === 'only' && !isNo)
    return `Jetlab does not know the field ${name}, and would send the other steps and files too. Remove it, and run a file that has only what you want to send`;
  return (TURNS_OFF.test(word) && !isNo) || (TURNS_ON.test(word) && !isYes)
    ? `Jetlab does not know the field ${name}, and would send what it should switch off. Comment the step out, or move the file out of the folder`
    : null;
}
