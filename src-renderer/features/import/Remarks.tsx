import { counted } from '#renderer/ui/figures.ts';

/** The dialog lists at most so many folded remarks. The table of the file's lines has the others. */
const MAX_FOLDED = 500;

interface Props {
  shown: readonly string[];
  folded: readonly string[];
  /** What the folded remarks are called. */
  summary?: string;
}

/** Lists remarks about an import, and further ones in a collapsed section. */
export function Remarks({ shown, folded, summary = counted(folded.length, 'more remark') }: Props) {
  return (
    <>
      {shown.map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
      {folded.length > 0 && (
        <details>
          <summary>{summary}</summary>
          {folded.slice(0, MAX_FOLDED).map((remark) => (
            <p key={remark}>{remark}</p>
          ))}
          {folded.length > MAX_FOLDED && (
            <p>The list ends here, without {counted(folded.length - MAX_FOLDED, 'further remark')}.</p>
          )}
        </details>
      )}
    </>
  );
}
