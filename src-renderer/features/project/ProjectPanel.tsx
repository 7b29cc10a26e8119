import type { KnownProject } from '#features/project/model/project.ts';
import { runNamed, useToolsNow } from '#renderer/actions/index.ts';
import { useAnswer, useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { openProject } from './open-project.ts';
import styles from './project.module.css';
import { askAboutSetUp } from './request-actions.tsx';

/** Lists the Jetlab projects on this computer, with a link to each. */
export function ProjectPanel({ onDone }: { onDone: () => void }) {
  const known = useAnswer('project.known', null).answer ?? [];
  const project = useTopic('project.value', null);
  const design = project?.design ?? null;
  const tools = useToolsNow();
  const openFolder = () => {
    onDone();
    runNamed('window.open-folder', tools());
  };
  const showDesign = () => {
    onDone();
    navigate(`/designer/${design}`);
  };
  const setUp = () => {
    onDone();
    void askAboutSetUp();
  };
  return (
    <section className={styles.stack} aria-label="Projects">
      <h3 className="fw-semi">Projects</h3>
      <ul className={styles.projects}>
        {(known.length > 1 ? known : []).map((item) => (
          <Project key={item.workspace} project={item} onDone={onDone} />
        ))}
      </ul>
      <Button icon="folder" onPress={openFolder}>
        Open folder …
      </Button>
      {project && (
        <Button icon="download" onPress={setUp}>
          Compare the lab with the project
        </Button>
      )}
      {design !== null && (
        <Button icon="designer" onPress={showDesign}>
          Open the design of this project
        </Button>
      )}
    </section>
  );
}

function Project({ project, onDone }: { project: KnownProject; onDone: () => void }) {
  const { workspace, folder, isCurrent, isRunning } = project;
  const name = project.name ?? 'No project';
  const host = useHost();
  const { isBusy, error, run } = useWork('project.open');
  const verb = isRunning ? 'Open' : 'Start';
  return (
    <li>
      <span>
        <b className="ellipsis">{name}</b>
        <span className="text-3 fs-12 ellipsis" title={folder ?? undefined}>
          {folder ?? 'Your own lab'}
        </span>
        {error && <ErrorNote error={error} />}
      </span>
      {isCurrent ? (
        <Chip kind="plain" icon="check">
          this window
        </Chip>
      ) : (
        <Button
          size="sm"
          aria-label={`${verb} ${name}`}
          busy={isBusy}
          onPress={() => void run(() => openProject(host, workspace).then(onDone))}
        >
          {verb}
        </Button>
      )}
    </li>
  );
}
