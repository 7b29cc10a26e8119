import {
  Activity,
  AppWindow,
  ArrowDownToLine,
  ArrowRight,
  ArrowRightLeft,
  ArrowUpDown,
  BookOpen,
  Box,
  Braces,
  ChartNoAxesGantt,
  Check,
  ChevronDown,
  ChevronLeft,
  ChevronRight,
  ChevronUp,
  CircleAlert,
  CircleDashed,
  Clock,
  Copy,
  CornerDownRight,
  Crosshair,
  Download,
  Ellipsis,
  Eye,
  File,
  FlaskConical,
  Folder,
  Funnel,
  Gauge,
  Hash,
  Info,
  KeyRound,
  Keyboard,
  Link2,
  ListTree,
  LoaderCircle,
  Lock,
  LogOut,
  Minus,
  OctagonX,
  Pencil,
  Play,
  Plug,
  Plus,
  Power,
  Presentation,
  Redo2,
  RotateCw,
  Search,
  Send,
  Settings2,
  ShieldCheck,
  Square,
  SquareArrowRightExit,
  Terminal,
  Trash,
  TriangleAlert,
  Undo2,
  Upload,
  Users,
  Wrench,
  X,
  Zap,
} from 'lucide-react';
import type { ReactNode, SVGProps } from 'react';

/** An icon on a grid of 16 units. A shape with the class `filled` is filled with the text colour. */
const own = (shapes: ReactNode) =>
  function OwnIcon(props: SVGProps<SVGSVGElement>) {
    return (
      <svg viewBox="0 0 16 16" {...props}>
        {shapes}
      </svg>
    );
  };

/** The icon of each meaning. */
export const ICONS = {
  service: AppWindow,
  subject: Braces,
  consumer: CornerDownRight,
  undo: Undo2,
  redo: Redo2,
  live: Activity,
  kv: KeyRound,
  objects: Box,
  lab: FlaskConical,
  monitor: Gauge,
  plug: Plug,
  settings: Settings2,
  search: Search,
  projector: Presentation,
  'chevron-down': ChevronDown,
  'chevron-right': ChevronRight,
  'chevron-up': ChevronUp,
  'chevron-left': ChevronLeft,
  close: X,
  check: Check,
  'catching-up': ArrowDownToLine,
  down: OctagonX,
  link: Link2,
  clock: Clock,
  bolt: Zap,
  critical: ShieldCheck,
  power: Power,
  play: Play,
  stop: Square,
  restart: RotateCw,
  drain: LogOut,
  trash: Trash,
  more: Ellipsis,
  plus: Plus,
  minus: Minus,
  copy: Copy,
  download: Download,
  upload: Upload,
  file: File,
  eye: Eye,
  filter: Funnel,
  warn: TriangleAlert,
  error: CircleAlert,
  info: Info,
  fix: Wrench,
  terminal: Terminal,
  book: BookOpen,
  send: Send,
  hash: Hash,
  tree: ListTree,
  folder: Folder,
  target: Crosshair,
  replace: ArrowRightLeft,
  evacuate: SquareArrowRightExit,
  arrow: ArrowRight,
  lock: Lock,
  trace: ChartNoAxesGantt,
  users: Users,
  'waiting-arc': LoaderCircle,
  pending: CircleDashed,
  edit: Pencil,
  keyboard: Keyboard,
  sort: ArrowUpDown,

  // Lucide has nothing for these, or nothing that is clear at 12 px.
  cluster: own(
    <>
      <circle cx="8" cy="3.4" r="1.9" />
      <circle cx="3.4" cy="12" r="1.9" />
      <circle cx="12.6" cy="12" r="1.9" />
      <path d="M7.1 5.1 4.3 10.3M8.9 5.1l2.8 5.2M5.3 12h5.4" />
    </>,
  ),
  designer: own(
    <>
      <path d="M2 8h3.5M5.5 3.5V12.5M5.5 3.5H9M5.5 8H9M5.5 12.5H9" />
      <path d="M9 2h5v3H9zM9 6.5h5v3H9zM9 11h5v3H9z" />
    </>,
  ),
  streams: own(
    <>
      <path d="M2 4h12M2 8h12M2 12h8" />
      <circle cx="12.8" cy="12" r="1.2" />
    </>,
  ),
  theme: own(
    <>
      <circle cx="8" cy="8" r="5.6" />
      <path d="M8 2.4a5.6 5.6 0 0 1 0 11.2z" className="filled" />
    </>,
  ),
  leader: own(
    <>
      <path d="M4 14.2V2" />
      <path d="M4 2.6h8.8l-2.4 3 2.4 3H4z" className="filled" />
    </>,
  ),
  follower: own(<circle cx="8" cy="8" r="4.2" />),
  'black-hole': own(
    <>
      <path d="M1.8 8h3M11.2 8h3" />
      <circle cx="8" cy="8" r="3" className="filled" />
    </>,
  ),
  cut: own(<path d="M6 4.6H4.9a3.4 3.4 0 0 0 0 6.8H6M10 4.6h1.1a3.4 3.4 0 0 1 0 6.8H10M9.2 2 6.8 14" />),
  pause: own(<path d="M5.5 3v10M10.5 3v10" />),
  hold: own(
    <>
      <circle cx="8" cy="8" r="6.6" />
      <circle cx="8" cy="8" r="2.6" className="filled" />
    </>,
  ),
  split: own(<path d="M2 8h4l3.5-4H14M6 8l3.5 4H14" />),
  tolerant: own(<circle cx="8" cy="8" r="5.8" strokeDasharray="2.2 2.35" />),
};

export type IconName = keyof typeof ICONS;
