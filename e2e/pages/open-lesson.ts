import { expect } from '@playwright/test';
import type { App } from './app.ts';

/**
 * Imports a lesson and starts it, so that its panel stands at the left of every screen.
 *
 * @param body the lesson's `changes`, `setUp` and `steps`, as YAML. A last step is added
 */
export async function openLesson(app: App, body: string): Promise<void> {
  const head = `
jetlab: lesson
version: 1
id: beside
title: Beside the screen
minutes: 5
nodes: 3
summary: Keeps its panel open
chapter: { number: 4, title: Failover }
order: 99
goal: You look at a screen beside the panel.
sees: [{ icon: check, text: the screen }]`;
  const last = '  - { id: end, kind: explain, title: The end, text: That was all. }';
  await app.lesson.openList();
  await app.lesson.import('beside.yaml', head + body + last);
  await expect(app.lesson.row('Beside the screen')).toContainText('Not started');
  await app.lesson.begin.click();
  await expect(app.lesson.next).toBeVisible();
}
