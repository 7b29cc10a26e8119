import type { ReactNode } from 'react';
import type { LectureRun } from '#features/teaching/model/lecture/lecture.ts';
import type { LessonValue } from '#features/teaching/model/lesson/lesson.ts';
import { useTopic } from '#renderer/host/index.ts';
import { counted } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { BlockText } from '../../lesson/index.ts';
import { useFittedText } from '../../use-fitted-text.ts';
import { ClassCode } from '../class/ClassCode.tsx';
import { GuessBars } from './GuessBars.tsx';
import styles from './LectureCard.module.css';

/**
 * The card that the audience sees beside the topology view. It shows the topic of the lecture's current scene, its
 * question, and the answer.
 *
 * @param props.hasFigures whether the card includes the scene's figures. It leaves them out while they are already
 * shown in place of the topology view.
 */
export function LectureCard({ hasFigures }: { hasFigures: boolean }) {
  const run = useTopic('lecture.run', null);
  const classroom = useTopic('class.room', null) ?? null;
  if (!run || run.isTrial || run.at === 'over' || run.at === 'restoring') return null;
  if (classroom?.showsCode) {
    return (
      <Card label="Join the class" title="Guess with us">
        <ClassCode room={classroom} />
      </Card>
    );
  }
  const { scene, beat, scenes, index } = run;
  const { question, answer } = scene;
  const figures = scene.figures.filter(({ isOnStage }) => !isOnStage);
  const isAsked = question !== null && beat !== 'show';
  const isOpen = isAsked && scene.right === null;
  const guesses = classroom?.guesses ?? [];
  return (
    <Card label="Scene" title={scenes[index]?.title ?? ''}>
      {!isAsked && answer === null && <BlockText blocks={scene.text} className={styles.text} />}
      {/* Hide the question once there is an answer, because the answer needs the space. */}
      {isAsked && answer === null && (
        <p className="fw-semi">
          <SafeText text={question.question} />
        </p>
      )}
      {isOpen && <Choices question={question} />}
      {isOpen && classroom && (
        <p className="text-2" role="status">
          {counted(guesses.length, 'guess', 'guesses')}
        </p>
      )}
      {hasFigures && answer === null && beat !== 'ask' && <Rows rows={figures} />}
      {question && scene.right !== null && guesses.length > 0 && (
        <GuessBars question={question} guesses={guesses} right={scene.right} />
      )}
      {answer && (
        <>
          <Rows rows={answer.rows} />
          <BlockText blocks={answer.text} className={styles.text} />
        </>
      )}
    </Card>
  );
}

function Card({ label, title, children }: { label: string; title: string; children: ReactNode }) {
  const box = useFittedText<HTMLElement>();
  return (
    <aside ref={box} className={styles.card} aria-label={label}>
      <h2>
        <SafeText text={title} />
      </h2>
      {children}
    </aside>
  );
}

function Choices({ question: { asks } }: { question: NonNullable<LectureRun['scene']['question']> }) {
  if (asks.kind === 'number') return null;
  return (
    <ol className={styles.choices}>
      {asks.choices.map(({ id, text }) => (
        <li key={id}>
          <SafeText text={text} />
        </li>
      ))}
    </ol>
  );
}

export function Rows({ rows }: { rows: readonly { label: string; value: LessonValue }[] }) {
  if (rows.length === 0) return null;
  return (
    <dl className={styles.rows}>
      {rows.map(({ label, value }) => (
        <div key={label}>
          <dt>
            <SafeText text={label} />
          </dt>
          <dd>
            <SafeText text={value.text} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
