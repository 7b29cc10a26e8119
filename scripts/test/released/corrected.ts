/** A change to a test of the release. The rest of that test still runs. */
interface Correction {
  /** The path of the test in the released commit. */
  file: string;
  was: string;
  now: string;
  /** Why the released text was wrong. */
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

/** Races in the release's own tests, which fail on any build now and then. These changes touch no assertion. */
export const RACES: readonly Correction[] = [
  {
    file: 'src-main/features/diagnosis/cli/during-watch.server.test.ts',
    was: 'const watching = ',
    now: `const watching = name === 'OVERRUN' ? lab.connection.subscribe('$JS.API.STREAM.MSG.GET.OVERRUN', { max: 2 }) : `,
    reason: 'The messages could be removed before Jetlab had seen them wait.',
  },
];
