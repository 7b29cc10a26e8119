import { z } from 'zod';
import { command, feed, topic } from '#platform/protocol/contract.ts';
import { ClickerMove, PresenterView } from '../model/lesson/presenter.ts';

export const presenter = {
  /**
   * What the presenter's window shows; `null` while no window presents. `audience` is the number of windows that mirror
   * it.
   */
  'presenter.view': topic({
    past: 'live',
    params: z.null(),
    value: z.object({ view: PresenterView.nullable(), audience: z.number().int() }),
  }),
  /** Each audience window subscribes to this topic. */
  'presenter.audience': topic({ past: 'live', params: z.null(), value: PresenterView.nullable() }),
  /**
   * Publishes what the presenter's window shows, for the audience windows to mirror. If another window is the presenter
   * and `takesOver` is not set, keeps that window's view and returns `leads: false`.
   */
  'presenter.show': command({
    effect: 'local',
    input: z.object({ view: PresenterView, takesOver: z.boolean() }),
    output: z.object({ leads: z.boolean() }),
  }),
  /** Reports a key press of the clicker that the audience's window received because it has the focus. */
  'presenter.press': command({ effect: 'local', input: z.object({ move: ClickerMove }), output: z.null() }),
  /** Delivers the key presses from `presenter.press` to the presenter's window. */
  'presenter.presses': feed({ params: z.null(), item: ClickerMove }),
  'presenter.end': command({ effect: 'local', input: z.object({ window: z.string().max(64) }), output: z.null() }),
};
