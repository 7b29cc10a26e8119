import { counted } from '#renderer/ui/figures.ts';

const MAX_REMARKS = 6;
/**
 * The maximum number of remarks about an import that the dialog lists, including the collapsed ones. Further remarks
 * appear only in the table that shows each line of the imported file.
 */
const MAX_FOLDED = 500;

/** Lists the first remarks about an import, and the others in a collapsed section. */
export function Remarks({ remarks }: { remarks: readonly string[] }) {
  return (
    <>
      {remarks.slice(0, MAX_REMARKS).map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
      {remarks.length > MAX_REMARKS && (
        <details>
          <summary>{counted(remarks.length - MAX_REMARKS, 'more remark')}</summary>
          {remarks.slice(MAX_REMARKS, MAX_FOLDED).map((remark) => (
            <p key={remark}>{remark}</p>
          ))}
          {remarks.length > MAX_FOLDED && (
            <p>The list ends here, without {counted(remarks.length - MAX_FOLDED, 'further remark')}.</p>
          )}
        </details>
      )}
    </>
  );
}
