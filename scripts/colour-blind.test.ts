import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

/** The text of tokens.css, which defines the colours of states for each theme. */
const tokens = readFileSync(new URL('../src-renderer/styles/tokens.css', import.meta.url), 'utf8');
const dark = tokens.slice(tokens.indexOf("[data-theme='dark']"));
const light = tokens.slice(0, tokens.indexOf("[data-theme='dark']"));

type Rgb = [red: number, green: number, blue: number];

function token(theme: string, name: string): Rgb {
  const hex = new RegExp(`--${name}: #([0-9a-f]{6})`).exec(theme)?.[1];
  if (hex === undefined) throw new Error(`--${name} is no colour of tokens.css`);
  return [0, 2, 4].map((at) => Number.parseInt(hex.slice(at, at + 2), 16) / 255) as Rgb;
}

const toLinear = (value: number) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);

/**
 * Matrices that convert a linear RGB colour to what people without red cones (protan) or green cones (deutan) see
 * (Viénot, Brettel and Mollon 1999).
 */
const EYES: Record<string, [Rgb, Rgb, Rgb]> = {
  protan: [
    [0.11238, 0.88762, 0],
    [0.11238, 0.88762, 0],
    [0.00401, -0.00401, 1],
  ],
  deutan: [
    [0.29275, 0.70725, 0],
    [0.29275, 0.70725, 0],
    [-0.02234, 0.02234, 1],
  ],
};

/** Returns the CIE lightness (0 to 100) of a colour as seen with the colour blindness `eye`, a key of `EYES`. */
function lightness(colour: Rgb, eye: string): number {
  const linear = colour.map(toLinear);
  const rows = EYES[eye] ?? [];
  const [red = 0, green = 0, blue = 0] = rows.map((row) =>
    row.reduce((sum, part, i) => sum + part * (linear[i] ?? 0), 0),
  );
  const y = Math.max(0, 0.2126 * red + 0.7152 * green + 0.0722 * blue);
  return y > 0.008856 ? 116 * Math.cbrt(y) - 16 : 903.3 * y;
}

describe.each([
  ['light', light],
  ['dark', dark],
])('in the %s theme', (_, theme) => {
  test.each(
    Object.keys(EYES).flatMap((eye) => [
      [eye, 'late', 'down'],
      [eye, 'fault', 'tolerant'],
    ]),
  )('with %s vision, the colours %s and %s differ in lightness', (eye = '', first = '', second = '') => {
    const [a, b] = [first, second].map((name) => lightness(token(theme, name), eye));

    expect(Math.abs((a ?? 0) - (b ?? 0))).toBeGreaterThan(6);
  });
});
