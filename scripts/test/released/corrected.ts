/** An assertion of the release that expected a wrong result. The rest of its test still runs. */
interface Correction {
  /** The path of the test in the released commit. */
  file: string;
  was: string;
  now: string;
  /** Why the released result was wrong. */
  reason: string;
}

/** Every difference between the release and the present build that its tests see. Any other is a break: mend it. */
export const CORRECTED: readonly Correction[] = [
  {
    file: 'src-main/features/project/cli/project.server.test.ts',
    was: String.raw`expect({ code, out }).toEqual({ code: 1, out: '' });
  expect(err).toMatch(/off\.yaml has mistakes\. Line 4.*skip.*ids\.yaml has mistakes\. Line 5.*sent twice/s);`,
    now: String.raw`expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(/off\.yaml.*line 4.*skip.*ids\.yaml.*line 5.*sent twice.*good\.yaml/s);`,
    reason: 'One faulty request kept all others from running. It fails alone now, with the same exit code.',
  },
];
