import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Screen, screenOf, type Viewport } from '#laboratory/screen/screen.ts';
import { parseTaskLink } from '../../grading/task';
import { INITIAL_SESSION, type Session } from './session';
import { guidanceOf } from './session-guidance';
import { SimulatedPage } from './testing/simulated-page';

type Surroundings = Omit<Viewport, 'isMainRun'> & { readonly hidesStudentText: boolean };

const DESK: Surroundings = {
  size: 'desk',
  isLow: false,
  isEmbed: false,
  canReplay: true,
  ending: 'off',
  hasRegions: false,
  stage: 'ring',
  isStageTab: true,
  isWatching: false,
  isRecording: false,
  hasSelectedRequest: false,
  isUntouched: false,
  hidesStudentText: false,
  opening: undefined,
};

/** Each changes one thing about the desktop window, or about what the user has chosen in it. */
const VARIATIONS: Readonly<Record<string, Partial<Surroundings>>> = {
  'on a tablet': { size: 'tablet' },
  'on a phone': { size: 'phone' },
  'on a phone, in the Story tab': { size: 'phone', isStageTab: false },
  'on a phone, in Traffic': { size: 'phone', stage: 'traffic' },
  'in a low window': { size: 'phone', isLow: true },
  'in an embed': { isEmbed: true },
  'with regions': { hasRegions: true },
  'in Gossip': { stage: 'gossip' },
  'in Storage': { stage: 'storage' },
  'in Traffic': { stage: 'traffic' },
  'watching a request of a load': { isWatching: true },
  'watching a shared run': { isRecording: true },
  'on a first visit': { isUntouched: true },
  'with the students’ text hidden': { hidesStudentText: true },
  'in a read-only tab': { canReplay: false },
  'in the other ending of What if': { ending: 'other' },
  'while a run opens': { opening: 'laboratory' },
};

function screenIn(session: Session, { hidesStudentText, ...viewport }: Surroundings): Screen {
  const guidance = guidanceOf(session, { isTeaching: hidesStudentText, hidesStudentText });
  return screenOf(guidance, { ...viewport, isMainRun: session.shown === undefined });
}

function openLesson(page: SimulatedPage, step: number, clicksOnNext = 0): void {
  page.openLesson(step);
  page.settle();
  for (let click = 0; click < clicksOnNext; click++) page.dispatch({ kind: 'Continue' });
}

const ACTIVITIES: Readonly<Record<string, (page: SimulatedPage) => void>> = {
  'The main cluster': () => {},
  'A branch': (page) => page.branch(),
  'A lesson’s question': (page) => openLesson(page, 0),
  'A lesson’s last step': (page) => openLesson(page, 5),
  'A presented lesson': (page) => {
    openLesson(page, 5);
    page.dispatch({ kind: 'SetPresenting', isOn: true });
  },
  'A lesson that has handed over its cluster': (page) => openLesson(page, 5, 2),
  'An experiment on a lesson’s cluster': (page) => {
    openLesson(page, 5);
    page.branch();
  },
  'An exercise': (page) => page.openExercise(parseTaskLink('#exercise=bring-it-home')),
  'An exercise about quorums': (page) => page.openExercise(parseTaskLink('#exercise=bring-it-home&allow=quorum')),
  'An exercise with hidden settings': (page) =>
    page.openExercise(parseTaskLink('#exercise=bring-it-home&allow=cut&hide=settings')),
};

const namesIn = ({ layout, shows, stages }: Screen): readonly string[] => [
  `layout:${layout}`,
  ...Object.entries(shows).flatMap(([part, isShown]) => (isShown ? part : [])),
  ...stages.map((stage) => `tab:${stage}`),
];

function differenceOf(before: readonly string[], after: readonly string[]): string {
  const added = after.filter((name) => !before.includes(name)).map((name) => `+${name}`);
  const removed = before.filter((name) => !after.includes(name) && !name.startsWith('layout:'));
  return [...added, ...removed.map((name) => `-${name}`)].join(' ') || 'no change';
}

function tableOfScreens(): string {
  const main = namesIn(screenIn(INITIAL_SESSION, DESK));
  const row = (name: string, text: string) => `  ${name.padEnd(32)}${text}`;

  const sections = Object.entries(ACTIVITIES).map(([title, begin]) => {
    const page = new SimulatedPage();
    begin(page);
    page.settle();
    const namesWith = (change: Partial<Surroundings>) => namesIn(screenIn(page.session, { ...DESK, ...change }));
    const desktop = namesWith({});

    return [
      title,
      row('on a desktop', page.session === INITIAL_SESSION ? desktop.join(' ') : differenceOf(main, desktop)),
      ...Object.entries(VARIATIONS).map(([name, change]) => row(name, differenceOf(desktop, namesWith(change)))),
    ].join('\n');
  });

  const legend = [
    '# What screenOf shows in each situation. REWRITE=1 npm run unit -- session/screen records it again.',
    '# A section’s first row differs from the main cluster on a desktop, and its other rows from that first row.',
  ];
  return `${[legend.join('\n'), ...sections].join('\n\n')}\n`;
}

it('shows the parts that screens.txt records for each situation', () => {
  const path = join(import.meta.dirname, 'screens.txt');
  if (process.env.REWRITE === '1') writeFileSync(path, tableOfScreens());

  expect(tableOfScreens()).toBe(readFileSync(path, 'utf8').replaceAll('\r\n', '\n'));
});

it('a lesson hides parts until it hands over its cluster, or while it is presented', () => {
  const page = new SimulatedPage();
  page.openLesson(5);
  page.settle();
  expect(screenIn(page.session, DESK)).toMatchObject({ layout: 'lesson', hidden: ['gossip'] });

  page.dispatch({ kind: 'Continue' });
  page.dispatch({ kind: 'Continue' });
  page.settle();
  expect(screenIn(page.session, DESK)).toMatchObject({ layout: 'practice', hidden: [] });

  page.dispatch({ kind: 'SetPresenting', isOn: true });
  expect(screenIn(page.session, DESK)).toMatchObject({ layout: 'lesson', hidden: ['gossip'], hasLargeType: true });
});

it('an exercise restricts only its own run', () => {
  const page = new SimulatedPage();
  page.openExercise(parseTaskLink('#exercise=bring-it-home&allow=cut&hide=settings'));
  page.settle();
  expect(screenIn(page.session, DESK)).toMatchObject({ layout: 'exercise', shows: { settings: false } });
  expect(screenIn(page.session, DESK).actions).toContain('cut');
  expect(screenIn(page.session, DESK).actions).not.toContain('kill');

  page.show(undefined);
  expect(screenIn(page.session, DESK)).toMatchObject({ actions: 'all', shows: { settings: true } });
});
