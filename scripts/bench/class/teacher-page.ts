// Measures the teacher's page while all students add different items to the cart at once, across a partition.
import { chromium } from 'playwright';
import { startClassProcess } from '#course/classroom/testing/class-process.ts';
import { watchedStudent } from '#course/classroom/testing/failover.ts';
import { pageLaunchOptions } from '../../browsers/find-browser.mjs';
import { classBar, clickButton, startTeaching, waitForText } from '../../browsers/live-class';

export async function measureTeacherPage(command: readonly string[], size: number) {
  const server = await startClassProcess(command);
  const browser = await chromium.launch(pageLaunchOptions());
  const teacher = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const code = await startTeaching(teacher, server.link);
  const students = Array.from({ length: size }, (_, i) => watchedStudent(server.url, code, `Student ${i}`));

  try {
    await Promise.all(students.map(({ joined }) => joined));
    for (const button of ['Continue', 'Open the shared cart', 'Split the room']) await clickButton(teacher, button);
    await waitForText(classBar(teacher), 'Side A');

    // Pass the script as a string: tsx would add helper calls to a named function, and the page lacks those helpers.
    await teacher.evaluate(`{
      window.frames_ = [];
      const record = (at) => { window.frames_.push(at); requestAnimationFrame(record); };
      requestAnimationFrame(record);
    }`);

    const start = performance.now();
    await Promise.all(students.map(({ client }, i) => client.request({ op: 'add', item: `item ${i}` })));
    const clicked = performance.now();
    await classBar(teacher).getByText('Freeze input').click({ force: true });
    await waitForText(classBar(teacher), 'Unfreeze input');
    const clickMs = performance.now() - clicked;

    await Promise.all(students.map(({ client, when }) => when(() => client.view?.response !== undefined)));
    const seconds = (performance.now() - start) / 1000;
    const frames = await teacher.evaluate<number[]>('window.frames_');

    await clickButton(teacher, 'Freeze and heal');
    await waitForText(classBar(teacher), 'Split the room');
    const itemsAfterHeal = await teacher.evaluate(async () => {
      await window.ringside?.runFor(20_000);
      return new Set((await window.ringside?.get('cart:class'))?.siblings?.flat()).size;
    });

    return {
      successful: students.filter(({ client }) => client.view?.response?.outcome === 'ok').length,
      itemsAfterHeal,
      seconds: Number(seconds.toFixed(1)),
      framesPerSecond: Math.round(frames.length / seconds),
      longestFrameMs: Math.round(Math.max(...frames.map((at, i) => at - (frames[i - 1] ?? at)))),
      clickMs: Math.round(clickMs),
    };
  } finally {
    for (const { client } of students) client.close();
    await browser.close();
    await server.kill();
  }
}
