import encode from 'qr';
import type { Classroom } from '#features/teaching/model/lecture/classroom.ts';
import { counted } from '#renderer/ui/figures.ts';
import styles from './ClassCode.module.css';

/** Shows learners how to open the class page: by scanning a QR code, or by typing an address and a class code. */
export function ClassCode({ room: { url, code, learners } }: { room: Classroom }) {
  return (
    <div className={styles.code}>
      <QrCode text={`${url}/#${code}`} />
      <p>
        Scan it, or open <b className="mono">{url.replace('http://', '')}</b> in the same network.
      </p>
      <p>
        Code <b className={styles.letters}>{code}</b>
      </p>
      <p className="text-3" role="status">
        {learners === 0 ? 'Nobody has joined yet.' : `${counted(learners, 'learner')} joined.`}
      </p>
    </div>
  );
}

/** A QR code. It is always dark on white, which cameras read best. */
function QrCode({ text }: { text: string }) {
  const rows = encode(text, 'raw', { ecc: 'medium', border: 2 });
  const path = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : []))).join('');
  return (
    <svg
      className={styles.qr}
      viewBox={`0 0 ${rows.length} ${rows.length}`}
      role="img"
      aria-label={`QR code of ${text}`}
    >
      <path d={path} />
    </svg>
  );
}
