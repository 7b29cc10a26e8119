import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { openLesson } from '../../pages/open-lesson.ts';

const LESSON = `
changes: { design: lab-drawing }
setUp: [{ do: design.create }]
steps:
  - id: draw
    kind: do
    title: Draw
    text: Draw a publisher and a reader.
    point: designer.canvas
    until: { see: design.line, from: subject orders.paid, to: service shipping, is: true }
    forMe:
      - do: design.draw
        gestures:
          - { kind: add, box: service, name: checkout }
          - { kind: add, box: subject, name: orders.paid }
          - { kind: connect, from: service checkout, to: subject orders.paid }
          - { kind: add, box: reader, name: shipping }
          - { kind: connect, from: subject orders.paid, to: service shipping }
`;

test.use({ viewport: { width: 1_280, height: 720 } });

test('beside a lesson, its drawing raises no notice, and no word of Play is cut off', async ({ app }) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const isWhole = async (words: RegExp) => {
    const cut = await page
      .getByText(words)
      .evaluate((text) => text.scrollWidth - text.clientWidth + Math.max(0, text.scrollHeight - text.clientHeight - 1));
    expect.soft(cut, `pixels cut off from ${words}`).toBe(0);
    await expect.soft(page.getByText(words)).toBeInViewport({ ratio: 1, timeout: 5_000 });
  };
  await app.ready();
  await openLesson(app, LESSON);
  await page.getByText('Go there', { exact: true }).click();
  await expect(button('New service')).toBeVisible();

  await page.getByText('Do it for me', { exact: true }).click();
  await expect(canvas.box('Service shipping')).toBeVisible();
  expect(await page.getByText('The file has changed').count()).toBe(0);

  await button('Play').click();
  // The longest time, without the wait for it.
  await page.getByText(/^Playing for/).evaluate((clock) => {
    const later = Object.assign(clock.cloneNode() as HTMLElement, {
      textContent: 'Playing for 59\u00a0min\u00a059\u00a0s',
    });
    clock.after(later);
    (clock as HTMLElement).style.display = 'none';
  });
  await isWhole(/^Playing for 59/);
  await isWhole(/^sent = handled/);
  await page.getByText(/^Playing for 59/).evaluate((later) => later.remove());
  await button('Stop').click();
  await expect(button('Close the balance')).toBeVisible();
  await expect(page.getByPlaceholder('Find')).toBeInViewport({ ratio: 1 });
  await isWhole(/^sent = handled/);
});
