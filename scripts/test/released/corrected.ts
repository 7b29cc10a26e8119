/** A change to a test of the release. The rest of that test still runs. */
interface Correction {
  /** The path of the test in the released commit. */
  file: string;
  was: string;
  now: string;
  /** Set if `was` may stand in the file several times. */
  isEverywhere?: true;
  /** Why the released text was wrong. */
  reason: string;
}

const SHORT_ANSWER =
  '`jetlab why` prints the cause, its effect and one action. The rest of its text is behind --verbose.';
const REWORDED = 'A finding about a consumer has one wording for the consumer, its stream and the audit, and names it.';

/** The tests that read more of `jetlab why` than its short answer. */
const VERBOSE = [
  'connection/cli/other-clusters',
  'diagnosis/cli/denied-remedies',
  'diagnosis/cli/imported-api',
  'diagnosis/cli/limits-and-logins',
  'diagnosis/cli/missing',
  'diagnosis/cli/remedies',
  'health/cli/audit',
].map((name): Correction => ({
  file: `src-main/features/${name}.server.test.ts`,
  was: "('why', ",
  now: "('why', '--verbose', ",
  isEverywhere: true,
  reason: SHORT_ANSWER,
}));

const reworded = (name: string, was: string, now: string): Correction => ({
  file: `src-main/features/diagnosis/cli/${name}.server.test.ts`,
  was,
  now,
  reason: REWORDED,
});

const shortAccount = (was: string, now: string): Correction => ({
  file: 'src-main/features/design/cli/design.server.test.ts',
  was,
  now,
  reason: 'An import prints what came and what is missing. Its minor remarks are behind --explain.',
});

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
  ...VERBOSE,
  {
    ...reworded(
      'limits-and-logins',
      'Gone unread +at least 5[^]*At least 5 messages',
      'At least 5 messages[^]*Gone unread +at least 5',
    ),
    reason: SHORT_ANSWER,
  },
  reworded('remedies', 'went without a delivery to this consumer', 'went without a delivery to w'),
  reworded('remedies', 'w is paused for', 'Somebody paused SHORT/w until'),
  shortAccount('Spreadsheet: 1 item taken.', 'Spreadsheet: 1 subject.'),
  shortAccount('JetStream configurations: 2 items taken.', 'JetStream configurations: 1 stream, 1 subject.'),
  shortAccount('/left out .*state/', '/--explain shows 1 minor remark/'),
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
