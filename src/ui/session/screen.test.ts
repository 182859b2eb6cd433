import { expect, it } from 'vitest';
import { parseTaskLink } from '../../course/grading/task';
import { screenOf, type Viewport } from './screen';
import { INITIAL_SESSION } from './session';
import { SimulatedPage } from './testing/simulated-page';

const DESK: Viewport = {
  size: 'desk',
  isLow: false,
  isEmbed: false,
  stage: 'ring',
  isStageTab: true,
  isWatching: false,
  isRecording: false,
  hasSelectedRequest: false,
  isUntouched: false,
  hidesStudentText: false,
  opening: undefined,
};

it.each<[Partial<Viewport>, string, object]>([
  [{ isUntouched: true }, 'laboratory', { welcome: true, guarantees: false }],
  [{ stage: 'gossip' }, 'laboratory', { 'small-ring': true }],
  [{ stage: 'traffic' }, 'laboratory', { 'small-ring': true }],
  [{ size: 'phone', stage: 'traffic' }, 'small', { 'small-ring': true, 'quick-form': false }],
  [{ isRecording: true }, 'laboratory', { 'client-form': false, 'quorum-steppers': false, 'ring-toolbar': false }],
  [{ hidesStudentText: true }, 'ring-only', { 'user-text': false, player: false }],
])('the main cluster with %o has the %s layout', (viewport, layout, shows) => {
  expect(screenOf(INITIAL_SESSION, { ...DESK, ...viewport })).toMatchObject({ layout, shows });
});

it('a lesson hides parts until it hands over its cluster, or while it is presented', () => {
  const page = new SimulatedPage();
  page.openLesson(5);
  page.settle();
  expect(screenOf(page.session, DESK)).toMatchObject({ layout: 'lesson', hidden: ['gossip'] });

  page.dispatch({ kind: 'Continue' });
  page.dispatch({ kind: 'Continue' });
  page.settle();
  expect(screenOf(page.session, DESK)).toMatchObject({ layout: 'practice', hidden: [] });

  page.dispatch({ kind: 'SetPresenting', isOn: true });
  expect(screenOf(page.session, DESK)).toMatchObject({ layout: 'lesson', hidden: ['gossip'], hasLargeType: true });
});

it('an exercise restricts only its own run', () => {
  const page = new SimulatedPage();
  page.openExercise(parseTaskLink('#exercise=bring-it-home&allow=cut&hide=settings'));
  page.settle();
  expect(screenOf(page.session, DESK)).toMatchObject({ layout: 'exercise', shows: { settings: false } });
  expect(screenOf(page.session, DESK).actions).toContain('cut');
  expect(screenOf(page.session, DESK).actions).not.toContain('kill');

  page.show(undefined);
  expect(screenOf(page.session, DESK)).toMatchObject({ actions: 'all', shows: { settings: true } });
});
