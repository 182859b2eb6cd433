// @module-tag long
// Every part that the manual lets a lesson hide leaves both the picture and the spoken text.

import { expect, it } from 'vitest';
import { announce } from '#laboratory/announcer/announcer.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { drawnText, spokenText } from '#laboratory/testing/page-texts.ts';
import manual from '../../../../docs/lessons.md?raw';
import { shownLesson } from '../session/commands';
import { useSession } from '../session/store';
import { mountLesson } from '../testing/mount-course';
import { PART_SCENES, type PartScene } from './testing/hidden-part-scenes';
import { listen, skipAnimation } from './testing/walk';

/** The manual describes these only as highlights. */
const HIGHLIGHTS = ['history latency', 'traffic failed', 'traffic served', 'waterfall earlier'];

/** Returns the parts of the manual's table, and of the paragraph about any diagram, as `ring hint`. */
function documentedParts(): readonly string[] {
  const namesIn = (text = '') => [...text.matchAll(/`([^`]+)`/g)].map(([, name]) => name);
  const section = manual.slice(manual.indexOf('### Parts of a diagram'), manual.indexOf('## Actions'));
  const rows = [...section.matchAll(/^\| `([\w-]+)` \| (`[^|]+`) \| /gm)];

  return [
    ...namesIn(/^In any diagram.*/m.exec(section)?.[0]).map((part) => `any ${part}`),
    ...rows.flatMap(([, diagram, parts]) => namesIn(parts).map((part) => `${diagram} ${part}`)),
  ];
}

it('has a scene for every part that the manual lists', () => {
  const kindOf = (part: string) => part.replace(/:.*/, ':');
  const tested = PART_SCENES.flatMap(({ diagram, parts }) => parts.map(([part]) => kindOf(`${diagram} ${part}`)));
  tested.push('any caption'); // by the last test
  const documented = documentedParts().map(kindOf);

  expect(documented).toEqual(expect.arrayContaining(['any caption', 'ring hint', 'gossip of:', ...HIGHLIGHTS]));
  expect(documented.filter((part) => !tested.includes(part) && !HIGHLIGHTS.includes(part))).toEqual([]);
});

async function openScene({ lesson, step }: Pick<PartScene, 'lesson' | 'step'>, hasMotion = false): Promise<void> {
  const heading = { format: 'ringside-lesson', version: 8, name: 'parts', title: 'Parts', about: 'Parts.' };
  const source = { ...heading, part: 'Tests', minutes: 1, ...lesson, steps: [{ say: 'Look.', ...step }] };
  await mountLesson(JSON.stringify(source), 0, { window: [1600, 900], hasMotion });
}

/** Changes the open step in place, so that a picture cannot lack a part only because it is still loading. */
function setHidden(hide: readonly DiagramPart[]): void {
  const { activity } = useSession.getState();
  if (activity.is !== 'lesson') throw new Error('No lesson is open.');

  const { lesson } = activity;
  const steps = lesson.story.steps.map((step) => ({ ...step, show: { ...step.show, hide } }));
  useSession.setState({ activity: { ...activity, lesson: { ...lesson, story: { ...lesson.story, steps } } } });
}

const diagram = () => document.querySelector('.lesson-stage')?.parentElement ?? document.createElement('div');
const spoken = () => [diagram(), ...document.querySelectorAll('nav')].map(spokenText).join(' ');

function isDrawn(sign: RegExp | string): boolean {
  if (sign instanceof RegExp) return sign.test(drawnText(diagram()));
  return [...diagram().querySelectorAll(sign)].some((element) => element.checkVisibility());
}

for (const scene of PART_SCENES)
  it(`hides the parts of ${scene.title}`, async () => {
    await openScene(scene);
    if (shownLesson()?.phase !== 'asking') await skipAnimation();
    const others = shownLesson()?.story.steps[0]?.show?.hide ?? [];

    for (const [part, drawn, said] of scene.parts) {
      const presence = () => ({ drawn: isDrawn(drawn), spoken: said?.test(spoken()) });
      await expect.poll(presence, { message: `${part} before` }).toEqual({ drawn: true, spoken: said && true });

      setHidden([...others, part]);
      await expect.poll(presence, { message: `${part} hidden` }).toEqual({ drawn: false, spoken: said && false });
      setHidden(others);
    }
  });

it.each([
  ['shows and announces a caption', []],
  ['neither shows nor announces a hidden caption', ['caption']],
])('%s', async (_, hide) => {
  const step = { do: [{ put: ['cart', 'pen'] }], captions: { '*': 'A caption.' }, show: { key: 'cart', hide } };
  const heard = listen();
  await openScene({ lesson: { config: { nodes: 1, n: 1, r: 1, w: 1 } }, step }, true);

  let wasDrawn = false;
  do {
    await new Promise(requestAnimationFrame);
    wasDrawn ||= drawnText(diagram()).includes('A caption.');
  } while (shownLesson()?.phase === 'playing');

  // Announcements are spoken in order, so this one follows any caption.
  announce('The end.', 'text');
  await expect.poll(heard).toContain('The end.');
  expect([wasDrawn, heard().includes('A caption.')]).toEqual([hide.length === 0, hide.length === 0]);
});
