import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { until } from '#broker/testing/until.ts';

/** A session bus that starts no service by itself, so that a test gets only those that it asks for. */
const BUS = `<busconfig>
  <type>session</type>
  <listen>unix:tmpdir=/tmp</listen>
  <policy context="default"><allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/><allow user="*"/></policy>
</busconfig>`;

/** A Linux desktop without a monitor: an X server, a window manager and a session bus, with a mouse and a keyboard. */
export class Screen implements AsyncDisposable {
  /** The variables with which a program runs on this screen. */
  readonly env: Record<string, string> = {
    XDG_SESSION_TYPE: 'x11',
    WAYLAND_DISPLAY: '',
    NO_AT_BRIDGE: '1',
    GSETTINGS_BACKEND: 'memory',
  };
  readonly folder: string;
  readonly #programs: ChildProcess[] = [];

  private constructor(folder: string) {
    this.folder = folder;
  }

  static async open(): Promise<Screen> {
    const screen = new Screen(await mkdtemp(join(tmpdir(), 'jetlab-screen-')));
    const config = join(screen.folder, 'bus.conf');
    await writeFile(config, BUS);
    const display = await screen.#addressOf(
      'Xvfb',
      '-displayfd',
      '1',
      '-screen',
      '0',
      '1600x1000x24',
      '-nolisten',
      'tcp',
      '-noreset',
    );
    screen.env['DISPLAY'] = `:${display}`;
    screen.env['DBUS_SESSION_BUS_ADDRESS'] = await screen.#addressOf(
      'dbus-daemon',
      `--config-file=${config}`,
      '--print-address',
    );
    await screen.#addressOf('openbox', '--startup', 'echo ready');
    // Over a window, the screen's pointer would send its own moves between those of a test.
    await screen.run('xdotool', 'mousemove', '0', '0');
    return screen;
  }

  /** Starts a program of the desktop. It ends with the screen, and has its settings in the screen's folder. */
  start(program: string, ...args: string[]): ChildProcess {
    const own = { HOME: this.folder, XDG_CONFIG_HOME: this.folder, XDG_CACHE_HOME: this.folder };
    const child = spawn(program, args, {
      env: { ...process.env, ...own, ...this.env },
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    this.#programs.push(child);
    return child;
  }

  /** Runs a program on this screen, and returns what it has printed. */
  async run(program: string, ...args: string[]): Promise<string> {
    return (await promisify(execFile)(program, args, { env: { ...process.env, ...this.env } })).stdout.trim();
  }

  /** Presses keys as a keyboard does, by their names in X: `ctrl+equal`. */
  async press(...keys: string[]): Promise<void> {
    await this.run('xdotool', 'key', ...keys);
  }

  async type(text: string): Promise<void> {
    await this.run('xdotool', 'type', '--', text);
  }

  /** Presses a mouse button: 1 is the left one, 2 the middle, 3 the right, 4 and 5 the wheel, 8 back and 9 forward. */
  async click({ x, y }: { x: number; y: number }, button = 1): Promise<void> {
    await this.run('xdotool', 'mousemove', String(Math.round(x)), String(Math.round(y)), 'click', String(button));
  }

  /** The ids of the visible windows whose title matches this extended regular expression. */
  async windows(title: string): Promise<string[]> {
    // xdotool fails in silence if there is none, and with a message if any window closes while it searches.
    const search = () =>
      this.run('xdotool', 'search', '--onlyvisible', '--name', title).then(
        (found) => found.split('\n'),
        ({ stderr }: { stderr?: string }) => (stderr === '' ? [] : null),
      );
    return until('a search of the windows', search);
  }

  /** Waits until a window with such a title has the keyboard, and returns its title. */
  focused(title: RegExp, options: { withinMs?: number } = {}): Promise<string> {
    let seen = '';
    const look = async () => title.test((seen = await this.run('xdotool', 'getwindowfocus', 'getwindowname'))) && seen;
    return until(`a window ${title} has the focus`, look, { ...options, lastSeen: () => seen });
  }

  /** Saves a picture of the whole screen, or of one window. It needs ImageMagick. */
  async photograph(file: string, window = 'root'): Promise<void> {
    await this.run('import', '-window', window, file);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.#programs.toReversed()) {
      if (child.kill()) await once(child, 'exit');
    }
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Starts a program that prints a line when it is ready. */
  #addressOf(program: string, ...args: string[]): Promise<string> {
    const child = this.start(program, ...args);
    return new Promise((resolve, reject) => {
      child.once('error', reject).once('exit', (code) => reject(new Error(`${program} has ended with ${code}`)));
      child.stdout?.once('data', (line: Buffer) => resolve(line.toString().trim()));
    });
  }
}
